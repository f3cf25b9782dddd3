import {
  applyCommand,
  checkState,
  emptyState,
  leaderEpoch,
  partitionEpoch,
  supportedFeatures,
} from '@streambus/metadata';
import { firstSeed as seed, seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import {
  apply,
  atLevel,
  codeOf,
  configure,
  createTopic,
  endpoints,
  expectSame,
  identity,
  partitionOf,
  run,
  topicId,
  withIsr,
} from './cluster.ts';
import { denseCommand, denseSetup } from './dense-commands.ts';
import { plainResult, plainState, SequentialModel } from './model/sequential-model.ts';

const runs = seedCount(1, 30);

const where = { name: 't', partition: 0 };
const fence = (brokerId: number) => ({ kind: 'fenceBroker', ...identity(brokerId) }) as const;
const drain = (brokerId: number) => ({ kind: 'drainBroker', ...identity(brokerId) }) as const;
const loses = (brokerId: number, lacks: 'tail' | 'everything') =>
  ({ kind: 'reportLostReplicas', ...identity(brokerId), partitions: [{ ...where, lacks }] }) as const;
const three = (level = 16) => run(atLevel(level, 4), createTopic('t', 1, [[1, 2, 3]]));

// The rules of elections change at levels 1 and 6.
it.each([
  [0, 25],
  [1, 25],
  [5, 5],
  [6, 25],
  [16, 25],
])(`faults of one partition give the model's leaders and epochs at level %i (TEST_SEED=${seed})`, (level, count) => {
  const random = createSeededRandom(seed + level);
  const setup = { kind: 'batch', commands: denseSetup(level) } as const;
  for (let round = 0; round < count * runs; round += 1) {
    const model = new SequentialModel();
    let state = emptyState();
    for (let step = 0; step < 40; step += 1) {
      const command = step === 0 ? setup : denseCommand(random, state);
      const { state: next, answer } = applyCommand(state, command);
      expectSame(plainResult(answer), model.apply(command), command);
      expectSame(partitionOf(next, 't'), model.partition('t', 0), command);
      state = next;
    }
    expectSame(plainState(state), model.plain(), setup);
    checkState(state);
  }
});

describe('fencing by epochs and ids', () => {
  it('accepts a change of a partition only with exactly its epochs', () => {
    const state = run(three(), fence(3), fence(1));
    const change = withIsr(state, 't', [2]);
    const codes = [0, 1, 2].map((epoch) => [
      codeOf(state, { ...change, leaderEpoch: leaderEpoch(epoch) }),
      codeOf(state, { ...change, partitionEpoch: partitionEpoch(epoch + 1) }),
    ]);
    const stale = ['STALE_LEADER_EPOCH', 'STALE_PARTITION_EPOCH'];
    expect(codes).toEqual([stale, ['applied', 'applied'], stale]);
  });

  it('does not delete a topic that was recreated', () => {
    const codes = [1, 2].map((id) => codeOf(three(), { kind: 'deleteTopic', name: 't', topicId: topicId(id) }));
    expect(codes).toEqual(['applied', 'UNKNOWN_TOPIC_ID']);
  });

  it('refuses every command of a replaced process', () => {
    const state = run(three(), { kind: 'registerBroker', ...identity(1, 2), endpoints, supportedFeatures });
    expect(state.brokers.get(1)).toMatchObject({ epoch: state.version, status: 'fenced' });
    for (const command of [
      fence(1),
      drain(1),
      loses(1, 'tail'),
      { kind: 'unfenceBroker' },
      { kind: 'updateBroker' },
      { kind: 'continueWithout', absentBrokerIds: [2] },
      { kind: 'allocateProducerIds', count: 1 },
    ] as const) {
      expect(codeOf(state, { ...command, ...identity(1) }), command.kind).toBe('STALE_INCARNATION');
      expect(codeOf(state, { ...command, ...identity(9) }), command.kind).toBe('UNKNOWN_BROKER');
    }
  });
});

describe('a draining broker', () => {
  it('may remain leader, but not become one', () => {
    const state = run(three(), drain(3), drain(2), drain(1));
    const change = withIsr(state, 't', [1, 2, 3]);
    expect([1, 2].map((leader) => codeOf(state, { ...change, leader }))).toEqual(['applied', 'ELECTION_NOT_POSSIBLE']);
  });

  it('is not elected as preferred or unclean leader', () => {
    const elections = [{ ...where, outcome: 'notAvailable' }];
    expect(apply(run(three(), drain(1)), { kind: 'electPreferredLeaders' })[1]).toMatchObject({ elections });
    const dead = run(three(), withIsr(three(), 't', [1]), drain(2), drain(3), fence(1));
    for (const wanted of [where, { ...where, leader: 2 }, { ...where, leader: 4 }])
      expect(apply(dead, { kind: 'electUncleanLeaders', partitions: [wanted] })[1]).toMatchObject({ elections });
  });
});

it('an unclean election prefers the replica that lost least, and a total loss is never forgotten', () => {
  const losses = [loses(1, 'everything'), loses(1, 'tail'), loses(2, 'tail'), fence(4)];
  const four = run(atLevel(16, 4), createTopic('t', 1, [[1, 2, 3, 4]]));
  const dead = run(four, withIsr(four, 't', [4]), ...losses);
  const leaders = [[], [3], [3, 2]].map(
    (fenced) =>
      partitionOf(run(dead, ...fenced.map(fence), { kind: 'electUncleanLeaders', partitions: [where] }), 't').leader,
  );
  expect(leaders).toEqual([3, 2, 1]);
});

it('a report of losses applies to each partition that exists with its topic id', () => {
  const state = run(three(), createTopic('u', 2, [[1], [1], [2]]));
  const { topicId } = createTopic('u', 2, []);
  const named = [
    { ...where, name: 'gone' },
    ...[2, 1, 0].map((partition) => ({ name: 'u', topicId, partition })),
    where,
  ];
  const partitions = named.map((each) => ({ ...each, lacks: 'tail' }) as const);
  expect(apply(state, { ...loses(1, 'tail'), partitions })[1]).toMatchObject({
    movedLeaderCount: 1,
    leaderlessCount: 2,
  });
});

describe('a topic that fails back', () => {
  const mirrorState = (value: string) => configure('t', 'streambus.mirror.state', value);
  const returning = () => run(three(), fence(3), mirrorState('returning'));

  it('begins one unclean epoch, in which its leaders may truncate', () => {
    const begun = { leader: 1, leaderEpoch: 1, uncleanEpoch: 1, partitionEpoch: 2, eligibleReplicas: [3] };
    expect(partitionOf(returning(), 't')).toMatchObject(begun);
    expect(partitionOf(run(returning(), mirrorState('returning')), 't')).toMatchObject(begun);
  });

  it('afterwards elects no replica that has missed the truncation', () => {
    const ended = { leaderEpoch: 1, uncleanEpoch: 1, partitionEpoch: 3, eligibleReplicas: [] };
    expect(partitionOf(run(returning(), mirrorState('following')), 't')).toMatchObject(ended);
  });

  it('keeps the eligible replicas of a partition without a leader', () => {
    const state = run(returning(), fence(2), fence(1), mirrorState('following'));
    expect(partitionOf(state, 't').eligibleReplicas).toEqual([1, 2, 3]);
  });
});

it.each([0, 7])('the start offset %i outlasts other changes, and ends with the remote storage', (startOffset) => {
  const remote = (value: string) => configure('t', 'remote.storage.enable', value);
  const change = { ...withIsr(three(), 't', [1, 2, 3]), startOffset };
  expect(codeOf(three(12), change)).toBe('INVALID_REQUEST');
  expect(codeOf(run(three(11), remote('true')), change)).toBe('INVALID_FEATURE');
  const moved = run(three(12), remote(' True '), change, fence(1), drain(2), configure('t', 'retention.ms', '1'));
  const state = run(moved, withIsr(moved, 't', [3]));
  expect(partitionOf(state, 't')).toMatchObject({ startOffset, partitionEpoch: 4, leaderEpoch: 2 });
  expect(partitionOf(run(state, remote('false')), 't')).toMatchObject({
    startOffset: undefined,
    partitionEpoch: 5,
    leaderEpoch: 2,
  });
});

it('a reassignment waits for every added replica', () => {
  const begun = run(atLevel(16), createTopic('t', 1, [[1]]), {
    kind: 'beginReassignment',
    ...where,
    targetReplicas: [1, 2, 3],
  });
  expect(codeOf(run(begun, withIsr(begun, 't', [1, 2])), { kind: 'finishReassignment', ...where })).toBe(
    'REASSIGNMENT_NOT_READY',
  );
});

it.each([
  [5, 0],
  [6, 1],
])('the removal of a follower at level %i gives leader epoch %i', (level, epoch) => {
  for (const replicas of [
    [1, 2],
    [1, 2, 4],
  ])
    expect(apply(three(level), { ...withIsr(three(), 't', [1, 2]), replicas })[1]).toMatchObject({
      leaderEpoch: epoch,
    });
});

it.each([
  [0, []],
  [1, [1, 3]],
])('an eligible replica that suffices alone at level %i leaves %j eligible', (level, eligibleReplicas) => {
  const minInsync = (count: string) => configure('t', 'min.insync.replicas', count);
  const dead = run(three(level), minInsync('3'), fence(1), fence(2), fence(3), minInsync('1'));
  expect(partitionOf(run(dead, { kind: 'unfenceBroker', ...identity(2) }), 't')).toMatchObject({
    leader: 2,
    eligibleReplicas,
  });
});

describe('new replicas', () => {
  it('must be distinct and registered, and include the requested leader', () => {
    const { isr: _, ...change } = withIsr(three(), 't', []);
    const codes = [
      [1, 1],
      [1, 9],
      [2, 3],
    ].map((replicas) => codeOf(three(), { ...change, replicas, leader: 1 }));
    expect(codes).toEqual(['INVALID_REPLICA_ASSIGNMENT', 'UNKNOWN_BROKER', 'ELECTION_NOT_POSSIBLE']);
  });

  it('cannot replace a reassignment whose added replica is the only one in sync', () => {
    const moveTo = (brokerId: number) => ({ kind: 'beginReassignment', ...where, targetReplicas: [brokerId] }) as const;
    const begun = run(three(), moveTo(4));
    expect(codeOf(run(begun, withIsr(begun, 't', [4])), moveTo(2))).toBe('REASSIGNMENT_NOT_READY');
  });
});

it.each([{ kind: 'configureBroker' }, { kind: 'configureTopic', name: 't' }] as const)(
  '$kind that allows unclean elections elects a leader at once',
  (target) => {
    const { changes } = configure('t', 'unclean.leader.election.enable', 'true');
    const dead = run(three(), withIsr(three(), 't', [1]), loses(1, 'everything'));
    expect(partitionOf(run(dead, { ...target, changes }), 't')).toMatchObject({ leader: 2, uncleanEpoch: 2 });
  },
);

it('a fenced follower stays eligible beside a sufficient ISR from level 1 on', () => {
  expect([0, 1].map((level) => partitionOf(run(three(level), fence(3)), 't').eligibleReplicas)).toEqual([[], [3]]);
});
