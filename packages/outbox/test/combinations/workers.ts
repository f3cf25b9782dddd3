import { type Cluster, JobCancelledError, NonRetryableError, type QueueWithResults } from '@streambus/client';
import { type History, namesOf } from './history.ts';
import type { Job, Model } from './model.ts';
import { attempts, dayMs } from './plan.ts';
import type { World } from './world.ts';

export type JobQueue = QueueWithResults<string, string, string>;

export function queueOf(cluster: Cluster): JobQueue {
  return cluster.queue<string, string, string>('jobs', { attempts, backoff: { initialMs: dayMs, maxMs: dayMs } });
}

interface Worker {
  readonly options: { readonly concurrency?: number; readonly prefetch?: boolean };
  readonly cluster: Cluster;
}

interface Handler {
  readonly worker: Worker;
  readonly signal: AbortSignal;
  finish(): void;
}

/** Longer than a worker keeps a prefetched job, than a timed handler, and than the interval at which `result` polls. */
const quietMs = 700;

/** Real workers, whose handlers check each start against the model. */
export class Workers {
  readonly handlers = new Map<Job, Handler>();
  readonly #workers: Worker[] = [];
  readonly #world: World;
  readonly #model: Model;
  readonly #history: History;
  /** Jobs that must be on their way to another worker, with the job that started before them. */
  readonly #overtaken = new Map<Job, Job>();
  /** The names of the jobs whose last run was cancelled. */
  readonly #endedCancelled = new Set<string>();
  /** The workers that have existed during this step. */
  #recent: Worker[] = [];

  constructor(world: World, model: Model, history: History) {
    this.#world = world;
    this.#model = model;
    this.#history = history;
  }

  get count(): number {
    return this.#workers.length;
  }

  async start(options: Worker['options']): Promise<void> {
    const worker = { options, cluster: this.#world.connect() };
    this.#workers.push(worker);
    this.#recent.push(worker);
    const onCompleted = ({ data }: { readonly data: string }): void => {
      if (this.#endedCancelled.has(data)) this.#history.violate('abort', `onCompleted got the cancelled job ${data}`);
    };
    await queueOf(worker.cluster).work({ ...options, onCompleted, onError() {} }, ({ data }, { signal }) =>
      this.#handle(worker, data, signal),
    ).ready;
  }

  /** Closes the oldest worker, whose handlers finish in time. */
  async stop(): Promise<void> {
    const worker = this.#workers.shift();
    const closed = worker?.cluster.close();
    await this.#world.sleep(50);
    for (const handler of this.handlers.values()) if (handler.worker === worker) handler.finish();
    await closed;
  }

  /** Waits until no handler starts or ends any more, and checks that none should. */
  async checkAtRest(): Promise<void> {
    const history = this.#history;
    for (let seen = -1; seen < history.lines.length; await this.#world.sleep(quietMs)) seen = history.lines.length;
    for (const [job, by] of this.#overtaken) history.violate('order', `${by.plan.name} overtook ${job.plan.name}`);
    const free = this.#workers.reduce((sum, { options }) => sum + (options.concurrency ?? 1), -this.handlers.size);
    const startable = namesOf(this.#model.startable());
    if (free > 0 && startable.length > 0)
      history.violate('progress', `${startable} may start, and ${free} handlers are free`);
    this.checkSignals();
    this.#model.justEnded.clear();
    this.#recent = [...this.#workers];
  }

  checkSignals(): void {
    for (const [{ plan, state }, { signal }] of this.handlers) {
      if (state === 'active' ? signal.aborted : !(signal.reason instanceof JobCancelledError))
        this.#history.violate('abort', `${plan.name} is ${state}, and the reason of its signal is ${signal.reason}`);
    }
  }

  async #handle(worker: Worker, name: string, signal: AbortSignal): Promise<string> {
    const job = this.#model.jobOf(name);
    this.#history.note('start', name);
    if (job?.state !== 'waiting' || !this.#model.hasRoom(job)) {
      this.#history.violate('start', `${name}, which is ${job?.state}, may not start`);
      return name;
    }
    this.#checkOrder(job);
    this.#model.start(job);
    const { promise, resolve } = Promise.withResolvers<void>();
    this.handlers.set(job, { worker, signal, finish: resolve });
    if (job.plan.workMs !== undefined) this.#world.clock.setTimer(job.plan.workMs, resolve);
    await promise;
    return this.#end(job, name);
  }

  #end(job: Job, name: string): string {
    this.handlers.delete(job);
    const outcome = job.runs === 1 ? job.plan.outcome : 'success';
    this.#history.note(job.isReplaced ? 'end of a replaced job' : `end when ${job.state}`, name, outcome);
    if (job.state === 'cancelled') this.#endedCancelled.add(name);
    else this.#endedCancelled.delete(name);
    this.#model.end(job, outcome);
    if (outcome === 'success') return name;
    throw outcome === 'failure' ? new NonRetryableError(name) : new Error(name);
  }

  /** A job that another worker has prefetched is active, and may be overtaken. */
  #checkOrder(job: Job): void {
    const { key, keyConcurrency } = job.plan.options;
    this.#overtaken.delete(job);
    for (const other of this.#model.overtakenBy(job)) {
      if (this.#recent.length === 1 || (keyConcurrency === 1 && other.plan.options.key === key))
        this.#history.violate('order', `${job.plan.name} starts before ${other.plan.name}`);
      else if (this.#recent.every(({ options }) => options.prefetch === false)) this.#overtaken.set(other, job);
    }
  }
}
