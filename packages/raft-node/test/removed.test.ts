import type { RaftNodeEvent } from '@streambus/raft-node';
import { startTestCluster } from '@streambus/raft-node/testing';
import { describe, expect, it } from 'vitest';
import { createJournal, encode } from './journal.ts';

const removed = {
  code: 'RAFT_NODE_REMOVED',
  message: expect.stringContaining('node 3 was removed from cluster "test"'),
};

describe('a node that was removed', () => {
  it.each([
    ['while it was connected', false],
    ['while it was cut off', true],
  ])('%s is notified, and its pending calls reject', async (_, isCutOff) => {
    await using cluster = await startTestCluster(createJournal);
    const { node } = cluster.member(3);
    const events: RaftNodeEvent[] = [];
    node.subscribe((event) => events.push(event));
    await cluster.clock.until(cluster.member(1).node.transferLeadership(1));
    if (isCutOff) for (const id of [1, 2]) cluster.hub.cut(3, id);
    await cluster.clock.advance(isCutOff ? 10_000 : 0);
    await cluster.clock.until(cluster.member(1).node.changeMembership([{ type: 'remove', id: 3 }]));
    const waiting = Promise.allSettled([node.readBarrier(), node.propose(encode('for nobody'))]);
    cluster.hub.healAll();
    expect(await cluster.clock.until(waiting)).toMatchObject([{ reason: removed }, { reason: removed }]);
    expect(events.filter(({ type }) => type === 'removed')).toHaveLength(1);
    await expect(node.readBarrier()).rejects.toMatchObject(removed);
    await expect(node.propose(encode('again'))).rejects.toMatchObject({ ...removed, outcome: 'rejected' });
    await cluster.clock.until(cluster.member(1).node.propose(encode('goes on')));
  });

  it('learns it after a restart too', async () => {
    await using cluster = await startTestCluster(createJournal);
    await cluster.kill(3);
    await cluster.clock.until(cluster.member(1).node.changeMembership([{ type: 'remove', id: 3 }]));
    await cluster.restart(3);
    const { node } = cluster.member(3);
    await expect(cluster.clock.until(node.readBarrier())).rejects.toMatchObject(removed);
    await cluster.kill(3);
    await cluster.restart(3);
    await expect(cluster.clock.until(cluster.member(3).node.readBarrier())).rejects.toMatchObject(removed);
  });

  it('serves again when it is added again', async () => {
    await using cluster = await startTestCluster(createJournal);
    const { node } = cluster.member(3);
    const { node: other } = cluster.member(1);
    await cluster.clock.until(other.changeMembership([{ type: 'remove', id: 3 }]));
    await cluster.clock.advance(5000);
    await expect(node.readBarrier()).rejects.toMatchObject(removed);
    await cluster.clock.until(other.changeMembership([{ type: 'addLearner', id: 3 }]));
    await cluster.clock.advance(1000);
    await cluster.clock.until(node.readBarrier());
    await cluster.clock.until(node.propose(encode('back')));
  });
});
