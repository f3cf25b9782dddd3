/** Results, progress, keys and holds beside the brokers and clients of the last release. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { connect, RetryAfter } from '@streambus/client';
import {
  buildRelease,
  lastRelease,
  makeTemporaryDirectory,
  skipMissing,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { expect, it, vi } from 'vitest';
import { runScript } from '../src/index.ts';
import type { JobPlan } from '../src/job-plan.ts';
import { collect, hourMs, noJobs, startJobBroker } from './support/job-queues.ts';

const unsupported = { code: 'CLIENT_UNSUPPORTED', message: expect.stringContaining('metadata level 16') };

vi.setConfig({ testTimeout: 900_000 });

it('refuses the features until all brokers have them, and then survives a failover with them', async (context) => {
  const previous = await buildRelease(lastRelease).catch((thrown: unknown) => skipMissing(context, thrown));
  await using directory = await makeTemporaryDirectory();
  const upgraded = new Set<number>();
  const binary = (id: number) => (upgraded.has(id) ? undefined : previous);
  await using brokers = await startBrokerProcesses({ dataDir: directory.path, binary });
  await using cluster = connect(brokers.bootstrap);
  const queue = cluster.queue('reports', { keepMs: 0, priority: 'normal', replicationFactor: 3 });
  const refused = [
    ...[{ keepMs: 1 }, { key: 'a' }, { priority: 'low' } as const].map((options) => () => queue.add(1, options)),
    () => queue.schedule('sync', { everyMs: hourMs }, 1, { id: 'sync' }),
    () => cluster.transaction('checkout', (tx) => tx.add(queue, 1, { key: 'a' })),
    () => queue.result('a'),
    () => queue.clear('completed'),
    () => collect(queue.jobs('completed')),
  ];
  for (const call of refused) await expect(call()).rejects.toMatchObject(unsupported);
  await cluster.transaction('checkout', (tx) => tx.add(queue, 1, { id: 'a' }));
  const errors: unknown[] = [];
  const worker = queue.work({ onError: (error) => errors.push(error) }, async (_job, { saveProgress }) => {
    await saveProgress(1).catch((error) => errors.push(error));
    throw new RetryAfter(hourMs, { hold: 'queue' });
  });
  await expect.poll(() => queue.counts()).toEqual({ ...noJobs, delayed: 1 });
  expect(errors).toMatchObject([unsupported, unsupported]);
  await worker.close();

  for (const id of [1, 2, 3]) {
    upgraded.add(id);
    await brokers.of(id).stop();
    await brokers.start(id);
    await queue.counts();
  }
  await vi.waitFor(() => queue.add(2, { id: 'b', keepMs: hourMs }), { timeout: 120_000, interval: 200 });
  const result = queue.result('b');
  queue.work(async ({ progress }, { saveProgress }) => {
    if (progress !== undefined) return progress;
    await saveProgress('before the failover');
    const topic = (await cluster.admin.topics()).find(({ name }) => name === queue.name);
    await brokers.of(topic?.partitions[0]?.leader ?? 0).kill();
    throw new RetryAfter(0);
  });
  expect(await result).toBe('before the failover');
  for (let data = 0; data < 10; data++) {
    const { id } = await cluster.transaction('checkout', (tx) => tx.add(queue, data, { delayMs: hourMs }));
    expect(await queue.get(id)).toMatchObject({ data });
  }
});

it('lets an old worker obey keys and priorities, and complete jobs without results', async (context) => {
  const previous = await buildRelease(lastRelease).catch((thrown: unknown) => skipMissing(context, thrown));
  const oldClient = pathToFileURL(join(previous, '../../../../packages/client/src/index.ts')).href;
  const { broker, cluster } = await startJobBroker();
  const queue = cluster.queue<JobPlan>('reports', { keepMs: hourMs, key: 'all' });
  for (const [id, priority, workMs] of [
    ['third', 'low', 0],
    ['first', 'high', 200],
    ['second', 'normal', 0],
  ] as const)
    await queue.add({ workMs, failures: 0, isPoison: false }, { id, priority });
  const script = new URL('../src/job-worker.ts', import.meta.url);
  const worker = runScript(script, [broker.bootstrap, queue.name, '10', oldClient]);
  context.onTestFinished(async () => void (await worker.kill('SIGKILL')));
  expect(await queue.result('third')).toBeUndefined();
  const succeeded = () => worker.lines.filter((line) => line.startsWith('succeeded')).map((line) => line.split(' ')[1]);
  await expect.poll(succeeded).toEqual(['first', 'second', 'third']);
});
