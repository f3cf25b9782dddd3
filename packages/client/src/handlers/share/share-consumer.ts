import { callSafely, is, onAbort } from '@streambus/runtime';
import { ClusterLink } from '../../cluster/cluster-link.ts';
import { nodePorts } from '../../connection/node-ports.ts';
import type { ClientPorts } from '../../connection/ports.ts';
import { portsRule } from '../../connection/ports.ts';
import type { Delivery } from '../../consumer/share/delivery.ts';
import { ShareError } from '../../consumer/share/share-error.ts';
import {
  readRunOptions,
  readShareOptions,
  readStopOptions,
  type ShareConsumerOptions,
} from '../../consumer/share/share-options.ts';
import type { ShareRecord } from '../../consumer/share/share-record.ts';
import { ShareWorker } from '../../consumer/share/share-worker.ts';
import { checkTopicName } from '../../records/topics/topic.ts';
import { maxTimerMs } from '../../support/max-timer.ts';
import { awaitEach } from '../../support/options/callbacks.ts';
import { checkHandler } from '../../support/options/check-handler.ts';
import { readOptions } from '../../support/options/check-options.ts';
import type { ConnectOptions } from '../../support/options/connect-options.ts';
import type { Signal } from '../../support/options/node-types.ts';
import { parseBrokers } from '../../support/options/parse-brokers.ts';
import { check } from '../../support/options/schemas.ts';
import { warn } from '../../support/options/warn.ts';
import { retryBackoffMs } from '../../support/retry-backoff.ts';

export interface ShareRunOptions {
  /** How many records are processed at the same time. Default 1. */
  readonly concurrency?: number;
  /** Stops the consumer when it is aborted, as {@link ShareConsumer.stop} does. */
  readonly signal?: Signal;
}

/** How long brokers have to confirm the last acknowledgements after the timeout of `stop`. */
const leaveMs = 2000;

/**
 * A worker of a share group (KIP-932): a topic as a work queue. Each record is given to one worker of the group, and is
 * delivered again to any of them unless it is accepted.
 *
 * @deprecated Use `work` of a client, which runs the same worker with typed records and dead letters.
 */
export class ShareConsumer implements AsyncIterable<ShareRecord>, AsyncDisposable {
  readonly #retryDelayMs: number;
  readonly #link: ClusterLink;
  readonly #worker: ShareWorker;
  readonly #due = Promise.withResolvers<void>();
  #isStarted = false;
  #stopped: Promise<void> | undefined;

  /**
   * @param ports - for simulations; default: the clock and the network of this machine
   * @throws ClientError `CLIENT_INVALID` that names every problem
   */
  constructor(options: ShareConsumerOptions, ports?: ClientPorts) {
    const { retryDelayMs = 1000, onError = warn } = readShareOptions(options);
    const { clientId, tls, sasl, requestTimeoutMs } = options as ConnectOptions;
    const client = readOptions({ clientId, tls, sasl, requestTimeoutMs } as ConnectOptions);
    check('ports of ShareConsumer', ports, is.optional(portsRule));
    this.#link = new ClusterLink(parseBrokers(options.brokers), client, ports ?? nodePorts(client.tls));
    this.#retryDelayMs = retryDelayMs;
    this.#worker = new ShareWorker({
      link: this.#link,
      groupId: options.groupId,
      topics: options.topics.map(checkTopicName),
      start: { oldest: options.fromBeginning ? 'always' : 'never', alternative: 'leave out fromBeginning' },
      checkCrcs: options.checkCrcs,
      prefetch: options.prefetch,
      maxCrashes: options.maxCrashes,
      // Deferred, so that the callback cannot interfere with the code that reports.
      onError: (error) => queueMicrotask(() => callSafely('onError', () => onError(error))),
    });
  }

  /**
   * Calls the handler for each record until the consumer is stopped. A record is accepted when the handler has
   * returned, and delivered again when it throws.
   *
   * @throws ShareError `SHARE_ACCESS_DENIED`, `SHARE_UNSUPPORTED`, `SHARE_GROUP_REFUSED`, `SHARE_STOPPED`; RangeError
   * for an invalid option
   */
  async run(handler: (record: ShareRecord) => unknown, options: ShareRunOptions = {}): Promise<void> {
    checkHandler('the handler of run', handler);
    const { concurrency = 1, signal } = readRunOptions(options);
    this.#start();
    const stopListening = onAbort(signal, () => void this.stop());
    await this.#worker.runLoops(concurrency, (record) => this.#process(record, handler));
    stopListening();
    await this.stop();
    if (this.#worker.failure !== undefined) throw this.#worker.failure;
  }

  /**
   * Iterates over the records until the consumer is stopped. A record is accepted when the loop asks for the next one.
   * Leaving the loop stops the consumer, and releases the current record unless it was accepted before.
   *
   * @throws ShareError as {@link run}
   */
  async *[Symbol.asyncIterator](): AsyncGenerator<ShareRecord, void, void> {
    this.#start();
    const loop = Promise.withResolvers<void>();
    this.#worker.track(loop.promise);
    try {
      for (let record = await this.#worker.next(); record !== undefined; record = await this.#worker.next()) {
        if (this.#failIfCrashed(record)) continue;
        let isProcessed = false;
        try {
          yield record;
          isProcessed = true;
        } finally {
          this.#worker.finish(record);
          void (isProcessed ? record.accept() : record.release());
          this.#worker.reports.finished(record);
        }
      }
    } finally {
      loop.resolve();
      await this.stop();
    }
    if (this.#worker.failure !== undefined) throw this.#worker.failure;
  }

  /**
   * Stops taking records, waits for those in progress, and leaves the group. Do not await it inside a handler or the
   * loop, because it waits for them to finish.
   *
   * @param options - `timeoutMs`: records that are still in progress after this time are released, and their `signal`
   * is aborted. Brokers have 2 seconds more to respond. Default: none
   */
  stop(options: { readonly timeoutMs?: number } = {}): Promise<void> {
    const { timeoutMs = Infinity } = readStopOptions(options);
    this.#stopped ??= this.#shutDown();
    if (timeoutMs <= maxTimerMs) {
      const { clock } = this.#link.ports;
      let timer = clock.setTimer(timeoutMs, () => {
        this.#worker.abandon();
        timer = clock.setTimer(leaveMs, () => this.#due.resolve());
      });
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
    this.#worker.start();
  }

  async #process(record: Delivery, handler: (record: ShareRecord) => unknown): Promise<void> {
    const worker = this.#worker;
    if (this.#failIfCrashed(record)) return;
    try {
      await awaitEach(handler(record));
      worker.finish(record);
      record.complete();
      worker.reports.finished(record);
    } catch (thrown) {
      worker.finish(record);
      worker.reports.handlerFailed(record, thrown);
      // Without a backoff, a handler that fails at once would use up all deliveries within a second.
      const delayMs = retryBackoffMs({ retryDelayMs: this.#retryDelayMs }, record.deliveryCount);
      if (!record.isSettled) void worker.retry(record, delayMs);
    }
  }

  #failIfCrashed(record: Delivery): boolean {
    const error = this.#worker.crashErrorOf(record);
    if (error === undefined) return false;
    this.#worker.finish(record);
    void record.reject();
    this.#worker.reports.handlerFailed(record, error);
    return true;
  }

  async #shutDown(): Promise<void> {
    await this.#worker.drain();
    await this.#worker.leave(this.#due.promise);
    this.#link.close();
  }
}
