import { defineTable, forceNewCluster, type StartedRaftNode, startStore } from '@streambus/raft-node';
import { DiskError } from '@streambus/runtime';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { describe, expect, it, vi } from 'vitest';
import { PeerNetwork } from '../../src/peers/peer-network.ts';
import { encode } from '../journal.ts';
import { addressAt, type NodeOptions, peersOf, World } from '../simulation/world.ts';

const three = [1, 2, 3];
const until = <Result>(world: World, promise: Promise<Result>) => world.clock.until(promise, { limitMs: 60_000 });
const statusOf = (world: World, id: number) => world.process(id).node.status();
const write = (world: World, id: number, value: string) =>
  until(world, world.process(id).node.proposeOnce(encode(value)));

function start(world: World, id: number, options: Partial<NodeOptions> = {}): Promise<StartedRaftNode> {
  const common = { tickIntervalMs: 250, electionTimeoutTicks: 4, logger: createRecordingLogger() };
  return world.start(id, { ...common, peers: peersOf(...three), whenEmpty: 'enroll', ...options });
}

/** A cluster with one entry, which node 1 leads. */
async function found(ids = three, optionsOf = (_id: number): Partial<NodeOptions> => ({})): Promise<World> {
  const world = new World();
  for (const id of ids) await start(world, id, { peers: peersOf(...ids), ...optionsOf(id) });
  await write(world, 1, 'kept');
  await until(world, world.process(1).node.transferLeadership(1));
  for (const { node } of world.running) await until(world, node.readBarrier());
  return world;
}

async function untilVoter(world: World, node: StartedRaftNode): Promise<void> {
  await until(world, node.readBarrier());
  await until(
    world,
    node.waitFor(({ nodeId, members }) => members.voters.includes(nodeId)),
  );
}

async function expectToWait(world: World, node: StartedRaftNode, reason: string): Promise<void> {
  await world.clock.advance(3000);
  const error = { code: 'RAFT_NODE_NOT_LEADER', retriable: true, message: expect.stringContaining(reason) };
  await expect(until(world, node.propose(encode('never')))).rejects.toMatchObject(error);
  expect(node.status().phase).toBe('starting');
}

describe('founding', () => {
  it('waits for all peers, and so do the calls of a store', async () => {
    await using world = new World();
    const { clock, network } = world;
    const common = { clusterId: 'test', directory: '/raft', peers: peersOf(1, 2), whenEmpty: 'enroll' } as const;
    const open = (nodeId: number) =>
      until(world, startStore({ ...common, nodeId }, { clock, network, disk: world.diskOf(nodeId) }));
    const table = defineTable<number>({ name: 'numbers' });
    const one = await open(1);
    const calls = Promise.all([one.transact((tx) => tx.set(table, 'a', 1)), one.read(() => {})]);
    await expect(
      until(
        world,
        one.read(() => {}, { timeoutMs: 4000 }),
      ),
    ).rejects.toThrow('7002 does not respond');
    const two = await open(2);
    await until(world, calls);
    expect(
      await until(
        world,
        two.read((view) => view.get(table, 'a')),
      ),
    ).toBe(1);
    await until(world, Promise.all([one.stop(), two.stop()]));
  });

  it('waits until the peers agree, and needs no cleanup after the correction', async () => {
    await using world = new World();
    await start(world, 1);
    await expectToWait(world, await start(world, 2, { peers: peersOf(1, 2) }), 'other peers (1, 2, 3)');
    await world.stop(2);
    await start(world, 2);
    await untilVoter(world, await start(world, 3));
  });

  it('is not repeated by a wiped majority, which joins the survivor after forceNewCluster', async () => {
    await using world = await found();
    for (const id of [1, 2]) await world.wipe(id);
    world.partition([3]);
    await start(world, 1);
    const two = await start(world, 2);
    await expectToWait(world, two, 'node 3: 127.0.0.1:7003 does not respond');
    world.partition([]);
    await expectToWait(world, two, 'node 3: it belongs to a cluster, and knows no leader');
    await world.stop(3);
    const options = { clusterId: 'test', nodeId: 3, directory: '/raft', lostMembers: [1, 2] };
    await until(world, forceNewCluster(options, { clock: world.clock, disk: world.diskOf(3) }));
    await start(world, 3);
    for (const id of [1, 2]) await untilVoter(world, world.process(id).node);
    expect(world.process(2).entries()).toEqual(['kept']);
  });

  it('is not repeated by wiped peers, which join the members that their cluster has gained', async () => {
    await using world = await found([1, 2, 3, 4, 5]);
    for (const id of [1, 2]) await world.wipe(id);
    await world.clock.advance(3000);
    for (const id of [1, 2]) await start(world, id, { peers: peersOf(1, 2) });
    for (const id of [1, 2]) await untilVoter(world, world.process(id).node);
    expect(world.process(1).entries()).toEqual(['kept']);
  });

  it('is not repeated after a member outside peers has dialed one of them, until that one restarts', async () => {
    await using world = await found();
    const options = { peers: peersOf(1, 2), admitsUnknown: () => false };
    for (const id of [1, 2]) await world.wipe(id);
    const one = await start(world, 1, options);
    await world.clock.advance(2000);
    await world.crash(3);
    await expectToWait(world, await start(world, 2, options), 'node 1: it was dialed by node 3');
    await expectToWait(world, one, 'enroll; it was dialed by node 3');
    await world.stop(1);
    await untilVoter(world, await start(world, 1, options));
  });

  it('is refused for a node alone', async () => {
    await expect(start(new World(), 1, { peers: peersOf(1) })).rejects.toThrow("'enroll' needs at least two");
  });
});

