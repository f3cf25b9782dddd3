/** Formats a count, such as `3 partitions`. */
export function countedPartitions(partitions: number): string {
  return `${partitions} partition${partitions === 1 ? '' : 's'}`;
}

/** Lists the first names and counts the others: `a, b and 3 more`. */
export function nameSome(names: readonly string[], maxNames = 5): string {
  const others = names.length - maxNames;
  return names.slice(0, maxNames).join(', ') + (others > 0 ? ` and ${others} more` : '');
}

/** Identifies a partition in a map, by the id of its topic. Backups store these keys, so the format is fixed. */
export function partitionKey(topicId: string, partition: number): string {
  return `${topicId}/${partition}`;
}
