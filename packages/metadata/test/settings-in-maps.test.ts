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
