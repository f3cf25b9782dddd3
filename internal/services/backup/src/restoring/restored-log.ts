import {
  batchBaseOffset,
  batchIsGap,
  batchLastOffset,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  batchProducerId,
  type Compression,
  encodeEmptyBatch,
  encodeRecordBatch,
  encodeTransactionMarker,
  nextBatch,
  stampBatch,
} from '@streambus/kafka';
import { type AppendFrame, framesIn, type Log, type LogDependencies, openLog } from '@streambus/log';
import { recordBatchFormat } from '@streambus/replication';
import { emptiedEpoch, isDiscarded, type SavedPosition } from '../format/positions.ts';
import type { IntactRun } from './check-batches.ts';
import { splitBatch } from './split-batch.ts';
import { TransactionTail } from './transaction-tail.ts';

/** Consecutive batches of a backup. */
export interface SavedRecords extends IntactRun {
  /** Reads the bytes again. Records after a gap must wait, and keeping them all could exhaust the memory. */
  readonly reload: () => Promise<Uint8Array>;
  /** The time of their recent object; 0 for a segment. */
  readonly objectMs: number;
  /** The first offset that the partition had when they were saved; 0 if unknown. */
  readonly startOffset: number;
  /** The leader epoch of the broker that saved them. */
  readonly epoch: number;
  /** Segments arrive in offset order, followed by recent records in time order. */
  readonly isSegment: boolean;
}

export interface RestoredLogOptions {
  readonly directory: string;
  readonly segmentBytes: number;
  /** The first offset that the partition had. */
  readonly startOffset: number;
  /** The position of the latest leader. */
  readonly position?: SavedPosition | undefined;
  /** Markers of transactions are remembered from this wall time on. */
  readonly transactionsSinceMs: number;
  /** Default false. */
  readonly isCompacted?: boolean;
}

/** A transaction that was open where records are missing. */
export interface InterruptedTransaction {
  readonly producerId: number;
  readonly fromOffset: number;
  readonly toOffset: number;
}

type WaitingRecords = Omit<SavedRecords, 'bytes'>;

/** The key of a control record without effect: the version, and a type that Apache Kafka does not use. */
const endOfGapKey = Uint8Array.of(0, 0, 0x53, 0x44);
const maxOffsetSpan = 2 ** 31 - 1;

/**
 * Brokers allocate lower producer ids. A client or the source of a mirror can write any id, and continuing after it
 * would leave the restored cluster none to allocate.
 */
const allocatedIdsEnd = 2 ** 52;
/** The maximum of `max.message.bytes`. */
const maxFrameBytes = 2 ** 31 - 1;
/** The limit on batches that are queued for writing. */
const maxQueuedBytes = 8 * 1024 * 1024;

/** Reassembles the log of a partition from the objects that several leaders have saved. */
export class RestoredLog {
  readonly #options: RestoredLogOptions;
  readonly #dependencies: LogDependencies & { readonly compression: Compression };
  #log: Log | undefined;
  #queuedBytes = 0;
  /** The leader epoch in which the latest records were saved. */
  #epoch = -1;
  /** Higher if the rest of an earlier leader's segment follows the records of a later one. */
  #highestEpoch = -1;
  /** The last segment that was appended. Recent records of its epoch or an earlier one never replace it. */
  #segment = { epoch: -1, toOffset: 0 };
  /** The lowest end offset among the noted positions of each leader epoch. */
  readonly #firstPositions = new Map<number, number>();
  /** The first end offset at which the leader of each epoch had saved its whole log. */
  readonly #logEnds = new Map<number, number>();
  /** The highest leader epoch of all batches; -1 without one. */
  lastBatchEpoch = -1;
  /** The highest producer id that a broker may have allocated; -1 without one. */
  lastProducerId = -1;
  /** The end of the last upload that reached the end of the leader's log. */
  caughtUpOffset = 0;
  readonly transactions: TransactionTail;
  /** Records that wait for earlier ones to arrive. */
  readonly #waiting: WaitingRecords[] = [];
  #isSorted = false;
  /** Ranges of offsets whose records are missing. */
  readonly #missing: (readonly [from: number, to: number])[] = [];
  readonly interrupted: InterruptedTransaction[] = [];

