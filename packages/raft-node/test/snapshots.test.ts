import type { RaftNodeEvent } from '@streambus/raft-node';
import { describe, expect, it } from 'vitest';
import { encode } from './journal.ts';

import {
  bulkBytes,
  mebibyte,
  propose,
  silenceMs,
  startCluster,
  transfer,
  transferEvents,
  until,
  untilEqual,
  untilReceived,
  withLaggard,
} from './snapshots/lagging-cluster.ts';

describe('a follower that lacks what the leader has compacted', () => {
  it('catches up by a snapshot and the log behind it, and takes part again', async () => {
    await using cluster = await startCluster(0);
    const { leader, laggard } = await withLaggard(cluster);
    await cluster.restart(laggard);
    const events: RaftNodeEvent['type'][] = [];
    const { node, machine } = cluster.member(laggard);
    node.subscribe(({ type }) => events.push(type));
    await propose(cluster, leader, 'after', 10);
    await untilEqual(cluster);
    expect(machine.restores).toBeGreaterThan(0);
    expect(events.filter((type) => ['snapshotTransfer', 'snapshot', 'restored', 'membership'].includes(type))).toEqual([
      'snapshotTransfer',
      'snapshotTransfer',
      'snapshot',
      'restored',
      'membership',
    ]);
    await propose(cluster, laggard, 'own', 10);
    await untilEqual(cluster);
    await cluster.kill(laggard);
    await cluster.restart(laggard);
    await untilEqual(cluster);
  });

  it('does so in memory too', async () => {
    await using cluster = await startCluster(mebibyte, { storage: 'memory', snapshotAfterEntries: 100 });
    const leader = await cluster.leader();
    const [other, laggard] = cluster.living.map(({ id }) => id).filter((id) => id !== leader) as [number, number];
    for (const id of [leader, other]) cluster.hub.cut(id, laggard);
    await cluster.clock.advance(4 * silenceMs);
    for (let round = 0; round < 4; round++) await propose(cluster, leader, `missed ${round}`, 100);
    cluster.hub.healAll();
    await untilEqual(cluster);
    expect(cluster.member(laggard).machine.restores).toBe(1);
    await propose(cluster, laggard, 'own', 10);
    await untilEqual(cluster);
  });

  it('gets what is written meanwhile from the log behind the snapshot, however much that is', async () => {
    await using cluster = await startCluster(4 * mebibyte, { messageDelayMs: 2, snapshotAfterEntries: 100 });
    const { leader, laggard } = await withLaggard(cluster);
    const events = transferEvents(cluster.member(leader).node);
    await cluster.restart(laggard);
    await untilReceived(cluster, laggard, 1);
    let proposed = 0;
    while (transfer(cluster.member(laggard).node, 'receiving') !== undefined)
      await propose(cluster, leader, `during ${proposed++}`, 60);
    expect(proposed).toBeGreaterThan(3);
    await until(cluster, () => events.at(-1)?.phase === 'finished');
    await untilEqual(cluster);
    expect(events.map(({ phase }) => phase)).toEqual(['started', 'finished']);
    expect(cluster.member(laggard).machine.restores).toBe(1);
  });

  it('that was added just now gets a snapshot that names it', async () => {
    await using cluster = await startCluster(0);
    const leader = await cluster.leader();
    const [, third] = cluster.living.map(({ id }) => id).filter((id) => id !== leader) as [number, number];
    const { node } = cluster.member(leader);
    await propose(cluster, leader, 'before', 10);
    await cluster.clock.until(node.changeMembership([{ type: 'remove', id: third }]));
    await cluster.kill(third);
    await cluster.restart(third, { onNewDisk: true, joins: true });
    await cluster.clock.until(node.changeMembership([{ type: 'addLearner', id: third }]));
    await until(cluster, () => cluster.member(third).node.status().applied === node.status().applied);
    const members = await cluster.clock.until(node.changeMembership([{ type: 'promote', id: third }]));
    expect(members.voters).toEqual([1, 2, 3]);
    await propose(cluster, third, 'own', 10);
    await untilEqual(cluster);
  });

  it('receives sessions and their results, so that nothing is applied twice', async () => {
    await using cluster = await startCluster(0);
    const leader = await cluster.leader();
    const { node } = cluster.member(leader);
    const session = await cluster.clock.until(node.openSession());
    const stamp = { id: session.id, sequence: 1, firstOutstanding: 1 };
    const result = await cluster.clock.until(node.propose(encode('once'), { session: stamp }));
    const { laggard } = await withLaggard(cluster);
    await cluster.restart(laggard);
    await until(cluster, () => cluster.member(laggard).machine.restores > 0);
    expect(await cluster.clock.until(cluster.member(laggard).node.propose(encode('once'), { session: stamp }))).toEqual(
      result,
    );
    await untilEqual(cluster);
    expect(cluster.member(laggard).machine.entries.filter((entry) => entry === 'once')).toEqual(['once']);
  });
});

describe('a snapshot that is interrupted', () => {
  it('by the end of the connection goes on where it was', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
    const { leader, laggard } = await withLaggard(cluster);
    await cluster.restart(laggard);
    const events = transferEvents(cluster.member(leader).node);
    const before = await untilReceived(cluster, laggard, 9 * mebibyte);
    cluster.hub.disconnect(leader, laggard);
    await until(cluster, () => events.at(-1)?.phase === 'finished');
    await untilEqual(cluster);
    expect(events.map(({ phase }) => phase)).toEqual(['started', 'failed', 'started', 'finished']);
    expect(events[3]?.transfer.resumedFromBytes).toBeGreaterThanOrEqual(before.doneBytes);
  });
});