describe('joining', () => {
  it('makes a voter of a node that knows one follower, and does not undo a later demotion', async () => {
    await using world = await found();
    await untilVoter(world, await start(world, 4, { peers: peersOf(3, 4) }));
    await world.clock.advance(1000);
    await until(world, world.process(1).node.changeMembership([{ type: 'demote', id: 4 }]));
    await world.crash(4);
    await until(world, (await start(world, 4, { peers: peersOf(3, 4) })).readBarrier());
    await world.clock.advance(1000);
    expect(statusOf(world, 4).members.learners).toEqual([4]);
  });

  it('replaces a wiped node while a member is down, which then catches up from a snapshot', async () => {
    const options = { peers: peersOf(1, 2, 3, 4, 5), snapshotAfterEntries: 4 };
    await using world = await found([1, 2, 3, 4, 5], () => options);
    await world.crash(5);
    await world.wipe(1);
    await untilVoter(world, await start(world, 1, options));
    for (const value of 'abcdefghijkl') await write(world, 1, value);
    for (const id of [2, 3]) await world.crash(id);
    await start(world, 5, options);
    await until(world, world.process(1).node.readBarrier());
    await until(world, world.process(1).node.transferLeadership(1));
    await write(world, 5, 'last');
    expect(world.process(5).entries().join('')).toBe('keptabcdefghijkllast');
  });

  it('begins in the term of its leader, and does not campaign as the voter of earlier entries', async () => {
    await using world = await found();
    const lastIndex = await until(world, world.process(1).node.takeSnapshot());
    const { send } = PeerNetwork.prototype;
    using shortened = vi.spyOn(PeerNetwork.prototype, 'send').mockImplementation(function (this: PeerNetwork, message) {
      const followsSnapshot = message.to === 3 && message.index === lastIndex;
      return followsSnapshot || send.call(this, message);
    });
    await world.wipe(3);
    const node = await start(world, 3);
    const first = await until(
      world,
      node.waitFor(({ phase }) => phase === 'running'),
    );
    expect(first).toMatchObject({ lastIndex: 0, term: statusOf(world, 1).term });
    await until(
      world,
      node.waitFor(({ applied }) => applied === lastIndex),
    );
    world.partition([3]);
    await world.clock.advance(4000);
    expect(node.status()).toMatchObject({ role: 'follower', members: { voters: three } });
    shortened.mockRestore();
    world.partition([]);
    await world.crash(3);
    await untilVoter(world, await start(world, 3));
  });

  it.each(['all', 'only a follower'])('does not displace a running node that reaches %s', async (whom) => {
    await using world = await found();
    if (whom !== 'all') world.cut((one, other) => one + other === 4);
    const { lastIndex } = statusOf(world, 1);
    const connected = world.process(2).node.transport.connectedPeers();
    const twin = await start(world, 9, { nodeId: 3, peers: { ...peersOf(1, 2), 3: addressAt(7009) } });
    await expectToWait(world, twin, 'connected to another process with this nodeId');
    expect(world.process(2).node.transport.connectedPeers()).toEqual(connected);
    await world.crash(3);
    await world.clock.advance(1500);
    await start(world, 3);
    await world.clock.advance(3000);
    expect(statusOf(world, 1).lastIndex).toBe(lastIndex);
  });

  it('begins in the term of its latest admission, after it failed to store an earlier one', async () => {
    await using world = await found([1, 2]);
    world.beforeOperation = (id, { kind, path }) => {
      if (id === 3 && kind === 'rename' && path.includes('identity')) throw new DiskError('DISK_IO', 'broken');
    };
    await expect(until(world, (await start(world, 3)).readBarrier())).rejects.toThrow('broken');
    await world.crash(3);
    world.beforeOperation = () => {};
    await until(world, world.process(1).node.transferLeadership(2));
    const node = await start(world, 3);
    const first = await until(
      world,
      node.waitFor(({ phase }) => phase === 'running'),
    );
    expect(first).toMatchObject({ lastIndex: 0, term: statusOf(world, 2).term });
    await world.crash(3);
    await untilVoter(world, await start(world, 3));
  });

  it('does not count the time in which it was cut off as the absence of a running node', async () => {
    await using world = await found();
    const isLeaderAndThree = (one: number, other: number) => one + other === 4;
    world.cut(isLeaderAndThree);
    const { lastIndex } = statusOf(world, 1);
    const twin = await start(world, 9, { nodeId: 3, peers: { ...peersOf(1, 2), 3: addressAt(7009) } });
    await world.clock.advance(1000);
    world.cut((one, other) => one === 9 || isLeaderAndThree(one, other));
    await world.clock.advance(4000);
    world.cut(isLeaderAndThree);
    await world.clock.advance(4000);
    expect([statusOf(world, 1).lastIndex, twin.status().phase]).toEqual([lastIndex, 'starting']);
  });

  it('tells the callers of a node that was replaced during its isolation why it is not connected', async () => {
    await using world = await found();
    world.partition([3]);
    await untilVoter(world, await start(world, 9, { nodeId: 3, peers: { ...peersOf(1, 2), 3: addressAt(7009) } }));
    world.partition([]);
    await world.clock.advance(6000);
    const proposal = world.process(3).node.propose(encode('never'));
    await expect(until(world, proposal)).rejects.toThrow('another process of node 3 is connected');
  });

  it('names its address if the leader cannot reach it there', async () => {
    await using world = await found([1, 2]);
    const node = await start(world, 3, { listen: addressAt(7009) });
    await world.clock.advance(1000);
    await expect(until(world, node.propose(encode('never')))).rejects.toThrow('reached it at 127.0.0.1:7003');
  });

  it('waits for a leader that has the option', async () => {
    await using world = await found([1, 2], () => ({ whenEmpty: 'bootstrap' }));
    const node = await start(world, 3);
    await expectToWait(world, node, "node 1: it does not run with whenEmpty 'enroll'");
    await world.stop(1);
    const one = await start(world, 1);
    await until(world, one.readBarrier());
    await until(world, one.transferLeadership(1));
    await untilVoter(world, node);
  });
});

