import { jobHeaders } from '@streambus/kafka';
import { backoffMs, type Clock, delay, warnOnce } from '@streambus/runtime';
import type { StoredJob } from '../admin/operations/jobs.ts';
import { isCalledByWork } from '../support/closing/current-work.ts';
import { classifyJob, type ExpectedJob, endOf, noteEnd } from './expected-jobs.ts';
import { lastHeader } from './job-headers.ts';
import { JobResultError } from './job-result-error.ts';
import type { ResultOptions } from './queue.ts';

const pollBounds = { minMs: 20, maxMs: 500 };
const maxGraceMs = 2000;

export interface AwaitedJob {
  readonly queue: string;
  readonly id: string;
  /** This client's latest deferred add of the id. */
  readonly expected: ExpectedJob | undefined;
  read(addId: string | undefined): Promise<StoredJob | undefined>;
}

/** Polls until the job that the caller means has ended. @throws JobResultError `JOB_NOT_FOUND` */
export async function awaitEnd(clock: Clock, awaited: AwaitedJob, options: ResultOptions): Promise<StoredJob> {
  const { signal, addId, waitForJobMs = 0 } = options;
  const { queue, expected } = awaited;
  const mayBePending = waitForJobMs > 0 || expected?.transaction?.isOpen === true;
  // Any other caller may mean the earlier job, as after a rollback.
  const meansLastAdd = waitForJobMs > 0 || isInsideTransaction(expected);
  const relationOf = (job: StoredJob) => (addId === undefined ? expected && classifyJob(job, expected) : 'own');
  let mayBeMissingUntilMs = clock.monotonicMs() + waitForJobMs;
  let last: StoredJob | undefined;
  for (let polls = 1; ; polls++) {
    const job = unlessOlder(await awaited.read(addId), last);
    last = job ?? last;
    const hasEnded = job !== undefined && endOf(job) !== undefined;
    if (hasEnded) noteEnd(job, expected);
    if (job === undefined || (relationOf(job) === 'earlier' && meansLastAdd)) {
      const isLate = clock.monotonicMs() >= mayBeMissingUntilMs;
      await refuseKeptId(awaited, addId, isLate);
      if (isLate) throw notFound(awaited, options, job !== undefined);
    } else if (hasEnded) {
      if (addId === undefined && isInDoubt(job, expected, mayBePending, polls)) warnOfDoubt(queue);
      return job;
    } else if (relationOf(job) !== 'unknown') mayBeMissingUntilMs = clock.monotonicMs() + graceMsOf(job, waitForJobMs);
    await delay(clock, backoffMs(polls, pollBounds), signal);
  }
}

/** Once a job is removed, its id names an earlier failure again. */
function unlessOlder(job: StoredJob | undefined, last: StoredJob | undefined): StoredJob | undefined {
  if (job?.failedMs === undefined || last === undefined) return job;
  return job.addedMs < last.addedMs && job.failedMs <= last.addedMs ? undefined : job;
}

function isInsideTransaction(expected: ExpectedJob | undefined): boolean {
  return expected?.transaction?.isOpen === true && isCalledByWork(expected.transaction.producer);
}

/** An add whose id another job keeps gets no job, unless it has `replace`. Only its own client knows that in advance. */
async function refuseKeptId(
  { queue, id, expected, read }: AwaitedJob,
  addId: string | undefined,
  isLate: boolean,
): Promise<void> {
  if (addId === undefined || addId === id) return;
  if (!(expected?.addId === addId ? !expected.replace : isLate)) return;
  const holder = await read(undefined);
  if (!holder?.isIdKept || holder.addId === addId) return;
  throw new JobResultError(
    'JOB_NOT_FOUND',
    `the add ${addId} has no job in the queue ${queue}, because the job of another add keeps the id ${id} (keepId); for the result of that job, leave out addId`,
  );
}

/** While a relay repeats the rows "A, then B replaces A", B is missing between the two. */
function graceMsOf(job: StoredJob, waitForJobMs: number): number {
  const mayReturn = job.addId !== undefined && lastHeader(job, jobHeaders.replace) === 'true';
  return mayReturn ? Math.min(waitForJobMs, maxGraceMs) : 0;
}

function isInDoubt(job: StoredJob, expected: ExpectedJob | undefined, mayBePending: boolean, polls: number): boolean {
  // The caller expected that the job might not exist yet, and it had already ended.
  if (expected === undefined) return mayBePending && polls === 1 && mayHaveSuccessor(job);
  // The jobs of a transaction exist when it resolves, but those of the outbox only later.
  return classifyJob(job, expected) !== 'own' && (mayBePending || expected.position === undefined);
}

/** No add reuses a position or the id of an outbox row. */
function mayHaveSuccessor(job: StoredJob): boolean {
  return !job.id.startsWith('@') && job.id !== job.addId && !job.isIdKept;
}

function warnOfDoubt(queue: string): void {
  warnOnce(
    `result of the queue ${queue} has reported a job that may be from another add with the same id; to get only the job of one add, pass addId, which outbox.add returns and every add accepts`,
    'SB_AMBIGUOUS_RESULT',
  );
}

function notFound(
  { queue, id }: AwaitedJob,
  { addId, waitForJobMs }: ResultOptions,
  hasEarlier: boolean,
): JobResultError {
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
    `${missing}${ofAdd}; a completed job is kept only if it was added with keepMs, and only for that long, or until a limit on completed jobs evicts it. For a job that is still in the outbox or in a transaction, ${waitForJobMs ? 'raise' : 'set'} waitForJobMs`,
  );
}
