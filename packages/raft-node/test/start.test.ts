import { type StartRaftNodeOptions, startRaftNode } from '@streambus/raft-node';
import { silentLogger } from '@streambus/runtime';
import { freePort } from '@streambus/runtime/node';
import { createCertificateAuthority } from '@streambus-testing/certificates';
import { makeTemporaryDirectory } from '@streambus-testing/processes';
import { describe, expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { addressAt, peersOf, World } from './simulation/world.ts';
import { expectWarnings } from './warnings.ts';

const peers = peersOf(1, 2, 3);

async function found(world: World): Promise<void> {
  for (const id of [1, 2, 3]) await world.start(id, { peers });
  await write(world, 1, 2, 3);
}

async function write(world: World, ...ids: readonly number[]): Promise<void> {
  const writes = ids.map((id) => world.process(id).node.proposeOnce(encode(`on ${id}`)));
  await world.clock.until(Promise.all(writes), { limitMs: 20_000 });
}

async function add(world: World, id: number, contact: number): Promise<void> {
  const node = await world.start(id, { peers: peersOf(id, contact), whenEmpty: 'join' });
  await world.clock.until(world.process(contact).node.changeMembership([{ type: 'addLearner', id }]));
  await world.clock.until(node.readBarrier(), { limitMs: 20_000 });
  await world.clock.until(node.changeMembership([{ type: 'promote', id }]));
}

const lead = (world: World, id: number) => world.clock.until(world.process(id).node.transferLeadership(id));
const propose = (world: World, id: number) => world.clock.until(world.process(id).node.propose(encode('x')));

describe('a new cluster', () => {
  it('waits for all its nodes, and names the missing one', async () => {
    await using world = new World();
    for (const id of [1, 2]) await world.start(id, { peers });
    await expect(propose(world, 1)).rejects.toThrow('waits for node 3');
    const { node } = world.process(1);
    const signal = AbortSignal.abort();
    await expect(node.proposeOnce(encode('x'), { signal })).rejects.toThrow(/^aborted .* waits for node 3/);
    await expect(node.readBarrier({ signal })).rejects.toThrow('waits for node 3');
    await world.start(3, { peers });
    await write(world, 1);
  });

  it('is not founded again by a majority that has lost its directories', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    await using world = new World();
    await found(world);
    for (const id of [1, 2]) await world.wipe(id);
    world.partition([3]);
    for (const id of [1, 2]) await world.start(id, { peers });
    await expect(propose(world, 1)).rejects.toMatchObject({ code: 'RAFT_NODE_NOT_LEADER' });
    world.partition([]);
    await expect(world.clock.until(world.process(1).node.readBarrier())).rejects.toMatchObject({
      code: 'RAFT_NODE_IDENTITY_MISSING',
    });
  });

  it('is not founded by a node that was meant to join', async () => {
    expectWarnings('SB_RAFT_FOREIGN_CLUSTER', 'SB_RAFT_NODE_FAILED');
    await using world = new World();
    await found(world);
    await world.start(4, { peers: peersOf(1, 2, 3, 4) });
    await expect(propose(world, 4)).rejects.toThrow("whenEmpty 'join'");
    await write(world, 1);
  });

  it('of one node grows only when that node can no longer found another', async () => {
    await using world = new World();
    const node = await world.start(1, { peers: peersOf(1) });
    await write(world, 1);
    await expect(node.changeMembership([{ type: 'addLearner', id: 2 }])).rejects.toThrow(
      'would found a second cluster',
    );
    await world.stop(1);
    await world.start(1, { peers: peersOf(1), whenEmpty: 'join' });
    await add(world, 2, 1);
    expect(world.process(2).entries()).toEqual(['on 1']);
  });
});

