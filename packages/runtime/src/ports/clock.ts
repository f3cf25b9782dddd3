/** A pending timer. */
export interface Timer {
  /** Cancels the timer; has no effect if it has fired or was cancelled. */
  cancel(): void;
}

/** Source of time and timers. */
export interface Clock {
  /**
   * Unix time in milliseconds. The wall clock may jump: use it for display and record timestamps, not to measure
   * durations.
   */
  wallTimeMs(): number;
  /** Milliseconds since an arbitrary moment, with fractions; never decreases. */
  monotonicMs(): number;
  /** Calls `callback` once, after at least `delayMs`. */
  setTimer(delayMs: number, callback: () => void): Timer;
  /**
   * Calls `callback` in the next turn of the event loop, after the input that has already arrived is processed. Used
   * to form batches.
   */
  nextTurn(callback: () => void): void;
}
