import { jobHeaders, jobHolds, jobRef, jobRefHeader } from '@streambus/kafka';
import { upgradeNotice, wantsUpgradeNotices } from '@streambus/runtime';
import { unsupportedJobFeature } from '../admin/operations/queues.ts';
import { DecodedRecord } from '../consumer/read/received-record.ts';
import type { Delivery } from '../consumer/share/delivery.ts';
import type { Runner } from '../handlers/runner.ts';
import type { Processor, ProcessorHost } from '../handlers/share/share-consumption.ts';
import { type Topic, topic } from '../records/topics/topic.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { NonRetryableError, RetryAfter } from '../support/errors/handler-errors.ts';
import { isThenable, messageOf } from '../support/options/callbacks.ts';
import type { JobData } from './job-data.ts';
import { encodeFailure } from './job-failure.ts';
import {
  backoffOf,
  dependsOnRetryScope,
  isKept,
  lastHeader,
  maxAttemptsOf,
  type QueueRetryOptions,
  scheduledMsOf,
  scheduleOf,
} from './job-headers.ts';
import { encodeOutput, salvageResult } from './job-output.ts';
import { ProgressAttempt } from './job-progress.ts';
import { resultNotKept } from './job-status.ts';
import type { ExactQueueWorkOptions, StartedJob, StartedJobHandler } from './queue.ts';

export interface JobProcessorDependencies {
  readonly runner: Runner;
  readonly queue: string;
  readonly data: JobData;
  readonly retry: QueueRetryOptions;
  readonly handler: StartedJobHandler;
  readonly onCompleted: ExactQueueWorkOptions['onCompleted'];
  /** @returns undefined if the broker no longer has the job */
  readProgress(delivery: Delivery, signal: AbortSignal): Promise<{ readonly progress: unknown } | undefined>;
}

/** The delay of a job whose progress cannot be read. */
const unreadableDelayMs = 1000;

type MutableJob = { -readonly [Field in keyof StartedJob]: StartedJob[Field] };

/** The fields of a job that follow from its headers and its timestamp. */
interface HeaderFields
  extends Pick<Delivery, 'headers' | 'timestamp'>,
    Pick<StartedJob, 'maxAttempts' | 'schedule' | 'key'> {
  readonly id: string | undefined;
  readonly scheduledMs: number;
}

/** The result of a job whose handler was not called. */
const notStarted = Symbol('not started');

export function jobIdOf(delivery: Delivery): string {
  return idInHeaders(delivery) ?? jobRef(delivery.partition, delivery.offset);
}

function idInHeaders(delivery: Delivery): string | undefined {
  return lastHeader(delivery, jobHeaders.id) ?? lastHeader(delivery, jobRefHeader);
}

function hasPromises(result: unknown): result is unknown[] {
  return Array.isArray(result) && result.some(isThenable);
}

/** Runs the handler of a queue for each job, and tells the broker its result. */
export class JobProcessor implements Processor {
  readonly #dependencies: JobProcessorDependencies;
  readonly #host: ProcessorHost;
  readonly #topic: Topic;
  readonly #wantsNotices = wantsUpgradeNotices();
  /** Its headers are views, so it keeps one fetch response in memory until the next job. */
  #lastFields: HeaderFields | undefined;

  constructor(dependencies: JobProcessorDependencies, host: ProcessorHost) {
    this.#dependencies = dependencies;
    this.#host = host;
    this.#topic = topic(dependencies.queue);
  }

  async process(delivery: Delivery): Promise<void> {
    const job = this.#toJob(delivery);
    let isDecoded = false;
    let attempt: ProgressAttempt | undefined;
    try {
      // Only a broker without leases delivers such a job.
      const crashError = this.#host.worker.crashErrorOf(delivery);
      if (crashError !== undefined) throw crashError;
      const data = this.#dependencies.data.decode(delivery.value === null ? null : delivery.text());
      job.data = data instanceof Promise ? await data : data;
      isDecoded = true;
      if (delivery.hasProgress && !(await this.#loadProgress(delivery, job))) return;
      attempt = new ProgressAttempt(delivery, job, this.#dependencies.runner);
      const result = await this.#run(delivery, job, attempt);
      if (result === notStarted) {
        this.#host.worker.finish(delivery);
        delivery.handBack();
        return;
      }
      const writing = attempt.end();
      if (writing !== undefined) await writing;
      if (delivery.cancellation) throw delivery.cancellation;
      // The runner has awaited the promises in an array.
      if (result !== undefined && isKept(delivery))
        this.#attachResult(delivery, job, hasPromises(result) ? await Promise.all(result) : result);
      this.#host.worker.finish(delivery);
      this.#complete(delivery, job, result);
    } catch (thrown) {
      // The next attempt gets progress that this one has not awaited.
      const writing = attempt?.end();
      if (writing !== undefined) await writing;
      const isInvalid = !isDecoded && thrown instanceof ClientError && thrown.code === 'CLIENT_SCHEMA';
      this.#fail(delivery, job, thrown, isInvalid);
    }
  }

  #toJob(delivery: Delivery): MutableJob {
    const { queue, runner } = this.#dependencies;
    const { id, maxAttempts, schedule, key, scheduledMs } = this.#readHeaders(delivery);
    return {
      id: id ?? jobRef(delivery.partition, delivery.offset),
      queue,
      data: undefined,
      attempt: delivery.deliveryCount,
      maxAttempts,
      schedule,
      key,
      progress: undefined,
      addedAt: new Date(delivery.timestamp),
      scheduledAt: new Date(scheduledMs),
      startedAt: new Date(runner.link.ports.clock.wallTimeMs()),
    };
  }

  /** Consecutive jobs with equal headers share their array. */
  #readHeaders(delivery: Delivery): HeaderFields {
    const { headers, timestamp } = delivery;
    if (this.#lastFields?.headers === headers && this.#lastFields.timestamp === timestamp) return this.#lastFields;
    const { queue, retry } = this.#dependencies;
    this.#lastFields = {
      headers,
      timestamp,
      id: idInHeaders(delivery),
      maxAttempts: maxAttemptsOf(delivery, retry),
      schedule: scheduleOf(delivery, queue),
      key: lastHeader(delivery, jobHeaders.key),
      scheduledMs: scheduledMsOf(delivery, timestamp),
    };
    return this.#lastFields;
  }

  /** A job never starts without its progress. @returns false if it was handed back instead, which uses no attempt */
  async #loadProgress(delivery: Delivery, job: MutableJob): Promise<boolean> {
    const { runner, readProgress } = this.#dependencies;
    const { worker, closing } = this.#host;
    const stored = await readProgress(delivery, closing).catch((thrown: unknown) => {
      if (!closing.aborted) runner.report(thrown, job);
      return undefined;
    });
    job.progress = stored?.progress;
    if (stored !== undefined) return true;
    worker.finish(delivery);
    delivery.handBack(closing.aborted ? 0 : unreadableDelayMs);
    return false;
  }

