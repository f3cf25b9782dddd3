import { wasWrittenUnsynced } from '@streambus/log';
import type { MetadataState } from '@streambus/metadata';
import { type Clock, type Disk, fallbackTo, mapLimited, partitionKey } from '@streambus/runtime';
import type { HighWatermarks } from './high-watermarks.ts';

const maxConcurrentReads = 16;

/**
 * Call after a power failure. Removes the saved high watermarks of replicas whose flush policy allowed the loss of
 * their latest records. A replica whose files are missing or unreadable keeps its own, so that its loss is reported.
 */
export async function forgetUnsyncedReplicas(
  memory: Pick<HighWatermarks, 'forget' | 'of'>,
  topicsDirectory: string,
  { topics }: Pick<MetadataState, 'topics'>,
  { disk, clock }: { readonly disk: Disk; readonly clock: Clock },
): Promise<void> {
  const replicas = [...topics].flatMap(([name, { topicId, partitions }]) =>
    partitions.flatMap((_, partition) =>
      memory.of(topicId, partition).highWatermark === undefined ? [] : { name, key: partitionKey(topicId, partition) },
    ),
  );
  const unsynced = new Set<string>();
  await mapLimited(clock, replicas, maxConcurrentReads, async ({ name, key }) => {
    if (await wasWrittenUnsynced(disk, `${topicsDirectory}/${name}/${key}`).catch(fallbackTo(false))) unsynced.add(key);
  });
  await memory.forget((topicId, partition) => unsynced.has(partitionKey(topicId, partition)));
}
