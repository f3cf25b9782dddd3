import { batchLastOffset, batchPartitionLeaderEpoch, createCompression, encodeEmptyBatch } from '@streambus/kafka';
import { describe, expect, it } from 'vitest';
import { batches, batchOf, type ControlledReplica, directory, offsetsIn, openReplica } from './controlled-replica.ts';
import { marker, write } from './transactional.ts';

const follower = { kind: 'follower', brokerId: 2, brokerEpoch: 12, logStartOffset: 1 } as const;
const committed = { kind: 'consumer', readsFromFollowers: false, isolation: 'committed' } as const;
const uncached = { log: { tailCacheBytes: 0 } };
const gap = (firstOffset: number, lastOffset: number) =>
  encodeEmptyBatch({ firstOffset, lastOffset, partitionLeaderEpoch: 1 });

/** Leads in epoch 5, and reads from its disk. */
async function leaderWith(highWatermark: number, ...records: Uint8Array[]): Promise<ControlledReplica> {
  const replica = (await openReplica(uncached)).follow(4);
  await replica.take({ records: Buffer.concat(records), highWatermark });
  return replica.lead({ leaderEpoch: 5 });
}

it('each reader stops at its own end: stable, replicated or written', async () => {
  const replica = (await openReplica()).lead();
  const { partition, clock } = replica;
  const guard = partition.verifyTransaction(7, 0) ?? expect.fail();
  partition.append(batchOf(1, { timestamp: 10 }));
  partition.append(
    batchOf(1, { timestamp: 30, producerId: 7, producerEpoch: 0, baseSequence: 0, isTransactional: true }),
    { guard },
  );
  partition.append(batchOf(1, { timestamp: 20 }));
  await clock.advance(7);
  replica.report(2);
  replica.hold(/^write/);
  partition.append(batchOf(1, { timestamp: 20 }));
  const answers = [
    await replica.fetch({ reader: committed }),
    await replica.fetch(),
    await replica.fetch({ reader: follower }),
  ];
  expect(answers.map(offsetsIn)).toEqual([[0], [0, 1], [0, 1, 2]]);
  expect(answers.map((answer) => 'abortedTransactions' in answer)).toEqual([true, false, false]);
  for (const answer of answers)
    expect(answer).toMatchObject({ lastStableOffset: 1, highWatermark: 2, logStartOffset: 0 });
  expect(partition).toMatchObject({ latestStableOffset: 1, latestOffset: 2, openTransactionSilenceMs: 7 });
  expect(partition.epochEndOffset(1)).toEqual({ epoch: 1, endOffset: 3 });
  expect(offsetsIn(await replica.fetch({ reader: follower, fetchOffset: 4 }))).toBe('OFFSET_OUT_OF_RANGE');
  expect([await partition.offsetForTimestamp(11), await partition.latestTimestamp()]).toMatchObject([
    { offset: 1 },
    { offset: 1 },
  ]);
  expect(await partition.offsetForTimestamp(11, 'committed')).toBeUndefined();
  expect((await partition.latestTimestamp('committed'))?.offset).not.toBe(1);
});

it('a search by timestamp finds no unreplicated record', async () => {
  const { partition } = await leaderWith(0, batches(0, 1));
  expect([await partition.offsetForTimestamp(0), await partition.latestTimestamp()]).toEqual([undefined, undefined]);
});

it.each([
  [{ currentLeaderEpoch: 4 }, 'FENCED_LEADER_EPOCH'],
  [{ currentLeaderEpoch: -1 }, 'FENCED_LEADER_EPOCH'],
  [{ currentLeaderEpoch: 6 }, 'UNKNOWN_LEADER_EPOCH'],
  [{ lastFetchedEpoch: 0 }, 'diverging'],
  [{ lastFetchedEpoch: 2 }, 'diverging'],
  [{ lastFetchedEpoch: 4 }, 'diverging'],
  [{ lastFetchedEpoch: 6 }, 'OFFSET_OUT_OF_RANGE'],
  [{ fetchOffset: 4 }, 'diverging'],
  [{ reader: { ...follower, brokerId: 3 } }, 'NOT_LEADER_OR_FOLLOWER'],
  [{ reader: { ...follower, brokerEpoch: 11 } }, [2]],
  [{ reader: { ...follower, reportsProgress: false } }, [2]],
])('a fetch with %j is no progress', async (changes, expected) => {
  const replica = await leaderWith(0, batches(0, 0, 3, 3));
  const valid = { reader: follower, fetchOffset: 2, lastFetchedEpoch: 3 };
  expect(offsetsIn(await replica.fetch({ ...valid, ...changes }))).toEqual(expected);
  expect(replica.partition.followers).toMatchObject([{ endOffset: -1 }]);
  await replica.fetch(valid);
  expect(replica.partition).toMatchObject({
    highWatermark: 2,
    followers: [{ brokerEpoch: 12, endOffset: 2, logStartOffset: 1 }],
  });
});

it('only a leader knows the end of an epoch without records', async () => {
  const replica = await leaderWith(1, batches(0, 0));
  const { partition } = replica;
  expect(partition.epochEndOffset(1)).toEqual({ epoch: 0, endOffset: 1 });
  replica.follow(6);
  expect([0, 1].map((epoch) => partition.epochEndOffset(epoch))).toEqual([{ epoch: 0, endOffset: 1 }, undefined]);
  expect(offsetsIn(await replica.fetch({ lastFetchedEpoch: 1, fetchOffset: 1 }))).toBe('OFFSET_NOT_AVAILABLE');
  expect(offsetsIn(await replica.fetch({ lastFetchedEpoch: 0, fetchOffset: 1 }))).toEqual([]);
  expect((await openReplica()).lead({ leaderEpoch: 5 }).partition.epochEndOffset(3)).toEqual({
    epoch: 3,
    endOffset: 0,
  });
});

