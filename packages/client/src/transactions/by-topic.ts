import type { TopicPartition } from '../records/topic-partition.ts';

/** Groups partitions by topic, as requests require. */
export function byTopic<From extends TopicPartition, Item>(
  partitions: readonly From[],
  toItem: (partition: From) => Item,
): { readonly name: string; readonly partitions: Item[] }[] {
  const topics = new Map<string, Item[]>();
  for (const partition of partitions) {
    const items = topics.get(partition.topic);
    if (items === undefined) topics.set(partition.topic, [toItem(partition)]);
    else items.push(toItem(partition));
  }
  return Array.from(topics, ([name, items]) => ({ name, partitions: items }));
}
