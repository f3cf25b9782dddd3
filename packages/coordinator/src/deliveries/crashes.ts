/**
 * The longest delays after the first, the second and any later crash, in leases. The second one outlasts the restart of
 * most workers, which would otherwise find all neighbors due at once.
 */
const delayLeases = [1 / 6, 2, 10];

/** The rule for a lease that ends without a result. Job queues and share groups have the same. */
export interface CrashRule {
  /** The crash count at which a record fails, unless its member has named another. */
  readonly defaultMax: number;
  /**
   * The delay of a record after a crash. With leases of 30 s it is 1 to 5 s, then 12 to 60 s, then 1 to 5 minutes. `seed`,
   * such as the offset plus the time, scatters it, so that the cause of a crash does not meet the same neighbors again.
   */
  delayMs(crashes: number, leaseMs: number, seed: number): number;
  /** Whether a further crash would fail the record. It is delivered alone, so that it shares no fetch with the cause. */
  isLastChance(crashes: number, maxCrashes: number): boolean;
  /** The count after a further crash. It has 8 bits on the wire. */
  count(crashes: number): number;
}

export const crashRule: CrashRule = {
  defaultMax: 3,
  delayMs: (crashes, leaseMs, seed) =>
    Math.ceil(leaseMs * (delayLeases[Math.min(crashes, delayLeases.length) - 1] ?? 0) * (0.2 + 0.8 * scatter(seed))),
  isLastChance: (crashes, maxCrashes) => crashes > 0 && crashes === maxCrashes - 1,
  count: (crashes) => Math.min(crashes + 1, 127),
};

/** Hashes a number into the range from 0 to 1. */
function scatter(seed: number): number {
  const first = Math.imul(seed ^ (seed >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return ((second ^ (second >>> 16)) >>> 0) / 2 ** 32;
}
