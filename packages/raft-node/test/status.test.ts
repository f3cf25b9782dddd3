import { createRaftNode, type RaftNodeDependencies } from '@streambus/raft-node';
import { startTestCluster, startTestNode } from '@streambus/raft-node/testing';
import {
  createManualClock,
  createMemoryDisk,
  createMemoryNetwork,
  createSeededRandom,
} from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { recordWarnings } from './warnings.ts';

describe('waitFor', () => {
  it('resolves with the first status for which the condition is true', async () => {
    await using cluster = await startTestCluster(createJournal);
    const leader = await cluster.leader();
    const { node } = cluster.member(leader === 3 ? 2 : 3);
    const { applied } = node.status();
    const seen = node.waitFor((status) => status.applied > applied);
    const removed = node.waitFor(({ members }) => members.voters.length === 2);
    await cluster.clock.until(cluster.member(leader).node.propose(encode('one')));
    expect((await cluster.clock.until(seen)).applied).toBe(applied + 1);
    await cluster.clock.until(cluster.member(leader).node.changeMembership([{ type: 'remove', id: leader }]));
    expect((await cluster.clock.until(removed)).members.voters).not.toContain(leader);
    const other = await cluster.clock.until(node.waitFor((status) => status.leader !== 0 && status.leader !== leader));
    expect(other.progress.get(leader)).toBeUndefined();
  });

  it('ends with its signal, and with the node', async () => {
    const { node, clock } = await startTestNode(createJournal());
    const controller = new AbortController();
    const aborted = expect(node.waitFor(() => false, { signal: controller.signal })).rejects.toMatchObject({
      code: 'RAFT_NODE_ABORTED',
    });
    controller.abort();
    await aborted;
    const stopped = expect(node.waitFor(() => false)).rejects.toMatchObject({ code: 'RAFT_NODE_STOPPED' });
    await clock.until(node.stop());
    await stopped;
    await expect(node.waitFor(() => true)).rejects.toMatchObject({ code: 'RAFT_NODE_STOPPED' });
  });
});

describe('network', () => {
  const clock = createManualClock();
  const ports = { clock, disk: createMemoryDisk(), random: createSeededRandom(1), stateMachine: createJournal() };
  const options = { clusterId: 'c', nodeId: 1, storage: 'memory' } as const;

  it('that is the runtime’s is refused, with what it must be', () => {
    const network = createMemoryNetwork({ clock }) as unknown as NonNullable<RaftNodeDependencies['network']>;
    expect(() => createRaftNode(options, { ...ports, network })).toThrow(
      /network of createRaftNode is an object; it must be \{ transport, channels \}/,
    );
  });

  it('is needed with more than one member', () => {
    expect(() => createRaftNode({ ...options, members: [1, 2, 3] }, ports)).toThrow(
      'the members are 1, 2, 3, and there is no network to reach them',
    );
  });
});

describe('a status in JSON', () => {
  it('has the progress of each member', async () => {
    await using cluster = await startTestCluster(createJournal);
    const status = cluster.member(await cluster.leader()).node.status();
    expect([status.progress instanceof Map, status.progress.size]).toEqual([true, 3]);
    expect(JSON.parse(JSON.stringify(status))).toEqual({ ...status, progress: Object.fromEntries(status.progress) });
  });

  it('has the failure, which a node without a logger also emits as a warning', async () => {
    using warnings = recordWarnings();
    const apply = (): never => {
      throw new Error('a bug');
    };
    await using test = await startTestNode({ ...createJournal(), apply });
    await expect(test.propose(encode('one'))).rejects.toThrow('a bug');
    expect(JSON.parse(JSON.stringify(test.node.status())).failure).toMatchObject({
      code: 'RAFT_NODE_STATE_MACHINE_FAILED',
      message: expect.stringContaining('a bug'),
    });
    expect(warnings.all).toEqual([expect.stringMatching(/^node 1 of cluster "test": the Raft node failed: .*a bug/)]);
  });
});
