import { createCompression, encodeRecordBatch } from '@streambus/kafka';
import { type AppendResult, openPartition, type Partition, soleReplica } from '@streambus/replication';
import { readWholeFile, replaceFile, silentLogger } from '@streambus/runtime';
import { isFull } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryDisk, type MemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { testSettings } from './settings.ts';

const directory = '/data/orders/0';
const stateFile = `${directory}/partition-state.json`;
const clock = createManualClock();
const settings = testSettings({ compacted: true, log: { segmentBytes: 100 } });

async function open(disk: MemoryDisk, warnings: unknown[] = []): Promise<Partition> {
  const logger = { ...silentLogger, child: () => logger, warn: (fields: unknown) => void warnings.push(fields) };
  const options = { topic: 'orders', partition: 0, brokerId: 1, directory, settings };
  const opening = openPartition(options, { disk, clock, logger, compression: createCompression() });
  return (await clock.until(opening)).partition;
}

/** A snapshot file with an aborted transaction, an open one and an idempotent producer, and later batches of both. */
async function writePartition(): Promise<MemoryDisk> {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const partition = await open(disk);
  partition.becomeLeader(soleReplica(1, 1));
  const stored = async (result: AppendResult): Promise<void> => {
    if (result.kind !== 'appended') expect.unreachable(result.kind);
    await clock.until(partition.whenAcknowledged(result.endOffset));
  };
  const send = (producerId: number, baseSequence: number, isTransactional: boolean): Promise<void> => {
    const batch = encodeRecordBatch([{ key: 'k', value: 'v' }], {
      producerId,
      producerEpoch: 0,
      baseSequence,
      isTransactional,
    });
    const guard = isTransactional ? partition.verifyTransaction(producerId, 0, baseSequence) : undefined;
    return stored(partition.append(batch, guard && { guard }));
  };
  const end = (producerId: number, committed: boolean): Promise<void> =>
    stored(partition.endTransaction({ producerId, producerEpoch: 0, coordinatorEpoch: 0, committed }));
  await send(9, 0, false);
  await send(9, 1, false);
  await send(8, 0, true);
  await send(7, 0, true);
  await end(7, false);
  await send(9, 2, false);
  // This saves the snapshot. It compacts only the records before the open transaction.
  await clock.until(partition.compact({ maxKeyBytes: 10_000 }));
  await send(9, 3, false);
  await end(8, true);
  await clock.until(partition.close());
  return disk;
}

/** Opens the partition as after a crash, with this state file. */
async function stateWith(disk: MemoryDisk, file: Uint8Array) {
  await disk.remove(`${directory}/log-closed`);
  await replaceFile(disk, stateFile, file);
  const warnings: unknown[] = [];
  const partition = await open(disk, warnings);
  partition.becomeLeader(soleReplica(1, 2));
  const reader = { kind: 'consumer', readsFromFollowers: false, isolation: 'committed' } as const;
  const wanted = { currentLeaderEpoch: -1, fetchOffset: 3, lastFetchedEpoch: -1, maxBytes: 1000, minOneBatch: true };
  const result = await clock.until(Promise.resolve(partition.fetch({ reader, ...wanted })));
  const aborted = result.kind === 'records' ? result.abortedTransactions : result.kind;
  const lastSequence = [...partition.producers]
    .find(({ producerId }) => producerId === 9)
    ?.batches.at(-1)?.lastSequence;
  const { epochs, lastStableOffset } = partition;
  await clock.until(partition.close());
  return { aborted, lastSequence, epochs, lastStableOffset, warnings };
}

const whole = {
  aborted: [{ producerId: 7, firstOffset: 3 }],
  lastSequence: 3,
  epochs: [{ epoch: 1, startOffset: 0 }],
  lastStableOffset: 8,
};

describe('a damaged state file', () => {
  it('is rebuilt from the records, whichever byte has a flipped bit', async () => {
    const disk = await writePartition();
    const file = await readWholeFile(disk, stateFile);
    expect(await stateWith(disk, file)).toMatchObject({ ...whole, warnings: [] });
    for (const [position, byte] of file.entries()) {
      if (!isFull() && position % 50 > 0) continue;
      const damaged = Uint8Array.from(file).fill(byte ^ 1, position, position + 1);
      const state = await stateWith(disk, damaged);
      expect(state, `byte ${position}`).toMatchObject({ ...whole, warnings: [{ path: stateFile }] });
    }
  });

  it.each([
    ['"lastAbortedOffset"', '"lastAbortedOffseu"'],
    ['"lastOffset":5', '"lastOffset":7'],
    ['"openSinceOffset":2', '"openSinceOffset":9'],
    ['"startOffset":0}', '"startOffset":0},{"epoch":0,"startOffset":1}'],
  ])('of 0.2.0, without a checksum, is rebuilt if %s has become %s', async (right, wrong) => {
    const disk = await writePartition();
    const { checksum: _, ...fields } = JSON.parse(Buffer.from(await readWholeFile(disk, stateFile)).toString());
    const damaged = Buffer.from(JSON.stringify(fields).replace(right, wrong));
    expect(await stateWith(disk, damaged)).toMatchObject({ ...whole, warnings: [{ path: stateFile }] });
  });
});

it('fails the response if a follower cannot read its state after it has restarted its log', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const follower = await open(disk);
  follower.becomeFollower({ leaderEpoch: 1, leader: 2 });
  const ends = { highWatermark: 4, logStartOffset: 2, divergingEpoch: { epoch: -1, endOffset: -1 } };
  const take = (errorCode: number, records: Uint8Array | null = null) =>
    clock.until(follower.takeAnswer(follower.nextFetch() ?? expect.unreachable(), { ...ends, errorCode, records }));
  // The leader's log starts inside its first batch.
  await take(1);
  const batch = Buffer.from(encodeRecordBatch(['a', 'b', 'c', 'd'].map((key) => ({ key, value: 'v' }))));
  batch.writeInt32BE(1, 12);
  for (const operation of ['open', 'stat'] as const)
    disk.failNext({ operation, code: 'DISK_IO', pathIncludes: 'partition-state.json' });
  expect(await take(0, batch)).toMatchObject({ kind: 'failed' });
  expect(follower.logEndOffset).toBe(0);
  await clock.until(follower.close());
});
