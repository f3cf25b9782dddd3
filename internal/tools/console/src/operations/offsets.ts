import { apis } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { askLeaders, byTopic, nameOf, type PlacedPartition } from './partitions.ts';

/** The protocol's timestamps for the ends of a log. */
export const logStart = -2;
export const logEnd = -1;

/** Which records count: for `committed`, an open transaction ends the log. */
const isolationLevels = { uncommitted: 0, committed: 1 } as const;

/**
 * Finds the first offset at or after a time in each partition, by {@link nameOf}; -1: there is none. Partitions whose
 * leader does not respond are left out.
 *
 * @param time - {@link logStart}, {@link logEnd}, Unix time in milliseconds, or a function that returns one for each
 *   partition
 */
export async function findOffsets<Partition extends PlacedPartition>(
  cluster: ClusterClient,
  partitions: readonly Partition[],
  time: number | ((partition: Partition) => number),
  isolation: keyof typeof isolationLevels = 'uncommitted',
): Promise<ReadonlyMap<string, number>> {
  const timeOf = typeof time === 'number' ? () => time : time;
  const found = await askLeaders(partitions, async (brokerId, led) => {
    const topics = byTopic(led).map(([name, of]) => ({
      name,
      partitions: of.map((each) => ({ partitionIndex: each.partition, timestamp: timeOf(each) })),
    }));
    const request = { replicaId: -1, isolationLevel: isolationLevels[isolation], topics, timeoutMs: 5000 };
    const answer = await cluster.call(apis.listOffsets, request, { brokerId });
    return answer.topics.flatMap(({ name: topic, partitions: answered }) =>
      answered
        .filter(({ errorCode }) => errorCode === 0)
        .map(({ partitionIndex: partition, offset }) => [nameOf({ topic, partition }), offset] as const),
    );
  });
  return new Map(found);
}

/**
 * Reads the sizes of partitions from the disks of their leaders. The user needs the Describe permission on the cluster.
 */
export async function findSizes(
  cluster: ClusterClient,
  partitions: readonly PlacedPartition[],
): Promise<ReadonlyMap<string, number>> {
  const found = await askLeaders(partitions, async (brokerId, led) => {
    const topics = byTopic(led).map(([topic, of]) => ({ topic, partitions: of.map(({ partition }) => partition) }));
    const { results } = await cluster.call(apis.describeLogDirs, { topics }, { brokerId });
    return results.flatMap((folder) =>
      folder.topics.flatMap(({ name: topic, partitions: sized }) =>
        sized.map(
          ({ partitionIndex: partition, partitionSize }) => [nameOf({ topic, partition }), partitionSize] as const,
        ),
      ),
    );
  });
  return new Map(found);
}
