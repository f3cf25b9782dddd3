import { type Clock, delay, onAbort } from '@streambus/runtime';

/** Announces that a leader has changed or a broker has left, so that no backoff outlasts its reason. */
export class Failovers {
  readonly #listeners = new Set<() => void>();
  #count = 0;

  /** @param count - of all such changes so far */
  note(count: number): void {
    if (count === this.#count) return;
    this.#count = count;
    for (const listener of [...this.#listeners]) listener();
  }

  /** @returns a function that unsubscribes */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Waits for a backoff. @returns whether a failover has ended it early @throws the reason of the signal */
  async wait(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<boolean> {
    signal?.throwIfAborted();
    const ended = new AbortController();
    const end = (): void => ended.abort();
    const subscriptions = [this.subscribe(end), onAbort(signal, end)];
    await delay(clock, delayMs, ended.signal).catch(() => {});
    for (const unsubscribe of subscriptions) unsubscribe();
    signal?.throwIfAborted();
    return ended.signal.aborted;
  }
}
