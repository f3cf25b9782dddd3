import type { Clock, Deferred, Timer } from '@streambus/runtime';

/** Delays the requests of a connection for the `throttleTimeMs` that its broker has returned (KIP-219). */
export class Throttle {
  readonly #clock: Clock;
  #untilMs = Number.NEGATIVE_INFINITY;
  /** All waiting requests share one promise, so that they resume in order. */
  #waiting: Deferred<void> | undefined;
  #timer: Timer | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** On the monotonic clock. */
  get untilMs(): number {
    return this.#untilMs;
  }

  observe(response: object): void {
    const throttleMs = 'throttleTimeMs' in response ? Number(response.throttleTimeMs) : 0;
    if (throttleMs > 0) this.#untilMs = Math.max(this.#untilMs, this.#clock.monotonicMs() + throttleMs);
  }

  /** @returns undefined if a request may be sent now */
  wait(): Promise<void> | undefined {
    if (this.#waiting === undefined && this.#untilMs > this.#clock.monotonicMs()) {
      this.#waiting = Promise.withResolvers();
      this.#releaseWhenOver();
    }
    return this.#waiting?.promise;
  }

  /** Lets all requests continue, because the connection is closed. */
  end(): void {
    this.#timer?.cancel();
    this.#untilMs = Number.NEGATIVE_INFINITY;
    this.#releaseWhenOver();
  }

  #releaseWhenOver(): void {
    const restMs = this.#untilMs - this.#clock.monotonicMs();
    if (restMs > 0) {
      this.#timer = this.#clock.setTimer(restMs, () => this.#releaseWhenOver());
      return;
    }
    this.#waiting?.resolve();
    this.#waiting = undefined;
  }
}
