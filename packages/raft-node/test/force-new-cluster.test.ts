import { forceNewCluster } from '@streambus/raft-node';
import { startTestCluster, type TestCluster } from '@streambus/raft-node/testing';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { expectWarnings } from './warnings.ts';

/** A cluster of three of which nodes 2 and 3 are lost for good. */
async function startWithoutQuorum() {
  const cluster = await startTestCluster(createJournal);
  await cluster.clock.until(cluster.member(1).node.propose(encode('kept')));
  for (const id of [2, 3]) await cluster.kill(id);
  return cluster;
}

function force(cluster: TestCluster<ReturnType<typeof createJournal>>, lostMembers: readonly number[], nodeId = 1) {
  const options = { clusterId: 'test', nodeId, folder: '/raft', lostMembers };
  const { disk } = cluster.member(1);
  return cluster.clock.until(forceNewCluster(options, { disk, clock: cluster.clock, random: createSeededRandom(1) }));
}

describe('forceNewCluster', () => {
  it('lets the node that is left lead alone, with all that it had, and take new members', async () => {
    await using cluster = await startWithoutQuorum();
    await cluster.kill(1);
    await force(cluster, [2, 3]);
    await cluster.restart(1);
    const { node, machine } = cluster.member(1);
    await cluster.clock.until(node.readBarrier());
    expect(node.status().members).toMatchObject({ voters: [1], learners: [], votersOutgoing: [] });
    expect(machine.entries).toEqual(['kept']);
    await cluster.clock.until(node.changeMembership([{ type: 'addLearner', id: 2 }]));
    await cluster.restart(2, { onNewDisk: true, joins: true });
    await cluster.clock.until(cluster.member(2).node.readBarrier());
    await cluster.clock.until(node.changeMembership([{ type: 'promote', id: 2 }]));
    await cluster.clock.until(cluster.member(2).node.propose(encode('goes on')));
  });

  it.each(['dryrun', 'dry_run', 'dry', 'isDryRun', 'dyrRun', 'newClusterID', 'newCluster'])(
    'refuses the misspelled safeguard %s, and changes nothing',
    async (key) => {
      await using cluster = await startWithoutQuorum();
      await cluster.kill(1);
      const { clock } = cluster;
      const options = { clusterId: 'test', nodeId: 1, directory: '/raft', lostMembers: [2, 3], [key]: true };
      const call = clock.until(forceNewCluster(options, { disk: cluster.member(1).disk, clock }));
      await expect(call).rejects.toThrow(`has no option ${key}; did you mean`);
      // After a real run, the node would have no other members.
      await force(cluster, [2, 3]);
    },
  );

  it('a dry run shows that a shorter log is the newer one, and changes nothing', async () => {
    await using cluster = await startTestCluster(createJournal);
    const { clock } = cluster;
    await clock.until(cluster.member(1).node.transferLeadership(1));
    await clock.until(cluster.member(1).node.readBarrier());
    for (const id of [2, 3]) await cluster.kill(id);
    const unacknowledged = Array.from({ length: 20 }, () => cluster.member(1).node.propose(encode('lost')));
    await clock.until(Promise.allSettled(unacknowledged));
    await cluster.kill(1);
    for (const id of [2, 3]) await cluster.restart(id);
    await clock.until(cluster.member(2).node.proposeOnce(encode('acknowledged')));
    await cluster.kill(2);
    const inspect = async (nodeId: number) => {
      const { disk, node } = cluster.member(nodeId);
      const options = { clusterId: 'test', nodeId, directory: '/raft', lostMembers: [3 - nodeId, 3], dryRun: true };
      const result = await clock.until(forceNewCluster(options, { disk, clock }));
      expect(node.status().lastTerm).toBe(result.lastTerm);
      return result;
    };
    const [old, current] = [await inspect(1), await inspect(2)];
    expect([old.lastIndex > current.lastIndex, old.lastTerm < current.lastTerm]).toEqual([true, true]);
    await cluster.restart(1);
    await clock.until(cluster.member(1).node.readBarrier());
    expect(cluster.member(1).machine.entries).toEqual(['acknowledged']);
  });

  it('a lost node that comes back all the same is not heard, by old members and new ones', async () => {
    expectWarnings('SB_RAFT_FOREIGN_CLUSTER');
    await using cluster = await startWithoutQuorum();
    await cluster.kill(1);
    await force(cluster, [2, 3]);
    await cluster.restart(1);
    const { node } = cluster.member(1);
    await cluster.clock.until(node.changeMembership([{ type: 'addLearner', id: 2 }]));
    await cluster.restart(2, { onNewDisk: true, joins: true });
    await cluster.clock.until(cluster.member(2).node.readBarrier());
    await cluster.clock.until(node.changeMembership([{ type: 'promote', id: 2 }]));
    await cluster.restart(3);
    await cluster.clock.advance(20_000);
    expect(cluster.member(3).node.status()).toMatchObject({ role: expect.not.stringMatching('leader'), leader: 0 });
    for (const id of [1, 2]) expect(cluster.member(id).node.status()).toMatchObject({ phase: 'running' });
    await cluster.clock.until(node.propose(encode('goes on')));
    expect(cluster.member(3).machine.entries).not.toContain('goes on');
  });

  it('is refused unless every other member is named, and on a node that runs or is another one', async () => {
    await using cluster = await startWithoutQuorum();
    await expect(force(cluster, [2, 3])).rejects.toMatchObject({ code: 'RAFT_NODE_STORAGE_LOCKED' });
    await cluster.kill(1);
    for (const lost of [[], [2], [2, 3, 4]]) {
      await expect(force(cluster, lost)).rejects.toMatchObject({
        code: 'RAFT_NODE_OPTIONS_INVALID',
        message: expect.stringContaining('the cluster of node 1 has the other members 2, 3, and each must be named'),
      });
    }
    await expect(force(cluster, [2, 3], 2)).rejects.toMatchObject({ code: 'RAFT_NODE_IDENTITY_MISMATCH' });
    // Nothing was changed.
    await cluster.restart(1);
    await cluster.restart(2);
    await cluster.clock.until(cluster.member(2).node.propose(encode('goes on')));
  });
});
