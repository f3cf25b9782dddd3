import { expect, it } from 'vitest';
import { findSharedPartitions, type OwnershipEvent } from './one-owner.ts';

const event = (atNs: number, consumer: string, type: OwnershipEvent['type'], ...partitions: string[]) => ({
  atNs,
  consumer,
  type,
  partitions,
});

it('finds a partition that a member got before the other had given it back', () => {
  const moved = [event(1, 'a', 'assigned', 'x/0', 'x/1'), event(5, 'a', 'revoked', 'x/1')];
  expect(findSharedPartitions([...moved, event(6, 'b', 'assigned', 'x/1')])).toEqual([]);
  expect(findSharedPartitions([...moved, event(4, 'b', 'assigned', 'x/1')])).toEqual([
    'x/1 belonged to a and b at 4 ns',
  ]);
  expect(findSharedPartitions([...moved, event(6, 'b', 'assigned', 'x/0')])).toHaveLength(1);
});

it('allows that a member learns late of what it has lost', () => {
  const events = [event(1, 'a', 'assigned', 'x/0'), event(3, 'b', 'assigned', 'x/0'), event(9, 'a', 'lost', 'x/0')];
  expect(findSharedPartitions(events)).toEqual([]);
});
