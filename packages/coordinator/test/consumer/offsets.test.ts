import type { OffsetCommitRequest } from '@streambus/coordinator';
import { describe, expect, it } from 'vitest';
import { ConsumerFixture } from './fixture.ts';

function commit(
  group: ConsumerFixture,
  partitions: readonly number[],
  request: Partial<OffsetCommitRequest> = {},
): readonly string[] {
  const complete: OffsetCommitRequest = {
    groupId: 'group',
    memberId: 'a',
    generationId: 2,
    groupInstanceId: null,
    topics: [
      {
        name: 'orders',
        partitions: partitions.map((partitionIndex) => ({ partitionIndex, offset: 7, leaderEpoch: -1, metadata: '' })),
      },
    ],
    ...request,
  };
  const effects = group.core.commit(complete, group.token(), group.moment);
  return [...effects, ...group.store(effects)].flatMap((effect) =>
    effect.type === 'respond' && effect.api === 'OffsetCommit'
      ? effect.response.topics.flatMap((topic) => topic.partitions.map(({ error }) => error))
      : [],
  );
}

describe('offsets of a consumer group', () => {
  it('are taken from a member whose epoch has just changed, for partitions that it has had since then', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 2);
    group.join('a');
    group.advance(1000);
    group.join('b');
    group.heartbeat('a', 2);
    expect(commit(group, [0, 1])).toEqual(['NONE', 'NONE']);
    expect(group.shown(group.heartbeat('a', 2, { topicPartitions: group.partitions('orders', [0]) }))[0]).toBe(3);
    expect(commit(group, [0])).toEqual(['NONE']);
    expect(commit(group, [0, 1])).toEqual(['STALE_MEMBER_EPOCH', 'STALE_MEMBER_EPOCH']);
    expect(commit(group, [0], { generationId: 4 })).toEqual(['STALE_MEMBER_EPOCH']);
    group.failOver();
    expect(commit(group, [0])).toEqual(['NONE']);
    expect(commit(group, [1])).toEqual(['STALE_MEMBER_EPOCH']);
  });

  it.each([
    [5, 'ILLEGAL_GENERATION'],
    [6, 'STALE_MEMBER_EPOCH'],
  ])('with a wrong member epoch fail in TxnOffsetCommit v%i with %s', (apiVersion, error) => {
    const group = new ConsumerFixture();
    group.join('a');
    const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 7, leaderEpoch: -1, metadata: '' }] }];
    const member = { groupId: 'group', memberId: 'a', generationId: 9, groupInstanceId: null };
    const request = { ...member, apiVersion, transaction: { producerId: 7, producerEpoch: 0 }, topics };
    const effects = group.core.commitInTransaction(request, group.token(), group.moment);
    expect(effects).toMatchObject([{ response: { topics: [{ partitions: [{ error }] }] } }]);
  });

  it('are taken from others only while the group is empty', () => {
    const group = new ConsumerFixture();
    group.join('a');
    const nobody = { memberId: '', generationId: -1 };
    expect(commit(group, [0], nobody)).toEqual(['UNKNOWN_MEMBER_ID']);
    expect(commit(group, [0], { apiVersion: 8 })).toEqual(['UNSUPPORTED_VERSION']);
    group.heartbeat('a', -1);
    expect(commit(group, [0], nobody)).toEqual(['NONE']);
  });

  it('expire with the group when it has been empty for the retention period', () => {
    const group = new ConsumerFixture({ offsetsRetentionMs: 1000, retentionCheckIntervalMs: 5000 });
    group.topics.set('orders', 1);
    group.join('a');
    commit(group, [0]);
    group.advance(20_000);
    const offset = (): number | undefined =>
      group.core.fetch({ groupId: 'group', topics: null }).topics[0]?.partitions[0]?.offset;
    expect(offset()).toBe(7);
    group.heartbeat('a', -1);
    group.advance(10_000);
    expect(offset()).toBeUndefined();
    expect(group.describe().error).toBe('GROUP_ID_NOT_FOUND');
    group.failOver();
    expect(group.core.list({ states: [], types: [] })).toEqual([]);
  });

  it('are deleted for topics that no member reads', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 1);
    group.join('a', ['orders']);
    commit(group, [0]);
    const errorOf = (topic: string): string | undefined => {
      const request = { groupId: 'group', topics: [{ name: topic, partitionIndexes: [0] }] };
      const effects = group.core.deleteOffsets(request, group.token(), group.moment);
      const [response] = [...effects, ...group.store(effects)].filter((effect) => effect.type === 'respond');
      return response?.api === 'OffsetDelete' ? response.response.topics[0]?.partitions[0]?.error : undefined;
    };
    expect(errorOf('orders')).toBe('GROUP_SUBSCRIBED_TO_TOPIC');
    expect(errorOf('payments')).toBe('NONE');
  });
});

describe('an empty classic group', () => {
  it('becomes a consumer group, and keeps its offsets', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 1);
    expect(commit(group, [0], { memberId: '', generationId: -1 })).toEqual(['NONE']);
    expect(group.core.list({ states: [], types: [] })).toMatchObject([{ type: 'classic', state: 'Empty' }]);
    expect(group.join('a').memberEpoch).toBe(2);
    group.failOver();
    expect(group.core.list({ states: ['stable'], types: ['Consumer'] })).toMatchObject([
      { groupId: 'group', protocolType: 'consumer', state: 'Stable', type: 'consumer' },
    ]);
    expect(group.core.fetch({ groupId: 'group', topics: null }).topics).toHaveLength(1);
  });
});
