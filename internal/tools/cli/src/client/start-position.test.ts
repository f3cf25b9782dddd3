import { describe, expect, it } from 'vitest';
import { offsetOption, timeOption } from './start-position.ts';

const nowMs = Date.UTC(2026, 2, 31, 12);

describe('--since', () => {
  it.each([
    ['90s', nowMs - 90_000],
    ['1.5h', nowMs - 5_400_000],
    ['7d', nowMs - 604_800_000],
    ['2026-03-31T08:00Z', nowMs - 4 * 3_600_000],
    ['2026-03-31 10:00:00.5+02:00', nowMs - 4 * 3_600_000 + 500],
    ['2026-03-31', new Date(2026, 2, 31).getTime()],
    ['1700000000000', 1_700_000_000_000],
  ])('takes %s', (text, ms) => {
    expect(timeOption(text, nowMs)).toEqual({ kind: 'time', timestamp: BigInt(ms) });
  });

  it.each(['yesterday', '2026-02-30', '2026-03-31T25:00Z', '1700000000', '-5m', ''])('refuses %j', (text) => {
    expect(() => timeOption(text, nowMs)).toThrow('Allowed: how long ago');
  });
});

it('--offset takes numbers and the words of Kafka', () => {
  expect(offsetOption('12')).toEqual({ kind: 'offset', offset: 12n });
  expect(offsetOption('earliest')).toEqual({ kind: 'beginning' });
  expect(() => offsetOption('-1')).toThrow('Allowed: an integer from 0, earliest, or latest.');
});
