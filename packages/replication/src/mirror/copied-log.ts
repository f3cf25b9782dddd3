import {
  batchBaseOffset,
  batchBytes,
  batchLastOffset,
  encodeEmptyBatch,
  encodeTransactionMarker,
  stampBatch,
} from '@streambus/kafka';
import { LogError } from '@streambus/log';
import type { WriteGate, WriteGateDependencies } from '../append/write-gate.ts';
import { partitionErrorOf } from '../errors/partition-error.ts';
import { isWhole, type ReceivedBatch, readBatch } from '../follower/received-batches.ts';
import { encodeEndOfMirror } from '../records/end-of-mirror.ts';
import { maxSpan } from '../records/max-span.ts';

export type CopyResult =
  /** The log ends at `endOffset`. `Partition.whenAcknowledged` resolves when all in-sync replicas have it. */
  | { readonly kind: 'copied'; readonly endOffset: number; readonly sizeBytes: number }
  /** The records are invalid, so a retry cannot succeed. */
  | { readonly kind: 'invalid'; readonly message: string }
  /** This replica accepts no records now: it does not lead, or its disk or write queue is full. */
  | { readonly kind: 'unavailable'; readonly message: string };

export interface CopiedLogDependencies extends WriteGateDependencies {
  readonly gate: WriteGate;
  /** -1 while this replica is not the leader. */
  leaderEpoch(): number;
  /** The mirror that owns the partition. */
  mirroredBy(): string | undefined;
  /** A reason to refuse records for now. Markers are still accepted. */
  refusal?(): string | undefined;
}

/**
 * Appends the batches of another cluster's partition to the leader's log, with their offsets, timestamps and bytes.
 * Only the leader epoch changes, which no checksum covers.
 */
export class CopiedLog {
  readonly #parts: CopiedLogDependencies;

  constructor(parts: CopiedLogDependencies) {
    this.#parts = parts;
  }

  /**
   * Appends whole batches, skipping those that the log already has. Empty batches fill the offsets that compaction
   * removed in the source cluster. If a batch is invalid, the batches before it are appended, and the next call with
   * the same records reports the error. `sourceEndOffset` is the log end offset in the source cluster.
   */
  append(records: Uint8Array, sourceEndOffset: number = Number.POSITIVE_INFINITY): CopyResult {
    const { log } = this.#parts;
    const unavailable = this.#unavailable();
    if (unavailable !== undefined) return unavailable;
    const refusal = records.length > 0 ? this.#parts.refusal?.() : undefined;
    if (refusal !== undefined) return { kind: 'unavailable', message: refusal };
    const leaderEpoch = this.#parts.leaderEpoch();
    let sizeBytes = 0;
    if (records.length > 0 && !isWhole(records, 0))
      return invalid(`at offset ${log.endOffset}: the batch is incomplete`);
    for (let at = 0; isWhole(records, at); at += batchBytes(records, at)) {
      const batch = readBatch(records, at, leaderEpoch, leaderEpoch);
      const problem = typeof batch === 'string' ? batch : offsetProblem(batch, records, at, sourceEndOffset);
      if (typeof batch === 'string' || problem !== undefined)
        return sizeBytes > 0 ? this.#copied(sizeBytes) : invalid(`at offset ${log.endOffset}: ${problem}`);
      if (batch.endOffset <= log.endOffset) continue;
      if (batch.firstOffset < log.endOffset && batch.recordCount > 0) {
        const message = `the batch has offsets ${batch.firstOffset} to ${batch.endOffset - 1}, and the log ends at ${log.endOffset}`;
        return sizeBytes > 0 ? this.#copied(sizeBytes) : invalid(message);
      }
      const gap = this.#fill(batch.recordCount > 0 ? batch.firstOffset : batch.endOffset);
      if (gap !== undefined) return gap;
      if (batch.recordCount > 0) {
        stampBatch(records, at, batch.firstOffset, leaderEpoch);
        const refusal = this.#take(batch);
        if (refusal !== undefined) return sizeBytes > 0 ? this.#copied(sizeBytes) : refusal;
      }
      sizeBytes += batch.bytes.length;
    }
    return this.#copied(sizeBytes);
  }

  /** Skips ahead to `offset`. The source cluster has no more records to copy below it. */
  skipTo(offset: number): CopyResult {
    return this.#unavailable() ?? this.#fill(offset) ?? this.#copied(0);
  }

