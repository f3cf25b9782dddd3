import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import type { ConsumerSubscribeTopic, ConsumerSubscribeTopics } from '../types/consumer.ts';
import type { TopicPartitionOffsetAndMetadata } from '../types/topics.ts';

const ends: ReadonlySet<number> = new Set([-1, -2]);

/** @returns topic names and patterns @throws KafkaJSNonRetriableError */
export function topicsOf(subscription: ConsumerSubscribeTopics | ConsumerSubscribeTopic): readonly (string | RegExp)[] {
  const { topic, topics } = subscription as Partial<ConsumerSubscribeTopics & ConsumerSubscribeTopic>;
  if (topics === undefined && topic === undefined)
    throw new KafkaJSNonRetriableError('Missing required argument "topics"');
  if (topics !== undefined && !Array.isArray(topics))
    throw new KafkaJSNonRetriableError('Argument "topics" must be an array');
  const all = topics ?? [topic as string | RegExp];
  for (const one of all) {
    if (!(one instanceof RegExp) && (typeof one !== 'string' || one === ''))
      throw new KafkaJSNonRetriableError(
        `Invalid topic ${String(one)} (${typeof one}), the topic name has to be a String or a RegExp`,
      );
  }
  return all;
}

/** @throws KafkaJSNonRetriableError */
export function checkPlace({ topic, partition }: { readonly topic: string; readonly partition: number }): void {
  if (typeof topic !== 'string' || topic === '') throw new KafkaJSNonRetriableError(`Invalid topic ${String(topic)}`);
  if (!Number.isInteger(Number(partition)) || partition < 0)
    throw new KafkaJSNonRetriableError(`Invalid partition, expected a number received ${String(partition)}`);
}

/** @param allowsEnds - also accept -1 (latest) and -2 (earliest) @throws KafkaJSNonRetriableError */
export function checkOffset(offset: string | number, allowsEnds: boolean): void {
  const value = Number(offset);
  if (!Number.isInteger(value) || String(offset).trim() === '')
    throw new KafkaJSNonRetriableError(`Invalid offset, expected a long received ${String(offset)}`);
  if (value < 0 && !(allowsEnds && ends.has(value)))
    throw new KafkaJSNonRetriableError(`Offset must not be a negative number, received ${String(offset)}`);
}

/** @throws KafkaJSNonRetriableError */
export function checkCommit(commit: TopicPartitionOffsetAndMetadata): void {
  checkPlace(commit);
  checkOffset(commit.offset, false);
  const { metadata } = commit;
  if (metadata !== undefined && metadata !== null && typeof metadata !== 'string')
    throw new KafkaJSNonRetriableError(
      `Invalid offset metadata, expected string or null, received ${String(metadata)}`,
    );
}

/** @throws KafkaJSNonRetriableError */
export function checkSelections(
  selections: readonly { readonly topic: string; readonly partitions?: number[] }[],
  what: string,
): void {
  for (const selection of selections) {
    if (!selection?.topic) throw new KafkaJSNonRetriableError(`Invalid topic ${String(selection?.topic ?? selection)}`);
    const { partitions } = selection;
    if (partitions !== undefined && (!Array.isArray(partitions) || partitions.some((one) => Number.isNaN(Number(one)))))
      throw new KafkaJSNonRetriableError(
        `Array of valid partitions required to ${what} specific partitions instead of ${String(partitions)}`,
      );
  }
}
