import {
  type AdminTransport,
  byTopic,
  type LedPartition,
  type ListOffsetsOptions,
  listOffsets,
  partitionName,
  readMetadata,
  type TopicMetadata,
  valueAt,
} from '@streambus/client/admin';
import { apis } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';
import { requireAll } from '../http/console-error.ts';

/** @param permission - the permission that the caller goes on to need @throws ConsoleError */
export async function findTopic(cluster: AdminTransport, name: string, permission: string): Promise<TopicMetadata> {
  const { topics: values, errors } = await readMetadata(cluster, [name]);
  requireAll(errors, 'topic', permission);
  return valueAt({ values, errors }, name);
}

/** Like `listOffsets`, for a page that shows the offsets of a failed partition as unknown. */
export async function findOffsets(
  cluster: AdminTransport,
  partitions: readonly LedPartition[],
  time: number,
  options: ListOffsetsOptions = {},
): Promise<ReadonlyMap<string, number>> {
  return (await listOffsets(cluster, partitions, time, { timeoutMs: 5000, ...options })).values;
}

/** Reads the sizes of partitions from their leaders, by name. The user needs the Describe permission on the cluster. */
export async function findSizes(
  cluster: AdminTransport,
  partitions: readonly LedPartition[],
): Promise<ReadonlyMap<string, number>> {
  const sizes = new Map<string, number>();
  const readSizes = async ([broker, led]: readonly [number, readonly LedPartition[]]): Promise<void> => {
    const topics = byTopic(led, ({ partition }) => partition).map(({ name, partitions: own }) => ({
      topic: name,
      partitions: own,
    }));
    const { results } = await cluster.call({ broker }, apis.describeLogDirs, { topics });
    for (const { name: topic, partitions: entries } of results.flatMap((directory) => directory.topics))
      for (const { partitionIndex: partition, partitionSize } of entries)
        sizes.set(partitionName({ topic, partition }), partitionSize);
  };
  const byLeader = Map.groupBy(partitions, ({ leader }) => leader);
  byLeader.delete(-1);
  await Promise.all(Array.from(byLeader, (entry) => readSizes(entry).catch(fallbackTo(undefined))));
  return sizes;
}
