import { compressionTypes, createCompression, encodeRecordBatch } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { beforeAll, expect, it } from 'vitest';
import { createReplicas, registration } from './replicas.ts';
import { testSettings } from './settings.ts';

const deleteRetentionMs = 100;
const settings = testSettings({
  log: { segmentBytes: 100 },
  compacted: true,
  deleted: false,
  compaction: { deleteRetentionMs },
});
/** The offset after the tombstone. */
const endOffset = 2;

// A compacted partition loads the codecs, and the manual clock does not wait for a first import.
beforeAll(() => Promise.allSettled(compressionTypes.map((type) => createCompression().load(type))));

/** A leader with a tombstone that the next compaction removes. */
async function withExpiredTombstone() {
  const replicas = createReplicas();
  const { clock } = replicas;
  const disk = createMemoryDisk({ directories: ['/data'] });
  const leader = await replicas.open(1, { settings, disk });
  leader.becomeLeader(registration({ isr: [1] }));
  for (const record of [{ value: 'old' }, { value: null }, { key: 'other', value: 'v' }]) {
    expect(leader.append(encodeRecordBatch([{ key: 'key', ...record }])).kind).not.toBe('refused');
    await clock.until(leader.whenAcknowledged(leader.logEndOffset));
  }
  const compact = () => clock.until(leader.compact({ maxKeyBytes: 10_000 }));
  await compact();
  await compact();
  await clock.advance(deleteRetentionMs);
  return { replicas, leader, disk, compact, close: (replica: Partition) => clock.until(replica.close()) };
}

it('a replica reports tombstones when it removes them, and after a restart', async () => {
  const { replicas, leader, disk, compact, close } = await withExpiredTombstone();
  expect(leader).toMatchObject({ compactedOffset: endOffset, tombstonesFromOffset: 0 });
  await compact();
  expect(leader.tombstonesFromOffset).toBe(endOffset);
  await close(leader);
  const restarted = await replicas.open(1, { settings, disk });
  expect(restarted.tombstonesFromOffset).toBe(endOffset);
  await close(restarted);
});

it('a replica that has lost its snapshot reports all compacted offsets', async () => {
  const { replicas, leader, disk, compact, close } = await withExpiredTombstone();
  await compact();
  await close(leader);
  for (const { name } of await disk.list('/data/orders/0'))
    if (/^(log-closed|partition-state)/.test(name)) await disk.remove(`/data/orders/0/${name}`);
  const restarted = await replicas.open(1, { settings, disk });
  expect(restarted).toMatchObject({ compactedOffset: 0, tombstonesFromOffset: endOffset });
  await close(restarted);
});

it('a new replica reports the offsets that its leader has compacted, also after a restart', async () => {
  const { replicas, leader, compact, close } = await withExpiredTombstone();
  await compact();
  const disk = createMemoryDisk({ directories: ['/data'] });
  const follower = await replicas.open(2, { settings, disk });
  follower.becomeFollower({ leaderEpoch: 1, leader: 1 });
  await replicas.catchUp(leader, follower, 2);
  expect(follower).toMatchObject({ compactedOffset: 0, tombstonesFromOffset: endOffset });
  await close(follower);
  const restarted = await replicas.open(2, { settings, disk });
  expect(restarted.tombstonesFromOffset).toBe(endOffset);
  await close(restarted);
  await close(leader);
});