  /**
   * Ask directly before the handler. The lock can end while the schema runs, or while another handler blocks the event
   * loop. The job may have been cancelled since.
   */
  #mayStart(delivery: Delivery): boolean {
    return delivery.isLocked && !delivery.cancellation && !this.#host.worker.mustHandBack(delivery);
  }

  /** Resolves with the result of the handler, or with {@link notStarted}. */
  #run(delivery: Delivery, job: StartedJob, attempt: ProgressAttempt): Promise<unknown> {
    const { runner, handler } = this.#dependencies;
    // A span or a timeout must begin together with its handler, so only a plain call can be deferred.
    if (runner.isPlain) return runner.call(job, attempt, () => this.#callOnEmptyStack(delivery, job, attempt));
    if (!this.#mayStart(delivery)) return Promise.resolve(notStarted);
    const { partition, offset, timestamp, key, value, headers } = delivery;
    const recordOf = () => new DecodedRecord(this.#topic, partition, offset, timestamp, key, value, headers);
    return runner.call(job, attempt, () => handler(job, attempt), recordOf);
  }

  /**
   * Calls the handler in a microtask of its own. The stack of its error is stored, and capturing and formatting the
   * worker's frames in it would take a quarter of the CPU time of a retried job.
   */
  #callOnEmptyStack(delivery: Delivery, job: StartedJob, attempt: ProgressAttempt): Promise<unknown> {
    const { handler } = this.#dependencies;
    const startJob = (): unknown => (this.#mayStart(delivery) ? handler(job, attempt) : notStarted);
    return new Promise((resolve, reject) => {
      // V8 would follow `resolve` itself to the functions that await it, and add them as async frames.
      Promise.resolve()
        .then(startJob)
        .then((result) => resolve(result), reject);
    });
  }

  /** The work is done, so a result that cannot be kept must not make the job run again. */
  #attachResult(delivery: Delivery, job: StartedJob, result: unknown): void {
    try {
      delivery.acceptance = { output: encodeOutput('result', job, result) };
    } catch (cause) {
      delivery.acceptance = { failure: encodeFailure(cause), output: salvageResult(result) };
      this.#dependencies.runner.report(resultNotKept(messageOf(cause), { cause }), job);
    }
  }

  #postpone(delivery: Delivery, job: StartedJob, { delayMs, hold }: RetryAfter): void {
    // Without a delay the job would count as never started: it would stay first, and not count toward the rate limit.
    delivery.handBack(Math.max(1, Math.ceil(delayMs)), jobHolds[hold ?? 'none']);
    if (hold !== undefined && !delivery.from.leader.hasJobFeatures)
      this.#dependencies.runner.report(unsupportedJobFeature(job.queue, 'hold of RetryAfter'), job);
  }

  #complete(delivery: Delivery, job: StartedJob, result: unknown): void {
    const { onCompleted, runner } = this.#dependencies;
    if (onCompleted === undefined) delivery.complete();
    else {
      // The confirmation tells whether the job was cancelled. The worker reports an acknowledgement that fails.
      const notify = () => (delivery.cancellation ? undefined : onCompleted(job, result));
      runner.callbacks.call('onCompleted', notify, delivery.accept());
    }
  }

  #fail(delivery: Delivery, job: StartedJob, thrown: unknown, isInvalid: boolean): void {
    const { retry, runner } = this.#dependencies;
    this.#host.worker.finish(delivery);
    // The handler of a lost or cancelled job has probably only obeyed its signal. Any acknowledgement ends the latter.
    if (delivery.isLost || delivery.cancellation) delivery.handBack();
    else if (thrown instanceof RetryAfter) this.#postpone(delivery, job, thrown);
    else {
      if (this.#wantsNotices && dependsOnRetryScope(delivery, retry))
        upgradeNotice(
          `jobs of ${job.queue} are retried with the attempts and backoff of the queue object that added them, not the worker's; set retryScope of cluster.queue to 'workers' for the worker's, or to 'jobs' to keep this`,
          'SB_RETRY_SCOPE',
        );
      const isFinal = isInvalid || thrown instanceof NonRetryableError || job.attempt >= job.maxAttempts;
      delivery.fail(encodeFailure(thrown), isFinal ? undefined : backoffOf(delivery, retry, runner.link.ports.random));
      runner.report(thrown, job);
    }
  }
}
