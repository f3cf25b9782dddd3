import { defineTable, foundStore, startRaftNode, startStore, streamExport } from '@streambus/raft-node';
import { startTestStores } from '@streambus/raft-node/testing';
import {
  createManualClock,
  createMemoryDisk,
  createMemoryNetwork,
  createSeededRandom,
} from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { expectWarnings, recordWarnings } from '../warnings.ts';

const texts = defineTable<string>({ name: 'texts' });
const unknown = defineTable<number>({ name: 'unknown to the new cluster' });

function createWorld() {
  const clock = createManualClock();
  const ports = {
    clock,
    random: createSeededRandom(1),
    disk: createMemoryDisk(),
    network: createMemoryNetwork({ clock }),
  };
  const peers = { 1: '127.0.0.1:7001', 2: '127.0.0.1:7002' };
  const identity = (nodeId: number) => ({ clusterId: 'copy', nodeId, directory: `/${nodeId}`, peers });
  return { ...ports, ports, peers, identity };
}

async function exportOf(large: string): Promise<Uint8Array> {
  await using cluster = await startTestStores({ size: 1, storage: 'memory', maxProposalBytes: 4_000_000 });
  const write = cluster.store(1).transact((tx) => {
    tx.set(texts, 'large', large);
    for (let key = 0; key < 3; key++) tx.set(unknown, `é${key}`, key);
  });
  await cluster.clock.until(write);
  return await cluster.clock.until(cluster.store(1).export());
}

it('founds a cluster from an export, whose added node exports the same bytes', async () => {
  // Larger than a frame of a snapshot file.
  const large = 'x'.repeat(1_100_000);
  const state = await exportOf(large);
  const { clock, ports, peers, identity } = createWorld();
  await clock.until(foundStore({ ...identity(1), peers: { 1: peers[1] }, state }, ports));
  const start = (id: number) => clock.until(startStore({ ...identity(id), peers, whenEmpty: 'join' }, ports));
  const [one, two] = [await start(1), await start(2)];
  expect(one.local.get(texts, 'large') === large).toBe(true);
  await clock.until(one.node.changeMembership([{ type: 'addLearner', id: 2, address: peers[2] }]));
  expect(Buffer.compare(await clock.until(two.export()), state)).toBe(0);
  await clock.until(two.transact((tx) => tx.set(texts, 'large', 'small')));
  expect(await clock.until(one.read((view) => view.get(texts, 'large')))).toBe('small');
  await clock.until(Promise.all([one.stop(), two.stop()]));
});

describe('foundStore on every node', () => {
  async function foundBoth(states: readonly Uint8Array[]) {
    const { clock, ports, identity } = createWorld();
    const found = async (id: number) => {
      const options = { ...identity(id), tables: [texts], maxBytes: 1000 };
      await foundStore({ ...options, state: states[id - 1] as Uint8Array }, ports);
      return startStore(options, ports);
    };
    const [one, two] = [await clock.until(found(1)), await clock.until(found(2))];
    return {
      clock,
      one,
      two,
      [Symbol.asyncDispose]: async () => void (await clock.until(Promise.all([one.stop(), two.stop()]))),
    };
  }

  it('founds one cluster', async () => {
    const state = await exportOf('x');
    await using both = await foundBoth([state, state]);
    const { clock, one, two } = both;
    await clock.until(one.transact((tx) => tx.set(texts, 'large', `${tx.get(texts, 'large')}y`)));
    expect(await clock.until(two.read((view) => view.get(texts, 'large')))).toBe('xy');
    expect(two.node.status().members.voters).toEqual([1, 2]);
  });

  it('elects no leader among nodes with different exports, and says why without a logger', async () => {
    const states = [await exportOf('x'), await exportOf('y')];
    using warnings = recordWarnings();
    await using both = await foundBoth(states);
    await both.clock.advance(5000);
    expect([both.one, both.two].map(({ node }) => node.status().leader)).toEqual([0, 0]);
    expect(warnings.all).toContainEqual(expect.stringMatching(/from foundStore.*they ignore each other/));
  });
});

it('takes an export in pieces, and returns its size', async () => {
  const whole = await exportOf('x');
  const { clock, ports, identity } = createWorld();
  async function* state() {
    const reused = new Uint8Array(1);
    for (const byte of whole) yield reused.fill(byte);
  }
  expect(await clock.until(foundStore({ ...identity(1), state: state() }, ports))).toMatchObject({
    rows: 4,
    tables: [
      { name: 'texts', rows: 1 },
      { name: unknown.name, rows: 3 },
    ],
  });
  await expect(clock.until(foundStore({ ...identity(1), state: whole }, ports))).rejects.toThrow(
    'use an empty directory',
  );
});

