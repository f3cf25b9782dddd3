/** Results, progress, keys and holds beside the brokers and clients of 0.2.0, which has none of them. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { connect, RetryAfter } from '@streambus/client';
import {
  buildRelease,
  makeTemporaryDirectory,
  runProgram,
  runStreambus,
  skipMissing,
  startBrokerProcess,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { expect, it, vi } from 'vitest';
import { runScript } from '../src/index.ts';
import type { JobPlan } from '../src/job-plan.ts';
import { hourMs, noJobs, quiet, startJobBroker } from './support/job-queues.ts';

const unsupported = { code: 'CLIENT_UNSUPPORTED', message: expect.stringContaining('metadata level 16') };

vi.setConfig({ testTimeout: 900_000 });

it('refuses the features until all brokers have them, and then survives a failover with them', async (context) => {
  const previous = await buildRelease('bebf5c6a').catch((thrown: unknown) => skipMissing(context, thrown));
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
    () => Array.fromAsync(queue.jobs('completed')),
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
    if (id !== 2) continue;
    // These brokers know the features, but the cluster is still below their level.
    for (const each of upgraded) {
      await using beforeLevel = connect(brokers.of(each).bootstrap);
      await expect(beforeLevel.queue(queue.name).add(1, { key: 'a' })).rejects.toMatchObject(unsupported);
    }
    for (const call of refused) await expect(call()).rejects.toMatchObject(unsupported);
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

it('lets an old worker obey keys and priorities, and complete jobs without results, which old clients never see', async (context) => {
  const previous = await buildRelease('bebf5c6a').catch((thrown: unknown) => skipMissing(context, thrown));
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
  const steps = worker.lines.slice(1).map((line) => line.split(' ', 1)[0]);
  expect(steps, 'one job at a time').toEqual(Array.from({ length: 3 }, () => ['began', 'succeeded']).flat());

  await queue.add({ workMs: 0, failures: 0, isPoison: false }, { id: 'later', delayMs: hourMs });
  const reader = runScript(new URL('../src/job-reader.ts', import.meta.url), [
    broker.bootstrap,
    queue.name,
    'third',
    oldClient,
  ]);
  expect(await reader.ended, reader.stderr).toBe(0);
  expect(reader.lines.map((line) => JSON.parse(line))).toEqual([
    { state: 'missing', listed: ['later'], counts: { ...noJobs, delayed: 1 }, cancel: 'not-found' },
  ]);
  expect(await queue.get('third')).toMatchObject({ state: 'completed' });
});

it('an old standby refuses a queue with completed jobs, serves a plain one, and has both after its upgrade', async (context) => {
  const binary = await buildRelease('bebf5c6a').catch((thrown: unknown) => skipMissing(context, thrown));
  const { broker: source, cluster } = await startJobBroker();
  for (const queue of [cluster.queue('reports', { keepMs: hourMs }), cluster.queue('mails')]) {
    const worker = queue.work(() => 'sent');
    await queue.add(1, { id: 'done' });
    await expect.poll(() => queue.counts()).toEqual(noJobs);
    await worker.close();
    await queue.add(2, { id: 'next' });
  }
  await using directory = await makeTemporaryDirectory();
  await using old = await startBrokerProcess({ dataDir: directory.path, binary });
  const mirror = (...parameters: string[]) =>
    runProgram(process.execPath, [binary, 'mirror', ...parameters, '--bootstrap-server', old.bootstrap]);
  expect(await mirror('create', 'spare', '--from', source.bootstrap, '--all')).toMatchObject({ code: 0 });
  await expect.poll(() => mirror('stop', 'spare'), { interval: 1000, timeout: 300_000 }).toMatchObject({ code: 0 });
  {
    await using standby = connect(old.bootstrap);
    const ran: string[] = [];
    for (const name of ['reports', 'mails']) standby.queue(name).work(quiet, ({ id }) => ran.push(`${name} ${id}`));
    await expect.poll(() => standby.queue('mails').counts()).toEqual(noJobs);
    await expect.poll(() => old.stderr()).toContain('the state of a queue has version 1; expected 0');
    await using withDeadline = connect(old.bootstrap, { timeoutMs: 5000 });
    await expect(withDeadline.queue('reports').counts()).rejects.toThrow();
    expect(ran).toEqual(['mails next']);
  }
  await old.stop();
  await using upgraded = await startBrokerProcess({ dataDir: directory.path });
  await using standby = connect(upgraded.bootstrap);
  const reports = standby.queue('reports');
  expect(await vi.waitFor(() => reports.result('done'), { timeout: 120_000, interval: 200 })).toBe('sent');
  expect(await reports.counts()).toEqual({ ...noJobs, waiting: 1 });
});

it('the mirror commands report the queues that an old standby cannot load, and an upgrade at level 15 repairs them', async (context) => {
  const binary = await buildRelease('bebf5c6a').catch((thrown: unknown) => skipMissing(context, thrown));
  const { broker: source, cluster } = await startJobBroker();
  const queues = ['mails', 'reports', 'invoices'].map((name) => cluster.queue(name));
  for (const queue of queues) await queue.add(1, { id: 'next', delayMs: hourMs });
  await using directory = await makeTemporaryDirectory();
  const settings = ['upgrade.auto.finalize=false'];
  await using old = await startBrokerProcess({ dataDir: directory.path, binary });
  const on =
    ({ bootstrap }: { readonly bootstrap: string }) =>
    (...args: string[]) =>
      runStreambus([...args, '--bootstrap', bootstrap]);
  const waitOptions = { timeout: 120_000, interval: 500 };
  await on(old)('mirror', 'create', 'spare', '--from', source.bootstrap, '--all');
  expect(await vi.waitFor(() => on(old)('mirror', 'status'), waitOptions)).toContain('is complete');

  for (const queue of queues.slice(1)) {
    await using _worker = queue.work(() => 'sent');
    await queue.add(2, { id: 'done', keepMs: hourMs, key: 'a' });
    await expect.poll(() => queue.get('done')).toMatchObject({ state: 'completed' });
  }
  const status = await on(old)('mirror', 'status').catch(String);
  expect(status).toMatch(/exited with 1: mirror spare is incomplete.*cannot load the queue reports.*upgrade/s);
  expect(status).not.toContain('the queue mails');
  await on(old)('mirror', 'stop', 'spare', '--topics', 'mails');
  await expect(on(old)('mirror', 'stop', 'spare', '--topics', 'invoices')).rejects.toThrow(
    /exited with 1: stopped 1 of 1 .*not all queues can be used.*cannot load the queue invoices/s,
  );

  await old.stop();
  await using upgraded = await startBrokerProcess({ dataDir: directory.path, settings });
  expect(JSON.parse(await on(upgraded)('cluster', 'upgrade', 'status', '--json'))).toMatchObject({ level: 15 });
  expect(await vi.waitFor(() => on(upgraded)('mirror', 'status'), waitOptions)).toContain('is complete');
  expect(await on(upgraded)('mirror', 'stop', 'spare')).toContain('all records were copied');
  await using standby = connect(upgraded.bootstrap);
  for (const queue of ['reports', 'invoices'].map((name) => standby.queue(name))) {
    const ran: string[] = [];
    queue.work(({ id }) => ran.push(id));
    await queue.promote('next');
    await expect.poll(() => queue.counts()).toEqual(noJobs);
    expect(ran).toEqual(['next']);
  }
  await on(upgraded)('cluster', 'upgrade', 'finalize');
  await using finalized = connect(upgraded.bootstrap);
  const reports = finalized.queue('reports', { keepMs: hourMs });
  expect(await vi.waitFor(() => reports.result('done'), waitOptions)).toBe('sent');
});
