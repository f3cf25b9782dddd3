import type { ListedObject, ObjectStore } from '@streambus/object-store';
import { type RecentIndex, readIntactIndex } from '../format/recent-object.ts';
import type { FoundMetadata } from './find-metadata.ts';

/** A working controller uploads a change within a pass or two of each broker. */
export const maxLaterObjects = 100;

/**
 * The wall time until which the saved metadata has every change. Brokers upload records independently of the
 * controller, so it can be earlier than the time of the records.
 *
 * @param newest - the newest index of each broker
 * @param recent - oldest first
 * @returns Infinity if no broker has seen a later change
 */
export async function metadataCurrentMs(
  store: ObjectStore,
  { state, timeMs }: FoundMetadata,
  newest: readonly RecentIndex[],
  recent: readonly ListedObject[],
): Promise<number> {
  if (newest.every(({ metadataVersion = 0 }) => metadataVersion <= state.version)) return Number.POSITIVE_INFINITY;
  const idleUntilMs = new Map<number, number | undefined>();
  for (const object of recent.slice(-maxLaterObjects).reverse()) {
    const index = await readIntactIndex(store, object);
    if (index === undefined) idleUntilMs.clear();
    else if ((index.metadataVersion ?? Number.POSITIVE_INFINITY) > state.version)
      idleUntilMs.set(index.brokerId, index.idleUntilMs);
    else return Math.max(timeMs, index.savedMs, idleUntilMs.get(index.brokerId) ?? 0);
  }
  return timeMs;
}
