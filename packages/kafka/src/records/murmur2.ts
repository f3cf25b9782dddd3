import { is } from '@streambus/runtime';
import { checkValue } from '../codec/failures.ts';

const isCount = is.integer(1);

const seed = 0x9747b28c;
const multiplier = 0x5bd1e995;

/**
 * MurmurHash2 of 32 bits with the seed of Kafka's clients for Java, so that all clients agree on the partition of a
 * key.
 */
export function murmur2(bytes: Uint8Array): number {
  const { length } = bytes;
  let hash = seed ^ length;
  const whole = length & ~3;
  for (let at = 0; at < whole; at += 4) {
    let word =
      (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
    word = Math.imul(word, multiplier);
    word ^= word >>> 24;
    hash = Math.imul(hash, multiplier) ^ Math.imul(word, multiplier);
  }
  for (let at = length - 1; at >= whole; at--) hash ^= (bytes[at] ?? 0) << (8 * (at - whole));
  if (whole < length) hash = Math.imul(hash, multiplier);
  hash ^= hash >>> 13;
  hash = Math.imul(hash, multiplier);
  return (hash ^ (hash >>> 15)) >>> 0;
}

/** The partition of a key, as Kafka's clients for Java choose it. */
export function partitionOfKey(key: Uint8Array, partitionCount: number): number {
  // A string would be hashed as zeros, and so go to the wrong partition.
  checkValue('key', key, is.bytes);
  checkValue('partitionCount', partitionCount, isCount);
  return (murmur2(key) & 0x7fffffff) % partitionCount;
}
