import { checkArray, checkString, invalid } from '../arguments/check.ts';
import type { ConsumerSubscribeTopic, ConsumerSubscribeTopics } from '../types/consumer.ts';
import type { Offsets, TopicPartitionOffsetAndMetadata } from '../types/topics.ts';

const ends: ReadonlySet<number> = new Set([-1, -2]);

/** @returns topic names and patterns @throws KafkaJSNonRetriableError */
export function topicsOf(subscription: ConsumerSubscribeTopics | ConsumerSubscribeTopic): readonly (string | RegExp)[] {
  const { topic, topics } = subscription as Partial<ConsumerSubscribeTopics & ConsumerSubscribeTopic>;
  if (!topics && !topic) throw invalid('topics', topics, 'an array of names or regular expressions');
  if (topics) checkArray(topics, 'topics');
  const all = topics ? [...topics] : [topic as string | RegExp];
  for (const one of all) {
    if (!(one instanceof RegExp) && (typeof one !== 'string' || one === ''))
      throw invalid('topic', one, 'a non-empty string or a regular expression');
  }
  return all;
}

/** @throws KafkaJSNonRetriableError */
export function checkPlace({ topic, partition }: { readonly topic: string; readonly partition: number }): void {
  checkString(topic, 'topic');
  if (!/^\d+$/.test(String(partition))) throw invalid('partition', partition, 'an integer from 0');
}

/** @param allowsEnds - also accept -1 (latest) and -2 (earliest) @throws KafkaJSNonRetriableError */
export function checkOffset(offset: string | number, allowsEnds: boolean): void {
  const value = Number(offset);
  const isInteger = Number.isInteger(value) && offset !== null && String(offset).trim() !== '';
  if (isInteger && (value >= 0 || (allowsEnds && ends.has(value)))) return;
  throw invalid('offset', offset, `an integer from 0${allowsEnds ? ', -1 for the latest or -2 for the earliest' : ''}`);
}

/** As in kafkajs, -1 and -2 can be committed here. @throws KafkaJSNonRetriableError */
export function checkOffsets({ topics = [] }: Partial<Offsets>): void {
  for (const { topic, partitions } of topics) {
    for (const { partition, offset } of partitions) {
      checkPlace({ topic, partition });
      checkOffset(offset, true);
    }
  }
}

/** @throws KafkaJSNonRetriableError */
export function checkCommit(commit: TopicPartitionOffsetAndMetadata): void {
  checkPlace(commit);
  checkOffset(commit.offset, false);
  const { metadata } = commit;
  if (metadata !== undefined && metadata !== null && typeof metadata !== 'string')
    throw invalid('metadata', metadata, 'a string or null');
}

/** @throws KafkaJSNonRetriableError */
export function checkSelections(
  selections: readonly { readonly topic: string; readonly partitions?: number[] }[],
): void {
  for (const selection of checkArray(selections, 'topics')) {
    checkString(selection?.topic, 'topic');
    const { topic, partitions } = selection;
    if (partitions !== undefined && (!Array.isArray(partitions) || partitions.some((one) => Number.isNaN(Number(one)))))
      throw invalid(`partitions of ${topic}`, partitions, 'an array of numbers');
  }
}
