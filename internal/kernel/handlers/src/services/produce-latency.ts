import type { Clock } from '@streambus/runtime';

/** Producers are delayed if their average wait exceeds twice the usual one by this much. */
const slowMarginMs = 10;

/** The usual wait rises by this much per millisecond, so that it follows a lasting change of the disks or the network. */
const usualRise = 0.0001;

/** The weight of one wait in the moving average. */
const waitWeight = 1 / 8;

/** Requests are acknowledged in groups, so a shorter gap between them does not end a congestion. */
const maxGapMs = 100;

/** Tracks how long Produce requests wait for their acknowledgement, so that less urgent work can yield to them. */
export class ProduceLatency {
  readonly #clock: Clock;
  /** The shortest recent wait: what the disks and the distance between brokers cost. */
  #usualWaitMs = Number.POSITIVE_INFINITY;
  #averageWaitMs = 0;
  #lastEndedMs = 0;
  #waitingCount = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether producers are active, and wait much longer than usual. */
  get isCongested(): boolean {
    const isActive = this.#waitingCount > 0 || this.#clock.monotonicMs() - this.#lastEndedMs < maxGapMs;
    return isActive && this.#averageWaitMs > 2 * this.#usualWaitMs + slowMarginMs;
  }

  beginWait(): void {
    this.#waitingCount++;
  }

  endWait(sinceMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    const waitMs = nowMs - sinceMs;
    this.#waitingCount--;
    this.#averageWaitMs += waitWeight * (waitMs - this.#averageWaitMs);
    this.#usualWaitMs = Math.min(waitMs, this.#usualWaitMs + usualRise * (nowMs - this.#lastEndedMs));
    this.#lastEndedMs = nowMs;
  }
}
