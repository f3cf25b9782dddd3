import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { listJobs } from '../clients/streambus-package.ts';
import { Latencies, type LatencySummary } from '../statistics.ts';
import type { JobData } from './contender.ts';
import { fill } from './full-queue.ts';
import { keepMs, type StreamBus } from './streambus.ts';

export const pageJobs = 50;

interface PagePlan {
  readonly jobs: number;
  readonly keys: number;
  readonly samples: number;
  /** Concurrent adds share a record batch, and a page reads the batch of each of its jobs. */
  readonly addsInFlight: number;
}

/**
 * Measures the first page of keys whose jobs are spread over the whole queue. Each of them has two pages at any size of
 * the queue, and one further key has all other jobs, so that a scan from either end would take longer in a longer queue.
 *
 * @returns also the time of the very first page, for which the broker builds its index
 */
export async function measureKeyPages(
  broker: StreamBus,
  { jobs, keys, samples, addsInFlight }: PagePlan,
): Promise<LatencySummary & { readonly firstMs: number }> {
  const stride = Math.floor(jobs / (keys * 2 * pageJobs));
  if (stride === 0) throw new Error(`each key needs ${2 * pageJobs} jobs: raise --jobs, or lower --keys`);
  await using cluster = broker.connect();
  const queue = cluster.queue<JobData>(`pages-${jobs}-${addsInFlight}`);
  await fill(
    queue,
    jobs,
    (index) => ({ key: index % stride === 0 ? `tenant-${(index / stride) % keys}` : 'bulk' }),
    addsInFlight,
  );
  const timePage = async (sample: number): Promise<number> => {
    const key = `tenant-${sample % keys}`;
    const startedMs = performance.now();
    const page = await listJobs(queue, { key, limit: pageJobs });
    const durationMs = performance.now() - startedMs;
    if (page.jobs.length !== pageJobs || page.jobs.some((job) => job.key !== key))
      throw new Error(`the page of ${key} does not have ${pageJobs} of its jobs`);
    return durationMs;
  };
  const firstMs = await timePage(0);
  // Without a warm-up, the size that is measured first would seem slower.
  for (let sample = 0; sample < samples; sample++) await timePage(sample);
  const latencies = new Latencies();
  for (let sample = 0; sample < samples; sample++) latencies.add(await timePage(samples + sample));
  await cluster.admin.deleteTopic(queue.name);
  return { ...latencies.summary(), firstMs };
}

/** Measures from the call of `cancel` to the abort of the handler's signal. The worker has another client, and no free slot. */
export async function measureAborts(broker: StreamBus, runningMs: number, samples: number): Promise<LatencySummary> {
  await using caller = broker.connect();
  await using cluster = broker.connect();
  const queue = caller.queue(`aborts-${runningMs}`, { keepMs });
  let started = Promise.withResolvers<AbortSignal>();
  await using _worker = cluster.queue(queue.name).work(async (_job, { signal }) => {
    started.resolve(signal);
    await once(signal, 'abort');
  });
  const latencies = new Latencies();
  for (let sample = 0; sample < samples; sample++) {
    started = Promise.withResolvers();
    const { id } = await queue.add(sample);
    const aborted = once(await started.promise, 'abort');
    await sleep(runningMs);
    const calledMs = performance.now();
    const cancelled = queue.cancel(id, { abort: true });
    await Promise.all([cancelled, aborted.then(() => latencies.add(performance.now() - calledMs))]);
  }
  return latencies.summary();
}
