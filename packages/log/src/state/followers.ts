/** A reader at the end of a log, between two of its reads. */
export interface Follower {
  /** Every frame below this offset was given to the reader. */
  nextOffset: number;
  /**
   * Set if the log was truncated below {@link nextOffset}, so that the reader has seen frames that no longer exist: the
   * lowest end offset since then.
   */
  truncatedTo: number | undefined;
  /** Called when there may be more to read, and when there will be nothing more. Set while the reader waits. */
  wake: (() => void) | undefined;
}

export class Followers {
  /** Absent in most logs. */
  #followers: Set<Follower> | undefined;

  add(follower: Follower): void {
    this.#followers ??= new Set();
    this.#followers.add(follower);
  }

  delete(follower: Follower): void {
    this.#followers?.delete(follower);
  }

  wake(): void {
    if (this.#followers === undefined) return;
    for (const { wake } of this.#followers) wake?.();
  }

  /** The log was truncated to end at `endOffset`. */
  truncated(endOffset: number): void {
    for (const follower of this.#followers ?? []) {
      if (follower.nextOffset <= endOffset) continue;
      follower.truncatedTo = Math.min(follower.truncatedTo ?? endOffset, endOffset);
    }
    this.wake();
  }
}