describe('a node joins on an empty directory', () => {
  it('after it was removed while it ran, and the members were restarted', async () => {
    await using world = new World();
    await found(world);
    await world.clock.until(world.process(1).node.changeMembership([{ type: 'remove', id: 3 }]));
    await world.clock.advance(3000);
    await world.stop(1);
    await world.start(1, { peers });
    await write(world, 1);
    await world.wipe(3);
    await world.clock.until(world.process(1).node.changeMembership([{ type: 'addLearner', id: 3 }]));
    await world.start(3, { peers, whenEmpty: 'join' });
    await write(world, 3);
  });

  it('after it had lost its directory, and was restarted before and after its removal', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    await using world = new World();
    await found(world);
    await world.wipe(3);
    await world.start(3, { peers });
    await write(world, 1);
    await world.clock.until(world.process(1).node.changeMembership([{ type: 'remove', id: 3 }]));
    await world.stop(3);
    await world.start(3, { peers });
    await world.clock.advance(2000);
    await world.wipe(3);
    await world.clock.until(world.process(1).node.changeMembership([{ type: 'addLearner', id: 3 }]));
    await world.start(3, { peers, whenEmpty: 'join' });
    await write(world, 3);
  });

  it('while a node that was removed earlier still runs', async () => {
    await using world = new World();
    await found(world);
    await add(world, 4, 1);
    for (const id of [2, 3]) await world.clock.until(world.process(1).node.changeMembership([{ type: 'remove', id }]));
    await world.wipe(3);
    await world.clock.advance(1000);
    await world.start(3, { peers, whenEmpty: 'join' });
    await world.clock.advance(2000);
    await world.clock.until(world.process(1).node.changeMembership([{ type: 'addLearner', id: 3 }]));
    await world.clock.until(world.process(3).node.waitFor(({ members }) => members.learners.length > 0));
    await write(world, 3);
  });

  it('after it was connected without being a member, and only then is its storage remembered', async () => {
    expectWarnings('SB_RAFT_NODE_FAILED');
    await using world = new World();
    await found(world);
    const options = { peers: peersOf(1, 2, 3, 4), whenEmpty: 'join' } as const;
    await world.start(4, options);
    await world.clock.advance(1000);
    await world.wipe(4);
    await add(world, 4, 1);
    await world.wipe(4);
    const wiped = await world.start(4, options);
    await expect(world.clock.until(wiped.readBarrier())).rejects.toMatchObject({ code: 'RAFT_NODE_IDENTITY_MISSING' });
  });
});

it.each([[[1, 2]], [[1, 2, 3]]])('a node of another cluster of the voters %j stops no member', async (ids) => {
  if (ids.length === 2) expectWarnings('SB_RAFT_FOREIGN_CLUSTER');
  await using world = new World();
  const others = Object.fromEntries(ids.map((id) => [id, addressAt(8000 + id)]));
  for (const id of ids) await world.start(id, { peers: others, directory: '/other' });
  await write(world, 1);
  for (const id of ids) await world.stop(id);
  await found(world);
  await world.stop(1);
  await world.start(1, { peers: { ...others, 2: addressAt(7002) }, directory: '/other' });
  await world.clock.advance(6000);
  expect(world.running.map(({ node }) => node.status().phase)).toEqual(['running', 'running', 'running']);
  await write(world, 2, 3);
});

it('a node of another cluster with the same first voters, and an id that is not a member’s, stops no member', async () => {
  await using world = new World();
  await found(world);
  await add(world, 4, 1);
  for (const id of [1, 2, 3, 4]) await world.stop(id);
  const others = { 1: addressAt(8001), 2: addressAt(8002), 3: addressAt(8003) };
  for (const id of [1, 2, 3]) await world.start(id, { peers: others, directory: '/other' });
  await write(world, 1, 2, 3);
  await world.start(4, { peers: { ...peersOf(4), 2: others[2] } });
  await world.clock.advance(6000);
  expect(
    world
      .process(2)
      .node.transport.connectedPeers()
      .map(({ id }) => id),
  ).toContain(4);
  expect(world.running.map(({ node }) => node.status().phase)).toEqual(['running', 'running', 'running', 'running']);
  await write(world, 1, 2, 3);
});

