import {
  createRaftChannels,
  createRaftNode,
  defineTable,
  foundCluster,
  type RaftNode,
  type StateMachine,
  type Store,
  startStore,
  type Transaction,
} from '@streambus/raft-node';
import type { TestNode } from '@streambus/raft-node/testing';
import { delay } from '@streambus/runtime';
import { freePort } from '@streambus/runtime/node';
import { createTransport } from '@streambus/transport';
import { misuse, reasons, type Trial } from '../src/misuse.ts';

const bytes = Uint8Array.of(1);
const address = (id: number) => ({ host: '127.0.0.1', port: 7000 + id });
const peers = [1, 2].map((id) => ({ id, address: address(id) }));
const ports = (t: Trial) => ({ clock: t.clock, random: t.random, disk: t.disk, network: t.network });
const environment = (t: Trial) => ({ clock: t.clock, random: t.random, disk: t.disk, logger: t.logger });
const machine = (): StateMachine => ({ apply: ({ data }) => data, snapshot: () => bytes, restore() {} });
const identity = { clusterId: 'test', nodeId: 1 };
const signal = () => ({ signal: new AbortController().signal });

/** Paths and ports are free in reality too, because an omitted disk or network is Node's. */
const ownAddress = `127.0.0.1:${await freePort()}`;

/** The directory of a cluster of one, with a snapshot to restore. */
async function founded(t: Trial): Promise<string> {
  const directory = `${t.directory()}/raft`;
  await foundCluster({ ...identity, directory, state: bytes }, environment(t));
  return directory;
}

async function write(node: RaftNode): Promise<void> {
  await node.propose(bytes);
  await node.takeSnapshot();
}

const nodes = new WeakMap<Trial, ReturnType<typeof startAlone>>();

/** A running cluster of one, whose member has an address. */
function running(t: Trial): ReturnType<typeof startAlone> {
  const started = nodes.get(t) ?? startAlone(t);
  nodes.set(t, started);
  return started;
}

async function startAlone(t: Trial) {
  const channels = createRaftChannels();
  const transport = createTransport({ ...identity, listen: address(1), channels: channels.all }, ports(t));
  const options = { ...identity, storage: 'memory', members: [{ id: 1, address: '127.0.0.1:7001' }] } as const;
  const node = createRaftNode(options, {
    ...environment(t),
    stateMachine: machine(),
    network: { transport, channels },
  });
  t.defer(() => Promise.all([node.stop(), transport.stop()]));
  await transport.start();
  await node.start();
  return [node, transport] as const;
}

/** A node that is not among the peers dials node 1. */
async function dialAsStranger(_: unknown, t: Trial): Promise<void> {
  const known = [1, 9].map((id) => ({ id, address: address(id) }));
  const options = { ...identity, nodeId: 9, peers: known, channels: createRaftChannels().all };
  await using stranger = createTransport(options, ports(t));
  await stranger.start();
  await delay(t.clock, 10);
}

const table = defineTable<number>({ name: 'numbers' });
const increment = (tx: Transaction): void => tx.set(table, 'a', (tx.get(table, 'a') ?? 0) + 1);
const storeOptions = (t: Trial) => ({
  ...identity,
  directory: `${t.directory()}/store`,
  peers: { 1: ownAddress },
  logger: t.logger,
});

async function exported(t: Trial): Promise<Uint8Array> {
  await using store = await startStore(storeOptions(t), ports(t));
  return await store.export();
}

async function stoppedStore(t: Trial): Promise<Store> {
  await using store = await startStore(storeOptions(t), ports(t));
  return store;
}

