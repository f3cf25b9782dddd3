import type { FinishedRanges } from '../../../records/finished-ranges.ts';

/** What identifies the records of a batch, together with their offsets. */
export interface BatchIdentity {
  readonly topicId?: string | undefined;
  readonly leaderEpoch: number;
  readonly maxTimestamp: number;
}

/**
 * The ranges that an earlier owner of a partition has finished, checked against the records as they are read again.
 *
 * The topic id, offset and leader epoch identify a record (KIP-101). A log that was restored to an earlier state can use
 * all three again, so a batch also must not be newer than those that the earlier owner has read.
 */
export class InheritedRanges {
  readonly finished: FinishedRanges;
  /** The offset after the last range. */
  readonly end: number;
  #range = 0;
  #epoch = 0;

  constructor(finished: FinishedRanges) {
    this.finished = finished;
    this.end = finished.ranges.at(-1)?.to ?? 0;
  }

  /** Whether the log may have other records than the earlier owner has read, now that reading continues at `offset`. */
  isReplacedAt(offset: number, topicId: string | undefined): boolean {
    return topicId !== this.finished.topicId || offset < (this.finished.epochs[0]?.from ?? 0);
  }

  /**
   * Call it with ascending offsets below {@link end}.
   *
   * @returns `replaced` if the earlier owner has not read this record, so that no later range is valid
   */
  classify(offset: number, batch: BatchIdentity): 'finished' | 'unfinished' | 'replaced' {
    const { ranges, epochs, maxTimestamp } = this.finished;
    while ((epochs[this.#epoch + 1]?.from ?? Infinity) <= offset) this.#epoch++;
    while ((ranges[this.#range]?.to ?? Infinity) <= offset) this.#range++;
    const isSameEpoch = batch.leaderEpoch >= 0 && batch.leaderEpoch === epochs[this.#epoch]?.epoch;
    if (!isSameEpoch || batch.maxTimestamp > maxTimestamp || this.isReplacedAt(offset, batch.topicId))
      return 'replaced';
    return (ranges[this.#range]?.from ?? Infinity) <= offset ? 'finished' : 'unfinished';
  }
}
