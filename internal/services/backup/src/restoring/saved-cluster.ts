import { type Compression, delaysTopicName, isInternalTopic } from '@streambus/kafka';
import { contentOf, emptySortedMap, type MetadataState, stateFromContent } from '@streambus/metadata';
import type { ObjectStore } from '@streambus/object-store';
import type { BackupContents, BackupSelection } from './backup-contents.ts';
import { coordinatorBatches } from './coordinator-batches.ts';
import { isLastStateWith } from './deleted-topics.ts';
import type { RestoredPartition } from './restore-records.ts';

/** The selected state, including the parts that the new cluster does not get. */
export interface SavedCluster extends Pick<BackupContents, 'allTopics' | 'metadata'> {
  /** Whether the backup has no later state of a topic. */
  isLastStateWith(topicId: string): Promise<boolean>;
  /** Reads a topic that brokers write, partition by partition. */
  recordsOf(topic: string): AsyncIterable<{ readonly key: Uint8Array | null; readonly value: Uint8Array | null }>;
}

export function savedCluster(
  { metadata, allTopics, later }: BackupContents,
  { untilMs }: BackupSelection,
  partitions: readonly RestoredPartition[],
  { compression, store }: { readonly compression: Compression; readonly store: ObjectStore },
): SavedCluster {
  return {
    metadata,
    allTopics,
    isLastStateWith: (topicId) => isLastStateWith(store, topicId, untilMs, later.metadata[0]),
    async *recordsOf(name) {
      for (const { topic, log } of partitions) {
        if (topic !== name || log.isEmpty) continue;
        for await (const { records } of coordinatorBatches(await log.open(), compression, new Set())) yield* records;
      }
    },
  };
}

/** Removes what is restored only to be inspected: the schemas of a single topic, and what would change or throttle a copy. */
export function withoutInspected(metadata: MetadataState, { topic, isAtRest = false }: BackupSelection): MetadataState {
  if (topic === undefined && !isAtRest) return metadata;
  const isKept = (name: string): boolean =>
    name === delaysTopicName ? !isAtRest : topic === undefined || name === topic || isInternalTopic(name);
  return stateFromContent({
    ...contentOf(metadata),
    topics: [...metadata.topics.values()].filter(({ name }) => isKept(name)),
    ...(isAtRest && { clientQuotas: emptySortedMap<string, never>() }),
  });
}
