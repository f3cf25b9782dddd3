import { isDate } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import type { TopicPartition } from '../records/topic-partition.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { check } from '../support/options/schemas.ts';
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

/** The oldest record, the end, or the first record at or after a time. `earliest` and `latest` are Kafka's names. */
export type Position = 'beginning' | 'end' | 'earliest' | 'latest' | Date;

const timestamps = { beginning: logStart, end: logEnd, earliest: logStart, latest: logEnd } as const;

export async function findOffsets(
  link: ClusterLink,
  topic: string,
  position: Position,
  { committed }: Pick<ListOffsetsOptions, 'committed'> = {},
): Promise<readonly PartitionOffset[]> {
  // Negative timestamps have special meanings in the protocol.
  const timestamp = isDate(position) ? Math.max(0, position.getTime()) : timestamps[position];
  check('the position', position, [() => Number.isInteger(timestamp), "'beginning', 'end' or a valid Date"]);
  await refreshCached(link, [topic]);
  const partitions = (await link.topic(topic)).partitions.map(({ index }) => ({ topic, partition: index }));
  const options = { committed, timeoutMs: link.settings.requestTimeoutMs };
  const find = (time: number) => listAtLeaders(link, `find offsets of the topic ${topic}`, partitions, time, options);
  // If no record is that recent, the result is the end. It is read first, so that no record that arrives between the
  // two requests lies before it.
  const ends = isDate(position) ? await find(logEnd) : undefined;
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
  const ids = new Map(topics.map((topic) => [topic, link.view.topic(topic)?.id]));
  const options = { timeoutMs: link.settings.requestTimeoutMs };
  // A retry must not delete records that arrived after the first attempt, or those of a new topic of the same name.
  const toEnd = offsets.filter(({ offset }) => offset === logEnd);
  const ends = await listAtLeaders(link, 'delete records', toEnd, logEnd, options);
  const fixed = offsets.map((one) =>
    one.offset === logEnd ? { ...one, offset: ends.get(partitionName(one)) ?? logEnd } : one,
  );
  let isRetry = false;
  await retryAtLeaders(link, 'delete records', fixed, (led) => {
    const replaced = led.find(({ topic }) => link.view.topic(topic)?.id !== ids.get(topic));
    if (replaced !== undefined) {
      const message = `cannot delete records: the topic ${replaced.topic} was deleted or recreated meanwhile`;
      throw new ClientError('CLIENT_ABORTED', message, isRetry ? { outcome: 'unknown' } : {});
    }
    isRetry = true;
    return deleteAtLeaders(link, led, options);
  });
}

/** @returns the offsets by partition name; none for a partition without a record that recent */
async function listAtLeaders(
  link: ClusterLink,
  what: string,
  partitions: readonly TopicPartition[],
  timestamp: number,
  options: ListOffsetsOptions,
): Promise<ReadonlyMap<string, number>> {
  const found = new Map<string, number>();
  await retryAtLeaders(link, what, partitions, async (led) => {
    const { values, errors } = await listOffsets(link, led, timestamp, options);
    for (const [name, offset] of values) if (offset >= 0) found.set(name, offset);
    return errors;
  });
  return found;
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
