const periodMs = 10_000;

/** The lowest value of the current period of ten seconds and of the previous one. Infinite before the first value. */
export class RecentMinimum {
  #current = Number.POSITIVE_INFINITY;
  #previous = Number.POSITIVE_INFINITY;
  #sinceMs = 0;

  get value(): number {
    return Math.min(this.#current, this.#previous);
  }

  note(value: number, nowMs: number): void {
    if (nowMs - this.#sinceMs > periodMs) {
      this.#previous = this.#current;
      this.#current = Number.POSITIVE_INFINITY;
      this.#sinceMs = nowMs;
    }
    this.#current = Math.min(this.#current, value);
  }
}
