import { batchBytes, batchHeaderBytes, batchLastOffset, batchMaxTimestamp, batchRecordCount } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import type { Clock } from '@streambus/runtime';
import type { Gap } from './partition-notes.ts';

/**
 * Finds offsets at which the source cluster may have removed a tombstone whose key the copy still has.
 *
 * A tombstone stays for `delete.retention.ms` after the compaction that removes the earlier records of its key. So
 * offsets without a record are harmless for that long after the copy was empty or caught up, or after the records before
 * them were written.
 */
export class TombstoneCheck {
  readonly #partition: Pick<Partition, 'logEndOffset' | 'settings'>;
  readonly #clock: Clock;
  /** The latest of those times, as Unix time in milliseconds. */
  #sinceMs = Number.NEGATIVE_INFINITY;

  constructor(partition: Pick<Partition, 'logEndOffset' | 'settings'>, clock: Clock) {
    this.#partition = partition;
    this.#clock = clock;
  }

  /** Notes a time at which the copy was empty or caught up, or at which a copied record was written. */
  advance(timeMs: number): void {
    // Producers choose timestamps, so one in the future proves nothing.
    if (timeMs <= this.#clock.wallTimeMs()) this.#sinceMs = Math.max(this.#sinceMs, timeMs);
  }

  /** Whether batches that are to be appended from `fromOffset` on skip offsets that follow copied records. */
  hasGap(records: Uint8Array, fromOffset: number): boolean {
    if (this.#partition.logEndOffset === 0) return false;
    for (const { hasGap } of spansOf(records, fromOffset)) if (hasGap) return true;
    return false;
  }

  /**
   * The first range without records that is not harmless, in batches that are to be appended from `fromOffset` on.
   *
   * @param sourceRetentionMs - the shortest time for which the source cluster may have kept tombstones
   */
  findGap(records: Uint8Array, fromOffset: number, sourceRetentionMs: number): Gap | undefined {
    const { settings, logEndOffset } = this.#partition;
    const ownMs = settings.compacted ? settings.compaction?.deleteRetentionMs : undefined;
    const retentionMs = Math.min(sourceRetentionMs, ownMs ?? Number.POSITIVE_INFINITY);
    if (retentionMs === Number.POSITIVE_INFINITY) return undefined;
    const expiredMs = this.#clock.wallTimeMs() - retentionMs;
    for (const { hasGap, timestampMs, ...range } of spansOf(records, fromOffset)) {
      if (hasGap && logEndOffset > 0 && this.#sinceMs < expiredMs) return range;
      if (timestampMs !== undefined) this.advance(timestampMs);
    }
    return undefined;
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
  for (let at = 0; at + batchHeaderBytes <= records.length; ) {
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
