import { createCompression, encodeEmptyBatch, encodeTransactionMarker, stampBatch } from '@streambus/kafka';
import { type Log, openLog } from '@streambus/log';
import { DiskError, replaceFile } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createRecordingLogger } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { batches, batchOf, directory, track } from '../../test/controlled-replica.ts';
import { testSettings } from '../../test/settings.ts';
import { marker } from '../../test/transactional.ts';
import { readBatch } from '../follower/received-batches.ts';
import { soleReplica } from '../leader/registration.ts';
import { Replica } from '../partition/replica.ts';
import { encodeEndOfMirror } from '../records/end-of-mirror.ts';
import { recordBatchFormat } from '../records/record-batch-format.ts';
import { PartitionState } from './partition-state.ts';

const dueBytes = 64 * 2 ** 20;
const stateFile = `${directory}/partition-state.json`;

class Bench {
  readonly clock = createManualClock();
  readonly logger = createRecordingLogger();
  readonly disk = createMemoryDisk({
    directories: ['/data'],
    beforeOperation: ({ kind, path }) => this.before?.(`${kind} ${path}`),
  });
  before: ((operation: string) => Promise<void> | undefined) | undefined;
  highWatermark = 0;
  log!: Log;
  state!: PartitionState;
  /** Where the last restore began to read the log. */
  replayedFrom: number | undefined;

  async open(): Promise<this> {
    const { disk, clock, logger } = this;
    const { log } = await clock.until(openLog({ directory, format: recordBatchFormat, lock: false }, { disk, clock }));
    const read = log.read.bind(log);
    log.read = (request) => {
      this.replayedFrom ??= request.fromOffset;
      return read(request);
    };
    this.log = log;
    this.state = new PartitionState(directory, log, { disk, clock, logger, highWatermark: () => this.highWatermark });
    return this.restore();
  }

  async restore(): Promise<this> {
    this.replayedFrom = undefined;
    await this.clock.until(this.state.restore());
    return this;
  }

  crash(): Promise<this> {
    this.before = undefined;
    this.disk.crash('unsynced');
    return this.open();
  }

  async restart(): Promise<this> {
    await this.clock.until(this.state.saveLast().then(() => this.log.close()));
    return this.open();
  }

  async save(): Promise<this> {
    await this.clock.until(this.state.save());
    return this;
  }

  async truncate(endOffset: number): Promise<this> {
    this.state.invalidate();
    await this.clock.until(this.log.truncateSuffix(endOffset));
    return this.restore();
  }

  /** @param sizeBytes - what the batch counts towards the next snapshot */
  append(bytes: Uint8Array, leaderEpoch: number, sizeBytes = bytes.length): this {
    stampBatch(bytes, 0, this.log.endOffset, leaderEpoch);
    const batch = readBatch(bytes, 0, leaderEpoch, leaderEpoch);
    if (typeof batch === 'string') expect.fail(batch);
    const { firstOffset, endOffset: nextOffset, maxTimestampMs } = batch;
    this.log.append({ chunks: [bytes], firstOffset, nextOffset, maxTimestampMs });
    this.state.record({ ...batch, batch, timestampMs: maxTimestampMs, sizeBytes });
    return this;
  }

  /** Appends ten offsets: an aborted, a committed and an open transaction, and batches outside of transactions. */
  appendEpoch(epoch: number): this {
    const id = 10 * epoch;
    const of = (producerId: number, count: number, isTransactional = true) =>
      batchOf(count, { producerId, producerEpoch: 2, baseSequence: 5, isTransactional, timestamp: 70 + producerId });
    const all = [
      of(id, 2),
      of(id + 1, 1),
      encodeTransactionMarker(marker(id, { producerEpoch: 2, committed: false }), 500),
      of(id + 2, 2, false),
      of(id + 3, 1),
      encodeTransactionMarker(marker(id + 1, { producerEpoch: 3, coordinatorEpoch: 4 }), 600),
      batchOf(2),
    ];
    for (const bytes of all) this.append(bytes, epoch);
    return this;
  }

  describe() {
    const { epochs, producers, transactions, compactedOffset, tombstonesFromOffset } = this.state;
    const stable = transactions.stableEndOffset(this.highWatermark);
    const aborted = transactions.aborted.between(0, 1000);
    return structuredClone({
      epochs: epochs.starts,
      producers: [...producers.entries()],
      aborted,
      stable,
      compactedOffset,
      tombstonesFromOffset,
    });
  }
}

