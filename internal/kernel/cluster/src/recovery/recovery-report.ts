import { hasRemoteStorage, idForOutside, isQueue, targetReplicas } from '@streambus/metadata';
import type { BackupComparison } from './compare-backup.ts';
import type { StoredMetadata } from './read-metadata.ts';
import { assessPartition, type PartitionCondition, type Survivors } from './recovered-metadata.ts';

/** What a recovery keeps and may lose. Broker ids are as users write them. */
export interface RecoveryReport {
  readonly clusterId: string;
  readonly survivors: readonly number[];
  readonly lostBrokers: readonly number[];
  /** The end of the metadata log. A higher term, and then a higher index, is newer. */
  readonly lastTerm: number;
  readonly lastIndex: number;
  /** Last entries that are not known to be committed. They are applied. */
  readonly uncommittedEntries: number;
  /** Topics that those entries delete. */
  readonly deletedTopics: readonly string[];
  readonly topics: readonly TopicReport[];
  /** Absent if no backup was read. */
  readonly backup?: BackupComparison;
}

export interface TopicReport {
  readonly name: string;
  /** The replication factor before the recovery. */
  readonly replicas: number;
  readonly isQueue: boolean;
  readonly hasRemoteStorage: boolean;
  /** By partition number. */
  readonly partitions: readonly PartitionCondition[];
}

export function createRecoveryReport(
  clusterId: string,
  metadata: StoredMetadata & Pick<RecoveryReport, 'backup'>,
  survivors: Survivors,
): RecoveryReport {
  const { committed, latest, lastTerm, lastIndex, uncommittedCount, backup } = metadata;
  const ids = survivors.map(({ brokerId }) => brokerId);
  const forUsers = (brokerIds: readonly number[]): number[] =>
    brokerIds.map(idForOutside).sort((one, other) => one - other);
  return {
    clusterId,
    survivors: forUsers(ids),
    lostBrokers: forUsers([...latest.brokers.keys()].filter((id) => !ids.includes(id))),
    lastTerm,
    lastIndex,
    uncommittedEntries: uncommittedCount,
    deletedTopics: [...committed.topics.values()]
      .filter(({ topicId }) => !latest.topicNamesById.has(topicId))
      .map(({ name }) => name),
    topics: Array.from(latest.topics.values(), (topic) => ({
      name: topic.name,
      replicas: topic.partitions.reduce((most, partition) => Math.max(most, targetReplicas(partition).length), 1),
      isQueue: isQueue(topic.configs),
      hasRemoteStorage: hasRemoteStorage(topic.configs),
      partitions: topic.partitions.map((_, index) => assessPartition(metadata, survivors, topic, index).condition),
    })),
    ...(backup && { backup }),
  };
}
