import { expect, it } from 'vitest';
import { formatDuration } from './duration.ts';

it.each([
  [0, '0s'],
  [59_999, '59s'],
  [60_000, '1m'],
  [723_000, '12m 3s'],
  [3 * 3_600_000 + 12 * 60_000 + 5000, '3h 12m'],
  [40 * 86_400_000, '40d'],
])('%i ms is %s', (durationMs, text) => {
  expect(formatDuration(durationMs)).toBe(text);
});
