import {
  createMetadataStateMachine,
  createMetadataStore,
  latestMetadataLevel,
  metadataFeature,
  supportedFeatures,
  tryCommand,
} from '@streambus/metadata';
import { createLocalProposer } from '@streambus/metadata/testing';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';

const key = 'retention.ms';
const changes = [{ operation: 'set', key, value: '1000' }] as const;
const topic = {
  name: 'orders',
  topicId: '6f0f8f0a-94d8-4e6b-9d2f-0c7a1f7f3c11',
  placement: { kind: 'explicit', replicas: [[1]] },
} as const;

/** The types do not allow a Map, but JavaScript does. */
const mapOf = (value: string) => new Map([[key, value]]) as unknown as Record<string, string>;

async function createStore(logger = silentLogger) {
  const stateMachine = createMetadataStateMachine();
  const proposer = createLocalProposer(stateMachine);
  const store = createMetadataStore(
    {},
    { proposer, stateMachine, clock: createManualClock(), random: createSeededRandom(1), logger },
  );
  const broker = { brokerId: 1, incarnation: 'first' };
  const endpoints = [{ listener: 'PLAINTEXT', host: 'localhost', port: 9092 }];
  await store.registerBroker({ ...broker, endpoints, supportedFeatures });
  await store.unfenceBroker(broker);
  await store.setFeatureLevel({ name: metadataFeature, level: latestMetadataLevel });
  return store;
}

it('validates and stores the configs of a Map', async () => {
  const store = await createStore();
  await expect(store.createTopic({ ...topic, configs: mapOf('soon') })).rejects.toMatchObject({
    code: 'INVALID_CONFIG',
  });
  await store.createTopic({ ...topic, configs: mapOf('-1') });
  expect(store.state.topics.get('orders')?.configs).toEqual(mapOf('-1'));
});

it.each([
  { kind: 'configureTopic', name: 'orders', changes },
  { kind: 'configureResource', resource: 'group', name: 'billing', changes },
] as const)('compares the expected values of a Map in $kind', async (command) => {
  const store = await createStore();
  await store.createTopic(topic);
  await store.submit(command);
  const stale = { ...command, expected: mapOf('5') };
  const refused = { refusal: { code: 'STALE_CONFIG' } };
  expect(tryCommand(store.state, stale)).toMatchObject(refused);
  expect(await store.submit(stale)).toMatchObject(refused);
  expect(await store.submit({ kind: 'batch', commands: [stale] })).toMatchObject(refused);
  expect(await store.submit({ ...command, expected: mapOf('1000') })).toMatchObject({ status: 'applied' });
});

it('warns of a misspelled optional field, and refuses the string "false" for replace', async () => {
  const warn = vi.fn();
  const store = await createStore({ ...silentLogger, warn });
  const misspelled = { ...topic, config: { [key]: '-1' } };
  await store.createTopic(misspelled);
  expect(warn.mock.calls).toEqual([[{ code: 'SB_UNKNOWN_OPTION' }, expect.stringContaining('did you mean configs?')]]);
  const replace = 'false' as never;
  await expect(store.configureTopic({ name: 'orders', changes, replace })).rejects.toThrow('replace of configureTopic');
});

it('takes a number or a boolean for its text', async () => {
  const store = await createStore();
  await store.createTopic({ ...topic, configs: { [key]: 5 as never } });
  await store.configureTopic({
    name: 'orders',
    changes: [{ operation: 'set', key, value: 7 as never }],
    expected: { [key]: 5 as never },
  });
  await store.configureBroker({ changes: [{ operation: 'set', key: 'balance.enable', value: true as never }] });
  expect(store.state.topics.get('orders')?.configs.get(key)).toBe('7');
  expect(store.state.clusterConfigs.get('balance.enable')).toBe('true');
});

it('applies a misspelled condition, and warns of it', async () => {
  const warn = vi.fn();
  const store = await createStore({ ...silentLogger, warn });
  await store.createTopic(topic);
  const staleId = topic.topicId.replace('6f', '00');
  await expect(store.deleteTopic({ name: 'orders', topicID: staleId } as never)).rejects.toMatchObject({
    code: 'UNKNOWN_TOPIC_ID',
  });
  await expect(
    store.configureTopic({ name: 'orders', changes, expect: { [key]: '5' } } as never),
  ).rejects.toMatchObject({
    code: 'STALE_CONFIG',
  });
  await store.deleteTopic({ name: 'orders', id: 17 } as never);
  expect(warn.mock.calls.map(([, message]) => message)).toEqual([
    'deleteTopic has no option topicID, and takes it for topicId',
    'configureTopic has no option expect, and takes it for expected',
    'deleteTopic has no option id, and ignores it; did you mean topicId?',
  ]);
});

it('validates the settings of a topic that is deleted and created again', async () => {
  const store = await createStore();
  await store.createTopic(topic);
  const remove = { kind: 'deleteTopic', name: 'orders' } as const;
  const create = { ...topic, kind: 'createTopic', configs: { [key]: '365d' } } as const;
  const batch = await store.submit({ kind: 'batch', commands: [remove, create] });
  expect(batch).toMatchObject({ refusal: { code: 'INVALID_CONFIG', commandIndex: 1 } });
  const overlapping = await Promise.all([store.submit(remove), store.submit(create)]);
  expect(overlapping).toMatchObject([{ status: 'applied' }, { refusal: { code: 'TOPIC_EXISTS' } }]);
  expect(store.state.topics.size).toBe(0);
});

it('applies a misspelled condition in a dry run too', async () => {
  const store = await createStore();
  await store.createTopic(topic);
  const command = { kind: 'deleteTopic', name: 'orders', topicID: topic.topicId.replace('6f', '00') } as const;
  expect(tryCommand(store.state, command)).toMatchObject({ refusal: { code: 'UNKNOWN_TOPIC_ID' } });
});
