import { untilAborted } from './waiting.ts';

/** A node of a linked list, from which both the first and an aborted waiter are removed in constant time. */
interface Waiter {
  onAcquired: (() => void) | undefined;
  previous: Waiter | undefined;
  next: Waiter | undefined;
}

/** Grants permits in order of arrival. Call {@link release} once for each acquired permit. */
export class Semaphore {
  readonly #permits: number;
  #held = 0;
  #waiting = 0;
  #first: Waiter | undefined;
  #last: Waiter | undefined;

  constructor(permits: number) {
    this.#permits = permits;
  }

  get held(): number {
    return this.#held;
  }

  get waiting(): number {
    return this.#waiting;
  }

  tryAcquire(): boolean {
    if (this.#held >= this.#permits) return false;
    this.#held++;
    return true;
  }

  /** @returns a promise only if the caller has to wait. If it rejects, with the signal's reason, no permit is held */
  acquire(signal?: AbortSignal): Promise<void> | undefined {
    if (this.tryAcquire()) return undefined;
    const { promise, resolve } = Promise.withResolvers<void>();
    const cancel = this.enqueue(resolve);
    if (signal === undefined) return promise;
    return untilAborted(promise, signal).catch((reason: unknown) => {
      if (!cancel()) this.release();
      throw reason;
    });
  }

  /**
   * Waits with a callback, after {@link tryAcquire} has failed.
   *
   * @returns a function that cancels the wait, or returns false if that is over
   */
  enqueue(onAcquired: () => void): () => boolean {
    const waiter: Waiter = { onAcquired, previous: this.#last, next: undefined };
    if (this.#last === undefined) this.#first = waiter;
    else this.#last.next = waiter;
    this.#last = waiter;
    this.#waiting++;
    return () => this.#remove(waiter) !== undefined;
  }

  /** Passes the permit directly to the first waiter, so that a new caller cannot overtake it. */
  release(): void {
    if (this.#first === undefined) this.#held--;
    else this.#remove(this.#first)?.();
  }

  /** Holds a permit during a task, which never starts synchronously. */
  async run<T>(task: () => Promise<T>): Promise<T> {
    await this.acquire();
    try {
      return await task();
    } finally {
      this.release();
    }
  }

  #remove(waiter: Waiter): Waiter['onAcquired'] {
    const { onAcquired, previous, next } = waiter;
    if (onAcquired === undefined) return undefined;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    waiter.onAcquired = waiter.previous = waiter.next = undefined;
    this.#waiting--;
    return onAcquired;
  }
}
