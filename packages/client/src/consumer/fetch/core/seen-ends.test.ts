import { expect, it } from 'vitest';
import { SeenEnds } from './seen-ends.ts';

it('advances for a reader that always stays behind the end, but never beyond what it has fetched', () => {
  const ends = new SeenEnds();
  for (let atMs = 0; atMs < 100; atMs++) {
    ends.note({ offset: 10 * atMs + 35, atMs, leaderEpoch: 0 }, 10 * atMs);
    expect(ends.reached?.atMs ?? -4).toBeLessThanOrEqual(Math.max(-4, atMs - 4));
    expect(ends.reached?.atMs ?? 0).toBeGreaterThanOrEqual(atMs - 8);
  }
});

it('does not go back for the response to an earlier request', () => {
  const ends = new SeenEnds();
  ends.note({ offset: 5, atMs: 20, leaderEpoch: 0 }, 4);
  ends.note({ offset: 5, atMs: 10, leaderEpoch: 0 }, 5);
  expect(ends.reached?.atMs).toBe(20);
});
