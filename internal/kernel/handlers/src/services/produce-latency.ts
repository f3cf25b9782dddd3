import type { Clock } from '@streambus/runtime';

/** Producers are delayed if their average wait exceeds twice the usual one by this much. */
const slowMarginMs = 10;

/** The usual wait rises by this much per millisecond, so that it follows a lasting change of the disks or the network. */
const usualRise = 0.0001;

/** The weight of one wait in the moving average. */
const waitWeight = 1 / 8;

/** Requests are acknowledged in groups, so a shorter gap between them does not end a congestion. */
const maxGapMs = 100;

/** If the event loop is idle for more than this share of a period, producers wait for a disk or a link, and not for it. */
const maxIdleShare = 0.3;
const idlePeriodMs = 50;

/** Tracks how long Produce requests wait for their acknowledgement, so that less urgent work can yield to them. */
export class ProduceLatency {
  readonly #clock: Clock;
  /** The shortest recent wait: what the disks and the distance between brokers cost. */
  #usualWaitMs = Number.POSITIVE_INFINITY;
  #averageWaitMs = 0;
  #lastEndedMs = 0;
  #waitingCount = 0;
  #lastPeriod = { endMs: 0, totalIdleMs: 0, wasBusy: true };

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether producers are active, and wait much longer than usual while the broker is short of CPU time. */
  get isCongested(): boolean {
    const isActive = this.#waitingCount > 0 || this.#clock.monotonicMs() - this.#lastEndedMs < maxGapMs;
    return this.#isBusy() && isActive && this.#averageWaitMs > 2 * this.#usualWaitMs + slowMarginMs;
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

  /** A simulated clock knows no idle time, so there the waits alone decide. */
  #isBusy(): boolean {
    const endMs = this.#clock.monotonicMs();
    const durationMs = endMs - this.#lastPeriod.endMs;
    if (durationMs >= idlePeriodMs) {
      const totalIdleMs = this.#clock.idleMs?.() ?? 0;
      const wasBusy = totalIdleMs - this.#lastPeriod.totalIdleMs <= maxIdleShare * durationMs;
      this.#lastPeriod = { endMs, totalIdleMs, wasBusy };
    }
    return this.#lastPeriod.wasBusy;
  }
}
