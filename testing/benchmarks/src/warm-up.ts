import { median } from './statistics.ts';

export interface WarmUpLimits {
  readonly minSeconds: number;
  readonly maxSeconds: number;
}

/** While V8 or a JVM compiles, the rate can stay flat for half a minute, well below its final value. */
export const coldLimits: WarmUpLimits = { minSeconds: 40, maxSeconds: 90 };

/** Three JVMs that share two cores compile for more than a minute. */
export const kafkaLimits: WarmUpLimits = { minSeconds: 90, maxSeconds: 150 };

/** For native servers, for the small hot path of a client, and for another load on a system that is warm. */
export const shortLimits: WarmUpLimits = { minSeconds: 4, maxSeconds: 25 };

export interface WarmUp {
  /** The rate of each window. */
  readonly rates: readonly number[];
  readonly seconds: number;
  /** False if the rate was still changing at the time limit. */
  readonly isSteady: boolean;
}

/** A dip says nothing about whether the rise has ended. */
const steadyGain = { min: 0.85, max: 1.05 };

/** With fewer, a quarter is a single window. */
const minWindows = 8;

/** The median of the last quarter of the windows, or of an earlier quarter. */
export function recentRate(rates: readonly number[], quartersAgo = 0): number {
  const quarter = Math.ceil(rates.length / 4);
  const end = rates.length - quartersAgo * quarter;
  return median(rates.slice(end - quarter, end));
}

/**
 * Applies load until the last quarter of the windows is about as fast as the quarter before it.
 *
 * @param runWindow - applies load for a moment, and returns its rate
 */
export async function warmUp(
  runWindow: () => Promise<number>,
  { minSeconds, maxSeconds }: WarmUpLimits,
  nowMs = (): number => performance.now(),
): Promise<WarmUp> {
  const startMs = nowMs();
  const rates: number[] = [];
  for (;;) {
    rates.push(await runWindow());
    const seconds = (nowMs() - startMs) / 1000;
    const isSteady = seconds >= minSeconds && hasLeveledOff(rates);
    if (isSteady || seconds >= maxSeconds) return { rates, seconds, isSteady };
  }
}

function hasLeveledOff(rates: readonly number[]): boolean {
  if (rates.length < minWindows) return false;
  const gain = recentRate(rates) / recentRate(rates, 1);
  // The medians would hide a rise that has only begun.
  const isNewPeak = Math.max(...rates) > steadyGain.max * Math.max(...rates.slice(0, -1));
  return gain >= steadyGain.min && gain <= steadyGain.max && !isNewPeak;
}
