import { type Clock, type Deferred, delay, fallbackTo, toError, warnOnce } from '@streambus/runtime';
import { unsupportedJobFeature } from '../admin/operations/queues.ts';
import { type Delivery, DeliveryAttempt } from '../consumer/share/delivery.ts';
import type { Runner } from '../handlers/runner.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { messageOf } from '../support/options/callbacks.ts';
import { encodeOutput } from './job-output.ts';
import type { AddOptions, Job, JobAttempt } from './queue.ts';

/** Each write goes to the disks of the cluster, so values that the handler does not await are combined for this long. */
const minIntervalMs = 100;
/** How long the handler of a cancelled job may continue without a warning. */
const cancellationGraceMs = 30_000;

/** The context of a job's handler. It writes the attempt's progress, one value at a time. */
export class ProgressAttempt extends DeliveryAttempt implements JobAttempt {
  readonly #delivery: Delivery;
  readonly #job: Job;
  readonly #runner: Runner;
  /** The newest value that is not on its way yet. The calls that it has overtaken share its outcome. */
  #next: { output: Buffer; readonly saved: Save } | undefined;
  #last: Save | undefined;
  /** Whether the handler has awaited each value before it saved the next. An interval would then spare no write. */
  #awaitsEach = true;
  #hasReported = false;
  #writing: Promise<void> | undefined;
  #writtenAtMs = Number.NEGATIVE_INFINITY;
  #hasEnded = false;
  #givenSignal: AbortSignal | undefined;
  #hasCancelledItself = false;

  constructor(delivery: Delivery, job: Job, runner: Runner) {
    super(delivery);
    this.#delivery = delivery;
    this.#job = job;
    this.#runner = runner;
    delivery.observer = this;
  }

  get #clock(): Clock {
    return this.#runner.link.ports.clock;
  }

  override get signal(): AbortSignal {
    this.#givenSignal = super.signal;
    return this.#givenSignal;
  }

  /** @returns the job's delivery, if an add by its handler is its next step: one with its id, or with its signal */
  parentOf(queue: string, { id, signal }: AddOptions): Delivery | undefined {
    if (queue !== this.#job.queue || this.#hasCancelledItself) return undefined;
    return id === this.#job.id || (signal !== undefined && signal === this.#givenSignal) ? this.#delivery : undefined;
  }

  /** A handler that cancels its own job and then adds it means to start over. */
  noteCancel(queue: string, id: string): void {
    this.#hasCancelledItself ||= queue === this.#job.queue && id === this.#job.id;
  }

  onCancelled(): void {
    const warnIfRunning = (): void => {
      if (this.#hasEnded || this.#delivery.isSettled || this.#delivery.isLost) return;
      const { id, queue } = this.#job;
      warnOnce(
        `the job ${id} of ${queue} was cancelled ${cancellationGraceMs / 1000} seconds ago, but its handler still runs, and later jobs with its key or id wait for it; pass the handler's signal on, and set handlerTimeoutMs`,
        'SB_CANCELLED_JOB_RUNS',
      );
    };
    if (!this.#hasEnded)
      void delay(this.#clock, cancellationGraceMs, this.#runner.ended).then(warnIfRunning, fallbackTo(undefined));
  }

  /** Handlers destructure it. A getter spares those that do not a closure for each job. */
  get saveProgress(): JobAttempt['saveProgress'] {
    return (progress) => {
      try {
        return this.#save(progress);
      } catch (thrown) {
        return this.#refuse(thrown);
      }
    };
  }

  /** Refuses further progress. @returns a promise, which never rejects, while earlier values are still being written */
  end(): Promise<void> | undefined {
    this.#hasEnded = true;
    // Sets keep a deleted delivery until a full garbage collection (see `Slots`). It must not keep the job too.
    this.#delivery.observer = undefined;
    return this.#writing;
  }

  #save(progress: unknown): Promise<void> {
    const output = encodeOutput('progress', this.#job, progress);
    if (!this.#delivery.from.leader.hasJobFeatures) throw unsupportedJobFeature(this.#job.queue, 'saveProgress');
    if (this.#hasEnded) return this.#refuseLate('its attempt has ended');
    if (this.#delivery.cancellation) return this.#refuseLate('it was cancelled');
    this.#awaitsEach &&= this.#last === undefined || (this.#last.isSettled && this.#last.promise.isAwaited);
    this.#next ??= { output, saved: createSave() };
    this.#last = this.#next.saved;
    this.#next.output = output;
    const { promise } = this.#next.saved;
    this.#writing ??= this.#writeAll();
    return promise;
  }

  /** Reports the first error that the handler ignores. */
  #refuse(thrown: unknown): Promise<void> {
    const { promise, reject } = createSave();
    reject(toError(thrown));
    this.#clock.nextTurn(() => {
      if (promise.isHandled || this.#hasReported) return;
      this.#hasReported = true;
      this.#runner.report(thrown, this.#job);
    });
    return promise;
  }

  #refuseLate(reason: string): Promise<void> {
    const { promise, reject } = createSave();
    reject(this.#notSaved(reason));
    return promise;
  }

  async #writeAll(): Promise<void> {
    for (let next = this.#next; next !== undefined; next = this.#next) {
      const waitMs = this.#writtenAtMs + minIntervalMs - this.#clock.monotonicMs();
      if (waitMs > 0 && !this.#awaitsEach) await delay(this.#clock, Math.ceil(waitMs));
      this.#next = undefined;
      this.#writtenAtMs = this.#clock.monotonicMs();
      const { resolve, reject } = next.saved;
      // The response to this write may be the first that reports the cancellation.
      const confirm = (): void =>
        this.#delivery.cancellation
          ? reject(this.#notSaved('it was cancelled', this.#delivery.cancellation))
          : resolve();
      await this.#delivery
        .saveProgress(next.output)
        .then(confirm, (cause) => reject(this.#notSaved(messageOf(cause), cause)));
    }
    this.#writing = undefined;
  }

  /** @param cause - the error of a write, which the broker may have applied without its response arriving */
  #notSaved(reason: string, cause?: unknown): ClientError {
    const message = `cannot save the progress of the job ${this.#job.id} of ${this.#job.queue}: ${reason}`;
    return new ClientError('CLIENT_ABORTED', message, { cause, outcome: cause === undefined ? 'rejected' : 'unknown' });
  }
}

/** Knows how its caller uses it: `await` calls `then` of a subclass, and so do `catch` and `finally`. */
class ObservedPromise<Value> extends Promise<Value> {
  static override readonly [Symbol.species] = Promise;
  isAwaited = false;
  isHandled = false;

  // biome-ignore lint/suspicious/noThenProperty: it is a promise.
  override then<Fulfilled = Value, Rejected = never>(
    onFulfilled?: ((value: Value) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.isAwaited ||= typeof onFulfilled === 'function';
    this.isHandled = true;
    return super.then(onFulfilled, onRejected);
  }
}

/** The outcome of `saveProgress`. */
interface Save extends Deferred<void> {
  readonly promise: ObservedPromise<void>;
  isSettled: boolean;
}

function createSave(): Save {
  const { promise: outcome, resolve, reject } = Promise.withResolvers<void>();
  const promise = new ObservedPromise<void>((adopt) => adopt(outcome));
  const save = { promise, resolve, reject, isSettled: false };
  const onSettled = (): void => {
    save.isSettled = true;
  };
  // This also keeps a rejection from crashing a worker whose handler does not await its progress.
  Promise.prototype.then.call(promise, onSettled, onSettled);
  return save;
}
