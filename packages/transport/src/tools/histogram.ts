import type { Histogram } from '@streambus/runtime';

/** Counts values by range, in the form that Prometheus uses. */
export interface HistogramSnapshot {
  /** Upper bounds, ascending and inclusive. */
  readonly bounds: readonly number[];
  /** The number of values per range. It has one more element than `bounds`, for values above all of them. */
  readonly counts: readonly number[];
  readonly sum: number;
  readonly count: number;
}

/** The present state of a histogram. It does not change afterwards. */
export function snapshotOf({ bounds, counts, sum, count }: Histogram): HistogramSnapshot {
  return { bounds, counts: [...counts], sum, count };
}

/** Bucket bounds from 50 microseconds to 10 seconds. */
export const durationBoundsMs: readonly number[] = [
  0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000,
];
