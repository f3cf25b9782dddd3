import { errorCodes } from '@streambus/kafka';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { ResultCollector, type Results, type Status } from './results.ts';

export interface LedPartition extends TopicPartition {
  /** -1 if there is none. */
  readonly leader: number;
}

/** `orders-3`. The last hyphen is the separator, so the name is unique. */
export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Sorts by topic, then by partition. */
export function comparePartitions(one: TopicPartition, other: TopicPartition): number {
  if (one.topic === other.topic) return one.partition - other.partition;
  return one.topic < other.topic ? -1 : 1;
}

/** Indexes the partitions of a response by {@link partitionName}. */
export function indexPartitions<Entry extends { readonly partitionIndex: number }>(
  topics: readonly { readonly name: string; readonly partitions: readonly Entry[] }[],
): ReadonlyMap<string, Entry> {
  return new Map(
    topics.flatMap(({ name, partitions }) => partitions.map((entry) => [`${name}-${entry.partitionIndex}`, entry])),
  );
}

/**
 * Sends one request to each leader.
 *
 * @param request - returns the entries of the response by {@link partitionName}
 */
export async function callLeaders<Partition extends LedPartition, Entry extends Status, Value>(
  partitions: readonly Partition[],
  what: string,
  request: (broker: number, led: readonly Partition[]) => Promise<ReadonlyMap<string, Entry>>,
  toValue: (entry: Entry) => Value,
): Promise<Results<string, Value>> {
  const results = new ResultCollector<string, Value>();
  const callLeader = async ([broker, led]: readonly [number, readonly Partition[]]): Promise<void> => {
    const names = led.map(partitionName);
    if (broker < 0) {
      for (const name of names)
        results.errors.set(name, protocolError(`${what}: ${name}`, errorCodes.LEADER_NOT_AVAILABLE));
      return;
    }
    await results.attempt(names, async () => {
      const entries = await request(broker, led);
      for (const name of names) results.add(name, entries.get(name), `${what}: ${name}`, toValue);
    });
  };
  const byLeader = Map.groupBy(partitions, ({ leader }) => leader);
  await Promise.all(Array.from(byLeader, callLeader));
  return results;
}
