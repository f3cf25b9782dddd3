import { isDate } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { findEnds, findPlaces } from '../consumer/read/find-ends.ts';
import { byTopic } from '../records/by-topic.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { check } from '../support/options/schemas.ts';
import { deleteRecords as deleteAtLeaders, type ListOffsetsOptions, logEnd, logStart } from './operations/offsets.ts';
import { partitionName } from './operations/partitions.ts';
import { throwIfAny } from './operations/results.ts';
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
  const partitions = (await link.topic(topic)).partitions.map(({ index }) => index);
  const isolationLevel = committed ? 1 : 0;
  // If no record is that recent, the result is the end. It is read first, so that no record that arrives between the
  // two requests lies before it.
  const ends = isDate(position) ? await findEnds(link, topic, partitions, isolationLevel) : undefined;
  const found = await findPlaces(link, topic, partitions, { timestamp, isolationLevel });
  return partitions.map((partition) => {
    const offset = found.get(partition) ?? -1;
    return { topic, partition, offset: offset < 0 ? (ends?.get(partition) ?? -1) : offset };
  });
}

export async function deleteRecords(link: ClusterLink, offsets: readonly PartitionOffset[]): Promise<void> {
  const topics = offsets.map(({ topic }) => topic);
  await refreshCached(link, topics);
  for (const { topic, partition } of offsets) await link.topic(topic, { partition });
  const ids = new Map(topics.map((topic) => [topic, link.view.topic(topic)?.id]));
  // A retry must not delete records that arrived after the first attempt, or those of a new topic of the same name.
  let remaining = offsets.filter(({ offset }) => offset !== logEnd);
  const toEnd = offsets.filter(({ offset }) => offset === logEnd);
  for (const { name: topic, partitions } of byTopic(toEnd, ({ partition }) => partition))
    for (const [partition, offset] of await findEnds(link, topic, [...new Set(partitions)], 0))
      remaining.push({ topic, partition, offset });
  let isRetry = false;
  await link.retry('delete records', async () => {
    const replaced = remaining.find(({ topic }) => link.view.topic(topic)?.id !== ids.get(topic));
    if (replaced !== undefined) {
      const message = `cannot delete records: the topic ${replaced.topic} was deleted or recreated meanwhile`;
      throw new ClientError('CLIENT_ABORTED', message, isRetry ? { outcome: 'unknown' } : {});
    }
    isRetry = true;
    const led = remaining.map((one) => ({ ...one, leader: link.view.leaderOf(one.topic, one.partition)?.id ?? -1 }));
    const errors = await deleteAtLeaders(link, led, { timeoutMs: link.settings.requestTimeoutMs });
    remaining = remaining.filter((partition) => errors.has(partitionName(partition)));
    if ([...errors.values()].some((error) => error instanceof ClientError && error.retriable)) await link.refresh();
    throwIfAny(errors);
  });
}
