import { type Outcome, type Plan, priorities } from './plan.ts';

export const states = ['waiting', 'active', 'delayed', 'failed', 'completed', 'cancelled'] as const;
export type State = (typeof states)[number];

export interface Job {
  readonly plan: Plan;
  state: State | 'uncommitted' | 'gone';
  /** When it became a job, in a count of such events. Zero if it never did. */
  admittedAt: number;
  runs: number;
  /** How often `retryFailed` has taken it. */
  retries: number;
  /** A cancelled job can still have a handler. */
  isRunning: boolean;
  isReplaced: boolean;
  isSuperseded: boolean;
}

const isUnfinished = ({ state }: Job): boolean => state === 'waiting' || state === 'active' || state === 'delayed';
const rankOf = ({ plan }: Job): number => priorities.indexOf(plan.options.priority ?? 'normal');
const isKept = ({ plan }: Job): boolean => plan.options.keepMs !== undefined;

/** The rules of docs/reference/job-queues.md, over an array. It shares no code with the product, and has no clock. */
export class Model {
  /** In the order in which they were stored. */
  readonly jobs: Job[] = [];
  /** The jobs whose handlers have ended in this step. The broker may not know that yet. */
  readonly justEnded = new Set<Job>();
  isPaused = false;
  #admissions = 0;

  select(state?: State, key?: string): Job[] {
    return this.jobs
      .filter((job) =>
        state === undefined ? job.state !== 'gone' && job.state !== 'uncommitted' : job.state === state,
      )
      .filter(({ plan }) => key === undefined || plan.options.key === key);
  }

  /** The jobs that an add has created. A relay that repeats a row can cause several. */
  jobsOf(name: string): Job[] {
    return this.jobs.filter(({ plan, admittedAt }) => plan.name === name && admittedAt > 0);
  }

  /** The current job of an add, or else its record, which is uncommitted or was dropped. */
  jobOf(name: string): Job | undefined {
    const all = this.jobsOf(name);
    return (
      all.findLast((job) => isUnfinished(job) && !job.isReplaced) ??
      all.at(-1) ??
      this.jobs.find(({ plan }) => plan.name === name)
    );
  }

  store(plan: Plan): Job {
    const flags = { isRunning: false, isReplaced: false, isSuperseded: false };
    const job: Job = { plan, state: 'uncommitted', admittedAt: 0, runs: 0, retries: 0, ...flags };
    this.jobs.push(job);
    return job;
  }

  /** @returns whether the job was added */
  admit(job: Job): boolean {
    const { id, addId, options } = job.plan;
    const others = this.#withId(id).filter(({ isReplaced }) => !isReplaced);
    const stored = others.findLast(({ plan }) => addId !== undefined && plan.addId === addId);
    // A repeat of "A, then B replaces A" must end with B again, even if B has failed meanwhile.
    const replacesAgain = options.replace && others.some((other) => other !== stored && isUnfinished(other));
    const isRepeat = stored !== undefined && !replacesAgain;
    const keepsId = (other: Job) => other.plan.options.keepId && other.state !== 'cancelled' && !other.isSuperseded;
    if (isRepeat || (!options.replace && others.some((other) => isUnfinished(other) || keepsId(other)))) {
      job.state = 'gone';
      return false;
    }
    for (const other of others) this.#displace(other);
    job.state = options.runAt === undefined ? 'waiting' : 'delayed';
    job.admittedAt = ++this.#admissions;
    return true;
  }

