import { createRaftChannels, createRaftNode, type MembershipChange, type RaftNodeOptions } from '@streambus/raft-node';
import { startTestCluster } from '@streambus/raft-node/testing';
import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  createSeededRandom,
} from '@streambus/runtime/testing';
import type { TransportOptions } from '@streambus/transport';
import { createMemoryTransportHub } from '@streambus/transport/testing';
import { describe, expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { expectWarnings } from './warnings.ts';

describe('a change with a wrong id', () => {
  it.each<[MembershipChange, string, string]>([
    [{ type: 'promote', id: 9 }, 'RAFT_NODE_NOT_CAUGHT_UP', 'node 9 is not a member and is not connected'],
    [{ type: 'addLearner', id: 2 }, 'RAFT_NODE_CHANGE_INVALID', 'node 2 is a voter'],
    [{ type: 'demote', id: 9 }, 'RAFT_NODE_CHANGE_INVALID', 'node 9 is not a member'],
  ])('%j is refused on every node, and costs no vote', async (change, code, message) => {
    await using cluster = await startTestCluster(createJournal);
    for (const { node } of cluster.living) {
      await expect(cluster.clock.until(node.changeMembership([change]))).rejects.toMatchObject({
        code,
        outcome: 'rejected',
        message: expect.stringContaining(message),
      });
    }
    const leader = await cluster.leader();
    await cluster.kill(leader);
    const { node } = cluster.member(await cluster.leader());
    await cluster.clock.until(node.propose(encode('goes on')));
    expect(node.status().members).toMatchObject({ voters: [1, 2, 3], learners: [] });
  });

  it('is refused on a follower that has not yet heard of the last change', async () => {
    await using cluster = await startTestCluster(createJournal, { size: 5 });
    const { clock, hub } = cluster;
    const leader = await cluster.leader();
    const [lagging = 0, removed = 0] = [1, 2, 3].filter((id) => id !== leader);
    await clock.until(cluster.member(lagging).node.readBarrier());
    hub.cutOneWay(leader, lagging);
    await clock.until(cluster.member(leader).node.changeMembership([{ type: 'remove', id: removed }]));
    const demoted = cluster.member(lagging).node.changeMembership([{ type: 'demote', id: removed }]);
    hub.healAll();
    await expect(clock.until(demoted)).rejects.toMatchObject({ code: 'RAFT_NODE_CHANGE_INVALID' });
    expect(cluster.member(leader).node.status().members.learners).toEqual([]);
  });

  it('removes no node, and succeeds, so that a removal can be repeated', async () => {
    expectWarnings('SB_RAFT_REMOVE_UNKNOWN');
    await using cluster = await startTestCluster(createJournal);
    const { voters } = await cluster.clock.until(cluster.member(1).node.changeMembership([{ type: 'remove', id: 9 }]));
    expect(voters).toEqual([1, 2, 3]);
  });

  it('is compared with what was committed, not with what a follower has applied', async () => {
    await using cluster = await startTestCluster(createJournal, { messageDelayMs: 20 });
    const leader = await cluster.leader();
    const [gone, asked] = [1, 2, 3].filter((id) => id !== leader) as [number, number];
    await cluster.clock.until(cluster.member(leader).node.changeMembership([{ type: 'remove', id: gone }]));
    const added = cluster.member(asked).node.changeMembership([{ type: 'addLearner', id: gone }]);
    expect((await cluster.clock.until(added)).learners).toEqual([gone]);
  });
});

it.each([1, 2, 3])('a leader that is down is removed, whichever node succeeds it (seed %i)', async (seed) => {
  await using cluster = await startTestCluster(createJournal, { size: 5, seed });
  const leader = await cluster.leader();
  await cluster.kill(leader);
  const asked = cluster.living.at(-1)?.node;
  expect(asked?.status().leader).toBe(leader);
  const members = await cluster.clock.until(Promise.resolve(asked?.changeMembership([{ type: 'remove', id: leader }])));
  expect(members?.voters).toEqual(cluster.living.map(({ id }) => id));
});

describe('a node that was started with the defaults', () => {
  const clusterId = 'test';
  const addressOf = (id: number) => ({ host: '127.0.0.1', port: 7000 + id });
  const peersOf = (...ids: readonly number[]) => ids.map((id) => ({ id, address: addressOf(id) }));

  /** Nodes that each have a transport of their own, whatever their options say. */
  function createWorld() {
    const clock = createManualClock();
    const hub = createMemoryTransportHub({ clock });
    const logger = createRecordingLogger();
    const start = async (
      nodeId: number,
      transportOptions: Partial<TransportOptions>,
      options: Partial<RaftNodeOptions>,
    ) => {
      const channels = createRaftChannels();
      const listen = transportOptions.listen ?? addressOf(nodeId);
      const transport = hub.createTransport({ clusterId, nodeId, channels: channels.all, ...transportOptions, listen });
      const ports = { clock, disk: createMemoryDisk(), random: createSeededRandom(listen.port), logger };
      const node = createRaftNode(
        { clusterId, nodeId, storage: { folder: '/raft' }, ...options },
        { ...ports, stateMachine: createJournal(), network: { transport, channels } },
      );
      await clock.until(transport.start());
      await clock.advance(300);
      await clock.until(node.start());
      return { node, stop: () => clock.until(Promise.all([node.stop(), transport.stop()])) };
    };
    return { clock, logger, start };
  }

  it.each<[string, number, Partial<TransportOptions>]>([
    ['unknown-node', 4, { peers: peersOf(1) }],
    ['wrong-cluster', 4, { peers: peersOf(1), clusterId: 'other' }],
    ['duplicate-node', 2, { peers: peersOf(1), listen: addressOf(5) }],
  ])('begins no cluster of its own while a peer refuses it: %s', async (reason, nodeId, transportOptions) => {
    const { clock, start } = createWorld();
    const one = await start(1, { peers: peersOf(2) }, { members: [1] });
    const two = await start(2, { peers: peersOf(1) }, { storage: { folder: '/raft', whenEmpty: 'join' } });
    const late = await start(nodeId, transportOptions, {});
    await expect(clock.until(late.node.propose(encode('for nobody')))).rejects.toMatchObject({
      code: 'RAFT_NODE_IDENTITY_MISMATCH',
      message: expect.stringMatching(new RegExp(`node 1 at 127.0.0.1:7001 refuses .*${reason}.*whenEmpty 'join'`)),
    });
    await clock.until(one.node.propose(encode('goes on')));
    for (const { stop } of [late, two, one]) await stop();
  });

  it('bootstraps one if no process responds at the addresses of its peers, and logs that', async () => {
    const { clock, logger, start } = createWorld();
    const { node, stop } = await start(4, { peers: peersOf(1, 2) }, {});
    await clock.until(node.propose(encode('alone')));
    const warning = logger.lines.find(({ message }) => message.includes('began a cluster of its own'));
    expect(warning?.fields['peers']).toMatchObject([
      { id: 1, failure: 'refused' },
      { id: 2, failure: 'refused' },
    ]);
    await stop();
  });
});
