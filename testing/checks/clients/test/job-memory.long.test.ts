/** The memory of a broker process, without its garbage, as keys and completed jobs come and go. */
import { type AddOptions, connect } from '@streambus/client';
import { makeTemporaryDirectory, startMeasuredBroker } from '@streambus-testing/harness';
import { expect, it, vi } from 'vitest';
import { hourMs, noJobs } from './support/job-queues.ts';

const few = 5000;
const many = 50_000;
const addsInFlight = 1000;
const mebibyte = 1024 * 1024;
/** Caches have limits of their own. Large ones would hide the memory of the jobs. */
const settings = ['tail.cache.bytes=0', `job.cache.bytes=${mebibyte}`];

vi.setConfig({ testTimeout: 900_000 });

it('grows at most tenfold with ten times the keys and completed jobs, and returns to its baseline', async (context) => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startMeasuredBroker({ dataDir: directory.path, settings });
  await using cluster = connect(broker.bootstrap, { timeoutMs: 120_000 });
  const queue = cluster.queue('reports');

  async function add(jobs: number, optionsOf: (index: number) => AddOptions): Promise<void> {
    for (let first = 0; first < jobs; first += addsInFlight)
      await Promise.all(Array.from({ length: addsInFlight }, (_, index) => queue.add(0, optionsOf(first + index))));
  }

  async function runAll(): Promise<void> {
    const worker = queue.work({ concurrency: 500 }, ({ id }) => ({ url: `https://example.com/${id}` }));
    await vi.waitFor(async () => expect(await queue.counts()).toEqual(noJobs), { timeout: 600_000, interval: 200 });
    await worker.close();
  }

  /** Each round has new ids and keys, so that it cannot reuse what an earlier one has left. */
  async function runRound(name: string, count: number): Promise<{ readonly peak: number; readonly rest: number }> {
    await add(count, (index) => ({ id: `${name}-${index}`, keepMs: hourMs }));
    await runAll();
    // A key with two waiting jobs has a heap of its own.
    await add(2 * count, (index) => ({ key: `${name}-${index % count}` }));
    const peak = await broker.liveBytes();
    await runAll();
    expect(await queue.clear('completed')).toBe(count);
    return { peak, rest: await broker.liveBytes() };
  }

  // The first round loads and compiles the code.
  const { rest: baseline } = await runRound('first', few);
  const small = await runRound('small', few);
  // Optimized code and pooled buffers grow by 3 MB with this much traffic, however few jobs there are at a time.
  let warm = small;
  for (let round = 0; round < many / few; round++) warm = await runRound(`warm-${round}`, few);
  const large = await runRound('large', many);
  const figures = { baseline, few: small.peak, afterFew: warm.rest, many: large.peak, afterMany: large.rest };
  await context.annotate(
    Object.entries(figures)
      .map(([name, bytes]) => `${name}: ${(bytes / mebibyte).toFixed(1)} MiB`)
      .join(', '),
  );
  expect(large.peak - warm.rest).toBeLessThanOrEqual(10 * (small.peak - baseline));
  // A leak of 40 bytes for each key or completed job exceeds this.
  expect(large.rest - warm.rest).toBeLessThan(40 * many);
});
