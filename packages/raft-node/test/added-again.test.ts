import { startTestCluster } from '@streambus/raft-node/testing';
import { expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';
import { expectWarnings } from './warnings.ts';

it('a node that loses its disk a second time is refused, also by peers that were restarted', async () => {
  expectWarnings('SB_RAFT_NODE_FAILED');
  await using cluster = await startTestCluster(createJournal);
  const { clock } = cluster;
  await cluster.kill(1);
  const asked = cluster.member(await cluster.leader()).node;
  await clock.until(asked.changeMembership([{ type: 'remove', id: 1 }]));
  await clock.until(asked.changeMembership([{ type: 'addLearner', id: 1 }]));
  await cluster.restart(1, { onNewDisk: true, joins: true });
  await clock.until(cluster.member(1).node.readBarrier());
  await clock.until(asked.changeMembership([{ type: 'promote', id: 1 }]));
  await clock.advance(5000);
  for (const id of [1, 2, 3]) await cluster.kill(id);
  // They apply the removal of node 1 again.
  for (const id of [2, 3]) await cluster.restart(id);
  await cluster.leader();
  await cluster.restart(1, { onNewDisk: true });
  await clock.advance(1000);
  expect(cluster.member(1).node.status()).toMatchObject({ failure: { code: 'RAFT_NODE_IDENTITY_MISSING' } });
});

it('a node that was away while another one got a new disk follows that one as leader', async () => {
  await using cluster = await startTestCluster(createJournal, { size: 5 });
  const { clock } = cluster;
  // Node 2 knows the first storage of node 1, and nothing of the second.
  await cluster.kill(2);
  await cluster.kill(1);
  const asked = cluster.member(await cluster.leader()).node;
  await clock.until(asked.changeMembership([{ type: 'remove', id: 1 }]));
  await clock.until(asked.changeMembership([{ type: 'addLearner', id: 1 }]));
  await cluster.restart(1, { onNewDisk: true, joins: true });
  await clock.until(cluster.member(1).node.readBarrier());
  await clock.until(asked.changeMembership([{ type: 'promote', id: 1 }]));
  await clock.until(asked.transferLeadership(1));
  expect(await cluster.leader()).toBe(1);
  await cluster.restart(2);
  await clock.until(cluster.member(3).node.propose(encode('after the return')));
  await clock.advance(10_000);
  await cluster.leader();
  expect(cluster.member(1).node.status().phase).toBe('running');
  expect(cluster.member(2).machine.entries).toEqual(['after the return']);
  // Both accept each other again.
  await clock.until(cluster.member(3).node.transferLeadership(1));
  await clock.until(cluster.member(2).node.propose(encode('to the same leader')));
  expect(cluster.member(2).machine.entries).toHaveLength(2);
});
