/** The second one outlasts the restart of most workers, or they would find all neighbors due at once. */
const longestDelaysMs = [5000, 60_000];
const maxDelayMs = 5 * 60_000;

/** The rule for a lease that ends without a result. Job queues and share groups have the same. */
export interface CrashRule {
  /** The crash count at which a record fails, unless its member has named another. */
  readonly defaultMax: number;
  /**
   * The delay of a record after a crash: 1 to 5 s, then 12 to 60 s, then 1 to 5 minutes. It is scattered by
   * `seed`, such as the offset plus the time, so that the cause of a crash does not meet the same neighbors again.
   */
  delayMs(crashes: number, seed: number): number;
  /** Whether a further crash would fail the record. It is delivered alone, so that it shares no fetch with the cause. */
  isLastChance(crashes: number, maxCrashes: number): boolean;
  /** The count after a further crash. It has 8 bits on the wire. */
  count(crashes: number): number;
}

export const crashRule: CrashRule = {
  defaultMax: 3,
  delayMs: (crashes, seed) => Math.ceil((longestDelaysMs[crashes - 1] ?? maxDelayMs) * (0.2 + 0.8 * scatter(seed))),
  isLastChance: (crashes, maxCrashes) => crashes > 0 && crashes === maxCrashes - 1,
  count: (crashes) => Math.min(crashes + 1, 127),
};

/** Hashes a number into the range from 0 to 1. */
function scatter(seed: number): number {
  const first = Math.imul(seed ^ (seed >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return ((second ^ (second >>> 16)) >>> 0) / 2 ** 32;
}
