import {
  accessRuleKey,
  createMetadataStateMachine,
  createStateBuilder,
  findViolation,
  leaderEpoch,
  type MetadataState,
  type MetadataStateBuilder,
  metadataVersion,
  type Partition,
  partitionEpoch,
  quotaEntityKey,
  sortedMapOf,
} from '@streambus/metadata';
import { expect, it } from 'vitest';
import { configure, endpoints, partitionOf, run, topicId } from './cluster.ts';
import {
  credential,
  type Fields,
  fullState,
  quota,
  resourceKinds,
  rule,
  securityKinds,
  smallState,
  token,
  withBroker,
  withPartition,
  withTopic,
} from './full-state.ts';
import { plainState } from './model/sequential-model.ts';

function inParts(state: MetadataState): MetadataStateBuilder {
  const { version, clusterConfigs, resourceConfigs, featureLevels, nextProducerId } = state;
  const builder = createStateBuilder();
  const none = { accessRules: [], scramCredentials: [], clientQuotas: [], delegationTokens: [] };
  builder.setHead({ version, clusterConfigs, resourceConfigs, featureLevels, nextProducerId });
  for (const kind of securityKinds)
    builder.addSecurity({
      ...none,
      [kind]: kind === 'scramCredentials' ? [...state[kind]] : [...state[kind].values()],
    });
  // A valid part must neither hide a violation nor replace earlier parts.
  builder.addSecurity(none);
  for (const broker of state.brokers.values()) builder.addBroker(broker);
  for (const { partitions, ...topic } of state.topics.values()) {
    builder.addTopic(topic);
    for (const each of partitions) builder.addPartitions([each]);
    builder.addPartitions([]);
  }
  builder.end();
  return builder;
}

type Case = readonly [invariant: number | 'valid', make: () => MetadataState];

const partition =
  (fields: Fields<Partition>, level = 16) =>
  () =>
    withPartition(smallState(level), fields);
const head = (fields: Fields<MetadataState>) => () => ({ ...smallState(), ...fields }) as MetadataState;
const lost = (brokerId: number, epoch = 0) => ({ brokerId, lacks: 'tail', partitionEpoch: epoch });
const entry = (key: string, value: unknown) => sortedMapOf([[key, value]]);
const unsorted = new Map([
  ['a', '1'],
  ['c', '1'],
  ['b', '1'],
]);
const moving = { addingReplicas: [1], removingReplicas: [3], originalReplicas: [3, 2] };

function resources(kind: (typeof resourceKinds)[number], level: number): MetadataState {
  const state = smallState(level);
  return { ...state, resourceConfigs: { ...state.resourceConfigs, [kind]: fullState().resourceConfigs[kind] } };
}

