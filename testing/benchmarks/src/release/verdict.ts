import assert from 'node:assert/strict';
import { median, quantile } from '../statistics.ts';

/** A cell may cost this many times what it costs in the baseline. */
export const limit = 1.1;
/** A cell that is this far below the limit passes before its last attempt. */
const clearlyWithin = 1.05;
/** The same code costs a few percent more in one process than in the next, so one attempt decides nothing. */
const attemptsTo = { pass: 2, fail: 3, decide: 5 };
/** Chance exceeds this many standard deviations once in a thousand times. */
const significantDeviations = 3.1;

/** `repeat` asks for another attempt. `unclear` is above the limit, but with rounds that disagree. */
export type Verdict = 'passed' | 'repeat' | 'unclear' | 'worse';

export interface Assessment {
  /** The median of all rounds. */
  readonly ratio: number;
  readonly lowerQuartile: number;
  readonly upperQuartile: number;
  readonly verdict: Verdict;
}

/** For each set of processes, the checkout's cost divided by the baseline's in each round. */
type Attempts = readonly (readonly number[])[];

export function assess(attempts: Attempts): Assessment {
  const ratios = attempts.flat();
  assert(ratios.length > 0, 'no round was measured');
  const isMeasured = (ratio: number): boolean => ratio > 0 && Number.isFinite(ratio);
  assert(ratios.every(isMeasured), `a round has no CPU time or no work: ${ratios}`);
  return {
    ratio: median(ratios),
    lowerQuartile: quantile(ratios, 0.25),
    upperQuartile: quantile(ratios, 0.75),
    verdict: decide(attempts),
  };
}

function decide(attempts: Attempts): Verdict {
  const ratios = attempts.flat();
  const ratio = median(ratios);
  const above = attempts.filter((attempt) => median(attempt) > limit).length;
  const isWorse = ratio > limit && losesTooOftenForChance(ratios);
  if (attempts.length >= attemptsTo.pass && above === 0 && ratio <= clearlyWithin) return 'passed';
  if (attempts.length >= attemptsTo.fail && above === attempts.length && isWorse) return 'worse';
  if (attempts.length < attemptsTo.decide) return 'repeat';
  if (isWorse) return 'worse';
  return ratio > limit ? 'unclear' : 'passed';
}

/** A sign test, which holds for noise of any size as long as it favors neither side. */
function losesTooOftenForChance(ratios: readonly number[]): boolean {
  const lost = ratios.filter((ratio) => ratio > 1).length;
  return lost - ratios.length / 2 > (significantDeviations * Math.sqrt(ratios.length)) / 2;
}
