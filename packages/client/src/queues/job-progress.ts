import { type Clock, type Deferred, defer, delay } from '@streambus/runtime';
import { unsupportedJobFeature } from '../admin/operations/queues.ts';
import { type Delivery, DeliveryAttempt } from '../consumer/share/delivery.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { messageOf } from '../support/options/callbacks.ts';
import { encodeOutput } from './job-output.ts';
import type { Job, JobAttempt } from './queue.ts';

/** Each write goes to the disks of the cluster. */
const minIntervalMs = 100;

/** The context of a job's handler. It writes the attempt's progress, one value at a time. */
export class ProgressAttempt extends DeliveryAttempt implements JobAttempt {
  readonly #delivery: Delivery;
  readonly #job: Job;
  readonly #clock: Clock;
  /** The newest value that is not on its way yet. The calls that it has overtaken share its outcome. */
  #next: { output: Buffer; readonly saved: Deferred<void> } | undefined;
  #writing: Promise<void> | undefined;
  #writtenAtMs = Number.NEGATIVE_INFINITY;
  #hasEnded = false;

  constructor(delivery: Delivery, job: Job, clock: Clock) {
    super(delivery);
    this.#delivery = delivery;
    this.#job = job;
    this.#clock = clock;
  }

  /** Handlers destructure it. A getter spares those that do not a closure for each job. */
  get saveProgress(): JobAttempt['saveProgress'] {
    return (progress) => {
      try {
        return this.#save(progress);
      } catch (thrown) {
        return Promise.reject(thrown);
      }
    };
  }

  /** Refuses further progress. @returns a promise, which never rejects, while earlier values are still being written */
  end(): Promise<void> | undefined {
    this.#hasEnded = true;
    return this.#writing;
  }

  #save(progress: unknown): Promise<void> {
    const output = encodeOutput('progress', this.#job, progress);
    if (!this.#delivery.from.leader.hasJobFeatures) throw unsupportedJobFeature(this.#job.queue, 'saveProgress');
    if (this.#hasEnded) return this.#refuseLate();
    this.#next ??= { output, saved: deferQuietly() };
    this.#next.output = output;
    const { promise } = this.#next.saved;
    this.#writing ??= this.#writeAll();
    return promise;
  }

  #refuseLate(): Promise<void> {
    const { promise, reject } = deferQuietly();
    reject(this.#notSaved('its attempt has ended'));
    return promise;
  }

  async #writeAll(): Promise<void> {
    for (let next = this.#next; next !== undefined; next = this.#next) {
      const waitMs = this.#writtenAtMs + minIntervalMs - this.#clock.monotonicMs();
      if (waitMs > 0) await delay(this.#clock, Math.ceil(waitMs));
      this.#next = undefined;
      this.#writtenAtMs = this.#clock.monotonicMs();
      const { resolve, reject } = next.saved;
      await this.#delivery
        .saveProgress(next.output)
        .then(resolve, (cause) => reject(this.#notSaved(messageOf(cause), cause)));
    }
    this.#writing = undefined;
  }

  /** @param cause - the error of a write, which the broker may have applied without its response arriving */
  #notSaved(reason: string, cause?: unknown): ClientError {
    const message = `cannot save the progress of the job ${this.#job.id} of ${this.#job.queue}: ${reason}`;
    return new ClientError('CLIENT_ABORTED', message, { cause, outcome: cause === undefined ? 'rejected' : 'unknown' });
  }
}

/** The end of a lease must not crash a worker whose handler does not await its progress. */
function deferQuietly(): Deferred<void> {
  const deferred = defer<void>();
  deferred.promise.catch(() => {});
  return deferred;
}
