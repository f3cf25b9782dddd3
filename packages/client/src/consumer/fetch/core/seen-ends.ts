/** The high watermark of a partition, as a broker has reported it. */
export interface SeenEnd {
  readonly offset: number;
  /** When the request was sent, in monotonic milliseconds. Every record that was committed earlier is below `offset`. */
  readonly atMs: number;
  /** The epoch of the leader that has reported it. Undefined for a follower, whose high watermark may lag. */
  readonly leaderEpoch: number | undefined;
}

/** Tracks up to which time a partition has been fetched, also while its end keeps moving ahead of the reader. */
export class SeenEnds {
  /** The most recent end that the position has reached. */
  reached: SeenEnd | undefined;
  /** Of the ends that are still ahead, the oldest guarantees progress, and the newest makes the most of it. */
  #oldest: SeenEnd | undefined;
  #newest: SeenEnd | undefined;

  /**
   * @param end - undefined if only the position has changed
   * @param position - the next offset to fetch
   */
  note(end: SeenEnd | undefined, position: number): void {
    const known = [this.#oldest, this.#newest, end];
    this.forgetUnreached();
    for (const each of known) {
      if (each === undefined || each.atMs < (this.reached?.atMs ?? -Infinity)) continue;
      if (each.offset <= position) this.reached = each;
      else if (this.#oldest === undefined) this.#oldest = each;
      else if (each.atMs >= (this.#newest?.atMs ?? -Infinity)) this.#newest = each;
    }
  }

  /** Call it when the position jumps, because offsets may then refer to other records. */
  forgetUnreached(): void {
    this.#oldest = undefined;
    this.#newest = undefined;
  }
}
