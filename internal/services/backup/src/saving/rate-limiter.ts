import { ByteRate, type Clock, delay } from '@streambus/runtime';

/** A rate limiter for uploads, so that a backup that catches up leaves bandwidth for clients. */
export class RateLimiter {
  readonly #clock: Clock;
  readonly #bytesPerSecond: number;
  readonly #rate: ByteRate;

  constructor(clock: Clock, bytesPerSecond: number) {
    this.#clock = clock;
    this.#bytesPerSecond = bytesPerSecond;
    // An idle period earns no burst.
    this.#rate = new ByteRate(bytesPerSecond, clock.monotonicMs(), 0);
  }

  /** Call it before sending. Resolves when the rate allows everything that was sent before. */
  async take(bytes: number, signal: AbortSignal): Promise<void> {
    const waitMs = (-this.#rate.available(this.#clock.monotonicMs()) / this.#bytesPerSecond) * 1000;
    this.#rate.charge(bytes);
    if (waitMs > 0) await delay(this.#clock, waitMs, signal);
  }
}
