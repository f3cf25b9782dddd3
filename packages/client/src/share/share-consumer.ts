import { backoffMs, type Clock, type Deferred, defer } from '@streambus/runtime';
import { ClusterLink } from '../cluster/cluster-link.ts';
import { nodePorts } from '../connection/node-ports.ts';
import type { ClientPorts } from '../connection/ports.ts';
import { readOptions } from '../options/check-options.ts';
import type { ConnectOptions } from '../options/connect-options.ts';
import { parseBrokers } from '../options/parse-brokers.ts';
import type { Delivery } from './delivery.ts';
import { ErrorReports } from './error-reports.ts';
import { GroupReader } from './group-reader.ts';
import type { Signal } from './node-types.ts';
import { RecordStore } from './record-store.ts';
import { ShareError } from './share-error.ts';
import { checkShareOptions, type ShareConsumerOptions } from './share-options.ts';
import type { ShareRecord } from './share-record.ts';
import { UnconfirmedWork } from './unconfirmed-work.ts';

/** Options of {@link ShareConsumer.run}. */
export interface ShareRunOptions {
  /** How many records are processed at the same time. Default 1. */
  readonly concurrency?: number;
  /** Stops the consumer when it is aborted, as {@link ShareConsumer.stop} does. */
  readonly signal?: Signal;
}

const maxRetryDelayMs = 5 * 60_000;

/**
 * A worker of a share group (KIP-932): a topic as a work queue. Each record is given to one worker of the group, and is
 * delivered again to any of them unless it is accepted.
 *
 * ```ts
 * const mails = new ShareConsumer({ brokers: ['localhost:9092'], groupId: 'mailers', topics: ['mails'], fromBeginning: true });
 * await mails.run(async (mail) => {
 *   await send(mail.json()); // If this throws, the mail is delivered again.
 * }, { concurrency: 10 });
 * ```
 *
 * Or one record after the other: each is accepted when the loop asks for the next one.
 *
 * ```ts
 * for await (const mail of mails) await send(mail.json());
 * ```
 *
 * A record is locked for its worker as long as that processes it.
 */
export class ShareConsumer implements AsyncIterable<ShareRecord>, AsyncDisposable {
  readonly #retryDelayMs: number;
  readonly #clock: Clock;
  readonly #store: RecordStore;
  readonly #reports: ErrorReports;
  readonly #reader: GroupReader;
  /** Aborted when no further record is processed. */
  readonly #stopping = new AbortController();
  readonly #workers = new Set<Promise<void>>();
  /** The records in progress. A promise for whether one was processed is created only when a caller waits for it. */
  readonly #inProgress = new Map<Delivery, Deferred<boolean> | undefined>();
  readonly #unconfirmed = new UnconfirmedWork();
  /** Resolved when records in progress are no longer waited for. */
  readonly #stopTimedOut = defer<void>();
  #isStarted = false;
  #failure: Error | undefined;
  #stopped: Promise<void> | undefined;

