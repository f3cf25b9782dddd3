import { assert } from '@streambus/runtime';

/**
 * Limits the bytes of all requests without a response.
 *
 * At the limit, connections stop reading. They continue in the order in which they stopped, as memory becomes free.
 */
export class MemoryBudget {
  readonly #limitBytes: number;
  readonly #waiting = new Set<() => void>();
  #usedBytes = 0;

  constructor(limitBytes: number) {
    this.#limitBytes = limitBytes;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** Whether a request of this size may start now. A single request is always admitted, or a large one would starve. */
  hasCapacity(bytes: number): boolean {
    return this.#usedBytes === 0 || this.#usedBytes + bytes <= this.#limitBytes;
  }

  /** Reserves bytes until {@link release}. */
  take(bytes: number): void {
    this.#usedBytes += bytes;
  }

  /** Frees bytes and wakes waiting connections. */
  release(bytes: number): void {
    this.#usedBytes -= bytes;
    assert(this.#usedBytes >= 0, () => `the memory budget has ${this.#usedBytes} bytes in use`);
    for (const wake of this.#waiting) {
      if (this.#usedBytes >= this.#limitBytes) break;
      this.#waiting.delete(wake);
      wake();
    }
  }

  /** Calls back once when memory may be free. */
  wait(wake: () => void): void {
    this.#waiting.add(wake);
  }

  /** Cancels {@link wait}. */
  stopWaiting(wake: () => void): void {
    this.#waiting.delete(wake);
  }
}
