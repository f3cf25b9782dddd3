import { JobResultError } from '@streambus/client';
import type { History } from './history.ts';
import type { Job, Model } from './model.ts';
import { dayMs, type Plan } from './plan.ts';
import type { JobQueue } from './workers.ts';

/** Their polls would otherwise take most of the CPU time. */
const maxCallers = 4;

const hasEnded = ({ state }: Job): boolean => state === 'completed' || state === 'failed' || state === 'cancelled';

/** Calls of `result`, each right after its add. */
export class Callers {
  readonly #model: Model;
  readonly #history: History;
  readonly #pending = new Map<Plan, AbortController>();

  constructor(model: Model, history: History) {
    this.#model = model;
    this.#history = history;
  }

  /** @param queue - without `addId`, the object that has added the job */
  call(queue: JobQueue, plan: Plan, addId?: string): void {
    if (plan.id === undefined || plan.options.keepMs === undefined || this.#pending.size === maxCallers) return;
    const controller = new AbortController();
    const { signal } = controller;
    this.#pending.set(plan, controller);
    this.#history.note(addId === undefined ? 'await by id' : 'await by addId', plan.name);
    const isSubstitute = addId === undefined ? this.#substitutesOf(plan) : () => false;
    void queue
      .result(plan.id, { waitForJobMs: dayMs, signal, ...(addId !== undefined && { addId }) })
      .then(
        (name) => this.#checkResult(plan, name, isSubstitute(name)),
        (thrown: unknown) => signal.aborted || this.#checkError(plan, thrown, isSubstitute),
      )
      .finally(() => this.#pending.delete(plan));
  }

  checkAtRest(): void {
    for (const [{ name }, controller] of this.#pending) {
      const job = this.#model.jobOf(name);
      if (job?.state === 'gone') controller.abort();
      else if (job !== undefined && hasEnded(job) && !job.isReplaced)
        this.#history.violate('result', `the caller of ${name} still waits, although it is ${job.state}`);
    }
  }

  /**
   * Which other jobs may pass for the caller's, if it names only the id. While its add is in the outbox or in a
   * transaction, that is any job because of which the add may be dropped, and any later one.
   */
  #substitutesOf(plan: Plan): (name: unknown) => boolean {
    const model = this.#model;
    const earlier = model.select().filter((job) => job.plan.id === plan.id);
    const isStale = (job: Job) => hasEnded(job) && (job.state === 'cancelled' || !job.plan.options.keepId);
    const retriesOfStale = new Map(earlier.filter(isStale).map((job) => [job, job.retries]));
    return (name) => {
      const [own, other] = [model.jobOf(plan.name), model.jobOf(String(name))];
      if (other === undefined || other.plan.id !== plan.id) return false;
      // `retryFailed` makes an earlier job the latest one again.
      if (retriesOfStale.has(other)) return retriesOfStale.get(other) !== other.retries;
      if (own === undefined || own.admittedAt === 0) return !(plan.options.replace && earlier.includes(other));
      return other.admittedAt > own.admittedAt || (own.state === 'gone' && other.retries > 0);
    };
  }

  #checkResult({ name, way }: Plan, result: string, isSubstitute: boolean): void {
    this.#history.note(`result after ${way}`, name, result);
    if (result !== name && !isSubstitute)
      this.#history.violate('result', `the caller of ${name} (${way}) gets the result of ${result}`);
  }

  #checkError({ name, way, id, options }: Plan, thrown: unknown, isSubstitute: (name: unknown) => boolean): void {
    this.#history.note('no result', name);
    const { state, isReplaced } = this.#model.jobOf(name) ?? { state: 'in the outbox', isReplaced: false };
    // A relay that repeats earlier rows can replace a job before it adds it again.
    const hasNoResult =
      isReplaced || this.#model.jobsOf(name).length > 1 || ['failed', 'cancelled', 'gone'].includes(state);
    const isIdKept =
      !options.replace &&
      String(thrown).includes('(keepId)') &&
      this.#model.jobs.some(({ plan, runs }) => plan.id === id && plan.options.keepId && runs > 0);
    if (!(thrown instanceof JobResultError && (hasNoResult || isIdKept || isSubstitute(thrown.job?.data))))
      this.#history.violate('result', `the caller of ${name} (${way}), which is ${state}, gets ${thrown}`);
  }
}
