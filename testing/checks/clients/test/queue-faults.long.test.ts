/**
 * Jobs with and without results, progress, keys, priorities, holds and transactions on three brokers, while workers are
 * deployed and killed, and brokers are restarted and killed. At full size:
 * TEST_JOBS=100000 TEST_SECONDS=600 TEST_WORKERS=5
 *
 * A failed run keeps its timeline, the events of all handlers and the brokers' data, and prints their directory.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type AddOptions, ClientError, type Cluster, connect, type Queue } from '@streambus/client';
import { type RunningCluster, startCluster } from 'streambus';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runScript, type ScriptProcess } from '../src/index.ts';
import { type JobPlan, queueOptions } from '../src/job-plan.ts';
import { createSeededRandom, type SeededRandom, seedOfThisRun } from '../src/seeded-random.ts';
import { eventsByJob, type SentJob, violationsOf, violationsOfOrder } from './support/job-history.ts';

const jobCount = Number(process.env['TEST_JOBS'] ?? 1000);
const durationMs = Number(process.env['TEST_SECONDS'] ?? 5) * 1000;
const workerCount = Number(process.env['TEST_WORKERS'] ?? 2);
const partitions = Number(process.env['TEST_PARTITIONS'] ?? 1);
const name = 'jobs';
const jobsPerPoison = 20_000;
const tickMs = 50;
const keyCount = Math.ceil(Math.sqrt(jobCount));
const priorities = ['high', 'normal', 'low'] as const;
const keepMs = 86_400_000;
/** A broker or a worker can take long to start on a busy machine. */
const startTimeoutMs = 240_000;
const compileCache = join(tmpdir(), 'streambus-queue-faults-cache');

vi.setConfig({ testTimeout: 300_000 + 3 * durationMs });

/** Worker processes, each of which is replaced when it ends. */
class Workers implements AsyncDisposable {
  readonly all: ScriptProcess[] = [];
  readonly running: ScriptProcess[] = [];
  /** What the workers printed that ended with an error of their own. */
  readonly errors: string[] = [];
  readonly #bootstrap: string;
  readonly #log: (line: string) => void;
  #isStopped = false;

  constructor(bootstrap: string, log: (line: string) => void) {
    this.#bootstrap = bootstrap;
    this.#log = log;
    for (let index = 0; index < workerCount; index++) this.#start(index);
  }

  /** Sends a signal to a worker that has started, and waits for its end. */
  async signal(index: number, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const worker = this.running[index];
    await worker?.until('its start', (lines) => lines.length > 0, startTimeoutMs);
    this.#log(`${signal} to worker ${worker?.pid}`);
    await worker?.kill(signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.running.map((worker) => worker.kill('SIGKILL')));
  }

  #start(index: number): void {
    const worker = runScript(new URL('../src/job-worker.ts', import.meta.url), [this.#bootstrap, name], {
      NODE_COMPILE_CACHE: compileCache,
    });
    this.all.push(worker);
    this.running[index] = worker;
    void worker.ended.then((code) => {
      this.#log(`worker ${worker.pid} has ended with code ${code}; stderr: ${JSON.stringify(worker.stderr)}`);
      if (code !== null && code !== 0) this.errors.push(worker.stderr);
      if (!this.#isStopped) this.#start(index);
    });
  }
}

/** Adds jobs at an even rate, and cancels some of them. */
class Load {
  readonly jobs = new Map<string, SentJob>();
  readonly #cluster: Cluster;
  readonly #queue: Queue<JobPlan>;
  readonly #random: SeededRandom;

  constructor(cluster: Cluster, queue: Queue<JobPlan>, random: SeededRandom) {
    this.#cluster = cluster;
    this.#queue = queue;
    this.#random = random;
  }

