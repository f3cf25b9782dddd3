import { batchBaseOffset, createCompression, decodeRecords, encodeRecordBatch, nextBatch } from '@streambus/kafka';
import {
  type FetchReader,
  type LocalRetention,
  openPartition,
  type Partition,
  type RemoteBatches,
  type RemoteRead,
  type RemoteRecords,
  type RemoteRetention,
  soleReplica,
} from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { testSettings } from './settings.ts';

/** Everything that a partition had at some time. */
class FakeRemote implements RemoteRecords {
  startOffset: number | undefined;
  copiedEndOffset: number | undefined;
  firstKept = 0;
  isConfirming = true;
  undecided: RemoteBatches['undecided'] = [];
  /** Runs while a listing is in progress. */
  duringListing = (): void => {};
  readonly confirmed: [number, number][] = [];
  readonly #batches: { readonly bytes: Uint8Array; readonly first: number; readonly next: number }[] = [];

  async copy(partition: Partition): Promise<void> {
    let offset = this.#batches.at(-1)?.next ?? 0;
    while (offset < partition.highWatermark) {
      const { chunks, nextOffset } = await partition.read({ fromOffset: offset, maxBytes: 0, minOneBatch: true });
      this.#batches.push({ bytes: Buffer.concat(chunks), first: offset, next: nextOffset });
      offset = nextOffset;
    }
    this.copiedEndOffset = offset;
  }

  async read({ fromOffset }: RemoteRead): Promise<RemoteBatches> {
    const found = this.#batches.find(({ first, next }) => first <= fromOffset && next > fromOffset);
    if (found === undefined) throw new Error(`offset ${fromOffset} was not copied`);
    const { bytes, next: nextOffset } = found;
    return { chunks: [bytes], sizeBytes: bytes.length, nextOffset, aborted: [], undecided: this.undecided };
  }

  async findTimestamp(): Promise<undefined> {}

  async confirmCopied(fromOffset: number, toOffset: number): Promise<boolean> {
    this.confirmed.push([fromOffset, toOffset]);
    this.duringListing();
    return this.isConfirming;
  }

  async firstRetained(_retention: RemoteRetention): Promise<number> {
    this.duringListing();
    return this.firstKept;
  }

  async moveStart(startOffset: number): Promise<boolean> {
    this.startOffset = startOffset;
    return true;
  }
}

const bySize = { hasStorage: true, retentionMs: undefined, retentionBytes: 3000 };

async function open(remote: FakeRemote, local: LocalRetention = bySize, clock = nodeClock, more = {}) {
  const log = { segmentBytes: 1000, indexIntervalBytes: 100, ...more };
  const settings = testSettings({ log, local, retentionMs: 1e12 });
  const { partition } = await openPartition(
    { topic: 'orders', partition: 0, brokerId: 1, folder: '/data/orders/0', settings, remote: () => remote },
    {
      disk: createMemoryDisk({ directories: ['/data'] }),
      clock,
      logger: silentLogger,
      compression: createCompression(),
    },
  );
  partition.becomeLeader(soleReplica(1, 0));
  return partition;
}

async function write(partition: Partition, count: number): Promise<void> {
  for (let index = 0; index < count; index++) {
    const value = `${partition.logEndOffset}`.padEnd(200, '.');
    const result = partition.append(encodeRecordBatch([{ value, timestamp: Date.now() }]));
    if (result.kind === 'refused') throw new Error(result.message);
    await partition.whenAcknowledged(result.endOffset);
  }
}

const consumer: FetchReader = { kind: 'consumer', readsFromFollowers: false };

async function fetch(partition: Partition, fetchOffset: number, reader = consumer) {
  const request = { reader, currentLeaderEpoch: 0, fetchOffset, lastFetchedEpoch: -1, maxBytes: 1, minOneBatch: true };
  return await partition.fetch(request);
}

