import {
  BrokerError,
  dispatchToPeerHandlers,
  type MirrorAction,
  manageMirrors,
  mirrorActions,
  writeMirrorSettings,
} from '@streambus/broker-api';
import { encodeResponse } from '@streambus/kafka';
import {
  createMetadataStateMachine,
  createMetadataStore,
  latestMetadataLevel,
  MetadataError,
  type MetadataStore,
  metadataFeature,
  supportedFeatures,
} from '@streambus/metadata';
import { createLocalProposer } from '@streambus/metadata/testing';
import { silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createSeededRandom } from '@streambus/runtime/testing';
import { createTopic, given, useBroker } from '@streambus-testing/broker';
import { expect, it, onTestFinished } from 'vitest';
import { MirrorService } from '../src/mirror-service.ts';

const source = useBroker();

interface TargetOptions {
  readonly level?: number;
  readonly isPartitioned?: boolean;
  readonly onPeerCall?: (from: number) => void;
  /** Replaces members of the store of broker 0. */
  readonly overrides?: (store: MetadataStore) => Partial<MetadataStore>;
}

/** The mirror services of two brokers that share their metadata. They copy no topics, so they need no logs. */
async function startTarget({
  level = latestMetadataLevel,
  isPartitioned = false,
  onPeerCall,
  overrides = () => ({}),
}: TargetOptions = {}) {
  const stateMachine = createMetadataStateMachine();
  const ports = { clock: nodeClock, random: createSeededRandom(1), logger: silentLogger };
  const store = createMetadataStore({}, { proposer: createLocalProposer(stateMachine), stateMachine, ...ports });
  const ids = [0, 1];
  for (const brokerId of ids) {
    const identity = { brokerId, incarnation: 'first' };
    await store.registerBroker({
      ...identity,
      endpoints: [{ listener: 'kafka', host: 'h', port: 1 }],
      supportedFeatures,
    });
    await store.unfenceBroker(identity);
  }
  await store.setFeatureLevel({ name: metadataFeature, level });
  const services: MirrorService[] = ids.map((nodeId) => {
    const replaced = nodeId === 0 ? overrides(store) : {};
    const own = new Proxy(store, {
      get(_, key) {
        const member = Reflect.get(key in replaced ? replaced : store, key);
        return typeof member === 'function' ? member.bind(store) : member;
      },
    });
    const call = async (to: number, pieces: readonly Uint8Array[], signal: AbortSignal) => {
      onPeerCall?.(nodeId);
      if (isPartitioned) throw new BrokerError('BROKER_STOPPING', `broker ${to} is unreachable`);
      const handle = dispatchToPeerHandlers([given(services[to]).peerHandler as never]);
      return Buffer.concat(await handle(nodeId, Buffer.concat(pieces), signal));
    };
    const dependencies = { nodeId, clusterId: 'target', store: own, peers: { call }, throttledRate: () => 1 };
    const groups = {
      ready: async () => {},
      memberships: () => new Map(),
      positions: () => [],
      coordinates: () => false,
    };
    const offsets = {
      logStartOffsets: async () => new Map(),
      highWatermarks: async () => new Map(),
      logEndOffsets: async () => new Map(),
    };
    return new MirrorService({ ...ports, ...dependencies, ...offsets, groups, isController: () => false } as never);
  });
  onTestFinished(() => {
    for (const service of services) service.stop();
    store.close();
  });
  const send = (broker: number, action: MirrorAction, settings: Readonly<Record<string, string>>, name = 'old') => {
    const request = { action: mirrorActions.indexOf(action), name, topics: [], acceptLoss: true };
    const sent = { ...request, settings: writeMirrorSettings(Object.entries(settings)) };
    return given(services[broker]).requests.respond(sent, 2);
  };
  const create = (broker: number, more: Readonly<Record<string, string>> = {}) =>
    send(broker, 'create', { 'bootstrap.servers': source.broker.bootstrap, topics: '*', state: 'paused', ...more });
  const stored = () => Object.fromEntries(store.state.resourceConfigs.mirror.get('old') ?? []);
  return { send, create, stored };
}

