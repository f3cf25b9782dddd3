import { expect, it } from 'vitest';
import { CatchUpLimit } from './catch-up-limit.ts';
import type { PartitionCopy } from './partition-copy.ts';
import { planFetch } from './plan-fetch.ts';

const copies = (count: number, isCaughtUp: boolean) =>
  Array.from({ length: count }, () => ({ isCaughtUp, inflow: { hasSize: true } }) as PartitionCopy);

const at = (nowMs: number) => ({ nowMs, roundTripMs: 0 });

it('lets four partitions catch up at a time, and asks the others only where they end', () => {
  const ready = [...copies(1, true), ...copies(6, false)];
  const { planned } = planFetch(ready, new CatchUpLimit(1000, 0), at(0));
  expect(planned.map(({ partitionMaxBytes }) => partitionMaxBytes)).toEqual([
    ...[131_072, 131_072, 131_072, 131_072, 1, 1, 1_048_576],
  ]);
  expect(planned.map(({ isThrottled }) => isThrottled)).toEqual([...Array(6).fill(true), false]);
});

it('leaves out what is behind while its limit is used up, and does not wait longer than that', () => {
  const throttle = new CatchUpLimit(1000, 0);
  throttle.charge(250);
  const ready = [...copies(1, true), ...copies(2, false)];
  expect(planFetch(ready, throttle, at(0))).toMatchObject({ planned: [{ copy: ready[0] }], waitMs: 250 });
  expect(planFetch(ready, throttle, at(250)).planned).toHaveLength(3);
});

it('gives an early turn to a partition whose last batch has to be compared again', () => {
  const ready = [...copies(6, false), { ...copies(1, false)[0], isInterrupted: true } as PartitionCopy];
  expect(planFetch(ready, new CatchUpLimit(1000, 0), at(0)).planned[0]?.copy).toBe(ready[6]);
});
