/**
 * The crash count of a record tells a worker whether to isolate it, and for how long. Only the leader's memory has the
 * count. The stored state says whether it is above 0, and a new leader continues at this one, where isolation begins.
 */
export const isolatedFromCrashes = 2;

/** Each further crash doubles the isolation timeout, which is about a day here. */
const maxCrashes = 15;

/**
 * The crash count of a record after the loss of its member. Once the record is isolated, a crash counts only if the
 * isolation had timed out, so the timeout is at most twice a time that has proved too short.
 */
export function countCrash(crashes: number, hasIsolationEnded: boolean): number {
  return crashes < isolatedFromCrashes || hasIsolationEnded ? Math.min(crashes + 1, maxCrashes) : crashes;
}
