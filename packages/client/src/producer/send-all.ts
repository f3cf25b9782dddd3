import { type Clock, nextTurn, onAbort, untilAborted } from '@streambus/runtime';
import { asUnknown, type ClientError } from '../support/errors/client-error.ts';
import { isThenable } from '../support/options/callbacks.ts';
import type { Receipt } from './receipt.ts';
import { SendWindow } from './send-window.ts';

export interface SendAllDependencies<Item> {
  readonly clock: Clock;
  /** The timeout of a record. */
  readonly timeoutMs: number;
  /** The size of all records that the client holds. */
  bufferedBytes(): number;
  /** Whether the buffer is too full to take more records. */
  isFull(): boolean;
  /** Must not throw. @param wallTimeMs - the current time, if it was just read */
  add(record: Item, receipt: Receipt, wallTimeMs: number | undefined): void;
  /** Ends the call at once and rejects with its reason. */
  readonly signal: AbortSignal | undefined;
}

/** The longest time to take records without yielding to the event loop. */
const maxTurnMs = 5;
/** Reading the clock for each record would take a tenth of the CPU time. */
const recordsPerClockRead = 16;

/**
 * Sends records with backpressure.
 *
 * @returns their number, once all are written
 * @throws the first error of a record, or else that of the source, once all taken records have their result
 */
export function sendAll<Item>(
  dependencies: SendAllDependencies<Item>,
  records: Iterable<Item | PromiseLike<Item>> | AsyncIterable<Item>,
): Promise<number> {
  const { signal } = dependencies;
  const sending = new BulkSend(dependencies).run(records);
  return signal === undefined ? sending : untilAborted(sending, signal);
}

/** One call of `sendAll`. It is the receipt of all its records, which saves a promise for each. */
class BulkSend<Item> implements Receipt {
  timestamp = -1;
  readonly #dependencies: SendAllDependencies<Item>;
  #count = 0;
  readonly #window: SendWindow;
  #failure: ClientError | undefined;
  /** The number of records that were certainly not written. */
  #rejected = 0;
  #wake: (() => void) | undefined;
  /** Resolves after a failure or an abort, so that a source without further records does not hold back the end. */
  readonly #interrupted = Promise.withResolvers<void>();
  #turnBeganMs: number;
  /** False when the buffer is full or the turn is over. */
  #mayContinue = true;

  constructor(dependencies: SendAllDependencies<Item>) {
    this.#dependencies = dependencies;
    this.#turnBeganMs = dependencies.clock.monotonicMs();
    this.#window = new SendWindow(dependencies.timeoutMs, this.#turnBeganMs);
  }

  async run(records: Iterable<Item | PromiseLike<Item>> | AsyncIterable<Item>): Promise<number> {
    const [taken] = await Promise.allSettled([this.#takeAll(records)]);
    while (this.#window.pending > 0) await this.#nextResult();
    // The error of the source alone tells the caller that all earlier records were written.
    if (this.#failure !== undefined)
      throw this.#rejected === this.#count
        ? this.#failure
        : asUnknown(this.#failure, 'other records of sendAll may have been written');
    if (taken.status === 'rejected') throw taken.reason;
    return this.#count;
  }

  written(): void {
    this.#window.settle();
    if (this.#wake === undefined) return;
    this.#wake();
    this.#wake = undefined;
  }

  failed(error: ClientError): void {
    // A source that has a record ready is closed within this turn, before the call rejects.
    if (this.#failure === undefined) this.#dependencies.clock.nextTurn(() => this.#interrupted.resolve());
    this.#failure ??= error;
    if (error.outcome === 'rejected') this.#rejected++;
    this.written();
  }

  get #isOver(): boolean {
    return this.#failure !== undefined || this.#dependencies.signal?.aborted === true;
  }

  #takeAll(records: Iterable<Item | PromiseLike<Item>> | AsyncIterable<Item>): Promise<void> {
    if (Array.isArray(records)) return this.#takeArray(records);
    if (Symbol.asyncIterator in records) return this.#takeUntilFailure(records);
    return this.#takeSync(records);
  }

  async #takeArray(records: readonly (Item | PromiseLike<Item>)[]): Promise<void> {
    for (let index = this.#takeReady(records, 0); index < records.length && !this.#isOver;) {
      const record = records[index] as Item | PromiseLike<Item>;
      if (isThenable(record) && this.#mayContinue) {
        this.#take(await record);
        index++;
      } else await this.#pause();
      index = this.#takeReady(records, index);
    }
  }

  /** V8 optimizes this loop much better outside an async function. @returns the index of the next record */
  #takeReady(records: readonly (Item | PromiseLike<Item>)[], from: number): number {
    let index = from;
    let wallTimeMs = 0;
    for (; index < records.length && this.#mayContinue && !this.#isOver; index++) {
      const record = records[index] as Item | PromiseLike<Item>;
      if (isThenable(record)) break;
      if ((index - from) % recordsPerClockRead === 0) wallTimeMs = this.#dependencies.clock.wallTimeMs();
      this.#take(record, wallTimeMs);
    }
    return index;
  }

  async #takeSync(records: Iterable<Item | PromiseLike<Item>>): Promise<void> {
    for (const record of records) {
      this.#take(isThenable(record) ? await record : record);
      if (!this.#mayContinue) await this.#pause();
      if (this.#isOver) return;
    }
  }

  /** Also closes a source that is waiting for its next record at a failure or an abort, such as an idle reader. */
  async #takeUntilFailure(records: AsyncIterable<Item>): Promise<void> {
    const iterator = records[Symbol.asyncIterator]();
    let closing: Promise<unknown> | undefined;
    const close = async (): Promise<IteratorResult<Item>> => {
      closing ??= Promise.resolve(iterator.return?.());
      await closing;
      return { done: true, value: undefined };
    };
    const taking = this.#takeAsync({ [Symbol.asyncIterator]: () => ({ next: () => iterator.next(), return: close }) });
    const stopListening = onAbort(this.#dependencies.signal, () => this.#interrupted.resolve());
    const interrupted = this.#interrupted.promise.then(() => true);
    const isWaiting = await Promise.race([taking.then(() => false), interrupted]).finally(stopListening);
    // A generator closes only after its next record, so this is not awaited. The record's error takes precedence.
    if (isWaiting) close().catch(() => {});
  }

  async #takeAsync(records: AsyncIterable<Item>): Promise<void> {
    for await (const record of records) {
      this.#take(record);
      if (!this.#mayContinue) await this.#pause();
      if (this.#isOver) return;
    }
  }

  #take(record: Item, wallTimeMs?: number): void {
    if (this.#isOver) return;
    const { add, bufferedBytes, clock } = this.#dependencies;
    const beforeBytes = bufferedBytes();
    this.#window.take();
    add(record, this, wallTimeMs);
    this.#window.addBytes(bufferedBytes() - beforeBytes);
    const isTurnOver = ++this.#count % recordsPerClockRead === 0 && clock.monotonicMs() - this.#turnBeganMs > maxTurnMs;
    this.#mayContinue = !isTurnOver && !this.#isFull;
  }

  get #isFull(): boolean {
    return this.#window.isFull || this.#dependencies.isFull();
  }

  async #pause(): Promise<void> {
    const { clock } = this.#dependencies;
    await nextTurn(clock);
    while (this.#isFull && this.#window.pending > 0 && !this.#isOver) await this.#nextResult();
    this.#mayContinue = true;
    this.#turnBeganMs = clock.monotonicMs();
    this.#window.advance(this.#turnBeganMs);
  }

  #nextResult(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }
}