const open = () => new Bench().open();

describe('the restored state equals the original', () => {
  it.each([
    [3, 0],
    [4, 2],
    [7, 2],
    [8, 6],
  ])('with the high watermark %i and the stable offset %i', async (highWatermark, stable) => {
    const bench = (await open()).appendEpoch(0);
    bench.highWatermark = highWatermark;
    await bench.clock.settle();
    const original = bench.describe();
    expect(original).toMatchObject({
      stable,
      aborted: [{ producerId: 0, firstOffset: 0, lastOffset: 3 }],
      producers: [
        { producerId: 0, epoch: 2, lastTimestampMs: 500, coordinatorEpoch: 0 },
        {
          producerId: 2,
          lastTimestampMs: 72,
          coordinatorEpoch: -1,
          batches: [{ firstSequence: 5, lastSequence: 6, firstOffset: 4, lastOffset: 5, timestampMs: 72 }],
        },
        { producerId: 1, epoch: 3, coordinatorEpoch: 4, batches: [] },
        { producerId: 3, openSinceOffset: 6 },
      ],
    });
    const restored = () => [bench.describe(), bench.replayedFrom, bench.state.savedHighWatermark];
    await bench.crash();
    expect(restored()).toEqual([original, 0, -1]);
    await bench.restart();
    expect(restored()).toEqual([original, undefined, highWatermark]);
    const later = bench.appendEpoch(1).describe();
    await (await bench.save()).crash();
    expect(restored()).toEqual([later, undefined, highWatermark]);
    const last = bench.appendEpoch(2).describe();
    await bench.restart();
    expect([restored(), bench.logger.lines]).toEqual([[last, undefined, highWatermark], []]);
  });

  it('with a transaction that is open since offset 0', async () => {
    const bench = (await open()).append(
      batchOf(1, { producerId: 1, producerEpoch: 0, baseSequence: 0, isTransactional: true }),
      0,
    );
    bench.highWatermark = 1;
    expect((await bench.restart()).describe()).toMatchObject({ stable: 0, producers: [{ openSinceOffset: 0 }] });
  });

  it('after a compaction, also if another snapshot was being saved', async () => {
    const bench = (await open()).appendEpoch(1).appendEpoch(2);
    void bench.state.save();
    for (const offset of [12, 11]) bench.state.noteRemovedTombstones(offset);
    const compacted = bench.state.compacted(6).then(() => bench.disk.crash('unsynced'));
    await bench.clock.until(compacted);
    const original = bench.describe();
    expect(original).toMatchObject({ compactedOffset: 6, tombstonesFromOffset: 12, aborted: [{ producerId: 20 }] });
    expect((await bench.crash()).describe()).toEqual(original);
    expect((await bench.truncate(10)).state.tombstonesFromOffset).toBe(10);
  });

  it.each([4, 14, 20])('after the records below offset %i were deleted', async (offset) => {
    const bench = await (await open()).appendEpoch(1).appendEpoch(2).save();
    await bench.clock.until(bench.log.truncatePrefix(offset));
    bench.state.trimmed();
    const original = bench.describe();
    expect((await bench.crash()).describe()).toEqual(original);
  });

  it.each(['a power failure', 'an error'])('after %s at any step of a snapshot', async (fault) => {
    for (let step = 0, isDone = false; !isDone; step++) {
      const bench = (await open()).appendEpoch(1);
      bench.highWatermark = 10;
      const original = (await bench.save()).appendEpoch(2).describe();
      await bench.clock.settle();
      let left = step;
      bench.before = () => {
        if (left-- !== 0) return undefined;
        return fault === 'an error' ? Promise.reject(new DiskError('DISK_IO', 'broken')) : new Promise(() => {});
      };
      const saved = track(bench.state.save());
      await bench.clock.settle();
      isDone = left >= 0;
      expect(saved() === 'resolved', `step ${step}`).toBe(isDone);
      if (fault === 'an error' && !isDone) await bench.save();
      expect((await bench.crash()).describe()).toEqual(original);
      expect(isDone || fault === 'an error' ? [undefined] : [undefined, 10]).toContain(bench.replayedFrom);
    }
  });
});

