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

  /** The first range without records that is not harmless, in batches that are to be appended from `fromOffset` on. */
  findGap(records: Uint8Array, fromOffset: number): Gap | undefined {
    const { settings, logEndOffset } = this.#partition;
    const retentionMs = settings.compacted ? settings.compaction?.deleteRetentionMs : undefined;
    if (retentionMs === undefined) return undefined;
    const expiredMs = this.#clock.wallTimeMs() - retentionMs;
    let nextOffset = fromOffset;
    for (let at = 0; at + batchHeaderBytes <= records.length; ) {
      const sizeBytes = batchBytes(records, at);
      if (sizeBytes < batchHeaderBytes || at + sizeBytes > records.length) break;
      const toOffset = batchLastOffset(records, at) + 1;
      const count = batchRecordCount(records, at);
      const hasGap = count < toOffset - nextOffset;
      if (hasGap && logEndOffset > 0 && this.#sinceMs < expiredMs) return { fromOffset: nextOffset, toOffset };
      if (count > 0) this.advance(batchMaxTimestamp(records, at));
      nextOffset = Math.max(nextOffset, toOffset);
      at += sizeBytes;
    }
    return undefined;
  }
}
