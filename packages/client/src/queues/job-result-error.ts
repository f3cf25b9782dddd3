import { StreamBusError } from '@streambus/runtime';
import type { IfExact } from '../support/lenient-types.ts';
import type { ExactJobStatus, JobStatus } from './queue.ts';

/**
 * - `JOB_FAILED`: the job has failed for good, or was cancelled with `abort`.
 * - `JOB_NOT_FOUND`: the queue has no job with the id. It never existed, was cancelled, or is no longer kept.
 * - `JOB_RESULT_INVALID`: the job has completed, but what its handler returned is not JSON, or is too large. If
 *   only numbers such as `NaN` are the reason, `job.result` has the rest.
 */
export type JobResultErrorCode = 'JOB_FAILED' | 'JOB_NOT_FOUND' | 'JOB_RESULT_INVALID';

/** Says why a job has no result. */
export class JobResultError extends StreamBusError<JobResultErrorCode> {
  static override readonly classId: string = '@streambus/client/JobResultError';
  override readonly name = 'JobResultError';
  /** The job as `queue.result` has read it, if it exists. */
  readonly job: IfExact<JobStatus, ExactJobStatus> | undefined;

  constructor(
    code: JobResultErrorCode,
    message: string,
    options: { readonly cause?: unknown; readonly job?: JobStatus | undefined } = {},
  ) {
    super(code, message, { cause: options.cause, outcome: 'rejected', retriable: false });
    // Only a test double can lack a member.
    this.job = options.job as ExactJobStatus | undefined;
  }
}