it('exports the local state without a majority, and after the stop', async () => {
  await using cluster = await startTestStores();
  const store = cluster.store(1);
  await cluster.clock.until(store.transact((tx) => tx.set(texts, 'a', 'kept')));
  const state = await cluster.clock.until(store.export());
  for (const id of [2, 3]) await cluster.kill(id);
  expect(await cluster.clock.until(store.export({ local: true }))).toEqual(state);
  await cluster.clock.until(store.stop());
  expect(await cluster.clock.until(store.export({ local: true }))).toEqual(state);
});

it('refuses an export that is cut off or has a changed byte anywhere, and writes nothing', async () => {
  const state = await exportOf('x');
  const { clock, disk, ports, identity } = createWorld();
  const damaged = [...state.keys()].flatMap((at) => [state.subarray(0, at), state.with(at, (state[at] ?? 0) ^ 1)]);
  for (const bytes of [...damaged, Uint8Array.of(...state, 0)]) {
    const founding = clock.until(foundStore({ ...identity(1), state: bytes }, ports));
    await expect(founding).rejects.toMatchObject({ code: 'RAFT_NODE_EXPORT_INVALID', outcome: 'rejected' });
  }
  expect(await disk.stat('/1')).toBeUndefined();
});

it('stops on the log of another state machine', async () => {
  expectWarnings('SB_RAFT_NODE_FAILED');
  const { clock, ports, peers, identity } = createWorld();
  const options = { ...identity(1), peers: { 1: peers[1] } };
  const stateMachine = { apply: () => new Uint8Array(), snapshot: () => new Uint8Array(), restore() {} };
  const node = await clock.until(startRaftNode({ ...options, stateMachine }, ports));
  await clock.until(node.proposeOnce(Buffer.from('add one')).then(() => node.stop()));
  await expect(clock.until(startStore({ ...options, stateMachine } as never, ports))).rejects.toThrow(
    'startStore has no option stateMachine',
  );
  const read = async (): Promise<void> => {
    await using store = await startStore(options, ports);
    await store.read((view) => view.list(texts));
  };
  await expect(clock.until(read())).rejects.toMatchObject({
    code: 'RAFT_NODE_STATE_MACHINE_FAILED',
    message: expect.stringContaining('another state machine'),
  });
});

it('streams the bytes of an export in small pieces, as of the call, until the signal aborts', async () => {
  await using cluster = await startTestStores({ storage: 'memory', messageDelayMs: 1 });
  const { clock } = cluster;
  const fill = (text: string) =>
    cluster.store(1).transact((tx) => {
      for (let key = 0; key < 100; key++) tx.set(texts, `${key}`, text.repeat(1000));
    });
  await clock.until(fill('a'));
  const controller = new AbortController();
  const stream = await clock.until(streamExport(cluster.store(2), { signal: controller.signal }));
  const whole = await clock.until(cluster.store(1).export());
  await clock.until(fill('b'));
  const pieces = await clock.until(Array.fromAsync(stream));
  expect(Buffer.concat(pieces).equals(whole)).toBe(true);
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThan(20_000);
  controller.abort();
  await expect(Array.fromAsync(stream)).rejects.toMatchObject({ code: 'RAFT_NODE_ABORTED' });
  expect((await Array.fromAsync(await streamExport({ export: async () => whole })))[0]).toBe(whole);
});

it.each(['join', 'bootstrap', 'enroll'] as const)(
  'refuses a local export before the node has joined with %s, but not that of an empty store',
  async (whenEmpty) => {
    const { clock, ports, peers, identity } = createWorld();
    const joining = await clock.until(startStore({ ...identity(2), whenEmpty }, ports));
    const refusal = { code: 'RAFT_NODE_NOT_CAUGHT_UP' };
    await expect(joining.export({ local: true })).rejects.toMatchObject(refusal);
    await expect(streamExport(joining, { local: true })).rejects.toMatchObject(refusal);
    await clock.until(joining.stop());
    const empty = await clock.until(startStore({ ...identity(1), peers: { 1: peers[1] } }, ports));
    expect(await clock.until(empty.export({ local: true }))).toEqual(await clock.until(empty.export()));
    await clock.until(empty.stop());
  },
);

it('exports an empty cluster locally, but not from a wiped node', async () => {
  expectWarnings('SB_RAFT_NODE_FAILED');
  await using cluster = await startTestStores();
  const { clock } = cluster;
  const state = await clock.until(cluster.store(3).export());
  expect(await clock.until(cluster.store(3).export({ local: true }))).toEqual(state);
  await cluster.kill(3);
  await cluster.restart(3, { onNewDisk: true });
  await clock.advance(1000);
  await expect(cluster.store(3).export({ local: true })).rejects.toMatchObject({
    code: 'RAFT_NODE_NOT_CAUGHT_UP',
    cause: { code: 'RAFT_NODE_IDENTITY_MISSING' },
  });
});
