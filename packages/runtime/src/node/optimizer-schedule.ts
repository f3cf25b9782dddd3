export const periodMs = 500;

/** The process is short of CPU time if its event loop had work, but no core, for this share of a period. */
const maxWaitingShare = 0.05;

/** The first periods of a shortage are left to V8's quicker compiler, which gains more for the same CPU time. */
const closedPeriods = 10;

/** After those, the open time doubles after this many periods of shortage, and so is unlimited after half a minute. */
const periodsPerDoubling = 5;

/**
 * Decides for how long in each period V8 may select functions for its optimizing compiler. V8 considers a function
 * again after every few hundred calls, so a short opening admits few functions, and most likely the hottest.
 *
 * ```text
 * short of CPU time   no   yes  no  no  no  yes  …  20th time  30th time  55th time
 * open for, in ms     500  0    1   2   4   0       4          16         500
 * ```
 */
export class OptimizerSchedule {
  #shortages = 0;
  #openMs = periodMs;

  /** Whether the compiler stays open from now on. */
  get isOver(): boolean {
    return this.#minOpenMs >= periodMs;
  }

  /**
   * @param waitingMs - how long the event loop has waited for a core in the last period
   * @returns the open time of the next period
   */
  advance(waitingMs: number): number {
    const isShort = waitingMs > maxWaitingShare * periodMs;
    if (isShort) this.#shortages++;
    this.#openMs = Math.min(periodMs, isShort ? this.#minOpenMs : Math.max(1, 2 * this.#openMs));
    return this.#openMs;
  }

  get #minOpenMs(): number {
    return Math.floor(2 ** ((this.#shortages - closedPeriods) / periodsPerDoubling));
  }
}