  /**
   * Appends markers for the open transactions, whose own markers will never be copied.
   *
   * @param isCommitted - the outcome in the source cluster of the transaction that begins at an offset
   * @param beforeOffset - the offsets from here on are needed for copied records
   */
  endTransactions(
    isCommitted: (firstOffset: number) => boolean,
    beforeOffset: number = Number.POSITIVE_INFINITY,
  ): CopyResult {
    const { log, partitionState, clock } = this.#parts;
    const unavailable = this.#unavailable();
    if (unavailable !== undefined) return unavailable;
    for (const { producerId, epoch, coordinatorEpoch, openSinceOffset } of [...partitionState.producers.entries()]) {
      if (openSinceOffset === undefined || log.endOffset >= beforeOffset) continue;
      const marker = {
        producerId,
        producerEpoch: epoch,
        coordinatorEpoch: Math.max(0, coordinatorEpoch),
        committed: isCommitted(openSinceOffset),
      };
      const refusal = this.#appendOwn(encodeTransactionMarker(marker, clock.wallTimeMs()));
      if (refusal !== undefined) return refusal;
    }
    return this.#copied(0);
  }

  /**
   * Ends the open transactions and forgets the producers of the source cluster. Producers of this cluster can write
   * afterwards. May be repeated.
   *
   * @param isCommitted - see {@link endTransactions}. Default: all are aborted
   */
  finish(isCommitted: (firstOffset: number) => boolean = () => false): CopyResult {
    const ended = this.endTransactions(isCommitted);
    // If nothing was copied, there is no producer to forget.
    if (ended.kind !== 'copied' || ended.endOffset === 0) return ended;
    return this.#appendOwn(encodeEndOfMirror(this.#parts.clock.wallTimeMs())) ?? this.#copied(0);
  }

  #copied(sizeBytes: number): CopyResult {
    const { log, partitionState, logger } = this.#parts;
    if (sizeBytes > 0) partitionState.saveWhenDue(logger);
    return { kind: 'copied', endOffset: log.endOffset, sizeBytes };
  }

  #unavailable(): CopyResult | undefined {
    const { name, gate, leaderEpoch, mirroredBy } = this.#parts;
    if (leaderEpoch() < 0) return unavailable(`this broker is not the leader of ${name}`);
    if (!gate.isOpen) return unavailable(`${name} accepts no records at the moment`);
    return mirroredBy() === undefined ? unavailable(`${name} belongs to no mirror`) : undefined;
  }

  #fill(toOffset: number): CopyResult | undefined {
    const { log } = this.#parts;
    while (log.endOffset < toOffset) {
      const firstOffset = log.endOffset;
      const lastOffset = Math.min(toOffset - 1, firstOffset + maxSpan);
      const partitionLeaderEpoch = this.#parts.leaderEpoch();
      const refusal = this.#appendBytes(encodeEmptyBatch({ firstOffset, lastOffset, partitionLeaderEpoch }));
      if (refusal !== undefined) return refusal;
    }
    return undefined;
  }

  /** Appends a control batch of this cluster. */
  #appendOwn(bytes: Uint8Array): CopyResult | undefined {
    stampBatch(bytes, 0, this.#parts.log.endOffset, this.#parts.leaderEpoch());
    return this.#appendBytes(bytes);
  }

  #appendBytes(bytes: Uint8Array): CopyResult | undefined {
    const leaderEpoch = this.#parts.leaderEpoch();
    const batch = readBatch(bytes, 0, leaderEpoch, leaderEpoch);
    return typeof batch === 'string' ? invalid(batch) : this.#take(batch);
  }

  #take(batch: ReceivedBatch): CopyResult | undefined {
    const { log, partitionState, name } = this.#parts;
    const { bytes, firstOffset, endOffset, maxTimestampMs } = batch;
    try {
      log.append({ chunks: [bytes], firstOffset, nextOffset: endOffset, maxTimestampMs });
      this.#parts.onAppend?.(endOffset);
    } catch (thrown) {
      if (!(thrown instanceof LogError)) throw thrown;
      const { message } = partitionErrorOf(name, thrown);
      return thrown.code === 'LOG_FRAME_TOO_LARGE' ? invalid(message) : unavailable(message);
    }
    partitionState.record({
      batch,
      marker: batch.marker,
      firstOffset,
      endOffset: batchLastOffset(bytes) + 1,
      leaderEpoch: this.#parts.leaderEpoch(),
      timestampMs: maxTimestampMs,
      sizeBytes: bytes.length,
    });
    return undefined;
  }
}

/** No checksum covers a batch's base offset. If it is too high, the records that follow would be replaced by a gap. */
function offsetProblem(
  { bytes, firstOffset, endOffset }: ReceivedBatch,
  records: Uint8Array,
  at: number,
  sourceEndOffset: number,
): string | undefined {
  const nextAt = at + bytes.length;
  const nextOffset = isWhole(records, nextAt) ? batchBaseOffset(records, nextAt) : sourceEndOffset;
  if (endOffset <= nextOffset) return undefined;
  return `the batch has offsets ${firstOffset} to ${endOffset - 1}, and what follows begins at ${nextOffset}`;
}

function invalid(message: string): CopyResult {
  return { kind: 'invalid', message };
}

function unavailable(message: string): CopyResult {
  return { kind: 'unavailable', message };
}
