import { causeOf, jobOptionsIn, keepsId, type StoredJob } from '@streambus/client/admin';
import { contentOf } from '../records/content.ts';
import type { JobSummary } from '../schemas/queues.ts';

/** @param maxBytes - of the data, the progress and the result */
export function toJobSummary(job: StoredJob, maxBytes: number): JobSummary {
  const isCompleted = job.state === 'completed';
  const output = contentOf(job.output ?? null, maxBytes);
  const error = isCompleted ? undefined : job.error;
  return {
    id: job.id,
    ref: job.ref,
    state: job.state,
    data: contentOf(job.value, maxBytes),
    ...jobOptionsIn(job.headers),
    keepId: keepsId(job.headers),
    maxAttempts: job.maxAttempts ?? null,
    attempts: job.attempts,
    crashes: job.crashes ?? null,
    addedMs: job.addedMs,
    dueMs: job.dueMs ?? null,
    failedMs: job.failedMs ?? null,
    startedMs: job.startedMs ?? null,
    completedMs: job.completedMs ?? null,
    cancelledMs: job.cancelledMs ?? null,
    worker: job.worker ?? null,
    workerProcess: job.workerProcess ?? null,
    error: error === undefined ? null : { name: error.name, message: error.message, cause: causeOf(error) },
    progress: isCompleted ? null : output,
    result: isCompleted ? output : null,
    resultError: isCompleted ? (job.error?.message ?? null) : null,
    hold: job.hold ?? null,
    isHeld: job.isHeld === true,
    isSuperseded: job.isSuperseded === true,
  };
}