  /** The jobs that may start now, apart from priorities between keys. */
  startable(): Job[] {
    return this.select('waiting').filter((job) => this.hasRoom(job) && this.#aheadInKey(job).length === 0);
  }

  /** Whether a job may run beside the running ones. */
  hasRoom(job: Job, running = this.#running): boolean {
    const { key, keyConcurrency = 1 } = job.plan.options;
    if (this.isPaused || isBlocked(job, running)) return false;
    if (key === undefined) return true;
    if (keyConcurrency === 1 && this.select('delayed', key).some(({ runs }) => runs > 0)) return false;
    return running.filter(({ plan }) => plan.options.key === key).length < keyConcurrency;
  }

  /** The jobs that had to start before this one, whichever acknowledgements of this step the broker had. */
  overtakenBy(job: Job): Job[] {
    const running = [...this.#running, ...this.justEnded];
    const higher = this.startable().filter((other) => rankOf(other) < rankOf(job) && this.hasRoom(other, running));
    return [...new Set([...higher, ...this.#aheadInKey(job, running)])];
  }

  start(job: Job): void {
    job.state = 'active';
    job.isRunning = true;
    job.runs++;
  }

  end(job: Job, outcome: Outcome): void {
    job.isRunning = false;
    this.justEnded.add(job);
    if (job.state !== 'active') {
      if (job.isReplaced || !isKept(job)) job.state = 'gone';
      return;
    }
    if (outcome === 'success' || (outcome === 'failure' && !job.isReplaced)) this.#supersedeFailures(job);
    const hasSuccessor = this.#withId(job.plan.id).some((other) => other !== job && other.state !== 'failed');
    if (outcome === 'success' && job.plan.options.keepId && !hasSuccessor) job.isReplaced = false;
    const next = { success: isKept(job) ? 'completed' : 'gone', backoff: 'delayed', failure: 'failed' } as const;
    job.state = job.isReplaced ? 'gone' : next[outcome];
  }

  get(id: string): Job | undefined {
    const all = this.#withId(id).filter(({ isSuperseded }) => !isSuperseded);
    const current = all.find((job) => job.state !== 'failed' && !job.isReplaced);
    return current ?? all.find(({ isReplaced }) => isReplaced) ?? all[0];
  }

  cancel(id: string): 'cancelled' | 'active' | 'not-found' {
    const found = this.#withId(id).filter((job) => job.isRunning || isUnfinished(job));
    for (const job of found) if (!job.isRunning) job.state = 'gone';
    if (found.length === 0) return 'not-found';
    return found.some(({ isRunning }) => isRunning) ? 'active' : 'cancelled';
  }

  /** Cancels the unfinished jobs that match. @returns their number */
  abort(matches: (plan: Plan) => boolean): number {
    const found = this.jobs.filter((job) => isUnfinished(job) && matches(job.plan));
    for (const job of found) {
      job.state = job.isRunning || isKept(job) ? 'cancelled' : 'gone';
      this.#supersedeFailures(job);
    }
    return found.length;
  }

  retryFailed(): number {
    const retried = this.select('failed').filter(
      ({ plan, isSuperseded }) =>
        !isSuperseded && !this.#withId(plan.id).some((job) => job.isRunning || isUnfinished(job)),
    );
    for (const job of retried) {
      for (const other of this.#withId(job.plan.id)) this.#displace(other);
      job.state = 'waiting';
      job.retries++;
    }
    return retried.length;
  }

  get #running(): Job[] {
    return this.jobs.filter(({ isRunning }) => isRunning);
  }

  #withId(id: string | undefined): Job[] {
    return id === undefined ? [] : this.select().filter(({ plan }) => plan.id === id);
  }

  #supersedeFailures(job: Job): void {
    for (const other of this.#withId(job.plan.id))
      if (other.state === 'failed' && other.admittedAt < job.admittedAt) other.isSuperseded = true;
  }

  /** Another job takes the id of this one. */
  #displace(job: Job): void {
    if (job.isRunning) job.isReplaced = true;
    else if (job.state !== 'failed') job.state = 'gone';
  }

  /** Above a `keyConcurrency` of 1, jobs pass a replacement that waits for its predecessor. */
  #aheadInKey(job: Job, running = this.#running): Job[] {
    const { key, keyConcurrency } = job.plan.options;
    if (key === undefined) return [];
    const line = this.select('waiting', key).sort((one, other) => rankOf(one) - rankOf(other));
    return line.slice(0, line.indexOf(job)).filter((other) => keyConcurrency === 1 || !isBlocked(other, running));
  }
}

function isBlocked({ plan: { id } }: Job, running: readonly Job[]): boolean {
  return id !== undefined && running.some(({ plan }) => plan.id === id);
}
