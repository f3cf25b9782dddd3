import { describe, expect, it } from 'vitest';
import { catchUpMs, type LagSample, remember, trendOf } from './lag-history.ts';

const still = { read: 0, isIdle: false };

describe('the lag of a group', () => {
  it('has a trend once there are three samples, from which follows when the group has caught up', () => {
    const samples = [0, 1000, 2000, 3000].map((timeMs) => ({ ...still, timeMs, lag: 1000 - timeMs / 10 }));
    expect(trendOf(samples.slice(0, 2))).toBeUndefined();
    const trend = trendOf(samples) ?? 0;
    expect(trend).toBeCloseTo(-100);
    expect(catchUpMs(700, trend)).toBeCloseTo(7000);
    expect(catchUpMs(0, 5)).toBe(0);
    expect(catchUpMs(10, 5)).toBe(Number.POSITIVE_INFINITY);
  });

  it('forgets the minutes before the last one', () => {
    const grew = [0, 1000, 2000].map((timeMs) => ({ ...still, timeMs, lag: timeMs }));
    const rested = [100_000, 101_000, 102_000].map((timeMs) => ({ ...still, timeMs, lag: 2000 }));
    expect(trendOf([...grew, ...rested])).toBeCloseTo(0);
  });

  it('restarts when the offsets of the group were reset', () => {
    const samples = (fromMs: number, part: Partial<LagSample>): readonly LagSample[] =>
      [0, 1000, 2000].map((timeMs) => ({ read: 500, isIdle: true, lag: 100, ...part, timeMs: fromMs + timeMs }));
    const before = samples(0, {});
    for (const reset of [
      { read: 0, lag: 600 },
      { read: 600, lag: 0 },
    ]) {
      expect(trendOf([...before, ...samples(3000, reset).slice(0, 1)])).toBeUndefined();
      expect(trendOf([...before, ...samples(3000, reset)])).toBeCloseTo(0);
    }
  });

  it('is kept by name, once for each time', () => {
    remember('one', { ...still, timeMs: 1, lag: 5 });
    remember('other', { ...still, timeMs: 1, lag: 7 });
    remember('one', { ...still, timeMs: 2, lag: 6 });
    expect(remember('one', { ...still, timeMs: 2, lag: 6 })).toEqual([
      { ...still, timeMs: 1, lag: 5 },
      { ...still, timeMs: 2, lag: 6 },
    ]);
  });
});
