import { assert, lowerBound } from '@streambus/runtime';

/** The first offset of a leader epoch. */
export interface EpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}

/**
 * The leader epochs of a partition's log and their start offsets (KIP-101).
 *
 * Invariants:
 * 1. Epochs increase strictly.
 * 2. Start offsets increase strictly: an epoch without records is dropped when the next one starts.
 */
export class LeaderEpochs {
  #starts: EpochStart[] = [];
  /** The last of the starts, which nearly every lookup wants. */
  #last: EpochStart | undefined;

  constructor(starts: readonly EpochStart[] = []) {
    for (const start of starts) this.assign(start.epoch, start.startOffset);
  }

  /** All epochs, oldest first. */
  get starts(): readonly EpochStart[] {
    return this.#starts;
  }

  /** The latest epoch with records, -1 without records. */
  get latest(): number {
    return this.#last?.epoch ?? -1;
  }

  /** Records that `epoch` starts at `startOffset`. */
  assign(epoch: number, startOffset: number): void {
    const last = this.#last;
    if (last !== undefined && last.epoch === epoch) return;
    assert(last === undefined || epoch > last.epoch, () => `leader epoch ${epoch} comes after ${last?.epoch}`);
    const kept = this.#starts.filter((start) => start.startOffset < startOffset);
    this.#set([...kept, { epoch, startOffset }]);
  }

  /**
   * The end offset of an epoch.
   *
   * @returns the highest known epoch that is not above `epoch`, and its end offset; undefined if it is unknown
   */
  endOffsetFor(
    epoch: number,
    logEndOffset: number,
  ): { readonly epoch: number; readonly endOffset: number } | undefined {
    if (epoch === this.latest) return { epoch, endOffset: logEndOffset };
    const next = this.#starts.findIndex((start) => start.epoch > epoch);
    const found = this.#starts[next - 1];
    const following = this.#starts[next];
    if (following === undefined) return undefined;
    // The epoch is older than all known ones. The log has none of its records and starts at the first known offset.
    return { epoch: found?.epoch ?? epoch, endOffset: following.startOffset };
  }

  /** The leader epoch of the record at `offset`, -1 if unknown. */
  epochOf(offset: number): number {
    return this.startBefore(offset)?.epoch ?? -1;
  }

  /** The leader epoch of the record at `offset`, with its start offset. */
  startBefore(offset: number): EpochStart | undefined {
    if (this.#last === undefined || this.#last.startOffset <= offset) return this.#last;
    return this.#starts[lowerBound(this.#starts, ({ startOffset }) => startOffset <= offset) - 1];
  }

  /** Removes the epochs of records at and after `offset`. */
  truncateSuffix(offset: number): void {
    this.#set(this.#starts.filter((start) => start.startOffset < offset));
  }

  /** Removes the epochs of records below `offset`. The epoch of the record at `offset` then starts there. */
  truncatePrefix(offset: number): void {
    const covering = this.#starts.findLastIndex((start) => start.startOffset <= offset);
    const first = this.#starts[covering];
    if (first === undefined) return;
    this.#set([{ epoch: first.epoch, startOffset: offset }, ...this.#starts.slice(covering + 1)]);
  }

  #set(starts: EpochStart[]): void {
    assert(starts.every(isAfterPrevious), 'leader epochs and their start offsets increase');
    this.#starts = starts;
    this.#last = starts.at(-1);
  }
}

export function isAfterPrevious(
  { epoch, startOffset }: EpochStart,
  index: number,
  starts: readonly EpochStart[],
): boolean {
  const previous = starts[index - 1];
  return previous === undefined || (previous.epoch < epoch && previous.startOffset < startOffset);
}
