import { type Deferred, defer } from '@streambus/runtime';
import { abortable, type Wait } from './calls.ts';

/** A semaphore whose callers wait in order of arrival, and can abort. */
export class Slots {
  readonly #waiting = new Set<Deferred<void>>();
  #free: number;

  constructor(count: number) {
    this.#free = count;
  }

  get free(): number {
    return this.#free;
  }

  get waiting(): number {
    return this.#waiting.size;
  }

  /** Takes a slot if one is free, which spares the caller a promise. */
  tryTake(): boolean {
    if (this.#free === 0) return false;
    this.#free--;
    return true;
  }

  /** @throws RaftNodeError `RAFT_NODE_ABORTED` */
  async take(wait: Wait): Promise<void> {
    if (this.tryTake()) return;
    const slot = defer<void>();
    this.#waiting.add(slot);
    try {
      await abortable(slot.promise, wait);
    } catch (thrown) {
      if (!this.#waiting.delete(slot)) this.release();
      throw thrown;
    }
  }

  release(): void {
    const [next] = this.#waiting;
    if (next === undefined) {
      this.#free++;
      return;
    }
    this.#waiting.delete(next);
    next.resolve();
  }
}
