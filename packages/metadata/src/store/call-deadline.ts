import { type Clock, onAbort, type Timer } from '@streambus/runtime';

export interface Wait<T> {
  /** Starts the operation. The returned function cancels it with a reason. */
  readonly begin: (resolve: (value: T) => void, reject: (error: unknown) => void) => (reason: unknown) => void;
  /** A timeout for this operation, besides that of the call. */
  readonly limit?: { readonly afterMs: number; readonly error: () => Error };
}

/** The reason of a call whose deadline has passed. */
const expired = new Error('the deadline has passed');

/**
 * Ends a call early when its deadline passes, its caller aborts it, or the store is closed. A call waits for one
 * operation at a time, so there is no list of listeners that thousands of concurrent calls would have to search.
 */
export class CallLimit {
  readonly #clock: Clock;
  readonly timeoutMs: number;
  readonly #deadlineMs: number;
  /** Removes the listener from the caller's signal. */
  readonly close: () => void;
  #ending: { readonly reason: unknown } | undefined;
  #interrupt: ((reason: unknown) => void) | undefined;

  /** Starts the timeout of the call. Call {@link close} when the call ends. */
  constructor(clock: Clock, timeoutMs: number, signal: AbortSignal | undefined) {
    this.#clock = clock;
    this.timeoutMs = timeoutMs;
    this.#deadlineMs = clock.monotonicMs() + timeoutMs;
    this.close = onAbort(signal, () => this.end(signal?.reason));
  }

  /** Whether the deadline ended the call. */
  get isExpired(): boolean {
    return this.#ending?.reason === expired;
  }

  /** The reason for which the call ended early; undefined if it has not. */
  get reason(): unknown {
    return this.#ending?.reason;
  }

  /** @throws the reason for which the call ended */
  throwIfEnded(): void {
    if (this.#ending !== undefined) throw this.#ending.reason;
  }

  /** Ends the current operation, and every later one of the call. Only the first reason counts. */
  end(reason: unknown): void {
    if (this.#ending !== undefined) return;
    this.#ending = { reason };
    this.#interrupt?.(reason);
  }

  /** Waits for an operation. Rejects with the reason if the call ends early. */
  wait<T>({ begin, limit }: Wait<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.throwIfEnded();
      let timer: Timer | undefined;
      let isOver = false;
      /** Marks the wait as over. @returns false if it already was */
      const over = (): boolean => {
        if (isOver) return false;
        isOver = true;
        timer?.cancel();
        this.#interrupt = undefined;
        return true;
      };
      const cancel = begin(
        (value) => over() && resolve(value),
        (error) => over() && reject(error),
      );
      if (isOver) return;
      const interrupt = (reason: unknown): void => {
        if (!over()) return;
        reject(reason);
        cancel(reason);
      };
      this.#interrupt = interrupt;
      const leftMs = Math.max(0, this.#deadlineMs - this.#clock.monotonicMs());
      timer =
        limit === undefined || leftMs <= limit.afterMs
          ? this.#clock.setTimer(leftMs, () => this.end(expired))
          : this.#clock.setTimer(limit.afterMs, () => interrupt(limit.error()));
    });
  }
}
