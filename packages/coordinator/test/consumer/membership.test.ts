import { defaultGroupSettings } from '@streambus/coordinator';
import { describe, expect, it } from 'vitest';
import { consumerGroupTargetAssignmentMetadataKey } from '../../src/managed/consumer/schemas.ts';
import { ConsumerFixture, responsesOf } from './fixture.ts';

/** A group with members `a` and `b`, which have two partitions each and epoch 3. */
function groupOfTwo(): ConsumerFixture {
  const group = new ConsumerFixture();
  group.topics.set('orders', 4);
  group.join('a');
  group.advance(1000);
  group.join('b');
  group.heartbeat('a', 2);
  group.heartbeat('a', 2, { topicPartitions: group.partitions('orders', [0, 1]) });
  expect(group.shown(group.heartbeat('b', 3))).toEqual([3, ['orders:2,3']]);
  return group;
}

describe('a member that is not heard of', () => {
  it('is removed after the session timeout, and its partitions go to the others', () => {
    const group = groupOfTwo();
    group.advance(44_000);
    group.heartbeat('b', 3);
    group.advance(1000);
    expect(group.shown(group.heartbeat('b', 3))).toEqual([4, ['orders:0,1,2,3']]);
    expect(group.heartbeat('a', 3).error).toBe('UNKNOWN_MEMBER_ID');
    expect(group.core.figures().counters.expiredMembers).toBe(1);
  });

  it('has a whole session after a failover', () => {
    const group = groupOfTwo();
    group.advance(44_000);
    group.failOver();
    group.advance(44_000);
    expect(group.describe().members).toHaveLength(2);
    group.advance(1000);
    expect(group.describe()).toMatchObject({ groupState: 'Empty', members: [] });
  });
});

describe('a member that does not give up its partitions', () => {
  it('blocks only those', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 6);
    group.join('a', ['orders'], { rebalanceTimeoutMs: 60_000 });
    group.advance(1000);
    group.join('b');
    group.heartbeat('a', 2);
    group.heartbeat('a', 2, { topicPartitions: group.partitions('orders', [0, 1, 2]) });
    expect(group.shown(group.heartbeat('b', 3))).toEqual([3, ['orders:3,4,5']]);
    group.advance(1000);
    // Two partitions are to go to `c`: `a` keeps its one for now, `b` gives up the other.
    expect(group.shown(group.join('c'))).toEqual([4, []]);
    expect(group.shown(group.heartbeat('a', 3))[0]).toBe(3);
    const [, kept] = group.shown(group.heartbeat('b', 3));
    expect(kept).toHaveLength(1);
    const partitions = group.describe().members.find(({ memberId }) => memberId === 'b')?.targetAssignment;
    group.heartbeat('b', 3, { topicPartitions: partitions?.topicPartitions ?? [] });
    const [epoch, assigned] = group.shown(group.heartbeat('c', 4));
    expect(epoch).toBe(4);
    expect(assigned).toHaveLength(1);
    expect(group.describe().groupState).toBe('Reconciling');
  });

  it('is removed after its rebalance timeout, though it sends heartbeats', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 2);
    group.join('a', ['orders'], { rebalanceTimeoutMs: 2000 });
    group.advance(1000);
    group.join('b');
    group.heartbeat('a', 2);
    group.advance(1900);
    expect(group.heartbeat('a', 2).error).toBe('NONE');
    group.advance(100);
    expect(group.heartbeat('a', 2).error).toBe('UNKNOWN_MEMBER_ID');
    expect(group.shown(group.heartbeat('b', 3))).toEqual([4, ['orders:0,1']]);
  });
});

describe('a member that has missed its assignment', () => {
  it('gets it again as long as it reports other partitions', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 1);
    group.join('a');
    group.advance(1000);
    group.topics.set('orders', 2);
    const before = { topicPartitions: group.partitions('orders', [0]) };
    expect(group.shown(group.heartbeat('a', 2, before))).toEqual([3, ['orders:0,1']]);
    expect(group.shown(group.heartbeat('a', 2, before))).toEqual([3, ['orders:0,1']]);
    expect(group.shown(group.heartbeat('a', 3, before))).toEqual([3, ['orders:0,1']]);
    const present = { topicPartitions: group.partitions('orders', [0, 1]) };
    expect(group.shown(group.heartbeat('a', 3, present))).toEqual([3, undefined]);
    expect(group.shown(group.heartbeat('a', 3))).toEqual([3, undefined]);
  });
});

