import { delay } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { OwnHealth } from './own-health.ts';

it.each([
  ['off', 0],
  ['report', 1],
] as const)('in mode %s, times %i appends', (brokerDemotionMode, count) => {
  const whenStored = vi.fn(async () => {});
  new OwnHealth(createManualClock(), { brokerDemotionMode }).noteAppend({ whenStored }, 1);
  expect(whenStored).toHaveBeenCalledTimes(count);
});

it('times an append that came during a slow one, although none follows', async () => {
  const clock = createManualClock();
  const own = new OwnHealth(clock, { brokerDemotionMode: 'act' });
  for (const tookMs of [2000, 10_000]) {
    own.noteAppend({ whenStored: () => delay(clock, tookMs) }, 1);
    await clock.advance(500);
  }
  await clock.advance(10_000);
  expect(own.read().disk.worstMs).toBe(10_000);
});
