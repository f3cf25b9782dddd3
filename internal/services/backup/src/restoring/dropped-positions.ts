import type { MetadataState } from '@streambus/metadata';
import type { ListedObject, ObjectStore } from '@streambus/object-store';
import { parsePartitionKey } from '../format/positions.ts';
import { type RecentIndex, readIntactIndex } from '../format/recent-object.ts';
import { maxLaterObjects } from './metadata-time.ts';

/**
 * A leader drops the positions of a deleted topic at once, and may upload before the controller saves the deletion.
 * In between, the metadata has a topic whose last positions are only in the leader's earlier objects.
 *
 * @param earlier - the objects of the same broker before the index, oldest first
 */
export async function withDroppedPositions(
  store: ObjectStore,
  { topicNamesById, version }: MetadataState,
  index: RecentIndex,
  earlier: readonly ListedObject[],
): Promise<RecentIndex> {
  if ((index.metadataVersion ?? version) <= version) return index;
  const positions = new Map(index.positions);
  for (const object of earlier.slice(-maxLaterObjects).reverse()) {
    const previous = await readIntactIndex(store, object);
    // A damaged object may have had later positions than those before it.
    if (previous === undefined) break;
    for (const [key, position] of previous.positions)
      if (!positions.has(key) && topicNamesById.has(parsePartitionKey(key).topicId)) positions.set(key, position);
    if ((previous.metadataVersion ?? Number.POSITIVE_INFINITY) <= version) break;
  }
  return { ...index, positions };
}
