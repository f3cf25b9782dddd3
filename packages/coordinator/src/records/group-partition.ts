/**
 * The coordinator partition of a group, by Kafka's rule: the absolute value of Java's `String.hashCode` (over UTF-16
 * code units), modulo the number of partitions. `Integer.MIN_VALUE`, which has no absolute value, counts as 0.
 *
 * @param prefixHash - the {@link hashCode} of a first part of the key, which `key` continues
 */
export function groupPartition(key: string, partitionCount: number, prefixHash = 0): number {
  const hash = hashCode(key, prefixHash);
  return hash === -(2 ** 31) ? 0 : Math.abs(hash) % partitionCount;
}

export function hashCode(text: string, prefixHash = 0): number {
  let hash = prefixHash;
  for (let index = 0; index < text.length; index++) {
    hash = (Math.imul(hash, 31) + text.charCodeAt(index)) | 0;
  }
  return hash;
}
