import {
  applyCommand,
  type Broker,
  createMetadataStateMachine,
  diffStates,
  emptyState,
  type MetadataDelta,
  type MetadataState,
  type Partition,
  sortedMapOf,
} from '@streambus/metadata';
import { InvariantError } from '@streambus/runtime';
import { createRecordingLogger, expectProgrammingErrors } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { atLevel, createTopic, endpoints, partitionOf, raiseTo, run, topicId, topicOf } from './cluster.ts';
import {
  additions,
  fullState,
  resourceKinds,
  securityKinds,
  smallState,
  withBroker,
  withPartition,
  withTopic,
} from './full-state.ts';

/** The fields of a delta that report a change. */
function changesOf(delta: MetadataDelta | undefined): object {
  return Object.fromEntries(Object.entries(delta ?? {}).filter(([, value]) => value === true || value.length > 0));
}

/** Each of the values differs from every other, and equals its copy. */
function expectDistinct<Value>(
  values: readonly Value[],
  stateWith: (value: Value) => MetadataState,
  changes: (before: MetadataState, after: MetadataState) => object,
): void {
  for (const one of values) {
    for (const other of values) {
      const [before, after] = [stateWith(one), stateWith(structuredClone(other))];
      expect(changesOf(diffStates(before, after)), JSON.stringify([one, other])).toEqual(
        one === other ? {} : changes(before, after),
      );
    }
  }
}

const configs = [{}, { a: '1' }, { a: '1', b: '1' }, { a: '1', b: '2' }].map((each) => new Map(Object.entries(each)));

