import type { Attempt } from '../consumer/attempt.ts';
import type { JobAttempt, QueueWorkOptions, StartedJob } from './queue.ts';

/** Options of `workBatches`. */
export interface WorkBatchesOptions<Data = unknown, Result = unknown>
  extends Pick<QueueWorkOptions, 'prefetch' | 'signal'> {
  /** The largest number of jobs in a batch, up to 2,000. Default 100. */
  readonly maxJobs?: number | undefined;
  /**
   * How long the first job of a batch waits for more, in milliseconds. It does not wait under a rate limit or
   * `streambus.queue.max.active.jobs`. For a job with a key, it counts from `scheduledAt`. Default 0: a batch has what
   * was fetched.
   */
  readonly maxWaitMs?: number | undefined;
  /** The number of calls of the handler that run at the same time. Default 1. */
  readonly concurrency?: number | undefined;
  /** The timeout of one call of the handler, in milliseconds. Exceeding it counts as an exception. Default: none. */
  readonly handlerTimeoutMs?: number | undefined;
  /** As {@link QueueWorkOptions.maxCrashes}, but at least 2: with 1, one job would fail its whole batch. Default 3. */
  readonly maxCrashes?: number | undefined;
  /** Is called for each job whose attempt has failed; see {@link QueueWorkOptions.onError}. */
  readonly onError?: ((error: unknown, job: StartedJob<Data | undefined>) => unknown) | undefined;
  /** Is called for each completed job, with the value of its `setResult`; see {@link QueueWorkOptions.onCompleted}. */
  readonly onCompleted?: ((job: StartedJob<Data>, result: Result | undefined) => unknown) | undefined;
}

/** A job of a batch, with its own `signal` and `saveProgress`. Its outcome takes effect when the handler ends. */
export interface BatchJob<Data = unknown, Result = unknown, Progress = unknown>
  extends StartedJob<Data, Progress>,
    JobAttempt<Progress> {
  /** Sets what a job with `keepMs` keeps if it completes. It is encoded at once. The last call counts. */
  readonly setResult: (result: Result) => void;
  /**
   * Ends this job's attempt as if a handler of `work` had thrown the error, which can be a `NonRetryableError` or a
   * `RetryAfter`. It does not throw, and does not affect the other jobs. The first call counts.
   */
  readonly fail: (error: unknown) => void;
}

/** The context that a handler receives with a batch of jobs. */
export interface JobBatchAttempt {
  /**
   * Aborted when `handlerTimeoutMs` or the deadline of `close` has passed, a job's lease is lost, or all jobs are
   * cancelled. After a lost lease, all jobs of a handler that has read it run again, without using an attempt.
   */
  readonly signal: Attempt['signal'];
}

/**
 * Runs a batch of jobs. When it returns, those without a call of `fail` are done; its value is ignored.
 *
 * An exception fails the attempt of all jobs, except that `RetryAfter` postpones them. If there are several, each is
 * retried, even after a `NonRetryableError` or with `attempts: 1`, and every retry is a batch of its own. An exception
 * that follows a job's cancellation or the loss of its lease uses no attempt of the others. After any other, the jobs
 * of the batch's keys run alone for a while.
 */
export type JobBatchHandler<Data = unknown, Result = unknown, Progress = unknown> = (
  jobs: BatchJob<Data, Result, Progress>[],
  attempt: JobBatchAttempt,
) => unknown;
