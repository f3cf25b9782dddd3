import { expect, it } from 'vitest';
import { RateLimiter } from './rate-limiter.ts';

it.each([1, 2, 3, 10])('lets three partitions together start %i jobs in each second, and each gets its turn', (max) => {
  const limiters = [0, 1, 2].map((index) => new RateLimiter(index, () => ({ max, perMs: 1000, partitionCount: 3 })));
  const starts: { partition: number; nowMs: number }[] = [];
  for (let nowMs = 0; nowMs < 30_000; nowMs += 100) {
    for (const [partition, limiter] of limiters.entries()) {
      // The jobs come late in the first second, and early in the next one.
      const count = nowMs < 900 ? 0 : limiter.available(nowMs);
      if (count > 0) limiter.take(count, nowMs);
      starts.push(...Array.from({ length: count }, () => ({ partition, nowMs })));
    }
  }
  const busiest = Math.max(
    ...starts.map((one) => starts.filter(({ nowMs }) => nowMs >= one.nowMs && nowMs < one.nowMs + 1000).length),
  );
  expect(busiest).toBe(max);
  expect(new Set(starts.map(({ partition }) => partition)).size).toBe(3);
});

it('stops for one window at most when the clock is set back', () => {
  const limiter = new RateLimiter(0, () => ({ max: 1, perMs: 1000, partitionCount: 1 }));
  limiter.take(1, 1_000_000);
  expect([limiter.available(0), limiter.nextMs(0), limiter.available(1000)]).toEqual([0, 1000, 1]);
});
