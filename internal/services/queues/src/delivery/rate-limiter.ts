export interface RateLimit {
  /** For all partitions together; 0 for no limit. */
  readonly max: number;
  readonly perMs: number;
  readonly partitionCount: number;
}

/** One partition's share of a queue's rate limit, over a sliding window. Times are wall times, as in the log. */
export class RateLimiter {
  readonly #partition: number;
  readonly #limit: () => RateLimit;
  /** The starts within the window, oldest first. */
  readonly #starts: { timeMs: number; count: number }[] = [];
  #total = 0;

  constructor(partition: number, limit: () => RateLimit) {
    this.#partition = partition;
    this.#limit = limit;
  }

  /** The number of jobs that may start now. */
  available(nowMs: number): number {
    const { max, perMs, partitionCount } = this.#limit();
    if (max === 0) return Number.POSITIVE_INFINITY;
    this.#expire(nowMs);
    if (max >= partitionCount) {
      const share = Math.floor(max / partitionCount) + (this.#partition < max % partitionCount ? 1 : 0);
      return Math.max(0, share - this.#total);
    }
    // The partitions take turns. A job starts only early in a turn, so that the starts of two turns share no window.
    const turnMs = turnLength(perMs);
    const hasTurn = (this.#partition + Math.floor(nowMs / turnMs)) % partitionCount < max;
    return hasTurn && nowMs % turnMs < turnMs - perMs && this.#total === 0 ? 1 : 0;
  }

  /** When {@link available} may next rise. */
  nextMs(nowMs: number): number {
    const { perMs } = this.#limit();
    const [oldest] = this.#starts;
    const turnMs = turnLength(perMs);
    return oldest === undefined ? (Math.floor(nowMs / turnMs) + 1) * turnMs : oldest.timeMs + perMs;
  }

  take(count: number, timeMs: number): void {
    if (this.#limit().max === 0) return;
    this.#expire(timeMs);
    const last = this.#starts.at(-1);
    if (last?.timeMs === timeMs) last.count += count;
    else this.#starts.push({ timeMs, count });
    this.#total += count;
  }

  /** A job that was taken at a time came back unused. */
  refund(timeMs: number): void {
    const start = this.#starts.findLast((each) => each.timeMs <= timeMs);
    if (start?.timeMs !== timeMs || start.count === 0) return;
    start.count--;
    this.#total--;
  }

  #expire(nowMs: number): void {
    const { perMs } = this.#limit();
    // A clock that was set back must not stop the queue for longer than one window.
    if ((this.#starts.at(-1)?.timeMs ?? 0) > nowMs)
      for (const start of this.#starts) start.timeMs = Math.min(start.timeMs, nowMs);
    while ((this.#starts[0]?.timeMs ?? nowMs) <= nowMs - perMs) this.#total -= this.#starts.shift()?.count ?? 0;
  }
}

/** One window, and the time that a worker has to take its job. */
function turnLength(perMs: number): number {
  return perMs + Math.max(Math.ceil(perMs / 10), 20);
}
