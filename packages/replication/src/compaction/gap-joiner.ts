import {
  batchBaseOffset,
  batchIsGap,
  batchLastOffset,
  batchPartitionLeaderEpoch,
  type EmptyBatchSpan,
  encodeEmptyBatch,
} from '@streambus/kafka';
import { maxSpan } from '../records/max-span.ts';

/**
 * Keeps the offsets of a compacted log contiguous. Consecutive empty batches are merged, and missing offsets are
 * covered by an empty batch. Batches of different leader epochs are not merged, so that the start of each epoch can
 * still be found.
 */
export class GapJoiner {
  #nextOffset: number;
  #gap: EmptyBatchSpan | undefined;

  constructor(firstOffset: number) {
    this.#nextOffset = firstOffset;
  }

  /** Adds the next batches. @returns the batches to write */
  join(batches: readonly Uint8Array[]): Uint8Array[] {
    const joined: Uint8Array[] = [];
    for (const batch of batches) {
      const firstOffset = batchBaseOffset(batch);
      const lastOffset = batchLastOffset(batch);
      const partitionLeaderEpoch = batchPartitionLeaderEpoch(batch);
      if (firstOffset > this.#nextOffset) {
        const missing = { firstOffset: this.#nextOffset, lastOffset: firstOffset - 1, partitionLeaderEpoch };
        this.#extend(missing, joined);
      }
      if (batchIsGap(batch)) this.#extend({ firstOffset, lastOffset, partitionLeaderEpoch }, joined);
      else joined.push(...this.end(), batch);
      this.#nextOffset = lastOffset + 1;
    }
    return joined;
  }

  /** Returns the last batch to write. */
  end(): Uint8Array[] {
    const gap = this.#gap;
    this.#gap = undefined;
    return gap === undefined ? [] : [encodeEmptyBatch(gap)];
  }

  #extend(more: EmptyBatchSpan, joined: Uint8Array[]): void {
    const gap = this.#gap;
    const isOne =
      gap?.partitionLeaderEpoch === more.partitionLeaderEpoch && more.lastOffset - gap.firstOffset < maxSpan;
    if (!isOne) joined.push(...this.end());
    this.#gap = isOne ? { ...gap, lastOffset: more.lastOffset } : more;
  }
}
