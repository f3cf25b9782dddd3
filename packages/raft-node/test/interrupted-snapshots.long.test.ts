import { readWholeFile, replaceFile } from '@streambus/runtime';
import { describe, expect, it } from 'vitest';

import {
  bulkBytes,
  mebibyte,
  propose,
  startCluster,
  transfer,
  transferEvents,
  until,
  untilEqual,
  untilReceived,
  withLaggard,
} from './snapshots/lagging-cluster.ts';

// The receiver syncs every 8 MiB, so each of these transfers more than that.
describe('a snapshot that is interrupted', () => {
  it.each(['none', 'unsynced', 'torn'] as const)(
    'by the end of its receiver (%s) goes on where it was',
    async (loss) => {
      await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
      const { leader, laggard } = await withLaggard(cluster);
      await cluster.restart(laggard);
      const before = await untilReceived(cluster, laggard, 9 * mebibyte);
      await cluster.kill(laggard, loss);
      await propose(cluster, leader, 'meanwhile', 60);
      await cluster.restart(laggard);
      const events = transferEvents(cluster.member(laggard).node);
      await untilEqual(cluster);
      expect(events.map(({ phase, transfer: { index } }) => [phase, index])).toEqual([
        ['started', before.index],
        ['finished', before.index],
      ]);
      const [started] = events;
      const resumedFromBytes = started?.transfer.resumedFromBytes ?? 0;
      // What was not synced may be lost with the power, and a frame that has only begun is.
      expect(resumedFromBytes).toBeGreaterThanOrEqual(
        loss === 'none' ? before.doneBytes - mebibyte : 8 * mebibyte - mebibyte,
      );
      expect(resumedFromBytes).toBeLessThanOrEqual(before.doneBytes);
    },
  );

  it('by silence goes on where it was', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
    const { leader, other, laggard } = await withLaggard(cluster);
    await cluster.restart(laggard);
    const before = await untilReceived(cluster, laggard, 9 * mebibyte);
    for (const id of [leader, other]) cluster.hub.cut(id, laggard);
    await cluster.clock.advance(8000);
    expect(transfer(cluster.member(leader).node, 'sending')).toBeUndefined();
    const events = transferEvents(cluster.member(laggard).node);
    cluster.hub.healAll();
    await untilEqual(cluster);
    expect(events.at(-1)).toMatchObject({ phase: 'finished' });
    expect(events.at(-1)?.transfer.resumedFromBytes).toBeGreaterThanOrEqual(before.doneBytes);
  });

  it('by the end of its sender goes on with the next leader, whose snapshot of the same entry is the same', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2, size: 5 });
    const { leader, laggard } = await withLaggard(cluster);
    for (const { node } of cluster.living) await cluster.clock.until(node.takeSnapshot());
    await cluster.restart(laggard);
    const before = await untilReceived(cluster, laggard, 9 * mebibyte);
    const events = transferEvents(cluster.member(laggard).node);
    await cluster.kill(leader);
    const next = await cluster.leader();
    await untilEqual(cluster);
    expect(events.map(({ phase, transfer: { peer } }) => [phase, peer])).toEqual([
      ['failed', leader],
      ['started', next],
      ['finished', next],
    ]);
    expect(events.at(-1)?.transfer.resumedFromBytes).toBeGreaterThanOrEqual(before.doneBytes);
    expect(cluster.member(laggard).machine.restores).toBe(1);
  });

  it('by a leadership transfer restarts from a leader with a different snapshot', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
    const { leader, other, laggard } = await withLaggard(cluster);
    await propose(cluster, leader, 'between', 300);
    await cluster.clock.until(cluster.member(other).node.readBarrier());
    await cluster.clock.until(cluster.member(other).node.takeSnapshot());
    await cluster.restart(laggard);
    const before = await untilReceived(cluster, laggard, 9 * mebibyte);
    const events = transferEvents(cluster.member(laggard).node);
    await cluster.clock.until(cluster.member(leader).node.transferLeadership(other));
    await untilEqual(cluster);
    expect(events.map(({ phase }) => phase)).toEqual(['failed', 'started', 'finished']);
    expect(events.at(-1)?.transfer).toMatchObject({ peer: other, resumedFromBytes: 0 });
    expect(events.at(-1)?.transfer.index).toBeGreaterThan(before.index);
    expect(cluster.member(leader).node.status().transfers).toEqual([]);
    const names = (await cluster.member(laggard).disk.list('/raft')).map(({ name }) => name);
    expect(names.filter((name) => name.startsWith('snapshot'))).toEqual(['snapshot']);
  });

  it('by a stalled disk is aborted, and resumes when the disk recovers', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
    const { leader, laggard } = await withLaggard(cluster);
    await cluster.restart(laggard);
    const events = transferEvents(cluster.member(leader).node);
    const before = await untilReceived(cluster, laggard, 3 * mebibyte);
    const release = cluster.member(laggard).stallDisk();
    await until(cluster, () => events.some(({ phase }) => phase === 'failed'));
    expect(events.at(-1)).toMatchObject({ phase: 'failed', reason: 'timeout' });
    release();
    await until(cluster, () => events.at(-1)?.phase === 'finished');
    await untilEqual(cluster);
    expect(events.at(-1)?.transfer.resumedFromBytes).toBeGreaterThanOrEqual(before.doneBytes);
  });

  it('by the removal of its receiver is not sent any further', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
    const { leader, laggard } = await withLaggard(cluster);
    await cluster.restart(laggard);
    await untilReceived(cluster, laggard, 2 * mebibyte);
    const { node } = cluster.member(leader);
    await cluster.clock.until(node.changeMembership([{ type: 'remove', id: laggard }]));
    expect(node.status().transfers).toEqual([]);
    await cluster.clock.advance(100);
    expect(cluster.member(laggard).node.status().transfers).toEqual([]);
  });

  it('goes on before the place at which its file was damaged meanwhile', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
    const { laggard } = await withLaggard(cluster);
    await cluster.restart(laggard);
    await untilReceived(cluster, laggard, 9 * mebibyte);
    await cluster.kill(laggard, 'none');
    const { disk } = cluster.member(laggard);
    const name = (await disk.list('/raft')).find((entry) => entry.name.startsWith('snapshot.incoming'))?.name;
    const content = await readWholeFile(disk, `/raft/${name}`);
    content[5 * mebibyte] = (content[5 * mebibyte] ?? 0) ^ 1;
    await replaceFile(disk, `/raft/${name}`, content);
    await cluster.restart(laggard);
    const events = transferEvents(cluster.member(laggard).node);
    await untilEqual(cluster);
    expect(events.at(-1)?.phase).toBe('finished');
    expect(events.at(-1)?.transfer.resumedFromBytes).toBeLessThanOrEqual(5 * mebibyte);
    expect(events.at(-1)?.transfer.resumedFromBytes).toBeGreaterThan(4 * mebibyte);
  });

  it('and damaged on the disk before it was installed is sent again', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
    const { laggard } = await withLaggard(cluster);
    await cluster.restart(laggard);
    const events = transferEvents(cluster.member(laggard).node);
    await untilReceived(cluster, laggard, 9 * mebibyte);
    const { disk } = cluster.member(laggard);
    const name = (await disk.list('/raft')).find((entry) => entry.name.startsWith('snapshot.incoming'))?.name;
    const file = await disk.open(`/raft/${name}`, 'write');
    await file.write([Uint8Array.of(77)], 5 * mebibyte);
    await file.close();
    await untilEqual(cluster);
    expect(events.map(({ phase, reason }) => [phase, reason])).toEqual([
      ['started', undefined],
      ['failed', 'damaged'],
      ['started', undefined],
      ['finished', undefined],
    ]);
    expect(events.at(-1)?.transfer.resumedFromBytes).toBe(0);
  });

  it('by a full disk comes when there is space, and the node goes on meanwhile', async () => {
    await using cluster = await startCluster(bulkBytes, { messageDelayMs: 2 });
    const { laggard, leader } = await withLaggard(cluster);
    await cluster.restart(laggard);
    const { disk, node } = cluster.member(laggard);
    const events = transferEvents(node);
    await untilReceived(cluster, laggard, 9 * mebibyte);
    disk.setCapacity(disk.usedBytes + mebibyte);
    await until(cluster, () => events.at(-1)?.phase === 'failed');
    expect(events.at(-1)?.reason).toBe('full');
    await cluster.clock.advance(5000);
    expect(events.filter(({ phase }) => phase === 'started').length).toBe(1);
    expect(node.status()).toMatchObject({ phase: 'running', leader });
    disk.setCapacity(2 ** 40);
    await untilEqual(cluster);
  });
});