it('a node of another cluster, which has removed a node with the same id, removes no member', async () => {
  await using world = new World();
  const others = { 1: addressAt(8001), 2: addressAt(8002), 3: addressAt(8003) };
  for (const id of [1, 2, 3]) await world.start(id, { peers: others, directory: '/other' });
  for (let round = 0; round < 5; round++) await write(world, 1);
  await world.clock.until(world.process(1).node.changeMembership([{ type: 'remove', id: 2 }]));
  await write(world, 1);
  for (const id of [1, 2, 3]) await world.stop(id);
  await found(world);
  for (const id of [1, 3]) await world.stop(id);
  const events: string[] = [];
  world.process(2).node.subscribe(({ type }) => events.push(type));
  await world.start(1, { peers: { ...others, 2: addressAt(7002) }, directory: '/other' });
  await world.clock.advance(6000);
  expect(world.process(2).node.transport.connectedPeers()).toMatchObject([{ id: 1 }]);
  expect(events).not.toContain('removed');
});

describe('a node that has joined stays in the cluster of its leader', () => {
  /** Node 1 has lost its directory and waits to found a cluster of 1 and 2. It reaches only node 4. */
  async function foundAgain(world: World): Promise<void> {
    await found(world);
    await lead(world, 2);
    await world.wipe(1);
    world.cut((one, other) => [one, other].includes(1) && ![one, other].includes(4));
  }
  const startStray = (world: World) => world.start(1, { peers: peersOf(1, 2) });

  it('if it meets a node of another one while it catches up', async () => {
    expectWarnings('SB_RAFT_FOREIGN_CLUSTER', 'SB_RAFT_NODE_FAILED');
    await using world = new World();
    await foundAgain(world);
    await startStray(world);
    // Long ticks: everything happens before the first one.
    const joiner = await world.start(4, { peers: peersOf(1, 2, 4), whenEmpty: 'join', tickIntervalMs: 60_000 });
    await world.clock.advance(2000);
    await world.clock.until(world.process(2).node.changeMembership([{ type: 'addLearner', id: 4 }]));
    await world.clock.until(joiner.waitFor(({ members }) => members.learners.length > 0));
    await world.stop(1);
    await startStray(world);
    await world.clock.advance(2000);
    await write(world, 4);
  });

  it('if it restarts, and meets a node of another one first', async () => {
    expectWarnings('SB_RAFT_FOREIGN_CLUSTER', 'SB_RAFT_NODE_FAILED');
    await using world = new World();
    await foundAgain(world);
    await add(world, 4, 2);
    await write(world, 4);
    await world.stop(4);
    world.partition([1, 4]);
    await world.start(4, { peers: peersOf(2, 4), whenEmpty: 'join' });
    const stray = await startStray(world);
    await world.clock.advance(3000);
    expect(stray.status().failure).toMatchObject({ code: 'RAFT_NODE_IDENTITY_MISMATCH' });
    world.partition([]);
    await write(world, 4);
  });
});

it('a member’s address must be one that its peers can dial', async () => {
  await using world = new World();
  const node = await world.start(1, { peers });
  await expect(node.changeMembership([{ type: 'addLearner', id: 4, address: 'no port' }])).rejects.toMatchObject({
    code: 'RAFT_NODE_CHANGE_INVALID',
    message: expect.stringContaining('changes[0].address is "no port"; it must be "host:port"'),
  });
});

