import { Listeners } from '@streambus/runtime';

const call = (listener: () => void): void => listener();

/** Listeners for changes of a partition, until the partition is destroyed. */
export class PartitionListeners {
  readonly #listeners = new Listeners<() => void>();
  #ended = false;
  /** Most partitions of a single broker never have a listener. */
  #isUsed = false;

  /** @returns a function that removes the listener */
  add(listener: () => void): () => void {
    if (this.#ended) queueMicrotask(listener);
    this.#isUsed = true;
    return this.#listeners.add(listener);
  }

  call(): void {
    if (this.#isUsed) this.#listeners.tell(call);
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
