import { Listeners } from '@streambus/runtime';

/** Listeners for changes of a partition, until the partition is destroyed. */
export class PartitionListeners {
  readonly #listeners = new Listeners<() => void>();
  #ended = false;

  /** @returns a function that removes the listener */
  add(listener: () => void): () => void {
    if (this.#ended) queueMicrotask(listener);
    return this.#listeners.add(listener);
  }

  call(): void {
    this.#listeners.tell((listener) => listener());
  }

  /**
   * Calls every listener for the last time. A listener that is added later is called at once, because there is nothing
   * left to wait for.
   */
  end(): void {
    this.#ended = true;
    this.call();
  }

  clear(): void {
    this.#ended = true;
    this.#listeners.clear();
  }
}