describe('a static member', () => {
  const instance = { instanceId: 'instance' };

  it('keeps its partitions while it is away for a moment', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 2);
    group.join('a', ['orders'], instance);
    group.advance(1000);
    expect(group.heartbeat('a', -2, instance)).toMatchObject({ error: 'NONE', memberEpoch: -2 });
    expect(group.shown(group.join('b'))).toEqual([3, []]);
    expect(group.heartbeat('a', 2, instance).error).toBe('FENCED_MEMBER_EPOCH');
    group.failOver();
    expect(group.shown(group.join('a-2', ['orders'], instance))).toEqual([3, ['orders:0']]);
    expect(group.heartbeat('a', 2, instance).error).toBe('FENCED_INSTANCE_ID');
    expect(group.describe().members.map(({ memberId }) => memberId)).toEqual(['b', 'a-2']);
  });

  it('is succeeded by a client that was a member without its instance id', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 2);
    group.join('a', ['orders'], instance);
    group.advance(1000);
    group.join('b');
    group.heartbeat('a', -2, instance);
    expect(group.join('b', ['orders'], instance).error).toBe('NONE');
    group.advance(5000);
    expect(group.shown(group.join('b', ['orders'], instance))[1]).toEqual(['orders:0,1']);
    expect(group.describe().members.map(({ memberId, instanceId }) => [memberId, instanceId])).toEqual([
      ['b', 'instance'],
    ]);
    const described = group.describe();
    group.failOver();
    expect(group.describe()).toEqual(described);
  });

  it('is not replaced before it has left or expired', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 2);
    group.join('a', ['orders'], instance);
    expect(group.join('b', ['orders'], instance).error).toBe('UNRELEASED_INSTANCE_ID');
    expect(group.heartbeat('b', 2, instance).error).toBe('FENCED_INSTANCE_ID');
    expect(group.heartbeat('b', 2, { instanceId: 'other' }).error).toBe('UNKNOWN_MEMBER_ID');
    group.advance(45_000);
    expect(group.join('b', ['orders'], instance).error).toBe('NONE');
  });
});

describe('a member whose removal could not be stored', () => {
  it('must join again when another one has its partitions', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 1);
    group.join('a');
    group.advance(1000);
    group.join('b');
    group.advance(1000);
    // Both are written, and the first one is lost.
    const left = group.send({ memberId: 'a', memberEpoch: -1 });
    const taken = group.send({ memberId: 'b', memberEpoch: 3 });
    group.fail(left);
    expect(responsesOf(group.store(taken)).map(({ error }) => error)).toEqual(['COORDINATOR_NOT_AVAILABLE']);
    group.failOver();
    expect(
      group.describe().members.map(({ memberId, assignment }) => [memberId, assignment.topicPartitions.length]),
    ).toEqual([
      ['a', 0],
      ['b', 1],
    ]);
    expect(group.heartbeat('a', 2).error).toBe('FENCED_MEMBER_EPOCH');
    expect(group.shown(group.join('a'))[1]).toEqual([]);
  });
});

describe('a member whose joining could not be stored', () => {
  it('is not told that it has joined by a response that waits for a later append', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 1);
    const joining = {
      memberId: 'a',
      subscribedTopicNames: ['orders'],
      topicPartitions: [],
      rebalanceTimeoutMs: 30_000,
    };
    const joined = group.send(joining);
    const repeated = group.send(joining);
    expect(responsesOf(group.fail(joined)).map(({ error }) => error)).toEqual(['COORDINATOR_NOT_AVAILABLE']);
    expect(responsesOf(group.store(repeated)).map(({ error }) => error)).toEqual(['COORDINATOR_NOT_AVAILABLE']);
    group.advance(250);
    expect(group.shown(group.join('a'))).toEqual([2, ['orders:0']]);
    group.failOver();
    expect(group.describe().members).toHaveLength(1);
  });

  it('gets partitions although the log has a target assignment of its epoch', () => {
    const group = new ConsumerFixture();
    group.topics.set('orders', 2);
    group.join('a');
    const joined = group.send({
      memberId: 'b',
      subscribedTopicNames: ['orders'],
      topicPartitions: [],
      rebalanceTimeoutMs: 30_000,
    });
    group.nowMs += 1000;
    // Both are written, and the first one is lost.
    const assigned = group.send({ memberId: 'a', memberEpoch: 2 });
    group.fail(joined);
    group.store(assigned);
    group.failOver();
    group.topics.set('orders', 4);
    group.join('b');
    group.advance(5000);
    group.heartbeat('a', 2, { topicPartitions: group.partitions('orders', [0]) });
    expect(group.shown(group.join('b'))[1]).toEqual(['orders:1,3']);
  });
});

