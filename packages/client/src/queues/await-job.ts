import { backoffMs, type Clock, delay, warnOnce } from '@streambus/runtime';
import type { StoredJob } from '../admin/operations/jobs.ts';
import { classifyJob, type ExpectedJob, endOf, keepsId } from './expected-jobs.ts';
import { JobResultError } from './job-result-error.ts';
import type { ResultOptions } from './queue.ts';

const pollBounds = { minMs: 20, maxMs: 500 };

export interface AwaitedJob {
  readonly queue: string;
  readonly id: string;
  /** This client's latest deferred add of the id. */
  readonly expected: ExpectedJob | undefined;
  read(): Promise<StoredJob | undefined>;
}

/** Polls until the job that the caller means has ended. @throws JobResultError `JOB_NOT_FOUND` */
export async function awaitEnd(clock: Clock, awaited: AwaitedJob, options: ResultOptions): Promise<StoredJob> {
  const { signal, addId, waitForJobMs = 0 } = options;
  const { queue, expected } = awaited;
  let mayBeMissingUntilMs = clock.monotonicMs() + waitForJobMs;
  for (let polls = 1; ; polls++) {
    const job = await awaited.read();
    const hasEnded = job !== undefined && endOf(job) !== undefined;
    if (hasEnded && expected !== undefined) expected.endedRef = job.ref;
    const relation = job && (addId === undefined ? expected && classifyJob(job, expected) : 'own');
    // A caller that does not wait for a job may mean the earlier one, as after a rollback.
    if (job === undefined || (relation === 'earlier' && waitForJobMs > 0)) {
      if (clock.monotonicMs() >= mayBeMissingUntilMs) throw notFound(awaited, addId, job !== undefined);
    } else if (hasEnded) {
      if (addId === undefined && isInDoubt(job, expected, waitForJobMs > 0, polls)) warnOfDoubt(queue);
      return job;
    } else if (relation !== 'unknown') mayBeMissingUntilMs = Number.NEGATIVE_INFINITY;
    await delay(clock, backoffMs(polls, pollBounds), signal);
  }
}

function isInDoubt(job: StoredJob, expected: ExpectedJob | undefined, waitsForJob: boolean, polls: number): boolean {
  // The caller expected that the job might not exist yet, and it had already ended.
  if (expected === undefined) return waitsForJob && polls === 1 && mayHaveSuccessor(job);
  // The jobs of a transaction exist when it resolves, but those of the outbox only later.
  return classifyJob(job, expected) !== 'own' && (waitsForJob || expected.position === undefined);
}

/** No add reuses a position or the id of an outbox row. */
function mayHaveSuccessor(job: StoredJob): boolean {
  return !job.id.startsWith('@') && job.id !== job.addId && !keepsId(job);
}

function warnOfDoubt(queue: string): void {
  warnOnce(
    `result of the queue ${queue} has reported a job that may be from another add with the same id; to get only the job of one add, pass addId, which outbox.add returns`,
    'SB_AMBIGUOUS_RESULT',
  );
}

function notFound({ queue, id }: AwaitedJob, addId: string | undefined, hasEarlier: boolean): JobResultError {
  const missing = `the queue ${queue} has no job ${id}`;
  if (hasEarlier)
    return new JobResultError(
      'JOB_NOT_FOUND',
      `${missing} from this client's last add, only an earlier one; that add was rolled back, or was not committed and relayed within waitForJobMs`,
    );
  const ofAdd =
    addId === undefined
      ? ''
      : ` with the addId ${addId}; an add has no job if its id was taken or has been used again, and a relay up to 0.3.0 sends no addId`;
  return new JobResultError(
    'JOB_NOT_FOUND',
    `${missing}${ofAdd}; a completed job is kept only if it was added with keepMs, and only for that long, or until a limit on completed jobs evicts it. For a job that is still in the outbox or in a transaction, set waitForJobMs`,
  );
}
