import { expect, it } from 'vitest';
import { Delays } from './delays.ts';

it('a record counts from its planned time to its first arrival, and forever if it has none', () => {
  const lines = ['1000 1005', '1040 1900', '1000 2000', 'failed timed out'];
  const delays = new Delays(lines);
  expect(delays.between(990, 1060)).toEqual([5, Infinity, 860]);
  lines.push('1020 3020');
  expect(delays.between(1020, 1040)).toEqual([2000]);
  expect([delays.takeFailures(), delays.takeFailures()]).toEqual([['failed timed out'], []]);
});
