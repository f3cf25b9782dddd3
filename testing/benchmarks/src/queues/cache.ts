import { setTimeout as sleep } from 'node:timers/promises';
import { makeTemporaryDirectory, startMeasuredBroker } from '@streambus-testing/harness';
import { cpuTimeMs, readBytes, residentBytes } from '../broker/process-usage.ts';
import { connect } from '../clients/streambus-package.ts';

const data = { text: '.'.repeat(1000) };
/** The jobs fall due within this time. */
const spreadMs = 2000;
const mebibyte = 1024 * 1024;

export interface DueOrderFigures {
  readonly jobsPerSecond: number;
  readonly cpuUsPerJob: number;
  readonly readKbPerJob: number;
}

/** Adds jobs of 1 KB in large batches, waits until all are due, and lets one worker run them. */
export async function measureDueOrder(
  { bootstrap, pid = 0 }: { readonly bootstrap: string; readonly pid: number | undefined },
  name: string,
  jobs: number,
  isScattered: boolean,
): Promise<DueOrderFigures> {
  await using cluster = connect(bootstrap);
  const queue = cluster.queue(name);
  const delayOf = (index: number): number => Math.floor((isScattered ? Math.random() : index / jobs) * spreadMs);
  // The broker raises a due time in the past to the present, which would order the jobs.
  const firstMs = Date.now() + 1000 + jobs / 5;
  for (let first = 0; first < jobs; first += 5000) {
    const delays = Array.from({ length: Math.min(5000, jobs - first) }, (_, index) => delayOf(first + index));
    await Promise.all(delays.map((delayMs) => queue.add(data, { runAt: new Date(firstMs + delayMs) })));
  }
  if (Date.now() > firstMs) throw new Error('jobs were due before all were added: the machine is too busy');
  while ((await queue.counts()).waiting < jobs) await sleep(100);
  const before = { ms: performance.now(), cpuMs: cpuTimeMs(pid), bytes: readBytes(pid) };
  const done = Promise.withResolvers<void>();
  let finished = 0;
  const worker = queue.work({ concurrency: 100 }, () => {
    if (++finished === jobs) done.resolve();
  });
  await done.promise;
  await worker.close();
  return {
    jobsPerSecond: (1000 * jobs) / (performance.now() - before.ms),
    cpuUsPerJob: (1000 * (cpuTimeMs(pid) - before.cpuMs)) / jobs,
    readKbPerJob: (readBytes(pid) - before.bytes) / jobs / 1000,
  };
}

/** A broker's memory in MiB. */
export interface MemoryFigures {
  /** Heap and buffers after a full garbage collection. */
  readonly live: number;
  /** Before that collection. It includes garbage, and what the allocator has not returned. */
  readonly resident: number;
}

/**
 * Runs a megabyte of jobs through each of many queues of a new broker, and leaves their workers idle.
 *
 * @returns the broker's memory after 100 MB through a single queue, and with all queues
 */
export async function measureIdleQueues(queues: number): Promise<readonly [MemoryFigures, MemoryFigures]> {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startMeasuredBroker({ dataDir: directory.path });
  async function measure(): Promise<MemoryFigures> {
    const resident = residentBytes(broker.pid) / mebibyte;
    return { resident, live: (await broker.liveBytes()) / mebibyte };
  }
  await using cluster = connect(broker.bootstrap);
  const large = { text: '.'.repeat(50_000) };
  async function useQueue(index: number, jobs = 20): Promise<void> {
    const queue = cluster.queue(`idle-${index}`);
    for (let added = 0; added < jobs; added += 20)
      await Promise.all(Array.from({ length: 20 }, () => queue.add(large)));
    const done = Promise.withResolvers<void>();
    let finished = 0;
    queue.work({ concurrency: 20 }, () => {
      if (++finished === jobs) done.resolve();
    });
    await done.promise;
  }
  await useQueue(0, 2000);
  const one = await measure();
  for (let first = 1; first < queues; first += 10)
    await Promise.all(Array.from({ length: Math.min(10, queues - first) }, (_, index) => useQueue(first + index)));
  // V8 returns freed memory only after some idle time.
  await sleep(30_000);
  return [one, await measure()];
}
