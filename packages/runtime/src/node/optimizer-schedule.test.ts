import { expect, it } from 'vitest';
import { OptimizerSchedule, periodMs } from './optimizer-schedule.ts';

const run = (schedule: OptimizerSchedule, periods: number, waitingMs: number): number[] =>
  Array.from({ length: periods }, () => schedule.advance(waitingMs));

it('postpones nothing with spare CPU time, and still protects a load that comes an hour later', () => {
  const schedule = new OptimizerSchedule();
  expect(new Set(run(schedule, 7200, 10))).toEqual(new Set([periodMs]));
  expect(schedule.advance(100)).toBe(0);
});

it('opens gradually after a shortage, and closes at once at the next', () => {
  const schedule = new OptimizerSchedule();
  schedule.advance(100);
  expect(run(schedule, 10, 0)).toEqual([1, 2, 4, 8, 16, 32, 64, 128, 256, 500]);
  expect(schedule.advance(100)).toBe(0);
});

it('ends fully open under a lasting shortage', () => {
  const schedule = new OptimizerSchedule();
  const opened = run(schedule, 54, 100);
  expect([opened[19], opened[29], schedule.isOver]).toEqual([4, 16, false]);
  expect([schedule.advance(100), schedule.isOver]).toEqual([periodMs, true]);
});