/** Holds back the first write of a mirror's settings until it is released. */
function holdWrite(method: 'configureResource' | 'batch') {
  const [reached, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const overrides = (store: MetadataStore) => ({
    async [method](command: never) {
      reached.resolve();
      await released.promise;
      return store[method](command);
    },
  });
  return { overrides, reached: reached.promise, release: released.resolve };
}

it('keeps a password with its address when brokers without conditional writes cannot reach each other', async () => {
  const { overrides, reached, release } = holdWrite('configureResource');
  const { send, create, stored } = await startTarget({ level: 14, isPartitioned: true, overrides });
  const [first, second] = [source.broker.bootstrap, `${source.broker.bootstrap},${source.broker.bootstrap}`];
  await create(1, { 'sasl.password': 'old' });
  const rotation = send(0, 'alter', { 'sasl.password': 'for the first' });
  await reached;
  await send(1, 'alter', { 'bootstrap.servers': second, 'sasl.password': 'for the second' });
  expect(stored()).toMatchObject({ 'bootstrap.servers': second, 'sasl.password': 'for the second' });
  release();
  await rotation;
  expect(stored()).toMatchObject({ 'bootstrap.servers': first, 'sasl.password': 'for the first' });
});

it('lets brokers without conditional writes create a mirror one after the other', async () => {
  const { overrides, reached, release } = holdWrite('batch');
  const callers: number[] = [];
  const { create, stored } = await startTarget({ level: 14, overrides, onPeerCall: (from) => void callers.push(from) });
  const earlier = create(0, { groups: 'a*' });
  await reached;
  const later = create(1, { groups: 'b*' });
  // Its second request shows that it has acted on the response to the first.
  await expect.poll(() => callers.filter((from) => from === 1).length).toBeGreaterThan(1);
  release();
  expect(await earlier).toMatchObject({ errorCode: 0 });
  expect(await later).toMatchObject({ errorMessage: 'there is a mirror old already' });
  expect(stored()).toMatchObject({ groups: 'a*' });
});

it('loses neither of two changes, also if their brokers cannot reach each other', async () => {
  const { overrides, reached, release } = holdWrite('configureResource');
  const { send, create, stored } = await startTarget({ isPartitioned: true, overrides });
  await create(1, { 'sasl.password': 'old' });
  const slower = send(0, 'alter', { 'sasl.mechanism': 'PLAIN', 'sasl.password': 'new' });
  await reached;
  expect(await send(1, 'alter', { 'tls.certificate': 'unused', groups: 'a*' })).toMatchObject({ errorCode: 0 });
  release();
  expect(await slower).toMatchObject({ errorCode: 0 });
  expect(stored()).toMatchObject({ 'sasl.password': 'new', 'tls.certificate': 'unused', groups: 'a*' });
});

it.each(['alter', 'resume'] as const)('does not bring a stopped mirror back with a slow %s', async (action) => {
  const { overrides, reached, release } = holdWrite('configureResource');
  const { send, create, stored } = await startTarget({ overrides });
  await create(1);
  const slower = send(0, action, { groups: 'a*' });
  await reached;
  expect(await send(1, 'stop', {})).toMatchObject({ mirrors: [{ isStopped: true }] });
  release();
  expect(await slower).toMatchObject({ errorMessage: 'there is no mirror old' });
  expect(stored()).toEqual({});
});

it('accepts only one of two mirrors with the same name', async () => {
  const { overrides, reached, release } = holdWrite('batch');
  const { create, stored } = await startTarget({ isPartitioned: true, overrides });
  const slower = create(0, { groups: 'a*' });
  await reached;
  expect(await create(1, { groups: 'b*' })).toMatchObject({ errorCode: 0 });
  release();
  expect(await slower).toMatchObject({ errorMessage: 'there is a mirror old already' });
  expect(stored()).toMatchObject({ groups: 'b*' });
});

it('names a broker that does not respond to a change', async () => {
  const { send, create } = await startTarget({ isPartitioned: true });
  await create(0);
  expect(await send(0, 'alter', { groups: 'a*' })).toMatchObject({
    errorCode: 0,
    mirrors: [{ groups: 'a*', problem: 'broker 1 does not respond' }],
  });
});

it('reports the status of a mirror that this broker has not applied yet', async () => {
  const overrides = (store: MetadataStore) => {
    const lagging = {
      state: store.state,
      async read(options?: { readonly barrier?: boolean }) {
        if (options?.barrier) lagging.state = store.state;
        return lagging.state;
      },
    };
    return lagging;
  };
  const { send, create } = await startTarget({ overrides });
  await create(1);
  expect(await send(0, 'list', {}, '')).toMatchObject({ mirrors: [{ name: 'old', missing: [{ kind: 'paused' }] }] });
});

it('does not rely on a broker with old metadata to know which groups it coordinates', async () => {
  let isLagging = false;
  const overrides = (store: MetadataStore): Partial<MetadataStore> => ({
    async read(options) {
      if (isLagging && options?.barrier) throw new MetadataError('METADATA_UNAVAILABLE', 'there is no controller');
      return store.read(options);
    },
  });
  const { send, create } = await startTarget({ overrides });
  await create(1, { groups: '*' });
  await send(1, 'resume', {});
  isLagging = true;
  expect(await send(1, 'list', {})).toMatchObject({
    mirrors: [{ missing: [{ message: 'groups are not copied: broker 0 does not respond' }] }],
  });
});

it('describes a mirror whose list of names exceeds the size of a protocol string', async () => {
  const { send, create, stored } = await startTarget();
  const topics = Array.from({ length: 1500 }, (_, index) => `orders-of-the-customer-${index}`).join(',');
  await create(0, { topics });
  expect(stored()).toMatchObject({ topics });
  const response = await send(0, 'list', {});
  expect(response).toMatchObject({ mirrors: [{ problem: '' }] });
  expect(() => encodeResponse(manageMirrors, 2, 0, response)).not.toThrow();
});

it('lists the losses of a forced stop again when it is repeated', async () => {
  const { send, create } = await startTarget();
  await create(0);
  await createTopic(source.client, 'uncopied');
  const { message } = given((await send(0, 'stop', {})).mirrors[0]?.missing?.[0]);
  expect(JSON.stringify(await send(0, 'stop', {}))).toContain(message);
  await create(0);
  expect(JSON.stringify(await send(0, 'stop', {}))).not.toContain('accepted by');
});
