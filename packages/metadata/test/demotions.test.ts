import { type MetadataCommand, type MetadataState, supportedFeatures } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { atLevel, codeOf, createTopic, endpoints, identity, run } from './cluster.ts';

const demotion = { stage: 'demoted', symptom: 'disk', sinceMs: 1 } as const;
const demote = (id: number): MetadataCommand => ({ kind: 'updateBroker', ...identity(id), demotion });
const fence = (id: number): MetadataCommand => ({ kind: 'fenceBroker', ...identity(id) });
const leadersOf = (state: MetadataState, name = 't') => state.topics.get(name)?.partitions.map(({ leader }) => leader);
const healthy = run(
  atLevel(17),
  createTopic('t', 1, [
    [1, 2, 3],
    [2, 1, 3],
  ]),
  createTopic('alone', 2, [[1]]),
);
const demoted = run(healthy, demote(1));

it('a demotion moves the leaderships that have a successor, and leaves the ISR to the leaders', () => {
  expect(demoted.topics.get('t')?.partitions).toMatchObject([
    { leader: 2, leaderEpoch: 1, isr: [1, 2, 3] },
    { leader: 2, leaderEpoch: 0, isr: [2, 1, 3] },
  ]);
  expect(leadersOf(demoted, 'alone')).toEqual([1]);
});

it('a demoted broker is the last choice in every election, until its demotion ends', () => {
  const prefer = { kind: 'electPreferredLeaders' } as const;
  expect(leadersOf(run(demoted, prefer))).toEqual([2, 2]);
  expect(leadersOf(run(demoted, { kind: 'drainBroker', ...identity(2) }))).toEqual([3, 3]);
  expect(leadersOf(run(demoted, fence(2)))).toEqual([3, 3]);
  expect(leadersOf(run(demoted, createTopic('new', 3, [[1, 3]])), 'new')).toEqual([3]);
  expect(leadersOf(run(demoted, createTopic('new', 3, [[1]])), 'new')).toEqual([1]);
  expect(leadersOf(run(demoted, { kind: 'updateBroker', ...identity(1), demotion: null }, prefer))).toEqual([1, 2]);
});

it('no broker is demoted while another machine is demoted or down', () => {
  expect(codeOf(demoted, demote(2))).toBe('BROKER_STATUS_CONFLICT');
  expect(codeOf(run(healthy, fence(3)), demote(2))).toBe('BROKER_STATUS_CONFLICT');
  const register = { kind: 'registerBroker', ...identity(9), endpoints, supportedFeatures } as const;
  expect(codeOf(run(healthy, register), demote(2))).toBe('applied');
  expect(codeOf(run(demoted, { ...register, machine: 1 }), demote(9))).toBe('applied');
});

it('a demotion ends when another broker fails or its own restarts', () => {
  const register = { kind: 'registerBroker', ...identity(1), endpoints, supportedFeatures } as const;
  const after = (command: MetadataCommand) => run(demoted, command).brokers.get(1)?.demotion;
  expect([fence(2), { ...register, incarnation: 'next' }].map(after)).toEqual([undefined, undefined]);
  expect([fence(1), register].map(after)).toEqual([demotion, demotion]);
});

it.each([1, 2, 3])(
  'new partitions with %i replicas use a demoted broker only if they can do without it',
  (replicationFactor) => {
    const placement = { kind: 'automatic', partitionCount: 6, replicationFactor } as const;
    const { topics } = run(demoted, { ...createTopic('new', 3, []), placement });
    expect(topics.get('new')?.partitions.some(({ replicas }) => replicas.includes(1))).toBe(replicationFactor === 3);
  },
);
