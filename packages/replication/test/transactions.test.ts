import { encodeRecordBatch } from '@streambus/kafka';
import type { FollowerFetch, Partition } from '@streambus/replication';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { mortalDisk } from './mortal-disk.ts';
import { createReplicas, followerRequest, leaderResponse, registration, valuesIn } from './replicas.ts';
import { alone, fetchCommitted, marker, write } from './transactional.ts';

describe('a transaction in a partition', () => {
  it('holds back readers of committed records until its marker is replicated', async () => {
    const { clock, open, catchUp } = createReplicas();
    const [leader, follower] = [await open(1), await open(2)];
    leader.becomeLeader(registration());
    follower.becomeFollower({ leader: 1, leaderEpoch: 1 });
    expect(write(leader, 7, 0)).toMatchObject({ kind: 'appended', firstOffset: 0 });
    expect(leader.append(encodeRecordBatch([{ value: 'plain' }]))).toMatchObject({ firstOffset: 1 });
    await clock.until(leader.whenStored(2));
    await catchUp(leader, follower, 2);
    expect([leader.highWatermark, leader.lastStableOffset]).toEqual([2, 0]);
    expect(leader.endTransaction(marker(7))).toMatchObject({ kind: 'appended', firstOffset: 2, endOffset: 3 });
    expect([leader.highWatermark, leader.lastStableOffset]).toEqual([2, 0]);
    expect(await fetchCommitted(clock, leader, 0)).toMatchObject({
      kind: 'records',
      sizeBytes: 0,
      lastStableOffset: 0,
    });
    const stable: number[] = [];
    leader.onHighWatermark(() => stable.push(leader.lastStableOffset));
    await clock.until(leader.whenStored(3));
    await catchUp(leader, follower, 2);
    expect(stable).toEqual([3]);
    expect(leader.latestStableOffset).toBe(3);
    expect(await fetchCommitted(clock, leader, 0)).toMatchObject({ lastStableOffset: 3, abortedTransactions: [] });
    await catchUp(leader, follower, 2);
    expect([follower.highWatermark, follower.lastStableOffset]).toEqual([3, 3]);
    for (const partition of [leader, follower]) await clock.until(partition.close());
  });

  it('is listed for readers of committed records if it was aborted', async () => {
    const { clock, open } = createReplicas();
    const partition = await open(1);
    partition.becomeLeader(registration(alone));
    write(partition, 7, 0, 'a');
    write(partition, 8, 0, 'b');
    partition.endTransaction(marker(7, { committed: false }));
    write(partition, 9, 0, 'c');
    partition.endTransaction(marker(8));
    const last = partition.endTransaction(marker(9, { committed: false }));
    if (last.kind !== 'appended') throw new Error(last.kind);
    await clock.until(partition.whenAcknowledged(last.endOffset));
    const [seven, nine] = [
      { producerId: 7, firstOffset: 0, lastOffset: 2 },
      { producerId: 9, firstOffset: 3, lastOffset: 5 },
    ];
    expect(await fetchCommitted(clock, partition, 0)).toMatchObject({ abortedTransactions: [seven, nine] });
    expect(await fetchCommitted(clock, partition, 2)).toMatchObject({ abortedTransactions: [seven, nine] });
    expect(await fetchCommitted(clock, partition, 3)).toMatchObject({ abortedTransactions: [nine] });
    expect(partition.abortedTransactions(0, 3)).toEqual([seven]);
    expect(await valuesIn(clock, partition)).toHaveLength(6);
    await clock.until(partition.close());
  });

  it('opens only after the coordinator has confirmed it, and before the next marker', async () => {
    const { clock, open } = createReplicas();
    const partition = await open(1);
    partition.becomeLeader(registration(alone));
    const batch = (sequence: number): Uint8Array =>
      encodeRecordBatch([{ value: 'v' }], {
        producerId: 7,
        producerEpoch: 0,
        baseSequence: sequence,
        isTransactional: true,
      });
    expect(partition.append(batch(0))).toMatchObject({ kind: 'refused', code: 'INVALID_TXN_STATE' });
    const guard = partition.verifyTransaction(7, 0);
    if (guard === undefined) throw new Error('nothing is open');
    partition.endTransaction(marker(7, { committed: false }));
    expect(partition.append(batch(0), { guard })).toMatchObject({ kind: 'refused', code: 'INVALID_TXN_STATE' });
    expect(write(partition, 7, 0)).toMatchObject({ kind: 'appended' });
    expect(partition.verifyTransaction(7, 0)).toBeUndefined();
    expect(partition.append(batch(1))).toMatchObject({ kind: 'appended' });
    await clock.until(partition.close());
  });

  it('stays confirmed when the marker of the transaction before it is written late', async () => {
    const { clock, open } = createReplicas();
    const partition = await open(1);
    partition.becomeLeader(registration(alone));
    const batch = (producerEpoch: number): Uint8Array =>
      encodeRecordBatch([{ value: 'v' }], { producerId: 7, producerEpoch, baseSequence: 0, isTransactional: true });
    expect(write(partition, 7, 0)).toMatchObject({ kind: 'appended' });
    const next = partition.verifyTransaction(7, 1);
    partition.endTransaction(marker(7, { producerEpoch: 1 }), { transactionVersion: 2 });
    expect(partition.append(batch(1), next && { guard: next })).toMatchObject({ kind: 'appended' });
    partition.endTransaction(marker(7, { producerEpoch: 2 }), { transactionVersion: 2 });
    expect(partition.append(batch(1), next && { guard: next })).toMatchObject({ kind: 'refused' });
    await clock.until(partition.close());
  });

  it('may consist of records without sequence numbers if a coordinator writes them', async () => {
    const { clock, open, catchUp } = createReplicas();
    const [leader, follower] = [await open(1), await open(2)];
    leader.becomeLeader(registration());
    follower.becomeFollower({ leader: 1, leaderEpoch: 1 });
    const batch = (): Uint8Array =>
      encodeRecordBatch([{ value: 'v' }], { producerId: 7, producerEpoch: 0, isTransactional: true });
    const guard = leader.verifyTransaction(7, 0);
    expect(leader.append(batch(), guard && { guard })).toMatchObject({ kind: 'refused', code: 'INVALID_RECORD' });
    expect(leader.append(batch(), { isUnsequenced: true, ...(guard && { guard }) })).toMatchObject({ firstOffset: 0 });
    // It looks like the first one, and is no duplicate.
    expect(leader.append(batch(), { isUnsequenced: true })).toMatchObject({ kind: 'appended', firstOffset: 1 });
    leader.endTransaction(marker(7));
    await clock.until(leader.whenStored(3));
    await catchUp(leader, follower, 2);
    expect([follower.highWatermark, follower.lastStableOffset]).toEqual([3, 3]);
    expect(await valuesIn(clock, follower)).toEqual(await valuesIn(clock, leader));
    for (const partition of [leader, follower]) await clock.until(partition.close());
  });
});