async function readAll(partition: Partition): Promise<readonly number[]> {
  const found: number[] = [];
  for (let offset = partition.earliestOffset; offset < partition.highWatermark;) {
    const response = await fetch(partition, offset);
    if (response.kind !== 'records') throw new Error(JSON.stringify(response));
    for (const chunk of response.chunks) {
      for (let at = 0; at < chunk.length; at = nextBatch(chunk, at)) {
        found.push(...Array.from(decodeRecords(chunk, at), (record) => record.offset));
      }
    }
    offset = (found.at(-1) ?? offset) + 1;
  }
  return found;
}

const upTo = (count: number, from = 0) => Array.from({ length: count - from }, (_, index) => from + index);

/** A partition with 40 records, of which the older ones are only in the remote storage. */
async function openOffloaded(remote: FakeRemote): Promise<Partition> {
  const partition = await open(remote);
  await write(partition, 40);
  await remote.copy(partition);
  await partition.maintain();
  return partition;
}

describe('a partition with remote storage', () => {
  it('removes records from the disk only when they are in the remote storage, and clients read all of them', async () => {
    const remote = new FakeRemote();
    await using partition = await open(remote);
    await write(partition, 40);
    await partition.maintain();
    expect(partition).toMatchObject({ logStartOffset: 0, earliestOffset: 0 });
    expect(partition.awaitedCopyOffset).toBeGreaterThan(0);
    await remote.copy(partition);
    await partition.maintain();
    expect(partition.logStartOffset).toBeGreaterThan(10);
    expect(partition).toMatchObject({ earliestOffset: 0, awaitedCopyOffset: 0, remoteEndOffset: 40 });
    await write(partition, 5);
    expect(await readAll(partition)).toEqual(upTo(45));
    expect(await fetch(partition, 3)).toMatchObject({ kind: 'records', logStartOffset: 0 });
  });

  it('moves a consumer to the end if neither the remote storage nor the disk has more records', async () => {
    const remote = new FakeRemote();
    await using partition = await open(remote, { ...bySize, retentionMs: 0 });
    await write(partition, 3);
    await remote.copy(partition);
    await expect.poll(() => partition.maintain().then(() => partition.logStartOffset)).toBe(3);
    remote.read = async () => ({ chunks: [], sizeBytes: 0, nextOffset: 3, aborted: [], undecided: [] });
    expect(await fetch(partition, 1)).toMatchObject({ kind: 'records', isGap: true });
  });

  it.each([
    ['a fetch', (partition: Partition) => fetch(partition, 0)],
    ['a read', async (partition: Partition) => partition.read({ fromOffset: 0, maxBytes: 1, minOneBatch: true })],
  ])('skips no records in %s that overlaps with their removal from the disk', async (_name, read) => {
    const remote = new FakeRemote();
    await using partition = await open(remote, bySize, nodeClock, { tailCacheBytes: 0 });
    await write(partition, 40);
    await remote.copy(partition);
    const maintained = partition.maintain();
    const reads: ReturnType<typeof read>[] = [];
    while (partition.logStartOffset === 0) {
      reads.push(read(partition));
      await (reads.length % 200 === 0 ? new Promise<void>((resolve) => nodeClock.nextTurn(resolve)) : undefined);
    }
    await maintained;
    const firstOffsets = (await Promise.all(reads)).map((found) =>
      'chunks' in found ? batchBaseOffset(Buffer.concat(found.chunks)) : found,
    );
    expect(new Set(firstOffsets)).toEqual(new Set([0]));
  });

  it('keeps copied records on the disk until the remote storage confirms them, together with the record before', async () => {
    const remote = new FakeRemote();
    await using partition = await open(remote);
    await write(partition, 40);
    await remote.copy(partition);
    remote.isConfirming = false;
    await partition.maintain();
    expect(partition.logStartOffset).toBe(0);
    remote.isConfirming = true;
    await partition.maintain();
    const first = partition.logStartOffset;
    await write(partition, 20);
    await remote.copy(partition);
    await partition.maintain();
    expect(remote.confirmed).toEqual([
      [0, first],
      [0, first],
      [first - 1, partition.logStartOffset],
    ]);
  });

  it('does not keep segments on the disk for a timestamp in the future', async () => {
    const remote = new FakeRemote();
    let aheadMs = 0;
    const clock = { ...nodeClock, wallTimeMs: () => Date.now() + aheadMs };
    await using partition = await open(
      remote,
      { hasStorage: true, retentionMs: 600_000, retentionBytes: undefined },
      clock,
    );
    expect(partition.append(encodeRecordBatch([{ value: 'future', timestamp: Date.now() + 3_000_000 }])).kind).toBe(
      'appended',
    );
    await write(partition, 20);
    await remote.copy(partition);
    await partition.maintain();
    expect(partition.logStartOffset).toBe(0);
    aheadMs = 1_200_000;
    await partition.maintain();
    expect(partition).toMatchObject({ logStartOffset: 21, earliestOffset: 0 });
  });

  it('keeps expired segments while the remote storage is turned off, so that no gap follows the older records', async () => {
    const remote = new FakeRemote();
    remote.startOffset = 0;
    let aheadMs = 0;
    const clock = { ...nodeClock, wallTimeMs: () => Date.now() + aheadMs };
    await using partition = await open(remote, { ...bySize, hasStorage: false }, clock);
    await write(partition, 20);
    aheadMs = 2e12;
    await partition.maintain();
    expect(partition.logStartOffset).toBe(0);
    remote.startOffset = undefined;
    await partition.maintain();
    expect(partition.logStartOffset).toBeGreaterThan(0);
  });

  it('gives followers only what it has on the disk', async () => {
    const remote = new FakeRemote();
    await using partition = await openOffloaded(remote);
    partition.becomeLeader({ ...soleReplica(1, 0), partitionEpoch: 1, replicas: [1, 2] });
    const follower: FetchReader = { kind: 'follower', brokerId: 2, brokerEpoch: 1, logStartOffset: 0 };
    const { logStartOffset } = partition;
    const response = { kind: 'refused', error: 'OFFSET_OUT_OF_RANGE', logStartOffset };
    expect(await fetch(partition, 0, follower)).toMatchObject(response);
    expect(await fetch(partition, logStartOffset, follower)).toMatchObject({ kind: 'records', logStartOffset });
  });

  it('begins where records were deleted, on the disk or before', async () => {
    const remote = new FakeRemote();
    await using partition = await openOffloaded(remote);
    expect(await partition.deleteRecordsBefore(5)).toBe(5);
    expect(await readAll(partition)).toEqual(upTo(40, 5));
    expect(await fetch(partition, 4)).toMatchObject({ kind: 'refused', error: 'OFFSET_OUT_OF_RANGE' });
    expect(await partition.deleteRecordsBefore(38)).toBe(38);
    expect(await readAll(partition)).toEqual(upTo(40, 38));
  });

  it('tells the other brokers of deleted records before any has left the disk', async () => {
    const remote = new FakeRemote();
    await using partition = await open(remote);
    await write(partition, 10);
    expect(await partition.deleteRecordsBefore(7)).toBe(7);
    expect(remote.startOffset).toBe(7);
  });

  it('keeps its records on the disk until the remote storage has those that a follower has removed', async () => {
    const remote = new FakeRemote();
    await using partition = await open(remote);
    await write(partition, 10);
    await remote.copy(partition);
    await write(partition, 30);
    partition.becomeLeader({ ...soleReplica(1, 0), partitionEpoch: 1, replicas: [1, 2] });
    await fetch(partition, 20, { kind: 'follower', brokerId: 2, brokerEpoch: 1, logStartOffset: 20 });
    await partition.maintain();
    expect([remote.startOffset, partition.logStartOffset, partition.awaitedCopyOffset]).toEqual([undefined, 0, 20]);
    await remote.copy(partition);
    await partition.maintain();
    expect(remote.startOffset).toBe(0);
    expect(partition.logStartOffset).toBeGreaterThan(20);
  });

  it('begins where retention ends', async () => {
    const remote = new FakeRemote();
    await using partition = await openOffloaded(remote);
    remote.firstKept = 7;
    await partition.maintain();
    expect(await readAll(partition)).toEqual(upTo(40, 7));
  });

  it('keeps expired remote records that are still needed', async () => {
    const remote = new FakeRemote();
    await using partition = await openOffloaded(remote);
    remote.firstKept = 7;
    await partition.maintain(3);
    expect(await readAll(partition)).toEqual(upTo(40, 3));
  });

  it('keeps local segments if the remote storage is turned off while it confirms them', async () => {
    const remote = new FakeRemote();
    await using partition = await open(remote);
    await write(partition, 40);
    await remote.copy(partition);
    remote.duringListing = () => partition.configure(testSettings());
    await partition.maintain();
    expect(await readAll(partition)).toEqual(upTo(40));
  });

  it('keeps remote records if the retention is raised while it looks for expired ones', async () => {
    const remote = new FakeRemote();
    await using partition = await openOffloaded(remote);
    remote.firstKept = 7;
    remote.duringListing = () => partition.configure({ ...partition.settings, retentionMs: undefined });
    await partition.maintain();
    expect(await readAll(partition)).toEqual(upTo(40));
  });

  it('serves a remote transaction whose marker follows the start of an open one', async () => {
    const remote = new FakeRemote();
    await using partition = await open(remote);
    const begin = (producerId: number): void => {
      const options = { producerId, producerEpoch: 0, baseSequence: 0, isTransactional: true, timestamp: Date.now() };
      const guard = partition.verifyTransaction(producerId, 0, 0);
      expect(partition.append(encodeRecordBatch([{ value: 'a' }], options), guard && { guard }).kind).toBe('appended');
    };
    begin(7);
    await write(partition, 40);
    begin(8);
    partition.endTransaction({ producerId: 7, producerEpoch: 0, coordinatorEpoch: 0, committed: false });
    await write(partition, 1);
    await remote.copy(partition);
    await partition.maintain();
    expect(partition.logStartOffset).toBeGreaterThan(0);
    remote.undecided = [{ producerId: 7, firstOffset: 0 }];
    expect(await fetch(partition, 0, { ...consumer, isolation: 'committed' })).toMatchObject({
      kind: 'records',
      lastStableOffset: 41,
      abortedTransactions: [{ producerId: 7, firstOffset: 0 }],
    });
  });

  it('begins on the disk when the remote storage is turned off for the topic', async () => {
    const remote = new FakeRemote();
    await using partition = await openOffloaded(remote);
    partition.configure(testSettings());
    expect(partition.earliestOffset).toBe(partition.logStartOffset);
    expect(await readAll(partition)).toEqual(upTo(40, partition.logStartOffset));
  });
});

it('a leader that the metadata has replaced removes no records', async () => {
  const remote = new FakeRemote();
  await using partition = await open(remote);
  await write(partition, 20);
  await remote.copy(partition);
  remote.moveStart = async () => false;
  const limits = { neededOffset: 20, maxCopyBytes: 0 };
  for (const remove of [
    () => partition.deleteRecordsBefore(7),
    () => partition.maintain(),
    () => partition.reclaim?.(limits),
  ]) {
    await expect(remove()).rejects.toMatchObject({ code: 'PARTITION_NOT_LEADER' });
  }
  expect(partition.logStartOffset).toBe(0);
});

it('a fetch is late only while the remote storage has not responded', async () => {
  const remote = new FakeRemote();
  await using partition = await openOffloaded(remote);
  expect(await fetch(partition, 0)).toMatchObject({ isLate: false });
  Object.assign(remote, { read: async () => undefined });
  expect(await fetch(partition, 0)).toMatchObject({ isLate: true, chunks: [], sizeBytes: 0 });
});
