import { expect, it } from 'vitest';
import { type RunningMember, RunningMembers } from './running-members.ts';

const member = (memberId: string, partitions: readonly number[]): RunningMember => ({
  identity: { groupId: 'shipping', memberId, generation: 3 },
  owns: (topic, partition) => topic === 'orders' && partitions.includes(partition),
  topicIdOf: () => undefined,
  reads: (topic) => topic === 'orders',
  noteCommitted() {},
});

const offsets = (topic: string, ...partitions: readonly number[]) => ({
  topics: [{ topic, partitions: partitions.map((partition) => ({ partition, offset: '7' })) }],
});

it('commits offsets in the name of the member that has the partitions', () => {
  const members = new RunningMembers();
  const [one, other] = [member('one', [0, 1]), member('other', [2])];
  members.add(one);
  members.add(other);
  expect(members.find('shipping', offsets('orders', 0, 1))).toBe(one);
  expect(members.find('shipping', offsets('orders', 2))).toBe(other);
  // No single member can sign for both.
  expect(members.find('shipping', offsets('orders', 0, 2))).toBeUndefined();
  expect(members.find('another group', offsets('orders', 0))).toBeUndefined();
  expect(members.find('shipping', offsets('parcels', 0))).toBeUndefined();
});

it('refuses offsets of partitions that a rebalance has taken away', () => {
  const members = new RunningMembers();
  members.add(member('one', [0]));
  expect(() => members.find('shipping', offsets('orders', 0, 1))).toThrow(
    expect.objectContaining({ type: 'ILLEGAL_GENERATION', retriable: false }),
  );
});