  /** @param progress - the share of the jobs that may have been added by now */
  async run(progress: () => number): Promise<void> {
    const sent: Promise<void>[] = [];
    const errors: unknown[] = [];
    const fail = (thrown: unknown): void => void errors.push(thrown);
    while (sent.length < jobCount && errors.length === 0) {
      while (sent.length < Math.min(progress(), 1) * jobCount) sent.push(this.#send(sent.length).catch(fail));
      await sleep(tickMs);
    }
    await Promise.all(sent);
    if (errors.length > 0) throw errors[0];
  }

  async #send(index: number): Promise<void> {
    const random = this.#random;
    const id = `job-${index}`;
    const isPoison = index % jobsPerPoison === Math.min(jobCount, jobsPerPoison) >>> 1;
    const failures = random.below(10) === 0 ? random.between(1, queueOptions.attempts) : 0;
    const plan = { workMs: random.below(200) === 0 ? 500 : random.below(10), failures, isPoison, ...this.#pickSteps() };
    const delayMs = random.below(4) === 0 ? random.below(3000) : 0;
    const cancelAfterMs = !isPoison && random.below(10) === 0 ? random.below(delayMs + 300) : undefined;
    const options = { id, delayMs, ...this.#pickOptions() };
    const isTransactional = !isPoison && random.below(200) === 0;
    const isInOrder = options.keyConcurrency === 1 && delayMs === 0 && !isTransactional;
    const sequence = isInOrder ? `${options.key} ${options.priority}` : undefined;
    const job: SentJob = { plan, dueMs: Date.now() + delayMs, isKept: options.keepMs > 0, sequence };
    this.jobs.set(id, job);
    if (isTransactional) return await this.#addInTransaction(job, options);
    await this.#queue.add(plan, options);
    job.addedMs = Date.now();
    if (cancelAfterMs === undefined) return;
    await sleep(cancelAfterMs);
    const sentMs = Date.now();
    const result = await this.#queue.cancel(id).catch((thrown: unknown) => {
      if (thrown instanceof ClientError && thrown.outcome === 'unknown') return 'unknown';
      throw thrown;
    });
    job.cancel = { result, sentMs, returnedMs: Date.now() };
  }

  #pickSteps(): Pick<JobPlan, 'savesProgress' | 'hold'> {
    const choice = this.#random.below(1000);
    if (choice < 20) return { savesProgress: true, hold: choice === 0 ? 'queue' : 'key' };
    return { savesProgress: choice < 200 };
  }

  #pickOptions() {
    const random = this.#random;
    const key = partitions === 1 && random.below(2) === 0 ? random.below(keyCount) : undefined;
    return {
      keepMs: random.below(2) * keepMs,
      priority: priorities[random.below(priorities.length)],
      key: key === undefined ? undefined : `tenant-${key}`,
      keyConcurrency: key === undefined ? undefined : key % 4 === 0 ? 3 : 1,
    };
  }

  /** The job of an aborted transaction counts as cancelled from the start. */
  async #addInTransaction(job: SentJob, options: AddOptions): Promise<void> {
    const rollback = this.#random.below(4) === 0 ? new Error('rollback') : undefined;
    try {
      await this.#cluster.transaction('checkout', async (tx) => {
        await tx.add(this.#queue, job.plan, options);
        if (rollback !== undefined) throw rollback;
      });
    } catch (thrown) {
      if (thrown !== rollback && !(thrown instanceof ClientError)) throw thrown;
      const isUnknown = rollback === undefined && (thrown as ClientError).outcome === 'unknown';
      job.cancel = { result: isUnknown ? 'unknown' : 'cancelled', sentMs: 0, returnedMs: 0 };
    }
  }
}

/** The faults of one round. */
function faultsOf(cluster: RunningCluster, workers: Workers, random: SeededRandom) {
  return {
    deployment: async () => {
      for (let index = 0; index < workerCount; index++) await workers.signal(index, 'SIGTERM');
    },
    'killed broker': async () => {
      const id = random.between(1, 3);
      // On a busy machine, the broker may be fenced for a while.
      await vi.waitFor(() => cluster.moveLeader(name, 0, id), { timeout: startTimeoutMs, interval: 1000 });
      await cluster.kill(id);
      await cluster.restart(id);
    },
    'killed worker': () => workers.signal(random.below(workerCount), 'SIGKILL'),
    'rolling restart': async () => {
      for (const id of [1, 2, 3]) {
        await cluster.stop(id);
        await cluster.restart(id);
      }
    },
  };
}

/** Creates a directory that is kept if the test fails, with a timeline and the lines of each of `files`. */
function collectEvidence(seed: number) {
  const directory = mkdtempSync(join(tmpdir(), 'streambus-queue-faults-'));
  const timeline: string[] = [];
  const files = new Map<string, () => readonly string[]>([['timeline.log', () => timeline]]);
  onTestFinished(({ task }) => {
    if (task.result?.state !== 'fail') return rmSync(directory, { recursive: true });
    for (const [file, lines] of files) writeFileSync(join(directory, file), lines().join('\n'));
    const last = timeline.slice(-40).join('\n');
    console.error(`${last}\nTEST_SEED=${seed}; the logs and the brokers' data are in ${directory}`);
  });
  return { directory, files, log: (line: string) => void timeline.push(`${Date.now()} ${line}`) };
}

