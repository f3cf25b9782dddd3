import { type CompressionType, compressionTypes, encodeRecordBatch } from '@streambus/kafka';
import { openPartition, type Partition, soleReplica } from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { seedCount } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryDisk, createSeededRandom, type DiskLoss } from '@streambus/runtime/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compression, MapReader, type SentRecord } from './map-reader.ts';
import { type MortalDisk, mortalDisk } from './mortal-disk.ts';
import { testSettings } from './settings.ts';

const deleteRetentionMs = 10_000;
const losses: readonly DiskLoss[] = ['none', 'unsynced'];

const settings = testSettings({
  log: { segmentBytes: 300, indexIntervalBytes: 200, checkpointBytes: 2000, tailCacheBytes: 300 },
  compacted: true,
  deleted: false,
  compaction: { deleteRetentionMs, minCleanableDirtyRatio: 0 },
});

/** One compacted partition on a disk that may crash at every operation, held against a map. */
class Run {
  readonly random;
  readonly clock = createManualClock();
  readonly #disk;
  #life: MortalDisk | undefined;
  partition!: Partition;
  readonly sent: SentRecord[] = [];
  acknowledgedOffset = 0;
  /** Some are quick and some are slow. */
  readonly readers: MapReader[] = [this.newReader(), this.newReader(), this.newReader()];
  /** Operations of the disk until it crashes. */
  fuse = Number.POSITIVE_INFINITY;
  loss: DiskLoss = 'none';
  crashed = false;

  constructor(seed: number) {
    this.random = createSeededRandom(seed);
    this.#disk = createMemoryDisk({
      random: createSeededRandom(seed),
      directories: ['/data'],
      beforeOperation: () => {
        if (this.fuse-- === 0) this.crash();
      },
    });
  }

  crash(): void {
    this.crashed = true;
    this.fuse = Number.POSITIVE_INFINITY;
    this.#life?.kill();
    this.#disk.crash(this.loss);
  }

  async open(): Promise<void> {
    this.crashed = false;
    this.#life = mortalDisk(this.#disk);
    const { partition } = await this.clock.until(
      openPartition(
        { topic: 'accounts', partition: 0, brokerId: 1, folder: '/data/accounts/0', settings },
        { disk: this.#life, clock: this.clock, logger: silentLogger, compression },
      ),
    );
    partition.becomeLeader(soleReplica(1, 1));
    this.partition = partition;
  }

  /** Does something that a crash may end anywhere, and then begins again. */
  async attempt(work: () => Promise<unknown>): Promise<void> {
    try {
      await this.clock.until(work());
    } catch (error) {
      if (!this.crashed) throw error;
    }
    if (!this.crashed) return;
    await this.clock.settle();
    await this.open();
    expect(this.partition.logEndOffset).toBeGreaterThanOrEqual(this.acknowledgedOffset);
    this.sent.length = this.partition.logEndOffset;
    await this.clock.until(this.check());
  }

  append(): number {
    const records = Array.from({ length: 1 + this.random.below(4) }, (): SentRecord => {
      const value = this.random.below(4) === 0 ? null : `${this.sent.length}${'x'.repeat(this.random.below(40))}`;
      return { key: `key-${this.random.below(1 + this.random.below(24))}`, value };
    });
    const type: CompressionType =
      this.random.below(2) === 0 ? 'none' : (compressionTypes[this.random.below(5)] ?? 'none');
    const codec = type === 'none' ? undefined : compression.loaded(type);
    const isIdempotent = this.random.below(2) === 0;
    const result = this.partition.append(
      encodeRecordBatch(records, {
        ...(codec && { codec }),
        ...(isIdempotent && { producerId: this.partition.logEndOffset, producerEpoch: 0, baseSequence: 0 }),
        timestamp: this.clock.wallTimeMs(),
      }),
    );
    if (result.kind !== 'appended') throw new Error(JSON.stringify(result));
    expect(result.firstOffset).toBe(this.sent.length);
    this.sent.push(...records);
    return result.endOffset;
  }

  async appendAndWait(): Promise<void> {
    const endOffset = this.append();
    await this.partition.whenAcknowledged(endOffset);
    this.acknowledgedOffset = endOffset;
  }

  newReader(): MapReader {
    return new MapReader(this.sent, this.clock.monotonicMs());
  }

  /** One of the readers goes on by a batch, also while the log is compacted. None takes longer than it may. */
  async readOn(): Promise<void> {
    const nowMs = this.clock.monotonicMs();
    const index = this.random.below(1 + this.random.below(this.readers.length));
    const found = this.readers[index];
    const isLate = found === undefined || nowMs - found.behindSinceMs >= deleteRetentionMs;
    const reader = isLate ? this.newReader() : found;
    this.readers[index] = reader;
    if (!(await reader.step(this.partition, 1))) return;
    reader.behindSinceMs = nowMs;
    if (this.random.below(2) === 0) this.readers[index] = this.newReader();
  }

  async check(): Promise<void> {
    const { partition } = this;
    await this.newReader().readAll(partition);
    expect(partition.compactedOffset).toBeLessThanOrEqual(partition.highWatermark);
  }
}

const operations: Record<string, (run: Run) => Promise<void>> = {
  append: (run) => run.attempt(() => run.appendAndWait()),
  read: (run) => run.attempt(() => run.readOn()),
  async passTime(run) {
    await run.clock.advance(run.random.below(deleteRetentionMs / 2));
  },
  compact: (run) =>
    run.attempt(async () => {
      // Few keys fit now and then, so that it takes several rounds.
      const compacted = run.partition.compact({ maxKeyBytes: run.random.below(2) === 0 ? 1 : 100_000 });
      const others = [() => run.readOn(), () => run.appendAndWait(), () => run.readOn()].slice(run.random.below(4));
      const [report] = await Promise.all([compacted, ...others.map((other) => other())]);
      expect(report?.isAbandoned).toBe(false);
    }),
  async crash(run) {
    run.loss = losses[run.random.below(2)] ?? 'none';
    await run.attempt(async () => run.crash());
  },
  async crashSoon(run) {
    run.loss = losses[run.random.below(2)] ?? 'none';
    run.fuse = run.random.below(60);
  },
};

const weights: Record<string, number> = { append: 8, read: 6, compact: 6, passTime: 2 };
const names = Object.keys(operations).flatMap((name) => Array<string>(weights[name] ?? 1).fill(name));

async function play(seed: number): Promise<void> {
  const run = new Run(seed);
  await run.open();
  for (let step = 0; step < 150; step++) await operations[names[run.random.below(names.length)] ?? '']?.(run);
  run.fuse = Number.POSITIVE_INFINITY;
  await run.attempt(() => run.check());
  await run.attempt(() => run.partition.close());
}

describe('a compacted log against a map', () => {
  it('gives every reader the latest value of each key, through any row of crashes', async () => {
    const numRuns = seedCount(2, 60);
    await fc.assert(fc.property(fc.nat(), play), { numRuns, endOnFailure: true });
  });
});
