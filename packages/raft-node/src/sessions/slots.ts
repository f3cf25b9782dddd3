import { type Deferred, defer, untilAborted } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';

/** A semaphore whose callers wait in order of arrival, and can abort. */
export class Slots {
  readonly #waiting = new Set<Deferred<void>>();
  #free: number;

  constructor(count: number) {
    this.#free = count;
  }

  /** Takes a slot if one is free, which spares the caller a promise. */
  tryTake(): boolean {
    if (this.#free === 0) return false;
    this.#free--;
    return true;
  }

  /** @throws RaftNodeError `RAFT_NODE_ABORTED` */
  async take(signal: AbortSignal | undefined): Promise<void> {
    if (this.tryTake()) return;
    const slot = defer<void>();
    this.#waiting.add(slot);
    try {
      await (signal === undefined ? slot.promise : untilAborted(slot.promise, signal));
    } catch (cause) {
      if (!this.#waiting.delete(slot)) this.release();
      throw new RaftNodeError('RAFT_NODE_ABORTED', 'aborted while waiting for earlier proposals', { cause });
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
