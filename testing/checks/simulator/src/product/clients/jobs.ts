import type { Cluster, Job, Queue } from '@streambus/client';
import type { Connection } from '@streambus/runtime';
import type { JobEntry, JobLedger } from '../model/job-ledger.ts';
import { chance } from '../setup/product-traits.ts';
import type { Program } from './program.ts';

const attempts = 3;
/** Faults end many leases, and the ledger expects no harmless job to fail. */
const maxCrashes = 100;
const maxJobsAtOnce = 5;

function queueOf({ stage }: Program, client: Cluster): Queue {
  const replicationFactor = Math.min(3, stage.sites[0].cluster.members.length);
  const partitions = 1 + ((stage.traits.seed >>> 2) % 2);
  return client.queue('jobs', { attempts, backoff: { initialMs: 200 }, partitions, replicationFactor });
}

/** Adds jobs while faults happen, and cancels some of them. */
export async function addJobs(program: Program, jobs: JobLedger): Promise<void> {
  const { stage, random } = program;
  const queue = queueOf(program, program.client(stage.sites[0]));
  const add = async (): Promise<void> => {
    const delayMs = chance(random, 40) ? random.below(4000) : undefined;
    const failures = chance(random, 30) ? 1 + random.below(attempts) : 0;
    const job = jobs.create(delayMs === undefined ? 0 : stage.wallMs + delayMs, failures);
    program.note(`adds ${job.id}`);
    await queue.add(null, { id: job.id, runAt: job.dueMs || undefined });
    job.isPromised = true;
  };
  for (; !stage.isHealed; await program.think()) {
    const adds = Array.from({ length: 1 + random.below(maxJobsAtOnce) }, add);
    await Promise.all(adds.map((added) => added.catch((thrown: unknown) => program.tolerate(thrown))));
    const job = program.anyOf(jobs.all.slice(-2 * maxJobsAtOnce));
    if (job?.isPromised) await cancel(program, queue, job);
  }
}

async function cancel(program: Program, queue: Queue, job: JobEntry): Promise<void> {
  program.note(`cancels ${job.id}`);
  const result = await queue.cancel(job.id).catch((thrown: unknown) => program.tolerate(thrown).code);
  program.note(`${job.id}: ${result}`);
  // Even `not-found` can follow an attempt that has succeeded without a response.
  if (result !== 'active') job.isPromised = false;
  if (result !== 'cancelled') return;
  job.isCancelled = true;
  program.stage.count('jobs cancelled');
}

/** A worker that is deployed again, or crashes, now and then. It runs until the run ends. */
export async function workOnJobs(program: Program, jobs: JobLedger): Promise<never> {
  const { stage, random } = program;
  for (; ; await program.think()) {
    const worker = new JobWorker(program, jobs);
    do await program.sleep(1000 + random.below(6000));
    while (stage.isHealed && worker.isRunning);
    if (!stage.isHealed && chance(random, 50)) worker.crash();
    await worker.close();
  }
}

class JobWorker {
  isRunning = true;
  readonly #program: Program;
  readonly #jobs: JobLedger;
  readonly #client: Cluster;
  readonly #connections: Connection[] = [];
  readonly #active = new Set<JobEntry>();
  #hasCrashed = false;

  constructor(program: Program, jobs: JobLedger) {
    this.#program = program;
    this.#jobs = jobs;
    const { ports } = program;
    this.#client = program.connect(program.stage.sites[0], {
      ...ports,
      dial: async (address, timeoutMs) => {
        const connection = await ports.dial(address, timeoutMs);
        this.#connections.push(connection);
        if (this.#hasCrashed) connection.destroy();
        return connection;
      },
    });
    program.note('starts a worker');
    void queueOf(program, this.#client)
      .work({ concurrency: 1 + program.random.below(4), maxCrashes, onError() {} }, (job) => this.#handle(job))
      .catch((thrown: unknown) => program.tolerate(thrown))
      .finally(() => {
        this.isRunning = false;
      });
  }

  /** To the brokers, a crash is the end of all connections. */
  crash(): void {
    this.#program.note('crashes');
    this.#program.stage.count('workers crashed');
    this.#hasCrashed = true;
    for (const job of this.#active) job.hasHandlerFailed = true;
    for (const connection of this.#connections) connection.destroy();
  }

  async close(): Promise<void> {
    const timeoutMs = this.#hasCrashed ? 0 : 5000;
    await this.#client.close({ timeoutMs }).catch((thrown: unknown) => this.#program.tolerate(thrown));
  }

  async #handle({ id, attempt }: Job): Promise<void> {
    const program = this.#program;
    const job = this.#hasCrashed ? undefined : this.#jobs.start(id);
    if (job === undefined) return;
    program.note(`runs ${id}, attempt ${attempt}`);
    this.#active.add(job);
    await program.sleep(program.random.below(chance(program.random, 30) ? 1500 : 5));
    this.#active.delete(job);
    if (this.#hasCrashed) return;
    if (attempt > job.failures) job.hasSucceeded = true;
    else {
      job.hasHandlerFailed = true;
      const error = new Error(`attempt ${attempt} of ${id} fails`);
      // The queue stores the stack, whose frames would make a run depend on its trace and directory.
      throw Object.assign(error, { stack: String(error) });
    }
  }
}

/** Checks all jobs once the queue is empty. @returns what is still to come */
export async function auditJobs(program: Program, jobs: JobLedger): Promise<string | undefined> {
  const queue = queueOf(program, program.client(program.stage.sites[0]));
  try {
    const { waiting, active, delayed } = await queue.counts();
    if (waiting + active + delayed > 0) return `${waiting} jobs wait, ${active} are active and ${delayed} delayed`;
    const failedIds = new Set<string>();
    for await (const { id } of queue.failed()) failedIds.add(id);
    jobs.audit(failedIds);
    return undefined;
  } catch (thrown) {
    return program.tolerate(thrown).message;
  }
}