describe('the transactions of a replica', () => {
  const aborted = [{ producerId: 7, firstOffset: 0, lastOffset: 2 }];

  /** Producer 7 has aborted its transaction. That of producer 8 is open. */
  async function createHistory(leader: Partition): Promise<void> {
    write(leader, 7, 0);
    write(leader, 8, 0);
    leader.endTransaction(marker(7, { committed: false }));
  }

  it.each(['fetched', 'streamed'] as const)('are known to a follower from %s records', async (way) => {
    const { clock, open, replicate, catchUp } = createReplicas();
    const [leader, follower] = [await open(1), await open(2)];
    leader.becomeLeader(registration());
    follower.becomeFollower({ leader: 1, leaderEpoch: 1 });
    await createHistory(leader);
    await clock.until(leader.whenStored(3));
    if (way === 'streamed') {
      const read = await clock.until(
        Promise.resolve(leader.fetch(followerRequest(follower.nextFetch() as FollowerFetch, 2))),
      );
      const { records, ...ends } = leaderResponse(read);
      expect(follower.takeStreamed(1, { ...ends, records: records ?? new Uint8Array(0) }).kind).toBe('appended');
      await clock.until(follower.whenStored(3));
    } else {
      await replicate(leader, follower, 2);
    }
    await catchUp(leader, follower, 2);
    await catchUp(leader, follower, 2);
    for (const partition of [leader, follower]) {
      expect([partition.highWatermark, partition.lastStableOffset]).toEqual([3, 1]);
      expect(await fetchCommitted(clock, partition, 0)).toMatchObject({ abortedTransactions: aborted });
    }
    expect([...follower.producers]).toEqual([...leader.producers]);
    // The follower becomes the leader, and the producer continues its transaction without another verification.
    leader.becomeFollower({ leader: 2, leaderEpoch: 2 });
    follower.becomeLeader(registration({ leaderEpoch: 2 }));
    expect(follower.verifyTransaction(8, 0)).toBeUndefined();
    expect(write(follower, 8, 1)).toMatchObject({ kind: 'appended', firstOffset: 3 });
    for (const partition of [leader, follower]) await clock.until(partition.close());
  });

  it('are open again if another leader does not have the marker', async () => {
    const { clock, open, catchUp } = createReplicas();
    const [first, second] = [await open(1), await open(2)];
    first.becomeLeader(registration());
    second.becomeFollower({ leader: 1, leaderEpoch: 1 });
    write(first, 7, 0);
    await clock.until(first.whenStored(1));
    await catchUp(first, second, 2);
    first.endTransaction(marker(7));
    await clock.until(first.whenStored(2));
    second.becomeLeader(registration({ leaderEpoch: 2 }));
    first.becomeFollower({ leader: 2, leaderEpoch: 2 });
    second.append(encodeRecordBatch([{ value: 'other' }]));
    await clock.until(second.whenStored(2));
    await catchUp(second, first, 1);
    await catchUp(second, first, 1);
    for (const partition of [first, second]) {
      expect([partition.highWatermark, partition.lastStableOffset]).toEqual([2, 0]);
      expect([...partition.producers]).toMatchObject([{ producerId: 7, openSinceOffset: 0 }]);
    }
    for (const partition of [first, second]) await clock.until(partition.close());
  });

  it.each(['a clean stop', 'a crash'])('are known after %s', async (way) => {
    const { clock, open } = createReplicas();
    const disk = createMemoryDisk({ directories: ['/data'] });
    const life = mortalDisk(disk);
    const before = await open(1, { disk: life });
    before.becomeLeader(registration(alone));
    await createHistory(before);
    await clock.until(before.whenAcknowledged(3));
    if (way === 'a crash') {
      life.kill();
      disk.crash('unsynced');
    } else {
      await clock.until(before.close());
    }
    const after = await open(1, { disk });
    after.becomeLeader(registration({ ...alone, leaderEpoch: 2 }));
    expect([after.highWatermark, after.lastStableOffset]).toEqual([3, 1]);
    expect(after.abortedTransactions(0, 3)).toEqual(aborted);
    expect(after.verifyTransaction(8, 0)).toBeUndefined();
    expect(after.endTransaction(marker(8))).toMatchObject({ kind: 'appended' });
    await clock.until(after.whenAcknowledged(4));
    expect(after.lastStableOffset).toBe(4);
    await clock.until(after.close());
  });

  it('are remembered for as long as they are open, however long their producers are silent', async () => {
    const { clock, open } = createReplicas();
    const partition = await open(1);
    partition.becomeLeader(registration(alone));
    await createHistory(partition);
    await clock.until(partition.whenAcknowledged(3));
    await clock.advance(10 * partition.settings.producerExpirationMs);
    await clock.until(partition.maintain());
    expect([...partition.producers]).toMatchObject([{ producerId: 8, openSinceOffset: 1 }]);
    expect(partition.lastStableOffset).toBe(1);
    expect(write(partition, 8, 1)).toMatchObject({ kind: 'appended' });
    await clock.until(partition.close());
  });
});

it('stays open if the disk has no room for its marker', async () => {
  const { clock, open } = createReplicas();
  const disk = createMemoryDisk({ directories: ['/data'] });
  const partition = await open(1, { disk });
  partition.becomeLeader(registration(alone));
  write(partition, 7, 0);
  await clock.until(partition.whenAcknowledged(1));
  disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: '.log' });
  const ended = partition.endTransaction(marker(7, { committed: false }));
  if (ended.kind !== 'appended') throw new Error(ended.kind);
  await expect(clock.until(partition.whenAcknowledged(ended.endOffset))).rejects.toThrow();
  await clock.settle();
  expect([partition.logEndOffset, partition.lastStableOffset]).toEqual([1, 0]);
  expect(partition.abortedTransactions(0, 9)).toEqual([]);
  expect(partition.verifyTransaction(7, 0)).toBeUndefined();
  expect(partition.endTransaction(marker(7))).toMatchObject({ kind: 'appended', firstOffset: 1 });
  await clock.until(partition.whenAcknowledged(2));
  expect(partition.lastStableOffset).toBe(2);
  await clock.until(partition.close());
});