it('a group of which the log has only the assignment epoch does not exist', () => {
  const group = new ConsumerFixture();
  group.topics.set('orders', 1);
  group.join('a');
  const left = group.log.filter(
    ({ key }) => key[1] === consumerGroupTargetAssignmentMetadataKey.fields.recordType.default,
  );
  expect(left).not.toHaveLength(0);
  group.log.splice(0, group.log.length, ...left);
  group.failOver();
  expect(group.core.list({ states: [], types: [] })).toEqual([]);
});

describe('requests that are refused', () => {
  it('leave no group behind', () => {
    const group = new ConsumerFixture();
    expect(group.join('a', [], { subscribedTopicRegex: '(' }).error).toBe('INVALID_REGULAR_EXPRESSION');
    expect(group.join('a', ['orders'], { serverAssignor: 'sticky' })).toMatchObject({
      error: 'UNSUPPORTED_ASSIGNOR',
      errorMessage: 'there is no assignor "sticky"; it must be one of uniform, range',
    });
    expect(group.heartbeat('a', 3).error).toBe('GROUP_ID_NOT_FOUND');
    expect(group.core.list({ states: [], types: [] })).toEqual([]);
  });

  it('are those beyond the limits of members and bytes', () => {
    const group = new ConsumerFixture({ maxMetadataBytesPerGroup: 4000 });
    group.settings = { ...defaultGroupSettings, consumer: { ...defaultGroupSettings.consumer, maxMembers: 1 } };
    group.join('a');
    expect(group.join('b').error).toBe('GROUP_MAX_SIZE_REACHED');
    const names = Array.from({ length: 100 }, (_, index) => `${index}`.padStart(40, 't'));
    const subscription = { subscribedTopicNames: names, topicPartitions: [], rebalanceTimeoutMs: 1000 };
    expect(group.heartbeat('a', 2, subscription).error).toBe('GROUP_MAX_SIZE_REACHED');
    expect(group.heartbeat('a', 2).error).toBe('NONE');
  });

  it('count the subscriptions of all members, and equal ones once', () => {
    const group = new ConsumerFixture({ maxMetadataBytesPerGroup: 10_000 });
    const names = (prefix: string) => Array.from({ length: 100 }, (_, index) => `${index}`.padStart(50, prefix));
    for (const member of ['a', 'b', 'c']) expect(group.join(member, names('t')).error).toBe('NONE');
    expect(group.join('d', names('u')).error).toBe('GROUP_MAX_SIZE_REACHED');
    for (const member of ['a', 'b', 'c']) group.heartbeat(member, -1);
    expect(group.core.figures()).toMatchObject({ members: 0, heldBytes: 0 });
  });
});

it('what a member says about itself survives a failover', () => {
  const group = new ConsumerFixture();
  group.join('a');
  group.heartbeat('a', 2, { rackId: 'rack-1', clientHost: '/10.0.0.7' });
  group.failOver();
  expect(group.describe().members).toMatchObject([{ rackId: 'rack-1', clientHost: '/10.0.0.7' }]);
});

it('a group writes nothing for a moment after a failed append, and then everything', () => {
  const group = new ConsumerFixture();
  group.join('a');
  group.fail(group.send({ memberEpoch: 2, rackId: 'rack-1' }));
  expect(group.heartbeat('a', 2).error).toBe('COORDINATOR_NOT_AVAILABLE');
  group.advance(250);
  expect(group.heartbeat('a', 2).error).toBe('NONE');
  group.failOver();
  expect(group.describe().members).toMatchObject([{ rackId: 'rack-1' }]);
});
