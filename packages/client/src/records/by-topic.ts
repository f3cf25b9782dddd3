/** Groups partitions by the name of their topic, as requests require. */
export function byTopic<From extends { readonly topic: string }, Item>(
  partitions: Iterable<From>,
  toItem: (partition: From) => Item,
): { readonly name: string; readonly partitions: Item[] }[] {
  const topics = Map.groupBy(partitions, ({ topic }) => topic);
  return Array.from(topics, ([name, own]) => ({ name, partitions: own.map((partition) => toItem(partition)) }));
}

/** Like {@link byTopic}, for requests that identify topics by id. */
export function byTopicId<From extends { readonly topicId: string }, Item>(
  partitions: Iterable<From>,
  toItem: (partition: From) => Item,
): { readonly topicId: string; readonly partitions: Item[] }[] {
  const topics = Map.groupBy(partitions, ({ topicId }) => topicId);
  return Array.from(topics, ([topicId, own]) => ({ topicId, partitions: own.map((partition) => toItem(partition)) }));
}
