import { expect, it } from 'vitest';
import { budgetOf } from '../src/internal.ts';
import { commitRequest, createDriverFixture } from './driver-fixture.ts';

it('refuses new groups of all partitions before existing ones, until a group is deleted', async () => {
  const { coordinator, logger, until } = createDriverFixture({ partitionCount: 2, maxHeldBytes: 11_000 });
  for (const partition of [0, 1]) await until(coordinator.load(partition));
  const commit = async (groupId: string, partitionIndex = 0) => {
    const topics = [{ name: 'topic', partitions: [{ partitionIndex, offset: 1, leaderEpoch: -1, metadata: null }] }];
    const response = await until(coordinator.commitOffsets(commitRequest(1, { groupId, topics })));
    return response.topics[0]?.partitions[0]?.error;
  };
  for (const groupId of ['a', 'b', 'c']) expect(await commit(groupId)).toBe('NONE');
  for (const groupId of ['d', 'e']) expect(await commit(groupId)).toBe('COORDINATOR_NOT_AVAILABLE');
  expect(logger.lines.filter(({ message }) => message.includes('memory.max.bytes'))).toHaveLength(1);
  expect(await commit('a', 1)).toBe('NONE');
  await until(coordinator.deleteGroup('b'));
  expect(await commit('d')).toBe('NONE');
});

it('names the prefix that takes the most, and lets a rule keep room for other prefixes', async () => {
  const { coordinator, logger, until } = createDriverFixture({ partitionCount: 1, maxHeldBytes: 11_000 });
  await until(coordinator.load(0));
  budgetOf(coordinator).roomRule = (limit, used, own) => (own === 0 ? 3000 : limit - used);
  const commit = async (groupId: string) => {
    const topics = [{ name: 'topic', partitions: [{ partitionIndex: 0, offset: 1, leaderEpoch: -1, metadata: null }] }];
    const response = await until(coordinator.commitOffsets(commitRequest(1, { groupId, topics })));
    return response.topics[0]?.partitions[0]?.error;
  };
  for (const groupId of ['clicks-1', 'clicks-fa3b', 'clicks-27']) expect(await commit(groupId)).toBe('NONE');
  expect(await commit('clicks-4')).toBe('COORDINATOR_NOT_AVAILABLE');
  expect(logger.lines.at(-1)?.fields).toMatchObject({ largestUser: 'clicks-*' });
  expect(await commit('payments')).toBe('NONE');
});