  /**
   * @param ports - for simulations; default: the clock and the network of this machine
   * @throws ClientError `CLIENT_INVALID` that names every problem
   */
  constructor(options: ShareConsumerOptions, ports?: ClientPorts) {
    checkShareOptions(options);
    const { retryDelayMs = 1000, onError = warn } = options;
    const { clientId, tls, sasl, requestTimeoutMs } = options as ConnectOptions;
    const client = readOptions({ clientId, tls, sasl, requestTimeoutMs } as ConnectOptions);
    const own = ports ?? nodePorts(client.tls);
    this.#clock = own.clock;
    this.#store = new RecordStore(own.clock);
    this.#retryDelayMs = retryDelayMs;
    // An error thrown by the callback is uncaught, and must not stop the work on other records.
    this.#reports = new ErrorReports(this.#clock, (error) => queueMicrotask(() => onError(error)));
    this.#reader = new GroupReader({
      cluster: new ClusterLink(parseBrokers(options.brokers), client, own),
      groupId: options.groupId,
      topics: options.topics,
      fromBeginning: options.fromBeginning ?? false,
      checkCrcs: options.checkCrcs,
      store: this.#store,
      reports: this.#reports,
      onLost: (records, error) => this.#lose(records, error),
      onUnacknowledged: (record, error) => {
        this.#unconfirmed.add(record, Promise.resolve(true));
        this.#reports.notAcknowledged(record, error);
      },
      onFatal: (error) => this.#fail(error),
    });
  }

  /**
   * Calls the handler for each record until the consumer is stopped. A record is accepted when the handler has
   * returned, and delivered again when it throws.
   *
   * @throws ShareError `SHARE_ACCESS_DENIED`, `SHARE_UNSUPPORTED`, `SHARE_GROUP_REFUSED`, `SHARE_STOPPED`; RangeError
   * for an invalid concurrency
   */
  async run(handler: (record: ShareRecord) => unknown, options: ShareRunOptions = {}): Promise<void> {
    const { concurrency = 1, signal } = options;
    if (!Number.isInteger(concurrency) || concurrency < 1)
      throw new RangeError(`concurrency is ${concurrency}; allowed: an integer of 1 or more`);
    this.#start();
    const stop = (): void => void this.stop();
    signal?.addEventListener('abort', stop, { once: true });
    if (signal?.aborted) stop();
    for (let left = concurrency; left > 0; left--) this.#workers.add(this.#work(handler));
    await Promise.all(this.#workers);
    signal?.removeEventListener('abort', stop);
    await this.stop();
    if (this.#failure !== undefined) throw this.#failure;
  }

  /**
   * Iterates over the records until the consumer is stopped. A record is accepted when the loop asks for the next one.
   * Leaving the loop stops the consumer, and releases the current record unless it was accepted before.
   *
   * @throws ShareError as {@link run}
   */
  async *[Symbol.asyncIterator](): AsyncGenerator<ShareRecord, void, void> {
    this.#start();
    const loop = defer<void>();
    this.#workers.add(loop.promise);
    try {
      for (let record = await this.#nextDelivery(); record !== undefined; record = await this.#nextDelivery()) {
        let isProcessed = false;
        try {
          yield record;
          isProcessed = true;
        } finally {
          this.#finish(record, isProcessed);
          if (!record.isSettled) void (isProcessed ? record.accept() : record.release());
          this.#reports.finished(record);
        }
      }
    } finally {
      loop.resolve();
      await this.stop();
    }
    if (this.#failure !== undefined) throw this.#failure;
  }

  /**
   * Stops taking records, waits for those in progress, and leaves the group. Do not await it inside a handler or the
   * loop, because it waits for them to finish.
   *
   * @param options - `timeoutMs`: records that are still in progress after this time are released, and their `signal`
   * is aborted. Default: none
   */
  stop(options: { readonly timeoutMs?: number } = {}): Promise<void> {
    this.#stopped ??= this.#shutDown();
    if (options.timeoutMs !== undefined) {
      const timer = this.#clock.setTimer(options.timeoutMs, () => this.#stopTimedOut.resolve());
      void this.#stopped.finally(() => timer.cancel());
    }
    return this.#stopped;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #start(): void {
    if (this.#isStarted || this.#stopped !== undefined) {
      const why = this.#stopped === undefined ? 'is in use already' : 'was stopped';
      throw new ShareError('SHARE_STOPPED', `the consumer ${why}; create another one`);
    }
    this.#isStarted = true;
    void this.#reader.run();
  }

  async #nextDelivery(): Promise<Delivery | undefined> {
    for (;;) {
      const taken = this.#store.take();
      this.#reader.poke();
      const record = await taken;
      if (record === undefined) return undefined;
      if (await this.#unconfirmed.take(record)) {
        this.#store.finish(record);
        void record.accept();
      } else {
        this.#inProgress.set(record, undefined);
        return record;
      }
    }
  }

  #finish(record: Delivery, isProcessed: boolean): void {
    this.#store.finish(record);
    this.#inProgress.get(record)?.resolve(isProcessed);
    this.#inProgress.delete(record);
  }

  /** Handles records that lost their locks while in progress. */
  #lose(records: readonly Delivery[], error: ShareError): void {
    for (const record of records) {
      if (this.#inProgress.has(record)) {
        const finished = defer<boolean>();
        this.#inProgress.set(record, finished);
        this.#unconfirmed.add(record, finished.promise);
      }
      record.lose(error);
    }
  }

  async #work(handler: (record: ShareRecord) => unknown): Promise<void> {
    for (let record = await this.#nextDelivery(); record !== undefined; record = await this.#nextDelivery()) {
      try {
        await handler(record);
        this.#finish(record, true);
        if (!record.isSettled) void record.accept();
        this.#reports.finished(record);
      } catch (thrown) {
        this.#finish(record, false);
        this.#reports.handlerFailed(record, thrown);
        if (!record.isSettled) void this.#retry(record);
      }
    }
  }

  /**
   * Releases the record after a backoff. Otherwise a handler that fails at once would use up all deliveries within a
   * second.
   */
  async #retry(record: Delivery): Promise<void> {
    const release = this.#store.postpone();
    const bounds = { minMs: this.#retryDelayMs, maxMs: maxRetryDelayMs };
    const delayMs = this.#retryDelayMs > 0 ? backoffMs(record.deliveryCount, bounds) : 0;
    await record.retryLater({ delayMs }).catch(() => {});
    release();
    // Fetching was paused while too many records waited.
    this.#reader.poke();
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    this.#store.close();
  }

  async #shutDown(): Promise<void> {
    this.#stopping.abort();
    this.#store.close();
    await Promise.race([Promise.all(this.#workers), this.#stopTimedOut.promise]);
    const error = new ShareError('SHARE_STOPPED', 'the consumer was stopped');
    for (const record of this.#inProgress.keys()) record.lose(error);
    await this.#reader.end();
  }
}

function warn(error: ShareError): void {
  process.emitWarning(error);
}