describe('nodes find each other', () => {
  it('when one joins through a follower, leads, and replaces a node while another is down', async () => {
    await using world = new World();
    await found(world);
    await lead(world, 1);
    await world.stop(3);
    await add(world, 4, 2);
    await world.clock.until(world.process(4).node.changeMembership([{ type: 'remove', id: 1 }]));
    await write(world, 4);
    for (const id of [1, 2]) await world.stop(id);
    await world.start(3, { peers });
    await write(world, 3, 4);
    expect(world.process(3).node.status().members.voters).toEqual([2, 3, 4]);
  });

  it('without admitting a node before it is added, if admitsUnknown refuses it', async () => {
    await using world = new World();
    const admitsUnknown = () => false;
    for (const id of [1, 2, 3]) await world.start(id, { peers, admitsUnknown });
    await lead(world, 1);
    const joiner = await world.start(4, { peers: peersOf(2, 4), whenEmpty: 'join', admitsUnknown });
    await world.clock.advance(3000);
    expect(joiner.transport.connectedPeers()).toEqual([]);
    await world.clock.until(world.process(1).node.changeMembership([{ type: 'addLearner', id: 4 }]));
    await write(world, 4);
  });

  it('when all have new addresses, which they then record', async () => {
    await using world = new World();
    await found(world);
    for (const id of [1, 2, 3]) await world.stop(id);
    const moved = { 1: addressAt(8001), 2: addressAt(8002), 3: addressAt(8003) };
    // The first attempts fail, so that the replicated addresses are in use before a connection exists.
    world.cut(() => true);
    for (const id of [1, 2, 3]) await world.start(id, { peers: moved });
    await world.clock.advance(6000);
    world.cut(() => false);
    await write(world, 1, 2, 3);
    await world.clock.advance(4000);
    expect(world.process(1).node.status().members.addresses).toEqual(moved);
  });
});

it('stop leaves no connection and no timer, also after a failed start', async () => {
  const world = new World();
  await found(world);
  await expect(world.start(4, { peers: { 4: addressAt(7001) } })).rejects.toMatchObject({ code: 'TRANSPORT_LISTEN' });
  await world.start(4, { peers: peersOf(4) });
  await world[Symbol.asyncDispose]();
  await world.clock.settle();
  expect([world.network.openEnds, world.clock.pendingTimers]).toEqual([0, 0]);
});

it.each<[Partial<StartRaftNodeOptions>, string]>([
  [{ peers: peersOf(2, 3) }, 'peers of startRaftNode has the ids [2, 3]; it must include nodeId, which is 1'],
  [{ peers: { 1: 'host' } }, 'peers.1 of startRaftNode is "host"; it must be "host:port"'],
  [{ peers: { 1: '0.0.0.0:7000' } }, 'a wildcard such as 0.0.0.0 belongs in listen'],
  [{ peers: { 1: '[::]:7000' } }, 'a wildcard such as 0.0.0.0 belongs in listen'],
  [{ logger: { ...silentLogger, child: undefined as never } }, 'logger of startRaftNode is'],
  [{ peers: { ...peers, 0: 'a:1' } }, 'peers of startRaftNode has the key "0"'],
  [{ peers: { ...peers, 2: '192.0.2.1:7000' } }, "which is not loopback: give 'tls'"],
])('%j is refused', async (options, message) => {
  await expect(new World().start(1, { peers, ...options })).rejects.toThrow(message);
});

it('runs on Node’s disk and sockets by default, with TLS', async () => {
  await using temporary = await makeTemporaryDirectory();
  const ca = createCertificateAuthority({ name: 'Test authority' });
  const addresses = { 1: addressAt(await freePort()), 2: addressAt(await freePort()) };
  const start = (nodeId: number) =>
    startRaftNode({
      clusterId: 'test',
      nodeId,
      directory: `${temporary.path}/${nodeId}`,
      peers: addresses,
      stateMachine: createJournal(),
      tls: { credentials: ca.issue({ names: [`node-${nodeId}`] }) },
    });
  await using one = await start(1);
  await using _two = await start(2);
  expect(await one.proposeOnce(encode('a'))).toEqual(encode('1'));
  expect(one.transport.metrics().certificateValidUntilMs).toBeGreaterThan(0);
});
