import { encodeRecordBatch, encodeTransactionMarker, stampBatch } from '@streambus/kafka';
import { type Log, openLog } from '@streambus/log';
import { silentLogger } from '@streambus/runtime';
import { seedCount } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { recordBatchFormat } from '../records/record-batch-format.ts';
import { PartitionState } from './partition-state.ts';

const directory = '/data/orders/0';
const producerCount = 4;

/** A batch with one record, or a marker. Its offset is its index. */
interface Entry {
  readonly producerId: number;
  readonly epoch: number;
  readonly kind: 'plain' | 'transactional' | 'commit' | 'abort';
}

/** The simple twin: everything is computed from the whole history. */
class Model {
  entries: Entry[] = [];
  startOffset = 0;
  highWatermark = 0;

  epochOf(producerId: number): number {
    return this.entries.findLast((entry) => entry.producerId === producerId)?.epoch ?? 0;
  }

  /** The first offset of the transaction that the entry belongs to, and its marker; undefined while it is open. */
  transactionOf(offset: number): { readonly firstOffset: number; readonly marker: number | undefined } {
    const { producerId } = this.entries[offset] as Entry;
    const isMarker = (entry: Entry): boolean => entry.producerId === producerId && /commit|abort/.test(entry.kind);
    const before = this.entries.slice(0, offset).findLastIndex(isMarker);
    const marker = this.entries.findIndex((entry, at) => at >= offset && isMarker(entry));
    const firstOffset = this.entries.findIndex(
      (entry, at) => at > before && entry.producerId === producerId && entry.kind === 'transactional',
    );
    return { firstOffset, marker: marker < 0 ? undefined : marker };
  }

  /** The first offset from the start of the log on whose transaction is not decided for good. */
  get stableEndOffset(): number {
    for (let offset = this.startOffset; offset < this.highWatermark; offset++) {
      if (this.entries[offset]?.kind !== 'transactional') continue;
      const { marker = Number.POSITIVE_INFINITY } = this.transactionOf(offset);
      if (marker >= this.highWatermark) return offset;
    }
    return this.highWatermark;
  }

  /** The offsets that a reader of committed records gets. */
  committed(fromOffset: number, toOffset: number): number[] {
    const isCommitted = (offset: number): boolean => {
      const kind = this.entries[offset]?.kind;
      if (kind !== 'transactional') return kind === 'plain';
      return this.entries[this.transactionOf(offset).marker ?? -1]?.kind === 'commit';
    };
    return Array.from({ length: toOffset - fromOffset }, (_, index) => fromOffset + index).filter(isCommitted);
  }
}

class Run {
  readonly model = new Model();
  readonly disk = createMemoryDisk({ directories: ['/data'] });
  readonly clock = createManualClock();
  log!: Log;
  state!: PartitionState;
  /** Faults of the disk that may still come. */
  faults = 0;

  async open(): Promise<void> {
    const { disk, clock, model } = this;
    const options = { directory, format: recordBatchFormat, lock: false, segmentBytes: 1000 };
    this.log = (await openLog(options, { disk, clock })).log;
    const parts = { disk, clock, logger: silentLogger, highWatermark: () => model.highWatermark };
    this.state = new PartitionState(directory, this.log, parts);
    await this.state.restore();
  }

  append(entry: Entry): void {
    const { log, state, model } = this;
    const offset = log.endOffset;
    const { producerId, epoch: producerEpoch, kind } = entry;
    const isMarker = kind === 'commit' || kind === 'abort';
    const marker = isMarker
      ? { producerId, producerEpoch, coordinatorEpoch: 0, committed: kind === 'commit' }
      : undefined;
    const isTransactional = kind !== 'plain';
    const bytes = marker
      ? encodeTransactionMarker(marker, 0)
      : encodeRecordBatch([{ value: 'v', timestamp: 0 }], {
          producerId,
          producerEpoch,
          baseSequence: offset,
          isTransactional,
        });
    stampBatch(bytes, 0, offset, 0);
    log.append({ chunks: [bytes], firstOffset: offset, nextOffset: offset + 1, maxTimestampMs: 0 });
    const sequence = isMarker ? -1 : offset;
    const batch = { producerId, producerEpoch, firstSequence: sequence, lastSequence: sequence, isTransactional };
    const place = {
      firstOffset: offset,
      endOffset: offset + 1,
      leaderEpoch: 0,
      timestampMs: 0,
      sizeBytes: bytes.length,
    };
    state.record({ batch, marker, ...place });
    model.entries.push(entry);
  }

  /** Saves a snapshot. A failed save must leave nothing behind that the next one cannot deal with. */
  async save(): Promise<void> {
    try {
      await this.state.save();
    } catch (error) {
      if (this.faults-- === 0) throw error;
      if (this.faults % 2 === 0) await this.save();
    }
  }

