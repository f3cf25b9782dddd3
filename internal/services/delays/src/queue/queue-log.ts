import { batchBaseOffset, batchesIn, type ErrorName, encodeRecordBatch, type RecordInput } from '@streambus/kafka';
import { type AppendResult, type Partition, PartitionError } from '@streambus/replication';
import { type Clock, createTurns, delay, returnMemory } from '@streambus/runtime';
import { type LoggedRecord, type LogVisitor, LogWalk, recordsOf } from './logged-records.ts';
import { RecentRecords } from './recent-records.ts';

/** Bytes read at once while the records are loaded. */
const loadBytes = 1024 * 1024;
/**
 * Records at most this far apart are read together, because each read waits for a thread. Others need one read each.
 */
const nearOffsets = 1000;
/** The usual size of a small record, to estimate how much has to be read. */
const recordBytes = 200;

const lookAgainMs = 200;
const leaderChanged = { code: 'NOT_LEADER_OR_FOLLOWER', message: 'the leader has changed' } as const;

/** An append that was refused. */
export class RefusedAppend extends Error {
  readonly code: ErrorName;

  constructor(code: ErrorName, message: string) {
    super(message);
    this.code = code;
  }
}

/** One partition of the internal topic, for as long as this broker leads it. */
export class QueueLog {
  readonly #partition: Partition;
  readonly #leaderEpoch: number;
  readonly #clock: Clock;
  readonly #recent = new RecentRecords();
  /** The first offsets of the appends that are not yet known to be replicated, in order. */
  readonly #unconfirmed = new Set<number>();
  #isClosed = false;

  constructor(partition: Partition, clock: Clock) {
    this.#partition = partition;
    this.#leaderEpoch = partition.leaderEpoch;
    this.#clock = clock;
  }

