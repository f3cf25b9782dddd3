import {
  applyCommand,
  checkState,
  diffStates,
  emptyState,
  isBeingReassigned,
  leaderlessPartitions,
  type MetadataState,
  type Partition,
  partitionsInReassignment,
  partitionsLedBy,
  type SingleCommand,
  supportedFeatures,
} from '@streambus/metadata';
import type { Random } from '@streambus/runtime';
import { firstSeed as seed } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import {
  atLevel,
  codeOf,
  createTopic,
  endpoints,
  expectSame,
  identity,
  run,
  topicId,
  topicOf,
  withIsr,
} from './cluster.ts';
import { denseCommand, denseSetup, pick } from './dense-commands.ts';

function nextCommand(random: Random, state: MetadataState): SingleCommand {
  if (random.below(4) > 0) return denseCommand(random, state);
  const name = pick(random, ['a', 't', 'z']);
  const count = state.topics.get(name)?.partitions.length;
  const placement = { kind: 'automatic', partitionCount: pick(random, [1, 8]), replicationFactor: 2 } as const;
  if (count === undefined) return { kind: 'createTopic', name, topicId: topicId(state.version), placement };
  return random.below(2) === 0 ? { kind: 'deleteTopic', name } : { kind: 'addPartitions', name, totalCount: count + 1 };
}

function textOf({ topics, topicNamesById, brokerLoads }: MetadataState): string {
  const withConfigs = Array.from(topics.values(), (topic) => [topic, ...topic.configs]);
  return JSON.stringify([withConfigs, ...topicNamesById, ...brokerLoads]);
}

function expectCompleteSearches(state: MetadataState): void {
  const all = [...state.topics.values()].flatMap(({ partitions }) => partitions);
  const ledBy = (brokerId?: number): Partition[] => all.filter(({ leader }) => leader === brokerId);
  const found = [leaderlessPartitions(state), partitionsInReassignment(state), partitionsLedBy(state, 3)];
  expect(found.map(({ length }) => length)).toEqual([
    ledBy().length,
    all.filter(isBeingReassigned).length,
    ledBy(3).length,
  ]);
}

it(`a batch that changes the same topics repeatedly equals its commands, and spares the old state (TEST_SEED=${seed})`, () => {
  const random = createSeededRandom(seed);
  // Topics with eight partitions have filters.
  let state = run(emptyState(), ...denseSetup(16, 8));
  for (let round = 0; round < 60; round += 1) {
    const [before, text] = [state, textOf(state)];
    const commands: SingleCommand[] = [];
    for (let attempt = 0; attempt < 100 && commands.length < 2 + (round % 8); attempt += 1) {
      const command = nextCommand(random, state);
      const next = applyCommand(state, command).state;
      if (next !== state) commands.push(command);
      state = next;
    }
    const batch = { kind: 'batch', commands } as const;
    const { state: after, delta } = applyCommand(before, batch);
    checkState(after);
    expectSame([textOf(before), textOf(after), delta], [text, textOf(state), diffStates(before, after)], batch);
    for (const each of [before, state, after]) expectCompleteSearches(each);
  }
});

it('the delta of a batch is sorted, and names each partition once', () => {
  const state = run(atLevel(16, 11), createTopic('t', 1, new Array(11).fill([1, 2])));
  const commands: SingleCommand[] = [
    ...[10, 2, 9].map((index) => withIsr(state, 't', [1], index)),
    { kind: 'addPartitions', name: 't', totalCount: 12, replicas: [[10, 9]] },
    { kind: 'beginReassignment', name: 't', partition: 2, targetReplicas: [3] },
    ...[10, 9, 11].map((brokerId) => ({ kind: 'fenceBroker', ...identity(brokerId) }) as const),
    createTopic('z', 2, [[1]]),
    createTopic('a', 3, [[1]]),
    { kind: 'registerBroker', ...identity(12), endpoints, supportedFeatures },
    { kind: 'unregisterBroker', brokerId: 12 },
  ];
  const { delta } = applyCommand(state, { kind: 'batch', commands });
  expect(delta?.partitions.map(({ name, partition }) => name + partition)).toEqual([
    'a0',
    't2',
    't9',
    't10',
    't11',
    'z0',
  ]);
  expect(delta).toMatchObject({ brokersChanged: [9, 10, 11], brokersRemoved: [] });
});

it('a topic id is taken from its creation in a batch until its deletion there', () => {
  const [a, b, c] = [createTopic('a', 1, [[1]]), createTopic('b', 2, [[1]]), createTopic('c', 1, [[1]])];
  expect(codeOf(atLevel(16), { kind: 'batch', commands: [a, b, c] })).toBe('TOPIC_EXISTS');
  expect(codeOf(atLevel(16), { kind: 'batch', commands: [a, { kind: 'deleteTopic', name: 'a' }, c] })).toBe('applied');
});

it('a broker that one batch empties, removes and registers again has no replicas', () => {
  const commands: SingleCommand[] = [
    { kind: 'deleteTopic', name: 't' },
    { kind: 'unregisterBroker', brokerId: 1 },
    { kind: 'registerBroker', ...identity(1, 2), endpoints, supportedFeatures },
  ];
  const state = run(atLevel(16), createTopic('t', 1, [[1]]));
  expect(run(state, { kind: 'batch', commands }).brokerLoads.get(1)?.replicaCount).toBe(0);
  expect(run(state, { kind: 'batch', commands: commands.slice(0, 2) }).brokerLoads.has(1)).toBe(false);
});

it('a leader continues without each of several brokers, also in a topic with filters', () => {
  const replicas = Array.from({ length: 8 }, (_, index) => [1, 2 + (index % 2)]);
  const fences = [2, 3].map((brokerId) => ({ kind: 'fenceBroker', ...identity(brokerId) }) as const);
  const state = run(atLevel(16), createTopic('t', 1, replicas), ...fences);
  const eligible = [[], [2], [2, 3]].map((absentBrokerIds) => {
    const { partitions } = topicOf(run(state, { kind: 'continueWithout', ...identity(1), absentBrokerIds }), 't');
    return partitions.flatMap(({ eligibleReplicas }) => eligibleReplicas).join('');
  });
  expect(eligible).toEqual(['23232323', '3333', '']);
});

it('the state does not share replica arrays with commands', () => {
  const [created, changed] = [[1], [1, 2]];
  const first = run(atLevel(16), createTopic('t', 1, [[1], created]));
  const state = run(first, { ...withIsr(first, 't', [1]), replicas: changed });
  for (const replicas of [created, changed]) replicas.push(3);
  expect(topicOf(state, 't').partitions.map(({ replicas }) => replicas)).toEqual([[1, 2], [1]]);
});

it('a topic that one batch deletes and recreates does not inherit the old filters', () => {
  const create = (id: number) => createTopic('t', id, new Array(8).fill([id]));
  const state = run(atLevel(16), create(1), {
    kind: 'batch',
    commands: [{ kind: 'deleteTopic', name: 't' }, create(2)],
  });
  expect(partitionsLedBy(state, 2)).toHaveLength(8);
});
