import type { Clock } from '@streambus/runtime';
import type { StoredJob } from '../admin/operations/jobs.ts';
import type { TransactionScope } from '../producer/transactions/transactional-jobs.ts';

/** An add whose job does not exist yet, and never will after a rollback, or if its id is taken by then. */
export interface DeferredAdd {
  /** Names the job of a row in the outbox. */
  readonly addId?: string | undefined;
  /** Names the job of a transaction, as in `@0-42`. */
  readonly position?: string | undefined;
  readonly transaction?: TransactionScope | undefined;
  readonly replace?: boolean | undefined;
}

export interface ExpectedJob extends DeferredAdd {
  /** Unix time in milliseconds. */
  readonly sinceMs: number;
  /** The ref of a job that had ended before the add took effect. Unlike a time, it needs no synchronized clocks. */
  earlierRef: string | undefined;
  /** The ref of the last job that this client has seen ended. */
  endedRef: string | undefined;
}

/** Beyond this number, `result` treats the oldest adds like those of another client. */
const maxExpected = 1000;

/** The latest deferred add of each id in one queue, so that `result` does not take an earlier job for its job. */
export class ExpectedJobs {
  readonly #clock: Clock;
  readonly #byId = new Map<string, ExpectedJob>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get(id: string): ExpectedJob | undefined {
    return this.#byId.get(id);
  }

  expect(id: string, { addId, position, transaction, replace }: DeferredAdd): void {
    const endedRef = this.#byId.get(id)?.endedRef;
    this.forget(id);
    const sinceMs = this.#clock.wallTimeMs();
    const [oldest = id] = this.#byId
      .set(id, { addId, position, transaction, replace, sinceMs, earlierRef: endedRef, endedRef })
      .keys();
    if (this.#byId.size > maxExpected) this.forget(oldest);
  }

  forget(id: string): void {
    this.#byId.delete(id);
  }
}

/**
 * How the job that has an id relates to a deferred add:
 *
 * - `own`: it is that add's job, or has ended and keeps the id, so that the add is dropped.
 * - `earlier`: it had ended before the add, or the add replaces it.
 * - `unknown`: it may have absorbed the add as a duplicate, be a later job, or come from a relay that sends no add ids.
 */
export function classifyJob(job: StoredJob, expected: ExpectedJob): 'own' | 'earlier' | 'unknown' {
  const { addId, position, replace, sinceMs, earlierRef } = expected;
  if (position === undefined ? job.addId === addId : job.ref.startsWith(`${position}-`)) return 'own';
  if (!replace && job.isIdKept) return 'own';
  const timeMs = replace ? job.addedMs : (endOf(job) ?? Number.POSITIVE_INFINITY);
  return job.ref === earlierRef || timeMs <= sinceMs ? 'earlier' : 'unknown';
}

/** Remembers a job that has ended. While the transaction of an add is open, that is an earlier one. */
export function noteEnd(job: StoredJob, expected: ExpectedJob | undefined): void {
  if (expected === undefined) return;
  expected.endedRef = job.ref;
  if (expected.transaction?.isOpen) expected.earlierRef = job.ref;
}

export function endOf(job: StoredJob): number | undefined {
  return job.completedMs ?? job.failedMs;
}