describe('authentication', () => {
  const ca = createCertificateAuthority({ name: 'Test CA' });
  const certified = (id: number) => ({ tls: { credentials: ca.issue({ names: [`node-${id}`] }) } });
  const named = (names: Record<number, number>) => ({
    tls: { ...certified(names[3] ?? 3).tls, certificateName: (id: number) => `node-${names[id] ?? id}` },
  });

  const certificateName = (id: number): string => {
    if (id === 1) throw new Error('unknown id');
    return `node-${id}`;
  };

  const refused: [string, Partial<NodeOptions>][] = [
    ['it has another clusterId', { ...certified(3), clusterId: 'other' }],
    ['it requires a certificate with the name node-3', named({ 3: 8 })],
    ["needs a certificate with the name 'node-8'", named({ 1: 8 })],
    ['tls.certificateName failed: unknown id', { tls: { ...certified(3).tls, certificateName }, peers: peersOf(2, 3) }],
    ['its admitsUnknown refuses node 4', { ...certified(4), nodeId: 4, peers: peersOf(1, 4) }],
  ];

  it('uses credentials that were reloaded while the node waits', async () => {
    await using world = await found([1, 2], certified);
    const credentials = createCertificateAuthority({ name: 'Other CA' }).issue({ names: ['node-3'] });
    const node = await start(world, 3, { tls: { credentials } });
    await expectToWait(world, node, 'the handshake failed: the certificate');
    node.transport.reloadCredentials(certified(3).tls.credentials);
    await untilVoter(world, node);
  });

  it('requires the clusterId, the certificate names of both sides, and admitsUnknown', async () => {
    await using world = await found([1, 2], (id) => ({ ...certified(id), admitsUnknown: (node) => node.id === 3 }));
    for (const [reason, options] of refused) {
      await expectToWait(world, await start(world, 3, options), reason);
      expect(statusOf(world, 1).members.learners).toEqual([]);
      await world.stop(3);
    }
    await untilVoter(world, await start(world, 3, certified(3)));
  });
});