it.each<Case>([
  ['valid', fullState],
  ['valid', () => withBroker(smallState(), { epoch: 2 })],
  [1, () => withBroker(smallState(), { epoch: 3 })],
  [1, () => withBroker(smallState(), { endpoints: [] })],
  [1, () => withBroker(smallState(), { endpoints: [...endpoints, ...endpoints] })],
  [2, () => withTopic(smallState(), { name: '.' })],
  [2, () => withTopic(smallState(), { topicId: 'x' })],
  [4, partition({ replicas: [] })],
  [6, partition({ isr: [2, 3] })],
  [7, partition({ isr: [1], eligibleReplicas: [3, 2] })],
  [7, partition({ isr: [1, 2], eligibleReplicas: [2, 3] })],
  ['valid', partition({ isr: [1], eligibleReplicas: [2] }, 1)],
  [
    'valid',
    () =>
      withPartition(run(smallState(0), configure('t', 'min.insync.replicas', '2')), {
        isr: [1],
        eligibleReplicas: [2],
      }),
  ],
  ['valid', partition(moving)],
  [9, partition({ ...moving, originalReplicas: [2, 1] })],
  [9, partition({ ...moving, originalReplicas: [3, 2, 1] })],
  [9, partition({ ...moving, removingReplicas: [1] })],
  [9, partition({ ...moving, removingReplicas: [4] })],
  [9, partition({ removingReplicas: [1, 2, 3], originalReplicas: [1, 2, 3] })],
  [10, partition({ leaderEpoch: -1 })],
  [10, partition({ partitionEpoch: 0.5 })],
  [11, head({ clusterConfigs: unsorted })],
  [
    11,
    head({
      featureLevels: new Map([
        ['b', 1],
        ['a', 1],
      ]),
    }),
  ],
  [11, () => withBroker(smallState(), { configs: unsorted })],
  [11, () => withTopic(smallState(), { configs: unsorted })],
  ['valid', head({ clusterConfigs: new Map([['', '1']]), nextProducerId: 2 ** 53 - 1 })],
  [14, head({ nextProducerId: 2 ** 53 })],
  ['valid', partition({ isr: [1], lostReplicas: [lost(2), lost(3)], uncleanEpoch: 0 }, 1)],
  [15, partition({ isr: [1], lostReplicas: [lost(3), lost(2)] })],
  [15, partition({ lostReplicas: [lost(2)] })],
  [15, partition({ isr: [1], eligibleReplicas: [2], lostReplicas: [lost(2)] })],
  [15, partition({ isr: [1], lostReplicas: [lost(2, 1)] })],
  [15, partition({ isr: [1], lostReplicas: [lost(2, -1)] })],
  [15, partition({ isr: [1], lostReplicas: [lost(2)] }, 0)],
  [15, partition({ uncleanEpoch: 0 }, 0)],
  [15, partition({ uncleanEpoch: 1, partitionEpoch: 1 })],
  [15, partition({ uncleanEpoch: -1 })],
  ...resourceKinds.flatMap((kind): Case[] => [
    [16, () => resources(kind, kind === 'mirror' ? 10 : 1)],
    ['valid', () => resources(kind, kind === 'mirror' ? 11 : 2)],
  ]),
  [17, () => withBroker(smallState(2), { machine: 9 })],
  [17, () => withBroker(smallState(3), { machine: 3 })],
  ['valid', () => withBroker(partition(moving, 3)(), { machine: 3 })],
  ...securityKinds.flatMap((kind): Case[] => [
    [18, () => ({ ...smallState(3), [kind]: fullState()[kind] })],
    ['valid', () => ({ ...smallState(4), [kind]: fullState()[kind] })],
  ]),
  [18, () => head({ accessRules: entry(accessRuleKey({ ...rule, host: '' }), { ...rule, host: '' }) })()],
  [18, head({ scramCredentials: entry('ann', []) })],
  [18, head({ scramCredentials: entry('ann', [credential, credential]) })],
  [18, () => head({ clientQuotas: entry(quotaEntityKey(quota.entity), { ...quota, values: new Map() }) })()],
  [18, head({ delegationTokens: entry('k', { ...token, maxMs: 0 }) })],
  ['valid', partition({ startOffset: 0 }, 12)],
  [19, partition({ startOffset: 0 }, 11)],
  [19, partition({ startOffset: -1 })],
])('a snapshot is checked alike as a whole and in parts: %s (case %#)', (invariant, make) => {
  const state = make();
  const builder = inParts(state);
  expect(findViolation(state)?.split(':')[0] ?? 'valid').toBe(String(invariant));
  expect(builder.violation).toBe(findViolation(state));
  if (invariant === 'valid') expect(plainState(builder.build())).toEqual(plainState(state));
});

const noLoad = { replicaCount: 0, leaderCount: 0, preferredLeaderCount: 0 };

it.each<[number, (state: MetadataState) => Fields<MetadataState>]>([
  [1, (state) => withBroker(state, { brokerId: 9 })],
  [2, ({ topicNamesById }) => ({ topicNamesById: topicNamesById.set(topicId(2), 'u') })],
  [2, () => ({ topicNamesById: entry(topicId(2), 't') })],
  [2, ({ topics }) => ({ topics: entry('t', { ...topics.get('t'), name: 'u' }) })],
  [12, ({ brokerLoads }) => ({ brokerLoads: brokerLoads.set(2, noLoad) })],
  [12, ({ brokerLoads }) => ({ brokerLoads: brokerLoads.set(9, noLoad) })],
  [18, () => ({ accessRules: entry('other', rule) })],
  [18, ({ clientQuotas }) => ({ clientQuotas: entry('other', [...clientQuotas.values()][0]) })],
  [18, () => ({ delegationTokens: entry('other', token) })],
])('a state whose keys or derived parts break invariant %i is not restored (case %#)', (invariant, fields) => {
  const [machine, state] = [createMetadataStateMachine(), fullState()];
  expect(() => machine.restore({ ...state, ...fields(state) } as MetadataState)).toThrow(`invariant ${invariant}: `);
  expect(machine.state.version).toBe(0);
});

it('a violation names its partition, in whichever part that arrives', () => {
  const valid = partitionOf(smallState(), 't');
  const state = withTopic(smallState(), { partitions: [valid, valid, { ...valid, leader: 9 }, valid] });
  expect(inParts(state).violation).toContain('(partition t-2)');
});

it('a repeated topic id is found hundreds of topics later', () => {
  const state = smallState();
  const fields = { configs: new Map(), partitions: [partitionOf(state, 't')] };
  const topics = Array.from({ length: 301 }, (_, index) => ({
    ...fields,
    name: `t${100 + index}`,
    topicId: topicId(index % 300),
  }));
  const { violation } = inParts({ ...state, topics: sortedMapOf(topics.map((topic) => [topic.name, topic])) });
  expect(violation).toContain('2: topics t100 and t400 have the id');
});

it('no state is built before its parts have ended', () => {
  expect(() => createStateBuilder().build()).toThrow('when its parts have ended');
});

it.each([-1, 0.5, 2 ** 53])('%d is neither an epoch nor a version', (value) => {
  for (const convert of [leaderEpoch, partitionEpoch, metadataVersion]) expect(() => convert(value)).toThrow();
});
