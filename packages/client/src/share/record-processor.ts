import { delay } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../errors/client-error.ts';
import type { Handler } from '../groups/group-worker.ts';
import { type SendRecord, sendDeadLetter } from '../handlers/dead-letter.ts';
import { NonRetryableError, RetryAfter } from '../handlers/handler-errors.ts';
import { invokeHandler } from '../handlers/invoke-handler.ts';
import { isFinalFailure, retryBackoffMs } from '../handlers/retry-policy.ts';
import { warn } from '../handlers/warn.ts';
import { callSafely, messageOf } from '../options/callbacks.ts';
import { warnOnce } from '../options/warn-once.ts';
import { CallbackTimeouts } from '../reading/callback-timeouts.ts';
import { DecodedRecord, type LimitCodec } from '../reading/received-record.ts';
import type { Subscription } from '../topics/subscription.ts';
import { type Delivery, DeliveryAttempt } from './delivery.ts';
import { type Processor, type ProcessorHost, ShareConsumption } from './share-consumption.ts';
import type { WorkOptions } from './work-options.ts';

export interface RecordProcessorDependencies {
  readonly link: ClusterLink;
  readonly subscription: Subscription;
  readonly options: WorkOptions;
  readonly handler: Handler;
  readonly send: SendRecord;
}

/** The assumed delivery limit if the user may not read the group's settings. */
const defaultMaxDeliveries = 5;

/** Creates the consumer behind `cluster.work`. @throws ClientError `CLIENT_INVALID` for a pattern */
export function consumeRecords(dependencies: RecordProcessorDependencies): ShareConsumption {
  const { link, subscription, options } = dependencies;
  if (subscription.hasPatterns)
    throw new ClientError(
      'CLIENT_INVALID',
      'a topic of work is a pattern; a share group needs the names of its topics',
    );
  return new ShareConsumption({
    link,
    concurrency: options.concurrency,
    worker: {
      groupId: options.group,
      topics: subscription.names,
      start: {
        oldest: ({ beginning: 'always', end: 'never', unset: 'unless-set' } as const)[options.from ?? 'unset'],
        alternative: "set from: 'end'",
      },
      checkCrcs: options.checkCrcs,
      prefetch: options.prefetch,
    },
    createProcessor: (host) => new RecordProcessor(dependencies, host),
  });
}

/** Calls a handler for each record of a share group. Records and errors behave as in `run`. */
class RecordProcessor implements Processor {
  readonly #dependencies: RecordProcessorDependencies;
  readonly #host: ProcessorHost;
  readonly #codecTimeouts: CallbackTimeouts;