describe('a read from the disk', () => {
  it('is discarded if the leader epoch changes meanwhile', async () => {
    const replica = await leaderWith(1, batches(0, 1));
    const reading = replica.fetch({ currentLeaderEpoch: -1 });
    replica.follow(6);
    expect(offsetsIn(await replica.clock.until(reading))).toBe('NOT_LEADER_OR_FOLLOWER');
  });

  it('returns no aborted records whose transaction is forgotten meanwhile', async () => {
    const replica = (await openReplica(uncached)).lead({ isr: [1] });
    const { partition, clock } = replica;
    write(partition, 7, 0);
    partition.endTransaction(marker(7, { committed: false }));
    partition.append(batchOf(1));
    await clock.settle();
    expect(partition.abortedTransactions(0, 3)).toEqual([{ producerId: 7, firstOffset: 0, lastOffset: 1 }]);
    const release = replica.hold(/^read .*\.log/);
    const reads = [0, 2].map((fetchOffset) => replica.fetch({ reader: committed, fetchOffset }));
    await clock.settle();
    await clock.until(partition.deleteRecordsBefore(2));
    await release();
    expect((await Promise.all(reads)).map(offsetsIn)).toEqual(['OFFSET_OUT_OF_RANGE', [2]]);
    expect(partition.abortedTransactions(0, 3)).toEqual([]);
  });

  it('gives damaged records to no reader, and reports them once', async () => {
    const replica = await leaderWith(2, batches(0, 1, 1));
    const file = await replica.disk.open(`${directory}/00000000000000000000.log`, 'write');
    await file.write([Uint8Array.of(255, 255)], batches(0, 1, 1).length - 3);
    for (const reader of [follower, committed])
      expect(offsetsIn(await replica.fetch({ reader, fetchOffset: 1 }))).toBe('KAFKA_STORAGE_ERROR');
    await expect(replica.partition.read({ fromOffset: 1, maxBytes: 1000, minOneBatch: true })).rejects.toMatchObject({
      code: 'PARTITION_DAMAGED',
    });
    expect(offsetsIn(await replica.fetch({ maxBytes: 1 }))).toEqual([0]);
    expect(replica.partition.damage).toMatchObject({ code: 'PARTITION_DAMAGED' });
    expect(replica.events).toEqual(['high watermark 2', 'damage']);
  });

  it.each([
    ['DISK_IO', 1, [0], false],
    ['DISK_IO', 2, 'KAFKA_STORAGE_ERROR', true],
    ['DISK_NOT_FOUND', 2, 'KAFKA_STORAGE_ERROR', true],
    ['DISK_DENIED', 1, 'KAFKA_STORAGE_ERROR', false],
  ] as const)(
    'that fails with %s %i times returns %j; damaged until the next read: %s',
    async (code, times, expected, isDamaged) => {
      const replica = await leaderWith(1, batches(0, 1));
      const read = async () => [offsetsIn(await replica.fetch()), replica.partition.damage !== undefined];
      replica.disk.failNext({ operation: 'read', code, times });
      expect([await read(), await read()]).toEqual([
        [expected, isDamaged],
        [[0], false],
      ]);
    },
  );

  it('of a closed partition sends the client to another broker', async () => {
    const replica = await leaderWith(1, batches(0, 1));
    await replica.clock.until(replica.partition.close());
    expect(offsetsIn(await replica.fetch())).toBe('NOT_LEADER_OR_FOLLOWER');
  });
});

it('compacted ranges are skipped for consumers, and begin at the fetch offset for followers', async () => {
  const replica = await leaderWith(
    12,
    gap(0, 2),
    gap(3, 5),
    batchOf(2, { baseOffset: 6, partitionLeaderEpoch: 1 }),
    gap(8, 11),
  );
  expect(offsetsIn(await replica.fetch({ fetchOffset: 1 }))).toEqual([6, 8]);
  expect(offsetsIn(await replica.fetch({ maxBytes: 1 }))).toEqual([6]);
  expect(offsetsIn(await replica.fetch({ maxBytes: 61, minOneBatch: false }))).toEqual([]);
  expect(offsetsIn(await replica.fetch({ reader: follower, fetchOffset: 1 }))).toEqual([1, 3, 6, 8]);
  expect(offsetsIn(await replica.fetch({ reader: follower, fetchOffset: 7 }))).toEqual([6, 8]);
  const last = await replica.fetch({ fetchOffset: 9 });
  const bytes = last.kind === 'records' && last.isGap ? Buffer.concat(last.chunks) : expect.fail();
  expect([offsetsIn(last), batchLastOffset(bytes), batchPartitionLeaderEpoch(bytes)]).toEqual([[9], 11, 1]);
});

it('a search by timestamp reads compressed batches', async () => {
  const codec = await createCompression().load('lz4');
  const { partition } = await leaderWith(2, batchOf(2, { codec, partitionLeaderEpoch: 1 }));
  expect(await partition.offsetForTimestamp(0)).toEqual({ offset: 0, timestampMs: 1000, leaderEpoch: 1 });
});

it('a follower tells a reader beyond its end to wait only if their last epochs are equal', async () => {
  const replica = (await leaderWith(2, batches(0, 1, 2))).follow(6);
  const answers = [1, 2].map((lastFetchedEpoch) => replica.fetch({ lastFetchedEpoch, fetchOffset: 3 }));
  expect((await Promise.all(answers)).map(offsetsIn)).toEqual(['diverging', 'OFFSET_NOT_AVAILABLE']);
});
