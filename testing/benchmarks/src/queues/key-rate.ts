import { setTimeout as sleep } from 'node:timers/promises';
import type { Queue } from '@streambus/client';
import { makeTemporaryDirectory, startMeasuredBroker } from '@streambus-testing/harness';
import { startTracedBroker } from '@streambus-testing/harness/turns';
import { connect } from '../clients/streambus-package.ts';
import { Latencies, type LatencySummary } from '../statistics.ts';
import type { JobData } from './contender.ts';
import { fill } from './full-queue.ts';
import { padding, startMeter } from './measure.ts';

export interface KeyRatePlan {
  /** The number of keys that get to their limit. */
  readonly keys: number;
  /** The number of jobs that then wait in each. */
  readonly backlog: number;
  readonly concurrency: number;
  readonly samples: number;
}

export interface KeyRateFigures {
  /** The broker's CPU time to add the jobs, and to run the first one of each key. */
  readonly cpuSeconds: number;
  /** From `add` to the handler, for jobs of other keys. */
  readonly otherKeys: LatencySummary;
  /** The longest turn of more than 10 ms, or 0: while jobs are added, and from then on. */
  readonly longTurnsMs: readonly [number, number];
}

const eachKey = { eachKey: true };
const hourMs = 3_600_000;
const mebibyte = 1024 * 1024;

/** A queue whose keys may start one job an hour. */
class LimitedQueue {
  readonly #queue: Queue<JobData>;
  readonly #plan: KeyRatePlan;
  #started = 0;
  #awaited = { count: 0, resolve() {} };

  constructor(queue: Queue<JobData>, plan: KeyRatePlan) {
    this.#queue = queue;
    this.#plan = plan;
  }

  async fill(): Promise<void> {
    const { keys, backlog } = this.#plan;
    await this.#queue.setRateLimit({ max: 1, perMs: hourMs }, eachKey);
    await fill(this.#queue, keys * (1 + backlog), (index) => ({ key: `tenant-${index % keys}` }));
  }

  async reachLimits(): Promise<void> {
    const { keys, concurrency } = this.#plan;
    this.#queue.work({ concurrency }, () => {
      if (++this.#started === this.#awaited.count) this.#awaited.resolve();
    });
    await this.#whenStarted(keys);
    const { limitedKeyCount } = await this.#queue.status();
    if (limitedKeyCount !== keys) throw new Error(`${limitedKeyCount} of ${keys} keys are limited`);
  }

  async timeOtherKeys(): Promise<LatencySummary> {
    const latencies = new Latencies();
    for (let index = 0; index < this.#plan.samples; index++) {
      const addedMs = performance.now();
      const started = this.#whenStarted(1).then(() => latencies.add(performance.now() - addedMs));
      await Promise.all([started, this.#queue.add({ index, padding }, { key: `other-${index}` })]);
    }
    return latencies.summary();
  }

  /** Frees all keys at once, and runs about one more job of each. */
  async endPeriods(): Promise<void> {
    const { keys, backlog } = this.#plan;
    const { waiting } = await this.#queue.counts();
    if (waiting !== keys * backlog) throw new Error(`${keys * backlog - waiting} jobs have exceeded their limit`);
    await Promise.all([this.#whenStarted(keys), this.#queue.setRateLimit({ max: 2, perMs: 100 }, eachKey)]);
  }

  #whenStarted(count: number): Promise<void> {
    return new Promise((resolve) => {
      this.#awaited = { count: this.#started + count, resolve };
    });
  }
}

export async function measureLimitedKeys(plan: KeyRatePlan): Promise<KeyRateFigures> {
  await using directory = await makeTemporaryDirectory();
  const { broker, reports } = await startTracedBroker({ dataDir: directory.path }, false);
  await using _broker = broker;
  await using cluster = connect(broker.bootstrap);
  const longestTurnMs = async (): Promise<number> => (await reports.ask(broker.pid)).longest[0]?.ms ?? 0;
  // The first jobs load and compile the broker's code for queues.
  const warmUp = new LimitedQueue(cluster.queue('warm-up'), { ...plan, keys: 5000, backlog: 1 });
  await warmUp.fill();
  await warmUp.reachLimits();
  await warmUp.timeOtherKeys();
  await warmUp.endPeriods();
  await longestTurnMs();

  const queue = new LimitedQueue(cluster.queue('calls'), plan);
  const readMeter = startMeter(broker.pid);
  await queue.fill();
  const whileAddingMs = await longestTurnMs();
  await queue.reachLimits();
  const cpuSeconds = readMeter(1).serverUsPerJob / 1e6;
  const otherKeys = await queue.timeOtherKeys();
  await queue.endPeriods();
  return { cpuSeconds, otherKeys, longTurnsMs: [whileAddingMs, await longestTurnMs()] };
}

/** @returns the MiB that a broker has more than with an empty queue: while the keys are limited, and once they are idle */
export async function measureLimitedMemory(plan: KeyRatePlan): Promise<readonly [number, number]> {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startMeasuredBroker({ dataDir: directory.path });
  await using cluster = connect(broker.bootstrap);
  const calls = cluster.queue<JobData>('calls');
  await calls.counts();
  const emptyBytes = await broker.liveBytes();
  const queue = new LimitedQueue(calls, plan);
  await queue.fill();
  await queue.reachLimits();
  const limitedBytes = await broker.liveBytes();
  await calls.clear('waiting');
  await calls.setRateLimit({ max: 1, perMs: 1 }, eachKey);
  // The broker frees its cache and its buffers within seconds.
  await sleep(5000);
  return [(limitedBytes - emptyBytes) / mebibyte, ((await broker.liveBytes()) - emptyBytes) / mebibyte];
}