  /**
   * Appends records in one batch. Resolves with the offset of the first one when they are on all in-sync replicas.
   *
   * @throws RefusedAppend, PartitionError
   */
  async append(records: readonly RecordInput[]): Promise<number> {
    const batch = encodeRecordBatch(records, { timestamp: this.#clock.wallTimeMs() });
    let result = this.#append(batch);
    while (result.kind === 'refused' && result.whenRoom !== undefined) {
      await result.whenRoom();
      result = this.#append(batch);
    }
    if (result.kind === 'refused') throw new RefusedAppend(result.code, result.message);
    const { firstOffset, endOffset } = result;
    this.#unconfirmed.add(firstOffset);
    try {
      // Wait for the disk too: if it refuses the records unnoticed, other records could take their offsets.
      await Promise.all([this.#partition.whenStored(endOffset), this.#whenReplicated(endOffset)]);
    } finally {
      this.#unconfirmed.delete(firstOffset);
    }
    return firstOffset;
  }

  /** In a later epoch another queue instance has loaded the records, even if it is on this broker. */
  #append(batch: Uint8Array): AppendResult {
    if (this.#isOver) return { kind: 'refused', ...leaderChanged };
    return this.#partition.append(batch, { acks: 'all', anyTimestamp: true });
  }

  get #isOver(): boolean {
    return this.#isClosed || this.#partition.leaderEpoch !== this.#leaderEpoch;
  }

  /** Refuses further appends, so that another instance can load the log in the same epoch. @returns its end offset */
  close(): number {
    this.#isClosed = true;
    return this.#partition.logEndOffset;
  }

  /** Too few in-sync replicas do not cause a rewrite: the records stay in the log and are replicated later. */
  async #whenReplicated(endOffset: number): Promise<void> {
    for (;;) {
      try {
        await this.#partition.whenAcknowledged(endOffset);
        // In another epoch, these offsets may have other records.
        if (this.#isOver) throw new RefusedAppend(leaderChanged.code, leaderChanged.message);
        return;
      } catch (thrown) {
        if (!(thrown instanceof PartitionError && thrown.code === 'PARTITION_NOT_ENOUGH_REPLICAS')) throw thrown;
      }
      await delay(this.#clock, lookAgainMs);
    }
  }

  /** The end offset of the records that are readable and whose appends have been confirmed to their callers. */
  get endOffset(): number {
    const [untold = Number.POSITIVE_INFINITY] = this.#unconfirmed;
    return Math.min(this.#partition.highWatermark, untold);
  }

  /** How long compaction keeps a tombstone at least; 0 if that is unknown. */
  get tombstoneRetentionMs(): number {
    return this.#partition.settings.compaction?.deleteRetentionMs ?? 0;
  }

  /** Calls a visitor for the batches between two offsets. @throws PartitionError, KafkaError */
  async visit(endOffset: number, visitor: LogVisitor, signal: AbortSignal, startOffset = 0): Promise<void> {
    const walk = new LogWalk(visitor);
    const turns = createTurns(this.#clock);
    for await (const batch of this.#batches(endOffset, startOffset)) {
      walk.show(batch);
      if (turns.isOver()) await turns.next();
      signal.throwIfAborted();
    }
  }

  /**
   * Reads all records below an offset, batch by batch. They are valid until the next ones are read.
   * @throws PartitionError, KafkaError
   */
  async *all(endOffset: number, startOffset = 0): AsyncGenerator<readonly LoggedRecord[]> {
    for await (const batch of this.#batches(endOffset, startOffset)) yield [...recordsOf(batch)];
  }

  async *#batches(endOffset: number, startOffset = 0): AsyncGenerator<Uint8Array> {
    for (let fromOffset = Math.max(startOffset, this.#partition.logStartOffset); fromOffset < endOffset;) {
      const { chunks, nextOffset } = await this.#partition.read({ fromOffset, maxBytes: loadBytes, minOneBatch: true });
      if (nextOffset <= fromOffset) return;
      for (const batch of batchesIn(chunks)) {
        if (batchBaseOffset(batch) >= endOffset) return;
        yield batch;
      }
      returnMemory(chunks);
      fromOffset = nextOffset;
    }
  }

  /** Reads single records. Those that are gone are left out. @throws PartitionError, KafkaError */
  async read(offsets: readonly number[]): Promise<Map<number, LoggedRecord>> {
    const found = new Map<number, LoggedRecord>();
    const wanted = new Set<number>();
    for (const offset of offsets) {
      const recent = this.#recent.get(offset);
      if (recent === undefined) wanted.add(offset);
      else found.set(offset, recent);
    }
    const sorted = Float64Array.from(wanted).sort();
    for (let at = 0; at < sorted.length;) {
      const fromOffset = sorted[at] ?? 0;
      const read = await this.#partition.read({ fromOffset, maxBytes: bytesToRead(sorted, at), minOneBatch: true });
      for (at++; (sorted[at] ?? Number.POSITIVE_INFINITY) < read.nextOffset; at++);
      const lastOffset = sorted[at - 1] ?? fromOffset;
      for (const batch of batchesIn(read.chunks)) {
        for (const record of recordsOf(batch, { wanted, lastOffset })) {
          found.set(record.loggedAt, this.#recent.add(record, this.#clock.monotonicMs()));
        }
      }
      returnMemory(read.chunks);
    }
    return found;
  }

  /** How many records {@link read} can prefetch without their being evicted before they are due. */
  get roomAhead(): number {
    return this.#recent.roomAhead;
  }
}

/** The number of bytes from a record to the last nearby record after it. */
function bytesToRead(offsets: Float64Array, from: number): number {
  const first = offsets[from] ?? 0;
  let last = first;
  for (const next of offsets.subarray(from + 1)) {
    if (next - last > nearOffsets || (last - first) * recordBytes >= loadBytes) break;
    last = next;
  }
  return last === first ? 1 : Math.min(loadBytes, Math.max(64 * 1024, (last - first) * recordBytes));
}
