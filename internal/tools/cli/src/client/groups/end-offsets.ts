import { apis } from '@streambus/kafka';
import type { ClusterBrokers } from '../cluster-brokers.ts';
import type { CallCommonVersion } from './common-versions.ts';
import type { NamedPartition } from './described-groups.ts';

/** The protocol's timestamps for the ends of a log. */
export const beginning = -2;
export const end = -1;

/** Looks offsets up by topic and partition. Undefined: the partition does not exist, or its leader did not answer. */
export type OffsetLookup = (partition: NamedPartition) => number | undefined;

/** The timestamps are in ListOffsets since version 1, and batches of record format v2 since version 2. */
const minVersion = 2;

/** `orders-3`. The last hyphen separates the two, so that no other partition has this name. */
export function nameOf({ topic, partition }: NamedPartition): string {
  return `${topic}-${partition}`;
}

/**
 * Asks the leaders of partitions for the first offset at or after a time; -1: there is none.
 *
 * @param timestamp - {@link beginning}, {@link end}, Unix time in milliseconds, or a function that returns one for each
 *   partition
 */
export async function findOffsets<Partition extends NamedPartition>(
  cluster: ClusterBrokers,
  call: CallCommonVersion,
  partitions: readonly Partition[],
  timestamp: number | ((partition: Partition) => number),
): Promise<OffsetLookup> {
  const leaders = leadersOf(cluster);
  const byLeader = Map.groupBy(partitions, (partition) => leaders.get(nameOf(partition)) ?? -1);
  byLeader.delete(-1);
  const found = new Map<string, number>();
  const timeOf = typeof timestamp === 'number' ? () => timestamp : timestamp;
  const askLeader = async ([leader, led]: readonly [number, readonly Partition[]]): Promise<void> => {
    const topics = Array.from(
      Map.groupBy(led, ({ topic }) => topic),
      ([name, of]) => ({
        name,
        partitions: of.map((each) => ({ partitionIndex: each.partition, timestamp: timeOf(each) })),
      }),
    );
    const request = { replicaId: -1, isolationLevel: 0, topics, timeoutMs: 30_000 };
    const answer = await call(leader, apis.listOffsets, request, { min: minVersion });
    for (const { name: topic, partitions: answered } of answer.topics) {
      for (const { partitionIndex: partition, errorCode, offset } of answered) {
        if (errorCode === 0) found.set(nameOf({ topic, partition }), offset);
      }
    }
  };
  // Offsets of leaders that fail stay unknown, because the other partitions are still worth showing.
  await Promise.allSettled(Array.from(byLeader, askLeader));
  return (partition) => found.get(nameOf(partition));
}

/** The leader of each partition, by its name; -1: none. */
export function leadersOf({ topics }: ClusterBrokers): ReadonlyMap<string, number> {
  return new Map(
    topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex: partition, leaderId }) => [nameOf({ topic: name ?? '', partition }), leaderId]),
    ),
  );
}