describe('a snapshot', () => {
  it('is written after its records are durable, and omits those that arrive meanwhile', async () => {
    const bench = await open();
    const sync = Promise.withResolvers<void>();
    await bench.appendEpoch(1).clock.settle();
    bench.before = (operation) => (/^sync .*\.log/.test(operation) ? sync.promise : undefined);
    const saving = bench.appendEpoch(2).state.save();
    bench.append(batchOf(1, { producerId: 22, producerEpoch: 2, baseSequence: 7 }), 2);
    const original = bench.appendEpoch(3).describe();
    await bench.clock.settle();
    expect(await bench.disk.stat(stateFile)).toBeUndefined();
    sync.resolve();
    await bench.clock.until(saving);
    expect([(await bench.crash()).describe(), bench.replayedFrom]).toEqual([original, 20]);
  });

  it('of truncated records is never used, even when the log has grown past it', async () => {
    const bench = (await open()).appendEpoch(1);
    bench.highWatermark = 10;
    const replicated = (await bench.save()).describe();
    await bench.crash();
    for (const epoch of [2, 3]) await bench.appendEpoch(epoch).save();
    expect([(await bench.truncate(10)).describe(), bench.replayedFrom, bench.state.restores]).toEqual([
      replicated,
      undefined,
      2,
    ]);
    const original = bench.appendEpoch(4).appendEpoch(5).describe();
    await bench.clock.settle();
    expect([(await bench.crash()).describe(), bench.replayedFrom]).toEqual([original, 10]);
    expect((await (await bench.save()).crash()).describe()).toEqual(original);
  });

  it.each([
    ['restore', /^rename .*partition-state/],
    ['forget', /^rename .*partition-state/],
    ['saveLast', /^rename .*partition-state/],
    ['forget', /^syncDirectory/],
    ['forget', /^remove .*state\.json/],
    ['forget', /^remove .*aborted/],
    ['restore', /^syncDirectory/],
    ['restore', /^remove/],
  ] as const)('delays %s while %s is pending', async (method, held) => {
    const bench = await (await open()).appendEpoch(1).save();
    const isSaving = held.source.includes('rename');
    if (!isSaving) await bench.clock.until(bench.log.truncateSuffix(2));
    const disk = Promise.withResolvers<void>();
    bench.before = (operation) => (held.test(operation) ? disk.promise : undefined);
    if (isSaving) void bench.state.save();
    const called = track(bench.state[method]());
    await bench.clock.settle();
    expect(called()).toBe('pending');
    disk.resolve();
    await bench.clock.settle();
    expect(called()).toBe('resolved');
  });

  it('is forgotten durably, with its predecessor', async () => {
    const bench = await open();
    bench.highWatermark = 20;
    for (const epoch of [1, 2]) await bench.appendEpoch(epoch).save();
    await bench.clock.until(bench.state.forget());
    expect((await bench.crash()).replayedFrom).toBe(0);
  });

  it('that is damaged is replaced by its predecessor, and one below the log start by a replay', async () => {
    const bench = await open();
    bench.highWatermark = 20;
    for (const epoch of [1, 2]) await bench.appendEpoch(epoch).save();
    await replaceFile(bench.disk, stateFile, Buffer.from('{'));
    expect([(await bench.crash()).replayedFrom, bench.state.savedHighWatermark]).toEqual([10, 10]);
    await bench.clock.until(bench.log.truncatePrefix(18));
    expect((await bench.crash()).describe()).toMatchObject({ producers: [], stable: 20 });
  });

  it('is in the closing mark only if the state has changed and is valid', async () => {
    const bench = await open();
    const isNoted = () => bench.state.saveLast().then(() => bench.log.note !== undefined);
    expect(await isNoted()).toBe(false);
    await bench.appendEpoch(1).save();
    expect(await isNoted()).toBe(false);
    bench.highWatermark = 1;
    bench.state.invalidate();
    expect(await isNoted()).toBe(false);
    await bench.restore();
    expect(await isNoted()).toBe(true);
  });

  it('is due after 64 MiB, counted across restarts, and a failure is only logged', async () => {
    const bench = (await open()).append(batchOf(1), 1, dueBytes - 1);
    const saveWhenDue = async () => {
      bench.state.saveWhenDue(bench.logger);
      await bench.clock.settle();
      return [(await bench.disk.stat(stateFile)) !== undefined, bench.logger.lines.length, bench.state.isDue];
    };
    expect(await saveWhenDue()).toEqual([false, 0, false]);
    (await bench.restart()).append(batchOf(1), 1, 1);
    bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: 'partition-state' });
    expect(await saveWhenDue()).toEqual([false, 1, false]);
    (await bench.crash()).append(batchOf(1), 1, dueBytes - bench.log.sizeBytes);
    expect(await saveWhenDue()).toEqual([true, 1, false]);
  });
});