  constructor(options: RestoredLogOptions, dependencies: LogDependencies & { readonly compression: Compression }) {
    this.#options = options;
    this.#dependencies = dependencies;
    this.transactions = new TransactionTail(options.transactionsSinceMs, options.isCompacted);
  }

  /** Whether there are no files. */
  get isEmpty(): boolean {
    return this.#log === undefined;
  }

  /** The leader epoch of the broker that saved the latest records; -1 without any. */
  get savedEpoch(): number {
    return this.#epoch;
  }

  /** Whether records wait for earlier ones. */
  get hasGap(): boolean {
    return this.#waiting.length > 0;
  }

  get directory(): string {
    return this.#options.directory;
  }

  get endOffset(): number {
    return this.#log?.endOffset ?? this.#options.startOffset;
  }

  /** The log, with all records that were added. */
  async open(): Promise<Log> {
    this.#log ??= await this.#create(this.#options.startOffset);
    return this.#log;
  }

  /** Notes a position that a leader had in the pass that began at `passMs`. Call this in the order of time. */
  notePosition({ epoch, endOffset, completeMs }: SavedPosition, passMs: number): void {
    if (completeMs >= passMs) this.caughtUpOffset = endOffset;
    // A position that another leader has completed has the time of another pass.
    if (completeMs === passMs && !this.#logEnds.has(epoch)) this.#logEnds.set(epoch, endOffset);
    this.#firstPositions.set(epoch, Math.min(endOffset, this.#firstPositions.get(epoch) ?? endOffset));
  }

  /** The lowest offset from which a leader after an epoch is known to have continued saving; infinite without one. */
  firstPositionAfter(epoch: number): number {
    let lowest = Number.POSITIVE_INFINITY;
    for (const [later, endOffset] of this.#firstPositions) if (later > epoch) lowest = Math.min(lowest, endOffset);
    return lowest;
  }

  /** Adds records. They may be duplicates, and may arrive out of order. */
  async add({ bytes, ...records }: SavedRecords): Promise<void> {
    if (records.toOffset <= this.#options.startOffset || this.#isObsolete(records)) return;
    if (records.fromOffset > this.endOffset) {
      this.#waiting.push(records);
      return;
    }
    await this.#append(records, bytes);
    for (let next = this.#nextWaiting(); next !== undefined; next = this.#nextWaiting()) await this.#append(next);
  }

  /** Appends a batch that no broker has saved. */
  async appendBatch(batch: Uint8Array): Promise<void> {
    const log = await this.open();
    stampBatch(batch, 0, log.endOffset, Math.max(0, this.lastBatchEpoch));
    await this.#appendBatch(batch);
    await log.whenWritten(log.endOffset);
  }

  /** Covers offsets whose records are missing. */
  async fillTo(endOffset: number): Promise<void> {
    await this.#abortOpen(endOffset);
    await this.#fill(endOffset, Math.max(0, this.lastBatchEpoch));
  }

  /**
   * Writes a control record at the last offset if that has no record. Brokers do not send a response with only empty
   * batches, so consumers would not reach the end of the partition until the next write.
   */
  async closeFinalGap(timestampMs: number): Promise<void> {
    const log = this.#log;
    if (log === undefined || log.endOffset <= log.startOffset) return;
    const offset = log.endOffset - 1;
    await log.whenWritten(log.endOffset);
    const [last] = framesIn(recordBatchFormat, (await log.read({ fromOffset: offset, maxBytes: 1 })).chunks);
    if (last === undefined || !batchIsGap(last.bytes)) return;
    // Empty batches may have a later epoch than all others, and epochs never decrease.
    this.lastBatchEpoch = Math.max(this.lastBatchEpoch, batchPartitionLeaderEpoch(last.bytes));
    await this.#truncate(offset);
    const options = { timestamp: timestampMs, isControl: true };
    await this.appendBatch(encodeRecordBatch([{ key: endOfGapKey, value: null }], options));
  }

  /** The times of the objects whose records wait. */
  get waitingTimes(): readonly number[] {
    return this.#waiting.map(({ objectMs }) => objectMs);
  }

  /**
   * Accepts the gaps before the waiting records of objects up to a time, and appends those records. No records may be
   * added afterwards.
   */
  async skipGaps(untilMs: number): Promise<void> {
    if (!this.#isSorted) this.#waiting.sort((one, other) => one.fromOffset - other.fromOffset);
    this.#isSorted = true;
    for (
      let [records] = this.#waiting;
      records !== undefined && records.objectMs <= untilMs;
      [records] = this.#waiting
    ) {
      this.#waiting.shift();
      if (this.#isObsolete(records) || isDiscarded(records, this.endOffset, this.#options.position)) continue;
      // Records that were deleted before are not missing.
      const neededOffset = Math.max(this.endOffset, records.startOffset);
      if (records.fromOffset > neededOffset) {
        this.#missing.push([neededOffset, records.fromOffset]);
        if (records.markerFreeFrom !== this.endOffset) await this.#abortOpen(records.fromOffset);
      }
      await this.#append(records);
    }
  }

  /** Ends the log. @returns ranges of offsets whose records are missing */
  async finish(): Promise<readonly (readonly [from: number, to: number])[]> {
    await this.skipGaps(Number.POSITIVE_INFINITY);
    const { startOffset, position } = this.#options;
    if (position?.lastEpoch === emptiedEpoch) this.#logEnds.set(position.epoch, position.endOffset);
    // A later leader has discarded what lies beyond its log, also if retention has left none of its own records.
    for (const [epoch, endOffset] of this.#logEnds)
      if (epoch > this.#highestEpoch) await this.#truncate(Math.max(endOffset, startOffset));
    if (this.#log !== undefined && startOffset > this.#log.startOffset) {
      await this.#log.truncatePrefix(Math.min(startOffset, this.#log.endOffset));
    }
    // Without a stored start, a partition whose records have all expired would restart at offset 0, behind its groups.
    if (startOffset > 0 && this.endOffset <= startOffset) await (await this.open()).reset(startOffset);
    return this.#missing;
  }

  /** @throws LogError unless all records are durable */
  async close(): Promise<void> {
    await using log = this.#log;
    // Closing a log does not report a background sync that has failed.
    await log?.flush();
  }

  /**
   * Aborts the open transactions at the start of a gap. If the gap hides their abort markers, their producers' next
   * commit would expose aborted records. If the gap has too few offsets for all markers, the remaining transactions
   * stay open, and their next marker must be rewritten as an abort.
   */
  async #abortOpen(gapEndOffset: number): Promise<void> {
    for (const { producerId, producerEpoch, firstOffset } of [...this.transactions.open.values()]) {
      if (this.endOffset >= gapEndOffset) {
        this.transactions.doubtful.add(producerId);
        continue;
      }
      this.interrupted.push({ producerId, fromOffset: firstOffset, toOffset: this.endOffset });
      const marker = { producerId, producerEpoch, coordinatorEpoch: 0, committed: false };
      await this.appendBatch(encodeTransactionMarker(marker, 0));
    }
  }

  /**
   * A deposed leader saved these records. If they are valid, its successor has saved them too, unless the successor's
   * last segment was full before it reached them: the position then still needs their object.
   */
  #isObsolete({ epoch, isSegment, objectMs }: WaitingRecords): boolean {
    if (isSegment || epoch >= this.#epoch) return false;
    const { endOffset = 0, segmentsMs = 0 } = this.#options.position ?? {};
    const endsWithSegment = this.#epoch === this.#segment.epoch && this.endOffset === this.#segment.toOffset;
    return !(endsWithSegment && this.endOffset < endOffset && objectMs >= segmentsMs);
  }

  #nextWaiting(): WaitingRecords | undefined {
    const at = this.#waiting.findIndex(({ fromOffset }) => fromOffset <= this.endOffset);
    return at < 0 ? undefined : this.#waiting.splice(at, 1)[0];
  }

  async #append(records: WaitingRecords, loaded?: Uint8Array): Promise<void> {
    const { fromOffset, toOffset, epoch, isSegment } = records;
    if (this.#isObsolete(records) || (toOffset <= this.endOffset && epoch <= this.#epoch)) return;
    const keptOffset = !isSegment && epoch <= this.#segment.epoch ? this.#segment.toOffset : Number.NEGATIVE_INFINITY;
    if (toOffset <= keptOffset) return;
    const bytes = loaded ?? (await records.reload());
    // An earlier leader may have saved records that were lost in an unclean election.
    if (epoch > this.#epoch && fromOffset < this.endOffset) {
      const firstOffset = bytes.length === 0 ? fromOffset : Math.min(fromOffset, batchBaseOffset(bytes));
      await this.#truncate(Math.max(firstOffset, keptOffset));
    }
    for (let at = 0; at < bytes.length; at = nextBatch(bytes, at)) {
      await this.#appendBatch(bytes.subarray(at, nextBatch(bytes, at)));
    }
    // Compaction leaves offsets without records.
    if (toOffset > this.endOffset) await this.#fill(toOffset, epoch);
    this.#epoch = epoch;
    this.#highestEpoch = Math.max(this.#highestEpoch, epoch);
    if (isSegment) this.#segment = { epoch, toOffset };
    await this.#log?.whenWritten(this.endOffset);
  }

  async #appendBatch(batch: Uint8Array): Promise<void> {
    const [first, last] = [batchBaseOffset(batch), batchLastOffset(batch)];
    // The first batch may begin before the first offset of the partition.
    this.#log ??= await this.#create(Math.min(first, this.#options.startOffset));
    const log = this.#log;
    if (last < log.endOffset) return;
    if (first < log.endOffset) {
      const rest = { from: log.endOffset, to: last + 1 };
      for (const part of await splitBatch(batch, rest, this.#dependencies.compression)) await this.#appendBatch(part);
      await this.#fill(last + 1, batchPartitionLeaderEpoch(batch));
      return;
    }
    await this.#fill(first, batchPartitionLeaderEpoch(batch));
    this.lastBatchEpoch = Math.max(this.lastBatchEpoch, batchPartitionLeaderEpoch(batch));
    const producerId = batchProducerId(batch);
    if (producerId < allocatedIdsEnd) this.lastProducerId = Math.max(this.lastProducerId, producerId);
    this.transactions.add(batch);
    await this.#write(log, batch);
  }

  /** Waits for room first, because the queue of a log is smaller than a backup segment. */
  async #write(log: Log, batch: Uint8Array): Promise<void> {
    if (this.#queuedBytes + batch.length > maxQueuedBytes) {
      await log.whenWritten(log.endOffset);
      this.#queuedBytes = 0;
    }
    this.#queuedBytes += batch.length;
    log.append(frameOf(batch));
  }

  /** Covers offsets without records by empty batches, as compaction does. */
  async #fill(toOffset: number, partitionLeaderEpoch: number): Promise<void> {
    this.#log ??= await this.#create(this.#options.startOffset);
    while (this.#log.endOffset < toOffset) {
      const firstOffset = this.#log.endOffset;
      const lastOffset = Math.min(toOffset, firstOffset + maxOffsetSpan) - 1;
      await this.#write(this.#log, encodeEmptyBatch({ firstOffset, lastOffset, partitionLeaderEpoch }));
    }
  }

  async #truncate(offset: number): Promise<void> {
    const log = this.#log;
    if (log === undefined || offset >= log.endOffset) return;
    if (offset <= log.startOffset) {
      this.transactions.truncate(offset);
      await log.reset(offset);
      return;
    }
    await log.whenWritten(log.endOffset);
    const { chunks } = await log.read({ fromOffset: offset, maxBytes: 1 });
    const [frame] = framesIn(recordBatchFormat, chunks);
    const batch = frame?.bytes.slice();
    const end = await log.truncateSuffix(offset);
    this.transactions.truncate(end);
    if (end === offset || batch === undefined) return;
    const head = { from: end, to: offset };
    for (const part of await splitBatch(batch, head, this.#dependencies.compression)) await this.#appendBatch(part);
    await this.#fill(offset, batchPartitionLeaderEpoch(batch));
  }

  async #create(initialOffset: number): Promise<Log> {
    const { directory, segmentBytes } = this.#options;
    const settings = { segmentBytes, maxFrameBytes, sync: { kind: 'os' }, tailCacheBytes: 0 } as const;
    return (await openLog({ directory, format: recordBatchFormat, initialOffset, ...settings }, this.#dependencies))
      .log;
  }
}

function frameOf(batch: Uint8Array): AppendFrame {
  return {
    chunks: [batch],
    firstOffset: batchBaseOffset(batch),
    nextOffset: batchLastOffset(batch) + 1,
    maxTimestampMs: batchMaxTimestamp(batch),
  };
}
