import { median } from './statistics.ts';

export interface WarmUpLimits {
  readonly minSeconds: number;
  readonly maxSeconds: number;
}

/** While V8 or a JVM compiles, the rate can stay flat for half a minute, well below its final value. */
export const coldLimits: WarmUpLimits = { minSeconds: 40, maxSeconds: 90 };

/** For native servers, for the small hot path of a client, and for another load on a system that is warm. */
export const shortLimits: WarmUpLimits = { minSeconds: 4, maxSeconds: 12 };

export interface WarmUp {
  /** The rate of each window. */
  readonly rates: readonly number[];
  readonly seconds: number;
  /** False if the rate was still rising at the time limit. */
  readonly isSteady: boolean;
}

const maxGain = 1.05;

/** The median of the last quarter of the windows, or of an earlier quarter. */
export function recentRate(rates: readonly number[], quartersAgo = 0): number {
  const quarter = Math.ceil(rates.length / 4);
  const end = rates.length - quartersAgo * quarter;
  return median(rates.slice(end - quarter, end));
}

/**
 * Applies load until the last quarter of the windows is at most 5 % faster than the quarter before it.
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
    const rate = recentRate(rates);
    const isSteady = seconds >= minSeconds && rate > 0 && rate <= maxGain * recentRate(rates, 1);
    if (isSteady || seconds >= maxSeconds) return { rates, seconds, isSteady };
  }
}
