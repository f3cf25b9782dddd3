import { setTimeout as sleep } from 'node:timers/promises';
import type { AddOptions, Queue } from '@streambus/client';
import { Latencies, type LatencySummary } from '../statistics.ts';
import type { JobData } from './contender.ts';
import { padding, priorityFor, type RateFigures, resultFor, startMeter } from './measure.ts';
import { keepMs, type StreamBus } from './streambus.ts';

export interface FullQueuePlan {
  readonly jobs: number;
  readonly keys: number;
  readonly concurrency: number;
}

/** The options of the job with an index, for each kind of backlog. */
export const backlogs = {
  plain: () => ({}),
  results: () => ({ keepMs }),
  priorities: (index) => ({ priority: priorityFor(index) }),
  'keys-in-turn': (index, { keys }) => ({ key: `tenant-${index % keys}` }),
  'key-by-key': (index, { jobs, keys }) => ({ key: `tenant-${Math.floor((index * keys) / jobs)}` }),
} satisfies Record<string, (index: number, plan: FullQueuePlan) => AddOptions>;

export type Backlog = keyof typeof backlogs;

let queues = 0;

export async function fill(
  queue: Queue<JobData>,
  jobs: number,
  optionsOf: (index: number) => AddOptions,
  addsInFlight = 5000,
): Promise<void> {
  for (let first = 0; first < jobs; first += addsInFlight) {
    const indexes = Array.from({ length: Math.min(addsInFlight, jobs - first) }, (_, index) => first + index);
    await Promise.all(indexes.map((index) => queue.add({ index, padding }, optionsOf(index))));
  }
}

/** One worker empties a full queue. Timing starts with the worker, and ends when the broker has the last result. */
export async function measureFullQueue(broker: StreamBus, plan: FullQueuePlan, backlog: Backlog): Promise<RateFigures> {
  await using cluster = broker.connect();
  const name = `full-${++queues}`;
  const queue = cluster.queue<JobData>(name);
  await fill(queue, plan.jobs, (index) => backlogs[backlog](index, plan));
  const done = Promise.withResolvers<void>();
  let finished = 0;
  const readMeter = startMeter(broker.pid);
  const worker = queue.work({ concurrency: plan.concurrency }, ({ data }) => {
    if (++finished === plan.jobs) done.resolve();
    return backlog === 'results' ? resultFor(data.index) : undefined;
  });
  await done.promise;
  await worker.close();
  const figures = readMeter(plan.jobs);
  const { waiting, active } = await queue.counts();
  if (waiting + active > 0) throw new Error(`${waiting + active} jobs of ${name} have not finished`);
  // Its kept jobs would be evicted and moved during the next measurement.
  await cluster.admin.deleteTopic(name);
  return figures;
}

/**
 * Measures the time from `add` to the handler for jobs of new keys, while a worker is busy with the backlog of one key.
 *
 * @param plan - `jobs` is the size of that backlog, and `keys` the number of samples
 */
export async function measureOtherKeys(broker: StreamBus, plan: FullQueuePlan): Promise<LatencySummary> {
  await using cluster = broker.connect();
  const name = `full-${++queues}`;
  const queue = cluster.queue<JobData>(name);
  // The busy key may take every slot of the worker, so that only its turn lets another key in.
  await fill(queue, plan.jobs, () => ({ key: 'busy', keyConcurrency: 10_000 }));
  let started = Promise.withResolvers<void>();
  let isWorking = false;
  const worker = queue.work({ concurrency: plan.concurrency }, async ({ key }) => {
    if (key !== 'busy' || !isWorking) started.resolve();
    isWorking = true;
    await sleep(10);
  });
  await started.promise;
  const latencies = new Latencies();
  for (let index = 0; index < plan.keys; index++) {
    started = Promise.withResolvers();
    const addedMs = performance.now();
    const adding = queue.add({ index, padding }, { key: `other-${index}` });
    await Promise.all([adding, started.promise.then(() => latencies.add(performance.now() - addedMs))]);
  }
  await worker.close();
  const { waiting } = await queue.counts();
  if (waiting === 0) throw new Error('the backlog ended before the last sample: raise --jobs');
  await cluster.admin.deleteTopic(name);
  return latencies.summary();
}