describe('an admitsUnknown that refuses all', () => {
  const closed = { admitsUnknown: () => false };

  it('keeps a removed node out although peers list it, until it is added', async () => {
    await using world = await found(three, () => closed);
    const leader = world.process(1).node;
    await until(world, leader.changeMembership([{ type: 'remove', id: 3 }]));
    await world.wipe(3);
    const node = await start(world, 3, closed);
    await expectToWait(world, node, 'its admitsUnknown refuses node 3');
    await until(world, leader.changeMembership([{ type: 'addLearner', id: 3, address: addressAt(7003) }]));
    await untilVoter(world, node);
  });

  it('lets the next leader finish the replacement of a member', async () => {
    await using world = await found(three, () => closed);
    const leader = world.process(1).node;
    const change = leader.changeMembership.bind(leader);
    leader.changeMembership = (changes) => (changes[0]?.type === 'remove' ? change(changes) : new Promise(() => {}));
    await world.wipe(3);
    const node = await start(world, 3, closed);
    await until(
      world,
      leader.waitFor(({ members }) => members.voters.length === 2),
    );
    await until(world, leader.transferLeadership(2));
    await untilVoter(world, node);
    expect(world.process(3).entries()).toEqual(['kept']);
  });
});

describe('a node that waits', () => {
  it('warns, holds the lock, and ends its calls and timers when it stops', async () => {
    const world = new World();
    const logger = createRecordingLogger();
    const node = await start(world, 1, { logger, peers: peersOf(1, 2) });
    await expect(start(world, 1)).rejects.toMatchObject({ code: 'RAFT_NODE_STORAGE_LOCKED' });
    await expect(node.readBarrier({ signal: AbortSignal.abort() })).rejects.toThrow('node 1 waits to enroll');
    const calls = Promise.allSettled([node.readBarrier(), node.proposeOnce(encode('a')), node.waitFor(() => false)]);
    await world.clock.advance(61_000);
    expect(logger.lines.filter(({ fields }) => fields['code'] === 'SB_RAFT_ENROLL_WAITS')).toHaveLength(1);
    await world.stop(1);
    expect(await until(world, calls)).toMatchObject(three.map(() => ({ reason: { code: 'RAFT_NODE_STOPPED' } })));
    expect([node.status().phase, world.network.openEnds, world.clock.pendingTimers]).toEqual(['stopped', 0, 0]);
  });

  it('fails if it cannot write its identity', async () => {
    await using world = new World();
    const node = await start(world, 1);
    const events: string[] = [];
    node.subscribe(({ type }) => events.push(type));
    world.beforeOperation = (id) => {
      if (id === 1) throw new DiskError('DISK_IO', 'broken');
    };
    for (const id of [2, 3]) await start(world, id);
    await expect(until(world, node.readBarrier())).rejects.toMatchObject({ code: 'RAFT_NODE_STORAGE_FAILED' });
    expect([node.status().phase, events]).toEqual(['failed', ['failed']]);
  });
});
