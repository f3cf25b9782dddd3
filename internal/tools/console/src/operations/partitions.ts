import { apis } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';

/** A partition by its name. */
export interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

/** A partition with the brokers that have it. */
export interface PlacedPartition extends PartitionName {
  /** -1: none. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly inSyncReplicas: readonly number[];
}

/** Topics with their partitions, and the brokers of the cluster. */
export interface Placement {
  readonly partitions: readonly PlacedPartition[];
  readonly brokerIds: readonly number[];
  /** Error codes of the topics that were not found or may not be described. */
  readonly failures: ReadonlyMap<string, number>;
  readonly topicIds: ReadonlyMap<string, string>;
  /** Topics that the broker uses itself. */
  readonly internal: ReadonlySet<string>;
}

/** `orders-3`. The last hyphen separates the two, so that no other partition has this name. */
export function nameOf({ topic, partition }: PartitionName): string {
  return `${topic}-${partition}`;
}

/** Compares by topic, and within a topic by number. */
export function byName(one: PartitionName, other: PartitionName): number {
  return one.topic === other.topic ? one.partition - other.partition : one.topic < other.topic ? -1 : 1;
}

/** Finds the leaders and replicas of topics. @param topics - none: only the brokers are found */
export async function findPartitions(cluster: ClusterClient, topics: readonly string[]): Promise<Placement> {
  const request = { topics: topics.map((name) => ({ name })), allowAutoTopicCreation: false };
  const answer = await cluster.call(apis.metadata, request);
  return {
    brokerIds: answer.brokers.map(({ nodeId }) => nodeId).sort((one, other) => one - other),
    failures: new Map(
      answer.topics.flatMap(({ name, errorCode }) => (errorCode === 0 ? [] : [[name ?? '', errorCode] as const])),
    ),
    topicIds: new Map(answer.topics.map(({ name, topicId }) => [name ?? '', topicId])),
    internal: new Set(answer.topics.flatMap(({ name, isInternal }) => (isInternal && name !== null ? [name] : []))),
    partitions: answer.topics.flatMap(({ name, partitions }) =>
      partitions
        .map(({ partitionIndex: partition, leaderId: leader, replicaNodes: replicas, isrNodes: inSyncReplicas }) => ({
          topic: name ?? '',
          partition,
          leader,
          replicas,
          inSyncReplicas,
        }))
        .sort((one, other) => one.partition - other.partition),
    ),
  };
}

/** Partitions of one request, grouped by topic. */
export function byTopic<Partition extends PartitionName>(
  partitions: readonly Partition[],
): readonly (readonly [string, readonly Partition[]])[] {
  return [...Map.groupBy(partitions, ({ topic }) => topic)];
}

/**
 * Calls `ask` once for each leader, with its partitions. What a leader does not answer is left out, because the other partitions are worth showing.
 */
export async function askLeaders<Partition extends Pick<PlacedPartition, 'leader'>, Answer>(
  partitions: readonly Partition[],
  ask: (leader: number, led: readonly Partition[]) => Promise<readonly Answer[]>,
): Promise<readonly Answer[]> {
  const byLeader = Map.groupBy(partitions, ({ leader }) => leader);
  byLeader.delete(-1);
  const answers = await Promise.allSettled(Array.from(byLeader, ([leader, led]) => ask(leader, led)));
  return answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []));
}