it('a replay assumes removed tombstones exactly up to the last batch with a missing record', async () => {
  const bench = (await open())
    .append(encodeEmptyBatch({ firstOffset: 0, lastOffset: 0, partitionLeaderEpoch: 1 }), 1)
    .appendEpoch(1);
  await bench.clock.settle();
  expect((await bench.crash()).state.tombstonesFromOffset).toBe(1);
});

it('a truncation keeps the leader epochs in memory, which the disk cannot have changed', async () => {
  const bench = (await open()).append(batchOf(1), 2 ** 16).append(batchOf(1), 2 ** 16);
  await bench.clock.settle();
  bench.state.dropImpossibleEpochs(0);
  expect((await bench.truncate(1)).state.epochs.starts).toEqual([{ epoch: 0, startOffset: 0 }]);
});

describe('a replica whose snapshot is due', () => {
  async function due() {
    const bench = (await open()).append(batchOf(1), 1, dueBytes);
    const { disk, clock, logger, log, state: partitionState } = bench;
    await clock.settle();
    const options = { topic: 'orders', partition: 0, brokerId: 1, directory, settings: testSettings() };
    const replica = new Replica(
      options,
      { disk, clock, logger, compression: createCompression() },
      { log, partitionState, logger },
    );
    return { bench, replica };
  }

  it.each(['leader', 'follower'])('saves it with its next batch as a %s', async (role) => {
    const { bench, replica } = await due();
    if (role === 'leader') {
      replica.becomeLeader(soleReplica(1, 1));
      replica.append(batchOf(1));
    } else {
      replica.becomeFollower({ leaderEpoch: 1, leader: 2 });
      replica.takeStreamed(1, { records: batches(1, 1), highWatermark: 0, logStartOffset: 0 });
    }
    await bench.clock.settle();
    expect((await bench.crash()).replayedFrom).toBeUndefined();
  });

  it.each(['close', 'destroy'] as const)('saves it during maintenance, which delays %s', async (method) => {
    const { bench, replica } = await due();
    const disk = Promise.withResolvers<void>();
    bench.before = (operation) => (/^rename .*partition-state/.test(operation) ? disk.promise : undefined);
    const maintained = track(replica.maintain());
    await bench.clock.settle();
    const ended = track(replica[method]());
    await bench.clock.settle();
    expect([maintained(), ended()]).toEqual(['pending', 'pending']);
    disk.resolve();
    await bench.clock.settle();
    expect([maintained(), ended()]).toEqual(['resolved', 'resolved']);
  });
});

it('an invalid state is not saved, and a log that restarts has no epochs', async () => {
  const bench = (await open()).append(batchOf(1), 1);
  bench.state.invalidate();
  expect(await (await bench.save()).disk.stat(stateFile)).toBeUndefined();
  await bench.clock.until(bench.log.reset(9));
  expect((await bench.restore()).state.epochs.starts).toEqual([]);
});

it('the end of a mirror forgets the producers at once, and in a replay', async () => {
  const bench = (await open()).append(batches(0, 1), 1).append(encodeEndOfMirror(0), 1);
  await bench.clock.settle();
  expect([bench.state.producers.size, (await bench.crash()).state.producers.size]).toEqual([0, 0]);
});

it('a producer counts as only marked in the epoch that a marker has begun', async () => {
  const { producers } = (await open()).appendEpoch(0).state;
  const cases = [
    [1, 3],
    [1, 2],
    [0, 2],
    [9, 3],
  ] as const;
  expect(cases.map(([id, epoch]) => producers.isOnlyMarked(id, epoch))).toEqual([true, false, false, false]);
});

it('a compaction fails if its progress cannot be saved', async () => {
  const { clock, disk, state } = (await open()).append(batchOf(1), 1);
  disk.failNext({ operation: 'rename', code: 'DISK_IO', pathIncludes: 'partition-state' });
  await expect(clock.until(state.compacted(1))).rejects.toMatchObject({ code: 'DISK_IO' });
});
