import { expect, test } from 'vitest';
import { createCrashingPorts } from '../support/crashing-client.ts';
import {
  collectWarnings,
  enableUpgradeNotices,
  forever,
  isExternal,
  unique,
  useRealCluster,
} from '../support/real-cluster.ts';

const real = useRealCluster();
/** Apache Kafka does not count crashes, and has no queues. */
const it = test.skipIf(isExternal);

it.each([
  { maxCrashes: undefined, crashes: 3 },
  { maxCrashes: 2, crashes: 2 },
  { maxCrashes: 3, crashes: 3 },
])('fails only the cause of $crashes crashes, among the partitions and groups of a client', async (limit) => {
  const warnings = collectWarnings();
  const groups = [await real.topic(3), await real.topic(3)];
  const values = ['poison', ...'abcde'];
  const records = values.map((value, index) => ({ value, partition: index % 3 }));
  await Promise.all(groups.map((name, index) => real.connect().sendAll(name, records.slice(index))));
  enableUpgradeNotices();
  const harmless = 2 * (values.length - 1);
  const group = unique('g');
  const done = new Set<string>();
  const failed = new Set<string>();
  let crashes = 0;
  const start = (): void => {
    const { ports, crash } = createCrashingPorts();
    const cluster = real.connect({}, ports);
    const isShared = crashes < Math.min(2, limit.crashes - 1);
    const allStarted = Promise.withResolvers<void>();
    let started = 0;
    for (const name of groups) {
      const options = { group: `${group}-${name}`, concurrency: 10, maxCrashes: limit.maxCrashes };
      cluster.work(name, { ...options, onError: (_, { value }) => failed.add(String(value)) }, async ({ value }) => {
        if (++started === harmless + 1) allStarted.resolve();
        if (String(value) !== 'poison') return isShared ? forever() : void done.add(`${name} ${value}`);
        if (isShared) await allStarted.promise;
        crash();
        crashes++;
        void cluster
          .close({ timeoutMs: 0 })
          .catch(() => {})
          .then(start);
        return forever();
      });
    }
  };
  start();
  await expect.poll(() => [done.size, [...failed]]).toEqual([harmless, ['poison']]);
  expect(crashes).toBe(limit.crashes);
  const advice = warnings.filter((warning) => String(warning).includes('set the option maxCrashes'));
  expect(advice).toHaveLength(limit.maxCrashes === undefined ? groups.length : 0);
});

it('hands back the jobs that wait for their isolation, and starts none while the queue is paused', async () => {
  collectWarnings();
  const queue = real.connect().queue(unique('jobs'));
  await Promise.all([0, 1, 2].map((data) => queue.add(data)));
  for (let crashes = 0; crashes < 2; crashes++) {
    const { ports, crash } = createCrashingPorts();
    const cluster = real.connect({}, ports);
    let running = 0;
    cluster.queue(queue.name).work({ concurrency: 3 }, () => {
      running++;
      return forever();
    });
    await expect.poll(() => running).toBe(3);
    crash();
    await cluster.close({ timeoutMs: 0 }).catch(() => {});
  }
  await expect.poll(() => queue.counts()).toMatchObject({ waiting: 3 });
  const started: unknown[] = [];
  const firstRun = Promise.withResolvers<void>();
  queue.work({ concurrency: 3 }, ({ data }) => {
    started.push(data);
    return firstRun.promise;
  });
  await expect.poll(async () => [started.length, (await queue.counts()).active]).toEqual([1, 1]);
  await queue.pause();
  firstRun.resolve();
  await expect.poll(() => queue.counts()).toMatchObject({ active: 0, waiting: 2 });
  expect(started).toHaveLength(1);
  await queue.resume();
  await expect.poll(() => started.toSorted()).toEqual([0, 1, 2]);
});