it('loses no job, result or progress, fails no innocent job, and runs none early, out of order or cancelled', async () => {
  const seed = seedOfThisRun();
  const random = createSeededRandom(seed);
  const { directory, log, files } = collectEvidence(seed);
  await using cluster = await startCluster({
    brokers: 3,
    readyTimeoutMs: startTimeoutMs,
    storage: { dir: join(directory, 'data') },
    onLine: (id, line) => log(`broker ${id} ${line}`),
  });
  await using client = connect(cluster.bootstrap, { timeoutMs: 120_000 });
  const queue = client.queue<JobPlan>(name, { partitions, replicationFactor: 3 });
  await queue.counts();
  await using workers = new Workers(cluster.bootstrap, log);
  files.set('handlers.log', () => workers.all.flatMap(({ lines }) => lines));
  await Promise.all(
    workers.running.map((worker) => worker.until('its start', (lines) => lines.length > 0, startTimeoutMs)),
  );

  const load = new Load(client, queue, random);
  files.set('jobs.jsonl', () => [...load.jobs].map((entry) => JSON.stringify(entry)));
  const round = Object.entries(faultsOf(cluster, workers, random));
  const beganMs = Date.now();
  let faults = 0;
  const elapsed = (): number => (Date.now() - beganMs) / durationMs;
  const injectFaults = async (): Promise<void> => {
    for (; faults < round.length || elapsed() < 1; faults++) {
      await sleep(random.below(Math.min(durationMs / 10, 4000)));
      const [kind, inject] = round[faults % round.length] ?? [];
      log(`fault: ${kind}`);
      await inject?.();
    }
  };
  // Even a short run has jobs left for each kind of fault.
  await Promise.all([load.run(() => Math.min(elapsed(), (faults + 1) / round.length)), injectFaults()]);
  // On a busy machine, the faults leave the workers too little time to keep up.
  const drain = { interval: 200, timeout: 120_000 + durationMs };
  await expect.poll(() => queue.counts(), drain).toMatchObject({ waiting: 0, active: 0, delayed: 0 });
  const failed = new Map<string, string>();
  for await (const { id, error } of queue.failed()) failed.set(id, error.message);
  let kept = 0;
  for await (const { id, result, completedAt } of queue.jobs('completed')) {
    const job = load.jobs.get(id);
    expect(job, id).toMatchObject({ isKept: true });
    if (job !== undefined) job.completion = { result, atMs: Number(completedAt) };
    kept++;
  }
  await workers[Symbol.asyncDispose]();

  const events = eventsByJob(workers.all.flatMap(({ lines }) => lines));
  const violations = [...load.jobs].flatMap(([id, job]) =>
    violationsOf(job, events.get(id) ?? [], failed.has(id)).map(
      (what) => `${id} ${what}: ${JSON.stringify([job, events.get(id), failed.get(id)])}`,
    ),
  );
  violations.push(...violationsOfOrder(load.jobs, events));
  files.set('violations.log', () => violations);
  const jobs = [...load.jobs.values()];
  const cancelled = jobs.filter(({ cancel }) => cancel?.result === 'cancelled').length;
  const unknown = jobs.filter(({ cancel }) => cancel?.result === 'unknown').length;
  const delaysMs = [...load.jobs].map(
    ([id, { dueMs }]) => Math.min(...(events.get(id) ?? [{ atMs: dueMs }]).map(({ atMs }) => atMs)) - dueMs,
  );
  const longestWaitMs = delaysMs.reduce((longest, ms) => Math.max(longest, ms), 0);
  const repeated = [...events.values()].filter(
    (all) => all.filter(({ kind }) => kind === 'succeeded').length > 1,
  ).length;
  console.info(
    `TEST_SEED=${seed}: ${jobs.length} jobs, ${faults} faults, ${workers.all.length} worker processes, ${kept} kept, ${failed.size} failed, ${cancelled} cancelled, ${unknown} perhaps cancelled, longest wait ${longestWaitMs} ms, ${repeated} succeeded more than once, ${violations.length} violations`,
  );
  expect(violations.slice(0, 10)).toEqual([]);
  expect(workers.errors).toEqual([]);
  expect(Math.min(failed.size, cancelled, kept)).toBeGreaterThan(0);
});