await misuse('@streambus/raft-node', {
  opaque: ['Table', 'RaftChannels', 'Pick', 'RaftTransport', 'DiscoveryTransport', 'TlsCredentials'],
  examples: {
    startRaftNode: {
      async args(t) {
        const own = {
          directory: await founded(t),
          peers: { 1: ownAddress },
          stateMachine: machine(),
          logger: t.logger,
        };
        return [{ ...identity, ...own }, ports(t)];
      },
      use: write,
    },
    createRaftNode: {
      args: async (t) => [
        { ...identity, storage: { directory: await founded(t) }, members: [1] },
        { ...environment(t), stateMachine: machine() },
      ],
      complete: (node: RaftNode) => node.start().then(() => node.readBarrier()),
      use: write,
    },
    'createRaftNode().propose': () => [bytes, signal()],
    'createRaftNode().proposeOnce': () => [bytes, signal()],
    'createRaftNode().prepare': () => [bytes, signal()],
    'createRaftNode().prepare().submit': () => [signal()],
    'createRaftNode().openSession': () => [signal()],
    'createRaftNode().openSession().prepare': () => [bytes],
    'createRaftNode().openSession().prepare().submit': () => [signal()],
    'createRaftNode().openSession().close': () => [signal()],
    'createRaftNode().readBarrier': () => [signal()],
    'createRaftNode().changeMembership': () => [[{ type: 'addLearner', id: 2, address: 'a:1' }], signal()],
    'createRaftNode().transferLeadership': () => [1, signal()],
    'createRaftNode().waitFor': (t) => [() => true, { signal: abortsSoon(t) }],
    'createRaftNode().subscribe': {
      args: () => [() => {}],
      use: (_: unknown, _t, node: RaftNode) => write(node),
    },
    async whileLeader(t) {
      const [node] = await running(t);
      // The call lasts as long as its node.
      t.clock.setTimer(1000, () => void node.stop());
      const fail = (): Promise<never> => Promise.reject(new Error('the task fails'));
      const onError = (err: unknown): void => t.logger.warn({ err }, 'the task has failed');
      return [node, fail, { ...signal(), onError }, { clock: t.clock }];
    },
    startStore: {
      args: (t) => [storeOptions(t), ports(t)],
      use: (store: Store) => store.transact(increment).then(() => store.node.takeSnapshot()),
    },
    'startStore().transact': () => [increment, signal()],
    'startStore().read': () => [() => 1, signal()],
    'startStore().watch': () => [table, { ...signal(), prefix: 'a', requireLeader: true }],
    'startStore().export': () => [signal()],
    'startStore().local.get': () => [table, 'a'],
    'startStore().local.list': () => [table, { prefix: 'a' }],
    defineTable: {
      args: () => [{ name: 'numbers' }],
      async use(defined: typeof table, t) {
        await using store = await startStore({ ...storeOptions(t), tables: [defined] }, ports(t));
        await store.transact((tx) => tx.set(defined, 'a', 1));
      },
    },
    streamExport: async (t) => [await stoppedStore(t), { ...signal(), local: true }],
    foundStore: async (t) => [
      { ...identity, directory: `${t.directory()}/copy`, peers: { 1: ownAddress }, state: await exported(t) },
      environment(t),
    ],
    'testing:startTestStores': (t) => [{ size: 1, storage: 'memory', logger: t.logger }],
    createRaftChannels: () => ['shard'],
    connectMembers: {
      args: async (t) => [...(await running(t)), { peers, logger: t.logger }],
      use: dialAsStranger,
      close: (stop: () => void) => stop(),
    },
    discoverPeers: {
      args: async (t) => [...(await running(t)), { peers, members: peers, logger: t.logger }],
      use: dialAsStranger,
    },
    'discoverPeers().setMembers': () => [peers],
    foundCluster: (t) => [{ ...identity, directory: `${t.directory()}/raft`, state: [bytes] }, environment(t)],
    readSnapshotFile: async (t) => [`${await founded(t)}/snapshot`, { disk: t.disk }],
    'testing:startTestNode': {
      args: (t) => [machine(), { logger: t.logger }],
      use: ({ node, clock }: TestNode) => clock.until(write(node)),
    },
    'testing:startTestCluster': (t) => [machine, { size: 1, storage: 'memory', logger: t.logger }],
    forceNewCluster: async (t) => {
      const directory = await founded(t);
      const options = { ...identity, storage: { directory } };
      await using node = createRaftNode(options, { ...environment(t), stateMachine: machine() });
      await node.start();
      await node.changeMembership([{ type: 'addLearner', id: 2 }]);
      return [{ ...identity, directory, lostMembers: [2] }, environment(t)];
    },
  },
  documented: {
    'a signal is the normal end of a watch or a task': ['*.watch(*: aborted)', 'whileLeader(*: aborted)'],
    'the example has nothing to wait for': ['*.transferLeadership(*: aborted)', '*.waitFor(*: aborted)'],
    'null counts as absent, with a warning': [
      'createRaftNode(options.*: null)',
      'createRaftNode(dependencies.*: null)',
      'testing:startTest*(options.*: null)',
    ],
    'it reaches the proposer, with one warning per process': [
      '*stateMachine.apply: returns a number)',
      '*stateMachine.apply: returns an object)',
    ],
    'a new node has no snapshot; the example of createRaftNode restores one': [
      'testing:startTestNode(stateMachine.restore: throws)',
      'testing:startTestNode(stateMachine.beginRestore: throws)',
      'testing:startTestNode(stateMachine.restore: rejects)',
      'testing:startTestNode(stateMachine.beginRestore: re*)',
    ],
    'the error names clusterId, nodeId and the other missing options': ['startRaftNode(options: undefined)'],
    'only the overload with channels needs options': ['testing:startTestStores(options: undefined)'],
    'any value counts as true or false': ['nothing', 'a string', 'a number', 'an object'].map(
      (result) => `createRaftNode().waitFor(condition: returns ${result})`,
    ),
    'a missing value must not select all rows': ['startStore().local.list(options.equals: undefined)'],
    'no result counts as an empty one': ['*stateMachine.apply: returns nothing)'],
    'called only for snapshots between nodes; all observers are isolated in one place': [
      '*observer.onSnapshotSent: throws)',
      '*observer.onSnapshotSent: rejects)',
      '*observer.onSnapshotReceived: throws)',
      '*observer.onSnapshotReceived: rejects)',
      '*observer.onRestore: throws)',
      '*observer.onRestore: rejects)',
    ],
  },
  exempt: {
    [reasons.errorClass]: 'RaftNodeError',
    'it exists only as a type': 'defineTable().types',
    [reasons.testTool]:
      'testing:startTestNode() testing:startTestCluster() testing:startTestStores() testing:lookInside testing:createMortalDisk',
  },
});

/** Ends a wait whose condition never holds. */
function abortsSoon(t: Trial): AbortSignal {
  const controller = new AbortController();
  t.clock.setTimer(1000, () => controller.abort());
  return controller.signal;
}
