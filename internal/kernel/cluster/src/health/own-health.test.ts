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
