/** A transaction whose marker is in the log. */
export interface EndedTransaction {
  readonly firstOffset: number;
  readonly markerOffset: number;
}

/**
 * The transactions whose marker is not replicated yet. Another leader may not have the marker, so their records are not
 * stable.
 *
 * Only what can decide {@link firstOffset} is kept: both offsets increase strictly from one element to the next.
 */
export class EndedTransactions {
  readonly #ended: EndedTransaction[] = [];
  /** The elements before this one are replicated. */
  #start = 0;
  #highWatermark = 0;

  /** Adds the transaction with the latest marker. */
  add(transaction: EndedTransaction): void {
    if (transaction.markerOffset < this.#highWatermark) return;
    // A transaction that began later, but whose marker is replicated earlier, no longer affects the result.
    while (this.#ended.length > this.#start && (this.#ended.at(-1)?.firstOffset ?? 0) >= transaction.firstOffset) {
      this.#ended.pop();
    }
    this.#ended.push(transaction);
  }

  /** The first offset of the earliest transaction that is not forgotten. */
  get firstOffset(): number | undefined {
    return this.#ended[this.#start]?.firstOffset;
  }

  /** The transactions that can still affect {@link firstOffset}. */
  list(): readonly EndedTransaction[] {
    return this.#ended.slice(this.#start);
  }

  /** Forgets the transactions whose marker is below the high watermark, including those that are added later. */
  forgetBelow(highWatermark: number): void {
    if (highWatermark === this.#highWatermark) return;
    const ended = this.#ended;
    this.#highWatermark = highWatermark;
    while (this.#start < ended.length && (ended[this.#start]?.markerOffset ?? 0) < highWatermark) this.#start++;
    if (this.#start * 2 <= ended.length) return;
    ended.splice(0, this.#start);
    this.#start = 0;
  }
}
