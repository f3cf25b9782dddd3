import { type Clock, delay } from '@streambus/runtime';

/** Limits the bytes that are sent in a second, so that a backup which catches up leaves the network to clients. */
export class Pace {
  readonly #clock: Clock;
  readonly #bytesPerSecond: number;
  #freeAtMs = 0;

  constructor(clock: Clock, bytesPerSecond: number) {
    this.#clock = clock;
    this.#bytesPerSecond = bytesPerSecond;
  }

  /** Call it before something is sent. Resolves when everything before it is paid for. */
  async take(bytes: number, signal: AbortSignal): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    const waitMs = this.#freeAtMs - nowMs;
    this.#freeAtMs = Math.max(nowMs, this.#freeAtMs) + (bytes / this.#bytesPerSecond) * 1000;
    if (waitMs > 0) await delay(this.#clock, waitMs, signal);
  }
}
