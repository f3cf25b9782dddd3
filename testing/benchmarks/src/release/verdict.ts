import assert from 'node:assert/strict';

/** A cell may cost this many times what it costs in the baseline. */
export const limit = 1.1;
/** By how many attempts one side of the limit must outnumber the other. */
const leadTo = { pass: 2, fail: 3 };
const maxAttempts = 9;
/** The share of the rounds that is dropped at each end, since a stall of the machine hits only one side. */
const trimmedShare = 1 / 6;
/** Chance exceeds this many standard deviations once in a thousand times. */
const significantDeviations = 3.1;

/** `repeat` asks for another attempt. `unclear` means that the last attempt left the cell undecided. */
export type Verdict = 'passed' | 'repeat' | 'unclear' | 'worse';

/** Reduces the ratios of an attempt's rounds to their trimmed geometric mean. */
export function ratioOfAttempt(ratios: readonly number[]): number {
  assert(ratios.length > 0, 'no round was measured');
  const isMeasured = (ratio: number): boolean => ratio > 0 && Number.isFinite(ratio);
  assert(ratios.every(isMeasured), `a round has no CPU time or no work: ${ratios}`);
  const trimmed = Math.floor(ratios.length * trimmedShare);
  const kept = ratios.toSorted((a, b) => a - b).slice(trimmed, ratios.length - trimmed);
  return Math.exp(kept.reduce((sum, ratio) => sum + Math.log(ratio), 0) / kept.length);
}

/**
 * A sequential sign test on the ratios of the attempts. Rounds alone cannot decide, because they share the bias of
 * their processes. A verdict stands while further attempts are made for the load's other cell.
 *
 * @param attempts - for each set of processes, the checkout's cost divided by the baseline's in each round
 * @param totalRatios - after each attempt, the ratio of all costs so far. It shows bursts, which trimming hides
 */
export function decide(attempts: readonly (readonly number[])[], totalRatios: readonly number[] = []): Verdict {
  let lead = 0;
  for (const [index, ratios] of attempts.entries()) {
    lead += ratioOfAttempt(ratios) <= limit ? 1 : -1;
    if (lead >= leadTo.pass && (totalRatios[index] ?? 1) <= limit) return 'passed';
    if (lead <= -leadTo.fail && losesTooOftenForChance(attempts.slice(0, index + 1).flat())) return 'worse';
  }
  return attempts.length < maxAttempts ? 'repeat' : 'unclear';
}

/** A sign test, which holds for noise of any size as long as it favors neither side. */
function losesTooOftenForChance(ratios: readonly number[]): boolean {
  const lost = ratios.filter((ratio) => ratio > 1).length;
  return lost - ratios.length / 2 > (significantDeviations * Math.sqrt(ratios.length)) / 2;
}

/** Describes each cell that has not passed. The run succeeds only if there is none. */
export function listFailures(cells: readonly { readonly name: string; readonly verdict: Verdict }[]): string[] {
  return cells
    .filter(({ verdict }) => verdict !== 'passed')
    .map(({ name, verdict }) =>
      verdict === 'worse'
        ? `${name}: takes more than ${limit} times the baseline's CPU time`
        : `${name}: unclear, because its ratio is close to ${limit}, a cost comes in rare bursts, or the machine is too noisy`,
    );
}
