// Serves topics that were partitioned by kafkajs 1.

const seed = 0x9747b28c;
const multiplier = 0x5bd1e995;

/**
 * The hash function of kafkajs 1. It differs from MurmurHash2: multiplications are done in floating point and lose
 * their low bits, and the last bytes of a key are mixed in twice. A topic that was partitioned with it needs it for
 * as long as the topic exists.
 */
export function legacyMurmur2(bytes: Uint8Array): number {
  const { length } = bytes;
  const byteAt = (at: number): number => bytes[at] ?? 0;
  let hash = seed ^ length;
  for (let at = 0; at < length; at += 4) {
    const word = byteAt(at) + (byteAt(at + 1) << 8) + (byteAt(at + 2) << 16) + (byteAt(at + 3) << 24);
    const product = word * multiplier;
    const mixed = (product ^ (product >>> 24)) * multiplier;
    hash = (hash * multiplier) ^ mixed;
  }
  const whole = length & ~3;
  for (let at = length - 1; at >= whole; at--) hash ^= byteAt(at) << (8 * (at - whole));
  if (whole < length) hash *= multiplier;
  hash = (hash ^ (hash >>> 13)) * multiplier;
  return hash ^ (hash >>> 15);
}
