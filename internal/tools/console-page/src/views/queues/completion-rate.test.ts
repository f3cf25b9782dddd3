import { expect, it } from 'vitest';
import { completionRate } from './completion-rate.ts';

it.each([
  [[7], null],
  [[7, 7], 0],
  [[100, 110, 130], 7.5],
  [[100, 110, 4, 14], 5],
  [[null, 100, 110, null, 500], 5],
  [[100, 4], null],
])('the counters %j, read every two seconds, give %s jobs per second', (counters, rate) => {
  expect(completionRate(counters.map((completed, index) => ({ seconds: 2 * index, backlog: 0, completed })))).toBe(
    rate,
  );
});
