import { forceNewCluster } from '@streambus/raft-node';
import { startTestCluster, type TestCluster } from '@streambus/raft-node/testing';
import { describe, expect, it } from 'vitest';
import { createJournal, encode, type JournalMachine } from './journal.ts';

/** Node 1 has stored the removal of node 2, and lost all other nodes before it could commit it. */
async function interruptRemoval(size: number): Promise<TestCluster<JournalMachine>> {
  const cluster = await startTestCluster(createJournal, { size });
  const { clock, hub } = cluster;
  const { node } = cluster.member(1);
  await clock.until(node.transferLeadership(1));
  await clock.until(node.propose(encode('kept')));
  const { lastIndex } = node.status();
  for (let id = 2; id <= size; id++) hub.cut(1, id);
  await expect(clock.until(node.changeMembership([{ type: 'remove', id: 2 }]))).rejects.toThrow();
  expect(node.status()).toMatchObject({ commit: lastIndex, lastIndex: lastIndex + 1 });
  for (const { id } of cluster.living) await cluster.kill(id);
  hub.healAll();
  return cluster;
}

function force(cluster: TestCluster<JournalMachine>, lostMembers: readonly number[]) {
  const { clock } = cluster;
  const options = { clusterId: 'test', nodeId: 1, directory: '/raft', lostMembers };
  return clock.until(forceNewCluster(options, { disk: cluster.member(1).disk, clock }));
}

describe('forceNewCluster with an uncommitted removal of node 2', () => {
  it.each([
    { size: 2, lost: [2] },
    { size: 2, lost: [] },
    { size: 3, lost: [2, 3] },
    { size: 3, lost: [3] },
  ])('recovers one of $size voters with lostMembers $lost', async ({ size, lost }) => {
    await using cluster = await interruptRemoval(size);
    await force(cluster, lost);
    await expect(force(cluster, lost)).rejects.toThrow('has no other members');
    await cluster.restart(1);
    const { node } = cluster.member(1);
    await cluster.clock.until(node.proposeOnce(encode('alone')));
    await cluster.clock.until(node.changeMembership([{ type: 'addLearner', id: 2 }]));
    await cluster.restart(2, { onNewDisk: true, joins: true });
    await cluster.clock.until(cluster.member(2).node.readBarrier());
    expect(cluster.member(2).machine.entries).toEqual(['kept', 'alone']);
  });

  it('refuses to leave out a member that stays, and to name a node that is not another member', async () => {
    await using cluster = await interruptRemoval(3);
    for (const lost of [[], [2], [1, 2, 3], [2, 3, 4]]) {
      await expect(force(cluster, lost)).rejects.toThrow('has the other members 2, 3,');
    }
  });
});
