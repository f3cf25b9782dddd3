import { createRaftChannels, createRaftNode, type RaftNode, type RaftTransport } from '@streambus/raft-node';
import { createManualClock, createMemoryDisk, createSeededRandom } from '@streambus/runtime/testing';
import { createMemoryTransportHub } from '@streambus/transport/testing';
import { expect, it, vi } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { expectWarnings } from './warnings.ts';

/** Three transports that outlive the nodes on them. */
async function startTransports(maxMessageBytes = 16 * 1024, strict = false) {
  const clock = createManualClock();
  const hub = createMemoryTransportHub({ clock });
  const channels = createRaftChannels();
  const members = [1, 2, 3];
  const peers = members.map((id) => ({ id, address: { host: '127.0.0.1', port: 7000 + id } }));
  const transports = peers.map(({ id, address }) => {
    const options = { clusterId: 'test', nodeId: id, listen: address, peers, channels: channels.all };
    return hub.createTransport({ ...options, maxMessageBytes });
  });
  await clock.until(Promise.all(transports.map((transport) => transport.start())));
  const disk = createMemoryDisk();
  const random = createSeededRandom(1);
  const nodes: RaftNode[] = [];
  const create = (nodeId: number, directory = `/${nodeId}`) => {
    const transport = transports[nodeId - 1];
    if (transport === undefined) throw new Error(`there is no node ${nodeId}`);
    const stateMachine = createJournal();
    const node = createRaftNode(
      { clusterId: 'test', nodeId, members, storage: { directory }, snapshotAfterEntries: 100, strict },
      { clock, disk, random, stateMachine, network: { transport, channels } },
    );
    nodes.push(node);
    return { node, stateMachine };
  };
  const start = async (nodeId: number, directory?: string) => {
    const created = create(nodeId, directory);
    await clock.until(created.node.start());
    return created;
  };
  const stop = async (): Promise<void> => {
    for (const part of [...nodes, ...transports]) await clock.until(part.stop());
  };
  return { clock, create, start, [Symbol.asyncDispose]: stop };
}

it('a group restarts on its transport, also after a failed start or none', async () => {
  expectWarnings('SB_RAFT_NODE_FAILED');
  await using world = await startTransports();
  const { clock } = world;
  await world.start(2);
  await world.create(1).node.stop();
  await expect(world.start(1, '/2')).rejects.toMatchObject({ code: 'RAFT_NODE_STORAGE_LOCKED' });
  for (const count of [1, 2]) {
    const { node, stateMachine } = await world.start(1);
    await clock.until(node.proposeOnce(encode('entry')));
    expect(stateMachine.entries).toHaveLength(count);
    await clock.until(node.stop());
  }
  const { node } = await world.start(1, '/empty');
  await expect(clock.until(node.readBarrier())).rejects.toMatchObject({ code: 'RAFT_NODE_IDENTITY_MISSING' });
});

it('entries, forwarded proposals and snapshots are split to fit small messages', async () => {
  await using world = await startTransports();
  const { clock } = world;
  const first = [await world.start(1), await world.start(2)];
  await clock.until(Promise.all(first.map(({ node }) => node.readBarrier())));
  const proposals = first.flatMap(({ node }) =>
    Array.from({ length: 100 }, () => node.propose(encode('x'.repeat(500)))),
  );
  await clock.until(Promise.all(proposals), { limitMs: 10_000 });
  await clock.until(Promise.all(first.map(({ node }) => node.takeSnapshot())));
  const { node, stateMachine } = await world.start(3);
  await clock.until(node.readBarrier(), { limitMs: 10_000 });
  expect([stateMachine.entries.length, node.status().firstIndex > 100]).toEqual([200, true]);
});

it('a transport whose messages are too small is refused with strict', async () => {
  await using world = await startTransports(1000, true);
  expect(() => world.create(1)).toThrow("the transport's maxMessageBytes is 1000; it must be at least 16384");
});

it('a transport with small messages works, with one warning', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await using world = await startTransports(2000);
  const [one, two] = [await world.start(1), await world.start(2)];
  await world.clock.until(one.node.propose(encode('small')));
  await world.clock.until(two.node.readBarrier());
  expect(two.stateMachine.entries).toEqual(['small']);
  expect(warn.mock.calls.filter(([message]) => String(message).includes('maxMessageBytes is 2000'))).toHaveLength(1);
});

it('takes a transport whose receive returns no function, and null for an option', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const handlers = new Map<unknown, unknown>();
  const transport: RaftTransport = {
    send: () => 'queued',
    receive: (channel, handler): void => handlers.set(channel, handler) as never,
    subscribe: () => () => {},
    connectedPeers: () => [],
  };
  const clock = createManualClock();
  const node = createRaftNode(
    { clusterId: 'test', nodeId: 1, storage: 'memory', maxSessions: null as never },
    { clock, stateMachine: createJournal(), network: { transport, channels: createRaftChannels() } },
  );
  await clock.until(node.start());
  await clock.until(node.stop());
  expect(node.status().phase).toBe('stopped');
  expect(
    warn.mock.calls.filter(([message]) => String(message).includes('maxSessions of createRaftNode is null')),
  ).toHaveLength(1);
});
