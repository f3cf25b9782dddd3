import type { DecodedRecord } from './received-record.ts';

/** The source of records for a `for await` loop. */
export interface RecordSource {
  /** Called once, before the first record. */
  begin(): Promise<void>;
  /** Returns the next record, synchronously if one is buffered, or undefined at the end. Calls never overlap. */
  next(): DecodedRecord | undefined | Promise<DecodedRecord | undefined>;
  /** Called once, in the async context of the loop, before its body runs for the first time. */
  enter?(): void;
  /** Called when the loop exits or the records end. It makes a pending `begin` or `next` settle. */
  end(): Promise<void>;
}

type Result = IteratorResult<DecodedRecord, unknown>;

const over: Result = { done: true, value: undefined };

/**
 * Iterates over a source. As in an async generator, overlapping calls take effect and settle in call order. A real
 * generator would take several more microtasks for each record, and its `return` could wait forever on an idle topic.
 */
export class RecordIterator implements AsyncIterator<DecodedRecord, unknown> {
  readonly #source: RecordSource;
  readonly #isEndless: boolean;
  readonly #onEnd: () => void;
  #hasBegun = false;
  #ending: Promise<void> | undefined;
  /** Resolves after the latest call. Undefined when no call is pending. */
  #lastCall: Promise<void> | undefined;

  /** @param isEndless - whether the source waits for new records. If so, `return` ends the pending calls of `next` */
  constructor(source: RecordSource, isEndless: boolean, onEnd: () => void) {
    this.#onEnd = onEnd;
    this.#source = source;
    this.#isEndless = isEndless;
  }

  next(): Promise<Result> {
    if (!this.#hasBegun || this.#lastCall !== undefined || this.#ending !== undefined)
      return this.#enqueue(() => this.#advance());
    const found = this.#take();
    if (found === undefined || found instanceof Promise) return this.#enqueue(() => this.#toResult(found));
    return Promise.resolve({ done: false, value: found });
  }

  return(value?: unknown): Promise<Result> {
    // The queued step below reports a failure.
    if (this.#isEndless) this.#end().catch(() => {});
    return this.#enqueue(async () => {
      await this.#end();
      return { done: true, value: await value };
    });
  }

  /** Ends the reading as `return` does. `yield*` and `Readable.from` pass their errors on through this method. */
  async throw(thrown?: unknown): Promise<Result> {
    await this.return();
    throw thrown;
  }

  /** Runs a step after all earlier calls, or synchronously if none is pending. */
  async #enqueue(step: () => Promise<Result>): Promise<Result> {
    const earlier = this.#lastCall;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#lastCall = promise;
    try {
      if (earlier !== undefined) await earlier;
      return await step();
    } finally {
      if (this.#lastCall === promise) this.#lastCall = undefined;
      resolve();
    }
  }

  async #advance(): Promise<Result> {
    if (this.#ending !== undefined) return over;
    if (this.#hasBegun) return await this.#toResult(this.#take());
    this.#hasBegun = true;
    const source = this.#source;
    const first = await this.#toResult(source.begin().then(() => source.next()));
    if (first.done) return first;
    return {
      done: false,
      // This getter runs in the loop's own async context. The first `next` call is too early, because it still shares
      // the context of the code that started the loop.
      get value() {
        source.enter?.();
        return first.value;
      },
    };
  }

  #take(): ReturnType<RecordSource['next']> {
    try {
      return this.#source.next();
    } catch (thrown) {
      return Promise.reject(thrown);
    }
  }

  async #toResult(found: ReturnType<RecordSource['next']>): Promise<Result> {
    let record: DecodedRecord | undefined;
    try {
      record = await found;
    } finally {
      if (record === undefined) await this.#end();
    }
    return record === undefined ? over : { done: false, value: record };
  }

  #end(): Promise<void> {
    this.#ending ??= this.#source.end().finally(this.#onEnd);
    return this.#ending;
  }
}
