import { batchBytes, batchHeaderBytes, batchLastOffset, batchMaxTimestamp, batchRecordCount } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import type { Clock } from '@streambus/runtime';
import type { Gap } from '../topics/topic-marks.ts';

type CheckedPartition = Pick<Partition, 'highWatermark' | 'logEndOffset' | 'settings'>;

/** The retention of the tombstones that the copy needs from `endOffset` on began at this Unix time or later. */
interface Bound {
  readonly timeMs: number;
  readonly endOffset: number;
}

/**
 * Finds offsets at which the source cluster may have removed a tombstone whose key the copy still has.
 *
 * A tombstone stays for `delete.retention.ms` after the compaction that removes the earlier records of its key. So
 * offsets without a record are harmless for that long after the copy was empty or caught up, or after the records before
 * them were written.
 */
export class TombstoneCheck {
  readonly #partition: CheckedPartition;
  readonly #clock: Clock;
  /** In ascending order of time. The last ones may be for records that the log has refused or dropped. */
  #bounds: Bound[] = [];

  constructor(partition: CheckedPartition, clock: Clock) {
    this.#partition = partition;
    this.#clock = clock;
  }

  /**
   * Notes a time at which the copy was empty or caught up, or at which a copied record was written.
   *
   * @param endOffset - the log end offset of the copy then, or after that record
   */
  advance(timeMs: number, endOffset: number): void {
    this.#prune();
    this.#add(timeMs, endOffset);
  }

  #add(timeMs: number, endOffset: number): void {
    // Producers choose timestamps, so one in the future proves nothing.
    if (timeMs > this.#sinceMs && timeMs <= this.#clock.wallTimeMs()) this.#bounds.push({ timeMs, endOffset });
  }

  get #sinceMs(): number {
    return this.#bounds.at(-1)?.timeMs ?? Number.NEGATIVE_INFINITY;
  }

  /** A bound says nothing about earlier offsets. The log never drops records below the high watermark. */
  #prune(): void {
    const { logEndOffset, highWatermark } = this.#partition;
    const safeAt = this.#bounds.findLastIndex(({ endOffset }) => endOffset <= highWatermark);
    this.#bounds = this.#bounds.slice(Math.max(0, safeAt)).filter(({ endOffset }) => endOffset <= logEndOffset);
  }

  /** Whether batches that are to be appended from `fromOffset` on skip offsets that follow copied records. */
  hasGap(records: Uint8Array, fromOffset: number): boolean {
    if (this.#partition.logEndOffset === 0) return false;
    for (const { hasGap } of spansOf(records, fromOffset)) if (hasGap) return true;
    return false;
  }

  /**
   * The range that covers all gaps that are not harmless, in batches that are to be appended from `fromOffset` on.
   *
   * @param sourceRetentionMs - the shortest time for which the source cluster may have kept tombstones
   */
  findGap(records: Uint8Array, fromOffset: number, sourceRetentionMs: number): Gap | undefined {
    const { settings, logEndOffset } = this.#partition;
    const ownMs = settings.compacted ? settings.compaction?.deleteRetentionMs : undefined;
    const retentionMs = Math.min(sourceRetentionMs, ownMs ?? Number.POSITIVE_INFINITY);
    if (retentionMs === Number.POSITIVE_INFINITY) return undefined;
    const expiredMs = this.#clock.wallTimeMs() - retentionMs;
    this.#prune();
    let found: Gap | undefined;
    for (const span of spansOf(records, fromOffset)) {
      if (span.hasGap && logEndOffset > 0 && this.#sinceMs < expiredMs)
        found = { fromOffset: (found ?? span).fromOffset, toOffset: span.toOffset };
      if (span.timestampMs !== undefined) this.#add(span.timestampMs, span.toOffset);
    }
    return found;
  }
}

/** The offsets from the end of the previous batch to the end of a batch. */
interface Span extends Gap {
  readonly hasGap: boolean;
  /** Undefined for a batch without records. */
  readonly timestampMs: number | undefined;
}

function* spansOf(records: Uint8Array, firstOffset: number): Generator<Span> {
  let fromOffset = firstOffset;
  for (let at = 0; at + batchHeaderBytes <= records.length;) {
    const sizeBytes = batchBytes(records, at);
    if (sizeBytes < batchHeaderBytes || at + sizeBytes > records.length) return;
    const toOffset = batchLastOffset(records, at) + 1;
    const count = batchRecordCount(records, at);
    const timestampMs = count > 0 ? batchMaxTimestamp(records, at) : undefined;
    yield { fromOffset, toOffset, hasGap: count < toOffset - fromOffset, timestampMs };
    fromOffset = Math.max(fromOffset, toOffset);
    at += sizeBytes;
  }
}