  check(): void {
    const { model, state } = this;
    const { startOffset, highWatermark } = model;
    const stable = Math.max(state.transactions.stableEndOffset(highWatermark), startOffset);
    // Deleted records may still count as the start of an open transaction.
    if (startOffset === 0) expect(stable).toBe(model.stableEndOffset);
    else expect(stable).toBeLessThanOrEqual(model.stableEndOffset);
    for (const fromOffset of new Set([startOffset, (startOffset + stable) >>> 1])) {
      expect(this.#readCommitted(fromOffset, stable)).toEqual(model.committed(fromOffset, stable));
    }
  }

  /** Filters records as clients do. */
  #readCommitted(fromOffset: number, toOffset: number): number[] {
    const { entries } = this.model;
    const aborted = [...this.state.transactions.aborted.between(fromOffset, toOffset)];
    aborted.sort((one, other) => one.firstOffset - other.firstOffset);
    const skipped = new Set<number>();
    const read: number[] = [];
    for (let offset = fromOffset; offset < toOffset; offset++) {
      const { producerId, kind } = entries[offset] as Entry;
      for (; (aborted[0]?.firstOffset ?? toOffset) <= offset; aborted.shift())
        skipped.add(aborted[0]?.producerId ?? -1);
      if (kind === 'abort') skipped.delete(producerId);
      else if (kind === 'plain' || (kind === 'transactional' && !skipped.has(producerId))) read.push(offset);
    }
    return read;
  }
}

type Step = (run: Run, choice: number) => unknown;

/** Removes everything from an offset on, as a follower does when its leader has other records. */
async function truncate({ model, log, state }: Run, choice: number): Promise<void> {
  const endOffset = model.highWatermark + (choice % (log.endOffset - model.highWatermark + 1));
  state.invalidate();
  await log.truncateSuffix(endOffset);
  model.entries.length = endOffset;
  await state.restore();
  state.cut();
}

/** The end of the process, with or without a loss of power. */
async function crash(run: Run, choice: number): Promise<void> {
  run.disk.crash(choice % 2 === 0 ? 'none' : 'unsynced');
  await run.open();
  expect(run.log.endOffset).toBeGreaterThanOrEqual(run.model.highWatermark);
  run.model.entries.length = run.log.endOffset;
}

const steps: readonly (readonly [weight: number, step: Step])[] = [
  [
    12,
    (run, choice) => {
      const producerId = choice % producerCount;
      const isOpen = run.state.producers.isOpen(producerId, run.model.epochOf(producerId));
      const kind = isOpen || choice % 3 > 0 ? 'transactional' : 'plain';
      run.append({ producerId, epoch: run.model.epochOf(producerId), kind });
    },
  ],
  [
    1,
    // Earlier releases stored such a batch also while its producer had an open transaction.
    (run, choice) => {
      const producerId = choice % producerCount;
      run.append({ producerId, epoch: run.model.epochOf(producerId) + 1, kind: 'plain' });
    },
  ],
  [
    8,
    (run, choice) => {
      const producerId = choice % producerCount;
      const epoch = run.model.epochOf(producerId) + (choice % 2);
      run.append({ producerId, epoch, kind: choice % 3 === 0 ? 'commit' : 'abort' });
    },
  ],
  [
    6,
    async ({ model, log }, choice) => {
      const highWatermark = model.highWatermark + (choice % (log.endOffset - model.highWatermark + 1));
      await log.whenDurable(highWatermark);
      model.highWatermark = highWatermark;
    },
  ],
  [3, truncate],
  [3, (run) => run.save()],
  [
    1,
    async ({ model, log, state }, choice) => {
      const startOffset = model.startOffset + (choice % (model.highWatermark - model.startOffset + 1));
      await log.truncatePrefix(startOffset);
      model.startOffset = startOffset;
      state.trimmed();
    },
  ],
  [
    2,
    async (run) => {
      await run.log.flush();
      await run.state.saveLast();
      await run.log.close();
      await run.open();
    },
  ],
  [2, crash],
  [
    1,
    (run, choice) => {
      const operation = (['write', 'sync', 'rename', 'truncate'] as const)[choice % 4] ?? 'write';
      run.disk.failNext({ operation, code: 'DISK_IO', pathIncludes: choice % 3 === 0 ? 'partition-state' : 'aborted' });
      run.faults++;
    },
  ],
];

const weighted = steps.flatMap(([weight, step]) => Array<Step>(weight).fill(step));

async function play(choices: readonly (readonly [step: number, choice: number])[]): Promise<void> {
  const run = new Run();
  await run.clock.until(run.open());
  // The first record creates the directory.
  run.append({ producerId: 0, epoch: 0, kind: 'plain' });
  await run.clock.until(run.log.flush());
  for (const [step, choice] of choices) {
    await run.clock.until(Promise.resolve(weighted[step]?.(run, choice)));
    run.check();
  }
}

describe('the transactions of a partition', () => {
  it.each(['save', 'saveLast'] as const)(
    'include an abort that replaces a truncated one of the only snapshot: %s',
    async (save) => {
      const run = new Run();
      const replaceAbort = async (): Promise<void> => {
        await run.open();
        for (const producerId of [0, 1]) run.append({ producerId, epoch: 0, kind: 'transactional' });
        run.append({ producerId: 1, epoch: 0, kind: 'abort' });
        await run.save();
        await truncate(run, 2);
        run.append({ producerId: 0, epoch: 0, kind: 'abort' });
        await run.log.flush();
        await run.state[save]();
        await run.log.close();
        await run.open();
      };
      await run.clock.until(replaceAbort());
      expect(run.state.transactions.aborted.between(0, 3)).toEqual([{ producerId: 0, firstOffset: 0, lastOffset: 2 }]);
    },
  );

  it('are what the whole log says, after any row of truncations, restarts and snapshots', async () => {
    const step = fc.tuple(fc.nat(weighted.length - 1), fc.nat(1000));
    const histories = fc.array(step, { maxLength: 80, size: 'max' });
    const numRuns = seedCount(20, 200);
    await fc.assert(fc.property(histories, play), { numRuns });
  });
});
