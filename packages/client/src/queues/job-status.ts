import { jobHeaders, jobPriorities } from '@streambus/kafka';
import type { StoredJob } from '../admin/operations/jobs.ts';
import { parseLeniently } from './job-data.ts';
import { lastHeader, maxAttemptsOf, type QueueRetryOptions, scheduleOf, timesOf } from './job-headers.ts';
import { JobResultError } from './job-result-error.ts';
import type { ExactJobStatus } from './queue.ts';

/** Converts a job of the broker to the application's form. */
export function statusOf(stored: StoredJob, queue: string, retry: QueueRetryOptions): ExactJobStatus {
  const { id, state, attempts, addedMs, dueMs, startedMs, completedMs, crashes, worker, workerProcess, hold } = stored;
  const priority = lastHeader(stored, jobHeaders.priority);
  const output = parseLeniently(stored.output ?? null);
  const job = {
    id,
    state,
    data: parseLeniently(stored.value),
    failedAttempts: attempts,
    maxAttempts: maxAttemptsOf(stored, retry),
    ...(stored.addId !== undefined && { addId: stored.addId }),
    crashes,
    startedAt: startedMs === undefined ? undefined : new Date(startedMs),
    ...timesOf(stored, addedMs),
    runAt: state === 'delayed' && dueMs !== undefined ? new Date(dueMs) : undefined,
    schedule: scheduleOf(stored, queue),
    key: lastHeader(stored, jobHeaders.key),
    priority: jobPriorities.find((each) => each === priority && each !== 'normal'),
    worker: workerProcess === undefined ? worker : `${worker} (${workerProcess})`,
  };
  if (completedMs !== undefined)
    return {
      ...job,
      error: undefined,
      completedAt: new Date(completedMs),
      result: output,
      resultError: stored.error?.message,
    };
  return {
    ...job,
    error: stored.error && { ...stored.error, stack: stored.error.stack || undefined },
    progress: output,
    ...(stored.cancelledMs !== undefined && { cancelledAt: new Date(stored.cancelledMs) }),
    hold,
  };
}

/** Returns the result of a job that has ended. @throws JobResultError if it has none */
export function resultOf(job: ExactJobStatus, id: string, queue: string): unknown {
  if (job.cancelledAt !== undefined)
    throw new JobResultError('JOB_FAILED', `the job ${id} of ${queue} was cancelled`, { job });
  if (job.state === 'failed')
    throw new JobResultError('JOB_FAILED', `the job ${id} of ${queue} has failed: ${job.error?.message}`, { job });
  if (job.resultError !== undefined) throw resultNotKept(job.resultError, { job });
  return job.result;
}

export function resultNotKept(
  reason: string,
  options: ConstructorParameters<typeof JobResultError>[2],
): JobResultError {
  return new JobResultError('JOB_RESULT_INVALID', `the job has completed without a result: ${reason}`, options);
}
