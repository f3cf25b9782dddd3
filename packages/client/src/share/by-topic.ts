import type { SharedPartition } from './delivery.ts';

/** Groups partitions by topic, as requests require. */
export function byTopic<Item>(
  partitions: Iterable<SharedPartition>,
  toItem: (partition: SharedPartition) => Item,
): readonly { readonly topicId: string; readonly partitions: readonly Item[] }[] {
  const groups = new Map<string, Item[]>();
  for (const partition of partitions) {
    const items = groups.get(partition.topicId);
    if (items === undefined) groups.set(partition.topicId, [toItem(partition)]);
    else items.push(toItem(partition));
  }
  return Array.from(groups, ([topicId, items]) => ({ topicId, partitions: items }));
}