  constructor(dependencies: RecordProcessorDependencies, host: ProcessorHost) {
    this.#dependencies = dependencies;
    this.#host = host;
    this.#codecTimeouts = new CallbackTimeouts(dependencies.link.ports.clock);
    host.abandoned.addEventListener('abort', () => this.#codecTimeouts.expire(), { once: true });
  }

  readonly #limitCodec: LimitCodec = (result) =>
    this.#codecTimeouts.limit('the codec', this.#dependencies.link.settings.requestTimeoutMs, result);

  async process(delivery: Delivery): Promise<void> {
    const { topic, partition, offset, timestamp, key, value, headers } = delivery;
    const codecs = this.#dependencies.subscription.topic(topic);
    const record = new DecodedRecord(codecs, partition, offset, timestamp, key, value, headers);
    try {
      await this.#attempt(delivery, record);
      this.#host.worker.finish(delivery, true);
      void delivery.accept();
    } catch (thrown) {
      await this.#handleFailure(delivery, record, thrown);
    }
  }

  async #attempt(delivery: Delivery, record: DecodedRecord): Promise<void> {
    const { link, handler, options } = this.#dependencies;
    const attempt = new DeliveryAttempt(delivery);
    const invocation = { method: 'work', group: options.group, records: [record], attempt: attempt.attempt } as const;
    for (;;) {
      try {
        await record.decode(this.#limitCodec);
        await invokeHandler(link, invocation, () => handler(record, attempt));
        return;
      } catch (thrown) {
        // Releasing a record on its last delivery would archive it although it has not failed, so hold it locally.
        const mustWait = thrown instanceof RetryAfter && this.#isLast(delivery);
        if (!mustWait || !(await this.#sleep(thrown.delayMs)) || delivery.isLost) throw thrown;
      }
    }
  }

  async #handleFailure(delivery: Delivery, record: DecodedRecord, thrown: unknown): Promise<void> {
    const { options } = this.#dependencies;
    const { deliveryCount } = delivery;
    this.#warnOfUnknownLimit();
    const isLast = this.#isLast(delivery);
    const isPostponed = thrown instanceof RetryAfter && !isLast;
    const isFinal = !isPostponed && (isLast || isFinalFailure(options, thrown, deliveryCount));
    if (!isPostponed && !delivery.isLost) this.#report(thrown, record);
    const isMoved = isFinal && (await this.#deadLetter(delivery, record, thrown));
    this.#host.worker.finish(delivery, isMoved);
    if (isMoved) void delivery.accept();
    else if (delivery.isLost) void delivery.release();
    else if (thrown instanceof NonRetryableError && options.deadLetterTopic === undefined) void delivery.reject();
    else if (isLast) {
      this.#report(archivedError(delivery, options.group, thrown), record);
      void delivery.release();
    } else
      void this.#host.worker.retry(delivery, isPostponed ? thrown.delayMs : retryBackoffMs(options, deliveryCount));
  }

  /**
   * Sends a record to the dead-letter topic. In the last delivery it keeps retrying, because the record would not be
   * redelivered. @returns whether it was sent
   */
  async #deadLetter(delivery: Delivery, record: DecodedRecord, cause: unknown): Promise<boolean> {
    const { send, options } = this.#dependencies;
    const { deadLetterTopic, group } = options;
    for (let failures = 1; deadLetterTopic !== undefined && !delivery.isLost; failures++) {
      try {
        await sendDeadLetter(send, deadLetterTopic, { record, group, attempts: delivery.deliveryCount, cause });
        return true;
      } catch (thrown) {
        this.#report(thrown, record);
        if (!this.#isLast(delivery) || !(await this.#sleep(retryBackoffMs(options, failures)))) break;
      }
    }
    return false;
  }

  #warnOfUnknownLimit(): void {
    const { group, deadLetterTopic } = this.#dependencies.options;
    if (deadLetterTopic === undefined || this.#host.worker.reports.maxDeliveries !== undefined) return;
    warnOnce(
      `cannot read share.delivery.count.limit of the group ${group}; if it is below ${defaultMaxDeliveries} and below maxAttempts, failed records are archived without a dead letter; grant DescribeConfigs on the group`,
    );
  }

  #isLast({ deliveryCount }: Delivery): boolean {
    return deliveryCount >= (this.#host.worker.reports.maxDeliveries ?? defaultMaxDeliveries);
  }

  /** @returns false if the worker is closing */
  #sleep(delayMs: number): Promise<boolean> {
    return delay(this.#dependencies.link.ports.clock, delayMs, this.#host.closing).then(
      () => true,
      () => false,
    );
  }

  #report(thrown: unknown, record: DecodedRecord): void {
    const { onError = warn } = this.#dependencies.options;
    this.#host.onError(thrown);
    callSafely('onError', () => onError(thrown, record));
  }
}

function archivedError(
  { topic, partition, offset, deliveryCount }: Delivery,
  group: string,
  cause: unknown,
): ClientError {
  const what = `the record at offset ${offset} of partition ${partition} of ${topic}`;
  const message = `the group ${group} archives ${what} after ${deliveryCount} deliveries (share.delivery.count.limit): ${messageOf(cause)}`;
  return new ClientError('CLIENT_ABORTED', message, { cause });
}
