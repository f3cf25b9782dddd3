import { expect, it } from 'vitest';
import { allEnded, PendingWrites } from './pending-writes.ts';

it('keeps nothing of the writers and readers that end before the attempt whose writes they have read', async () => {
  const pending = new PendingWrites();
  const source = pending.add({ id: 1, conflicts: 0 }, [], []);
  const [remaining, ended] = [pending.add({ id: 2, conflicts: 0 }, [], [source]), allEnded([source], {})];
  pending.remove(pending.add({ id: 3, conflicts: 0 }, [], [source]), false);
  await expect(allEnded([source], { signal: AbortSignal.abort() })).rejects.toThrow('aborted');
  expect([source.dependents?.size, source.waiters?.size]).toEqual([1, 1]);
  pending.remove(source, false);
  await ended;
  expect(remaining.isDoomed).toBe(true);
});