describe('a delta reports exactly', () => {
  const lists = [[1], [1, 2], [1, 3], [2, 1]];
  const lost = { brokerId: 1, lacks: 'tail', partitionEpoch: 1 };
  const losses = [{}, { brokerId: 2 }, { lacks: 'everything' }, { partitionEpoch: 2 }];
  const ofPartition: Record<keyof Partition, unknown[]> = {
    replicas: lists,
    isr: lists,
    eligibleReplicas: lists,
    addingReplicas: lists,
    removingReplicas: lists,
    originalReplicas: lists,
    lostReplicas: [undefined, ...losses.map((fields) => [lost, { ...lost, ...fields }])],
    leader: [undefined, 0, 1],
    uncleanEpoch: [undefined, 0, 1],
    startOffset: [undefined, 0, 1],
    leaderEpoch: [0, 1],
    partitionEpoch: [0, 1],
  };

  it.each(Object.entries(ofPartition))('a change of %s of a partition', (field, values) => {
    const state = smallState();
    const where = { name: 't', topicId: topicId(1), partition: 0 };
    expectDistinct(
      values,
      (value) => withPartition(state, { [field]: value }),
      (before, after) => ({
        partitions: [{ ...where, before: partitionOf(before, 't'), after: partitionOf(after, 't') }],
      }),
    );
  });

  const feature = { name: 'f', minLevel: 0, maxLevel: 2 };
  const ofBroker: Record<Exclude<keyof Broker, 'brokerId'>, unknown[]> = {
    incarnation: ['a', 'b'],
    epoch: [0, 1],
    status: ['active', 'fenced', 'draining'],
    rack: [undefined, 'a'],
    machine: [undefined, 0],
    demotion: [
      undefined,
      { stage: 'demoted', symptom: 'disk', sinceMs: 1 },
      { stage: 'recovering', symptom: 'disk', sinceMs: 1 },
      { stage: 'recovering', symptom: 'link', sinceMs: 1 },
      { stage: 'recovering', symptom: 'link', sinceMs: 2 },
      { stage: 'recovering', symptom: 'link', sinceMs: 2, peerId: 0 },
    ],
    configs,
    endpoints: [{}, { listener: 'b' }, { host: 'b' }, { port: 1 }].map((each) => [{ ...endpoints[0], ...each }]),
    supportedFeatures: [{}, { name: 'g' }, { minLevel: 1 }, { maxLevel: 1 }].map((each) => [{ ...feature, ...each }]),
  };

  it.each(Object.entries(ofBroker))('a change of %s of a broker', (field, values) => {
    const state = smallState();
    expectDistinct(
      values,
      (value) => withBroker(state, { [field]: value }),
      () => ({ brokersChanged: [2] }),
    );
  });

  it.each<[string, unknown[]]>([
    ['clusterConfigs', configs],
    ['featureLevels', [new Map(), new Map([['f', 1]]), new Map([['f', 2]])]],
    ['nextProducerId', [0, 1]],
  ])('a change of %s', (field, values) => {
    const state = fullState();
    expectDistinct(
      values,
      (value) => ({ ...state, [field]: value }),
      () => ({ [`${field}Changed`]: true }),
    );
  });

  it('a change of topic settings', () => {
    const state = smallState();
    expectDistinct(
      configs,
      (value) => withTopic(state, { configs: value }),
      () => ({ topicsConfigured: ['t'] }),
    );
  });

  it.each(resourceKinds)('a change of %s settings', (kind) => {
    const state = fullState();
    const [, a, b] = configs;
    expectDistinct<object>(
      [{ a }, { a, b }, { a, b: a }, { a, c: b }],
      (value) => ({
        ...state,
        resourceConfigs: { ...state.resourceConfigs, [kind]: sortedMapOf(Object.entries(value)) },
      }),
      () => ({ resourceConfigsChanged: true }),
    );
  });

  it.each(securityKinds)('the first, a replaced and the last entry of %s', (kind) => {
    const none = atLevel(16);
    const { state, delta } = applyCommand(none, additions[kind]);
    expect(changesOf(diffStates(none, { ...none, [kind]: sortedMapOf([['gone', {}]]).delete('gone') }))).toEqual({});
    const replaced = { ...state, [kind]: sortedMapOf([['other', {}]]) };
    for (const each of [delta, diffStates(state, replaced), diffStates(state, none)])
      expect(changesOf(each)).toEqual({ [`${kind}Changed`]: true });
  });

  it('new and removed brokers', () => {
    const { state, delta } = applyCommand(atLevel(16), { kind: 'unregisterBroker', brokerId: 2 });
    for (const each of [delta, diffStates(atLevel(16), state)])
      expect(changesOf(each)).toEqual({ brokersRemoved: [2] });
    expect(changesOf(diffStates(state, atLevel(16)))).toEqual({ brokersChanged: [2] });
  });

  it('deleted, recreated and new topics', () => {
    const withTopics = (ids: Record<string, number>): MetadataState =>
      run(atLevel(16), ...Object.entries(ids).map(([name, id]) => createTopic(name, id, [[1]])));
    const before = withTopics({ a: 1, b: 2, c: 3, e: 4, f: 5, g: 6 });
    const after = withTopics({ c: 3, d: 7, e: 8 });
    const { topicsCreated, topicsDeleted, partitions } = diffStates(before, after);
    expect(topicsDeleted).toEqual([...'abefg'].map((name) => topicOf(before, name)));
    expect(topicsCreated).toEqual([...'de'].map((name) => topicOf(after, name)));
    const changes = partitions.map(
      (each) => `${each.before ? '-' : ''}${each.after ? '+' : ''}${each.name}${each.topicId.at(-1)}`,
    );
    expect(changes).toEqual(['-a1', '-b2', '+d7', '-e4', '+e8', '-f5', '-g6']);
  });
});

describe('the listeners of a state machine', () => {
  it('see the new state, and what a restore undoes of commands that were applied during it', () => {
    const machine = createMetadataStateMachine();
    machine.restore(atLevel(16));
    const seen: unknown[] = [];
    machine.onDelta((delta, state) => seen.push([state.version, machine.state.version, delta.topicsDeleted.length]));
    const restore = machine.beginRestore();
    restore.setHead(emptyState());
    machine.apply(createTopic('t', 1, [[1]]));
    restore.end();
    restore.finish();
    expect(seen).toEqual([
      [2, 2, 0],
      [0, 0, 1],
    ]);
  });

  it('are all called before a broken invariant stops the replica; a rejection is only logged', async () => {
    using reported = expectProgrammingErrors();
    const logger = createRecordingLogger();
    const machine = createMetadataStateMachine({ logger });
    const errors = [new InvariantError('broken'), new TypeError('a bug')];
    for (const error of errors) {
      machine.onDelta(() => {
        throw error;
      });
    }
    machine.onDelta(() => Promise.reject(new Error('later')));
    expect(() => machine.apply(raiseTo(1))).toThrow(InvariantError);
    await Promise.resolve();
    expect(logger.lines).toHaveLength(2);
    expect(reported.errors).toContain(errors[1]);
  });
});
