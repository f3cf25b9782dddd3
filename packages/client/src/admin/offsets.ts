import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../errors/client-error.ts';
import type { TopicPartition } from '../records/topic-partition.ts';
import {
  deleteRecords as deleteAtLeaders,
  type ListOffsetsOptions,
  listOffsets,
  logEnd,
  logStart,
} from './operations/offsets.ts';
import { type LedPartition, partitionName } from './operations/partitions.ts';
import { type Errors, throwIfAny } from './operations/results.ts';
import { refreshCached } from './refresh-cached.ts';

export interface PartitionOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** The earliest offset, the log end offset, or the first offset at or after a time. */
export type Position = 'earliest' | 'latest' | Date;

const timestamps = { latest: logEnd, earliest: logStart } as const;

export async function findOffsets(
  link: ClusterLink,
  topic: string,
  position: Position,
  { committed }: Pick<ListOffsetsOptions, 'committed'> = {},
): Promise<readonly PartitionOffset[]> {
  // Negative timestamps have special meanings in the protocol.
  const timestamp = position instanceof Date ? Math.max(0, position.getTime()) : timestamps[position];
  if (timestamp === undefined || Number.isNaN(timestamp))
    throw new ClientError(
      'CLIENT_INVALID',
      `the position is ${String(position)}; it must be earliest, latest or a Date`,
    );
  await refreshCached(link, [topic]);
  const partitions = (await link.topic(topic)).partitions.map(({ index }) => ({ topic, partition: index }));
  const options = { committed, timeoutMs: link.settings.requestTimeoutMs };
  const find = async (time: number): Promise<ReadonlyMap<string, number>> => {
    const found = new Map<string, number>();
    await retryAtLeaders(link, `find offsets of the topic ${topic}`, partitions, async (led) => {
      const { values, errors } = await listOffsets(link, led, time, options);
      for (const [name, offset] of values) if (offset >= 0) found.set(name, offset);
      return errors;
    });
    return found;
  };
  // If no record is that recent, the result is the end. It is read first, so that no record that arrives between the
  // two requests lies before it.
  const ends = position instanceof Date ? await find(logEnd) : undefined;
  const found = await find(timestamp);
  return partitions.map((partition) => {
    const name = partitionName(partition);
    return { ...partition, offset: found.get(name) ?? ends?.get(name) ?? -1 };
  });
}

export async function deleteRecords(link: ClusterLink, offsets: readonly PartitionOffset[]): Promise<void> {
  const topics = offsets.map(({ topic }) => topic);
  await refreshCached(link, topics);
  for (const { topic, partition } of offsets) await link.topic(topic, { partition });
  const options = { timeoutMs: link.settings.requestTimeoutMs };
  await retryAtLeaders(link, 'delete records', offsets, (led) => deleteAtLeaders(link, led, options));
}

/** Runs an operation with the cached leaders, and repeats it for the partitions that failed. */
function retryAtLeaders<Partition extends TopicPartition>(
  link: ClusterLink,
  what: string,
  partitions: readonly Partition[],
  attempt: (led: readonly (Partition & LedPartition)[]) => Promise<Errors<string>>,
): Promise<void> {
  let remaining = partitions;
  return link.retry(what, async () => {
    const led = remaining.map((one) => ({ ...one, leader: link.view.leaderOf(one.topic, one.partition)?.id ?? -1 }));
    const errors = await attempt(led);
    remaining = remaining.filter((partition) => errors.has(partitionName(partition)));
    if ([...errors.values()].some((error) => error instanceof ClientError && error.retriable)) await link.refresh();
    throwIfAny(errors);
  });
}
