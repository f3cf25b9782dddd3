import { asNeverSent, type ClientError, toClientError } from '../support/errors/client-error.ts';
import type { Receipt } from './receipt.ts';

interface Entry {
  readonly receipt: Receipt;
  /** The size that counts toward `maxBufferedBytes`. */
  readonly bytes: number;
  /** Set when the record waits only for earlier ones. */
  resume: (() => void) | undefined;
}

/** Records that wait for something, such as a codec or metadata. Those in the queue of one name keep their order. */
export class WaitingRecords {
  readonly #queues = new Map<string, Set<Entry>>();
  readonly #emptyListeners: (() => void)[] = [];
  #count = 0;
  #bytes = 0;

  get count(): number {
    return this.#count;
  }

  get bytes(): number {
    return this.#bytes;
  }

  has(name: string): boolean {
    return this.#count > 0 && this.#queues.has(name);
  }

  /** @param ready - resolves with the record's next step. A failure of either concerns only this record */
  add(name: string, receipt: Receipt, bytes: number, ready: Promise<() => void>): void {
    const entry: Entry = { receipt, bytes, resume: undefined };
    this.#queues.set(name, (this.#queues.get(name) ?? new Set()).add(entry));
    this.#count++;
    this.#bytes += bytes;
    const note = (resume: () => void): void => {
      entry.resume = resume;
    };
    const fail = (thrown: unknown): void => {
      if (this.#remove(name, entry)) receipt.failed(asNeverSent(toClientError(thrown)));
    };
    // In a step of its own, so that one pass releases all records that have waited for the same promise.
    void ready.then(note, fail).then(() => this.#release(name));
  }

  /** Removes a record without notifying its receipt. @returns whether it was here */
  withdraw(receipt: Receipt): boolean {
    for (const [name, queue] of this.#queues)
      for (const entry of queue) {
        if (entry.receipt !== receipt) continue;
        this.#remove(name, entry);
        this.#release(name);
        return true;
      }
    return false;
  }

  /** @returns the number of records */
  failAll(error: ClientError): number {
    const count = this.#count;
    for (const [name, queue] of this.#queues)
      for (const entry of queue) if (this.#remove(name, entry)) entry.receipt.failed(asNeverSent(error));
    return count;
  }

  /** Resolves when no record is left. */
  async whenEmpty(): Promise<void> {
    if (this.#count > 0) await new Promise<void>((resolve) => this.#emptyListeners.push(resolve));
  }

  #release(name: string): void {
    for (const entry of this.#queues.get(name) ?? []) {
      if (entry.resume === undefined) return;
      this.#remove(name, entry);
      try {
        entry.resume();
      } catch (thrown) {
        entry.receipt.failed(toClientError(thrown));
      }
    }
  }

  #remove(name: string, entry: Entry): boolean {
    const queue = this.#queues.get(name);
    if (queue?.delete(entry) !== true) return false;
    if (queue.size === 0) this.#queues.delete(name);
    this.#bytes -= entry.bytes;
    if (--this.#count === 0) for (const resolve of this.#emptyListeners.splice(0)) resolve();
    return true;
  }
}
