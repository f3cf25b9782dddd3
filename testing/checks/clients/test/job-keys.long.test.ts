import { type AddOptions, NonRetryableError, type Queue, RetryAfter } from '@streambus/client';
import { describe, expect, it } from 'vitest';
import { createHeldHandler, drain, hourMs, noJobs, quiet, startJobBroker } from './support/job-queues.ts';

/** Adds jobs whose key is the first letter of their id. */
const addKeyed = (queue: Queue, ids: string, options: AddOptions = {}) =>
  Promise.all(ids.split(' ').map((id) => queue.add(null, { id, key: id[0], ...options })));
const oneByOne = { ...quiet, prefetch: false };

describe('keys', () => {
  it('start keyConcurrency jobs of a key at a time, in order, on all workers together', async () => {
    const { cluster, connect } = await startJobBroker();
    const queue = cluster.queue('syncs', { keyConcurrency: 2 });
    await addKeyed(queue, 'a1 a2 a3');
    await addKeyed(queue, 'b1 b2', { keyConcurrency: 1 });
    const { handler, started, finish } = createHeldHandler();
    for (const client of [cluster, connect()]) client.queue('syncs').work({ concurrency: 5 }, handler);
    await expect.poll(() => started.toSorted()).toEqual(['a1', 'a2', 'b1']);
    expect(await queue.counts()).toEqual({ ...noJobs, active: 3, waiting: 2 });
    finish('b1');
    await expect.poll(() => started.slice(3)).toEqual(['b2']);
    finish('a2');
    await expect.poll(() => started.slice(3)).toEqual(['b2', 'a3']);
    for (const id of started) finish(id);
  });

  it('take turns, and a job without one counts as its own key', async () => {
    const { broker, cluster } = await startJobBroker();
    const queue = cluster.queue('syncs');
    await addKeyed(queue, 'a1 a2 a3 b1 b2');
    await queue.add(null, { id: 'plain' });
    const seen: string[] = [];
    queue.work(oneByOne, ({ id, key }) => seen.push(`${key}:${id}`));
    await drain(broker, queue);
    expect(seen).toEqual(['a:a1', 'b:b1', 'undefined:plain', 'a:a2', 'b:b2', 'a:a3']);
  });

  it.each([new Error('HTTP 503'), new RetryAfter(hourMs)])('stay held through the delay after %s', async (thrown) => {
    const { broker, cluster } = await startJobBroker();
    const queue = cluster.queue('syncs', { backoff: { initialMs: hourMs } });
    await addKeyed(queue, 'a1 a2 b1');
    const seen: string[] = [];
    queue.work(quiet, ({ id }) => seen.push(id) === 1 && Promise.reject(thrown));
    await drain(broker, queue);
    expect(seen).toEqual(['a1', 'b1']);
    await broker.advanceTime(hourMs);
    await drain(broker, queue);
    expect(seen).toEqual(['a1', 'b1', 'a1', 'a2']);
  });

  it('are not blocked by a job that has failed for good, or is not due yet', async () => {
    const { broker, cluster } = await startJobBroker();
    const queue = cluster.queue('syncs', { key: 'all' });
    await Promise.all([queue.add('later', { delayMs: hourMs }), queue.add('fails'), queue.add('runs')]);
    const seen: unknown[] = [];
    queue.work(quiet, ({ data }) => seen.push(data) === 1 && Promise.reject(new NonRetryableError('HTTP 404')));
    await drain(broker, queue);
    expect(seen).toEqual(['fails', 'runs']);
  });

  it('are refused by a queue with several partitions', async () => {
    const { cluster } = await startJobBroker();
    expect(() => cluster.queue('syncs', { key: 'a', partitions: 2 })).toThrow('it must be 1');
    const queue = cluster.queue('syncs', { partitions: 2 });
    const refusal = { code: 'CLIENT_INVALID', message: expect.stringContaining('has 2 partitions') };
    await expect(queue.add(1, { key: 'a' })).rejects.toMatchObject(refusal);
    await expect(queue.schedule('sync', { everyMs: 1000 }, 1, { key: 'a' })).rejects.toMatchObject(refusal);
    expect(await queue.add(1, { priority: 'high', keepMs: 1 })).toMatchObject({ added: true });
  });
});

it('starts the highest priority first, also within a key', async () => {
  const { broker, cluster } = await startJobBroker();
  const queue = cluster.queue('mails', { priority: 'low' });
  await Promise.all([
    addKeyed(queue, 'a1'),
    queue.add(null, { id: 'normal', priority: 'normal' }),
    addKeyed(queue, 'a2', { priority: 'high' }),
    queue.add(null, { id: 'high', priority: 'high' }),
  ]);
  expect(await queue.get('a1')).toMatchObject({ key: 'a', priority: 'low' });
  const seen: string[] = [];
  queue.work(oneByOne, ({ id }) => seen.push(id));
  await drain(broker, queue);
  expect(seen).toEqual(['a2', 'high', 'normal', 'a1']);
});

describe('holds', () => {
  async function startHeld(hold: 'key' | 'queue', options: AddOptions) {
    const { broker, cluster } = await startJobBroker();
    const queue = cluster.queue('calls');
    await addKeyed(queue, 'a1 a2 b1', options);
    const seen: string[] = [];
    queue.work(oneByOne, ({ id }) => seen.push(id) === 1 && Promise.reject(new RetryAfter(hourMs, { hold })));
    await drain(broker, queue);
    return { broker, queue, seen };
  }

  it.each([
    { hold: 'queue', options: { key: undefined }, before: ['a1'] },
    { hold: 'queue', options: { keyConcurrency: 5 }, before: ['a1'] },
    { hold: 'key', options: { keyConcurrency: 5 }, before: ['a1', 'b1'] },
    { hold: 'key', options: { key: undefined }, before: ['a1', 'a2', 'b1'] },
  ] as const)('of the $hold with $options last as long as the delay', async ({ hold, options, before }) => {
    const { broker, queue, seen } = await startHeld(hold, options);
    expect(seen).toEqual(before);
    expect(await queue.get('a1')).toMatchObject({ state: 'delayed', failedAttempts: 0 });
    await broker.advanceTime(hourMs);
    await drain(broker, queue);
    expect(seen.toSorted()).toEqual(['a1', 'a1', 'a2', 'b1']);
  });

  it.each([
    ['promoted', (queue: Queue) => queue.promote('a1')],
    ['cancelled', (queue: Queue) => queue.cancel('a1')],
    ['replaced by a later one', (queue: Queue) => queue.add(null, { id: 'a1', replace: true, delayMs: 48 * hourMs })],
  ])('end when their job is %s', async (_, end) => {
    const { broker, queue, seen } = await startHeld('queue', {});
    expect(await queue.get('a1')).toMatchObject({ hold: 'queue', runAt: (await queue.status()).heldUntil });
    await end(queue);
    expect(await queue.status()).not.toHaveProperty('heldUntil');
    await drain(broker, queue);
    expect(seen).toEqual(expect.arrayContaining(['a2', 'b1']));
  });
});

describe('a schedule', () => {
  const hourly = { cron: '0 * * * *' };

  async function startSchedules() {
    const { broker, cluster } = await startJobBroker();
    // Half past the hour, so that no run is near either end.
    await broker.advanceTime(1.5 * hourMs - (broker.now() % hourMs));
    return { broker, cluster, ...createHeldHandler() };
  }

  it.each([1, 3])('with an id skips runs while the last is unfinished, in %i partitions', async (partitions) => {
    const { broker, cluster } = await startSchedules();
    const queue = cluster.queue('syncs', { keepMs: 24 * hourMs, partitions });
    await queue.schedule('sync', hourly, null, { id: 'sync' });
    await broker.advanceTime(3 * hourMs);
    expect(await queue.counts()).toEqual({ ...noJobs, waiting: 1 });
    expect(await queue.add(null, { id: 'sync' })).toMatchObject({ added: false });
    let runs = 0;
    queue.work(() => ++runs);
    expect(await queue.result('sync')).toBe(1);
    await broker.advanceTime(hourMs);
    expect(await queue.result('sync')).toBe(2);
  });

  it('is listed with the options that store it again', async () => {
    const { cluster } = await startSchedules();
    const queue = cluster.queue('syncs', { keepMs: hourMs });
    const options = { id: 'sync', key: 'acme', keyConcurrency: 2, priority: 'low' } as const;
    await queue.schedule('all', hourly, null, options);
    await queue.schedule('none', hourly, null, { keepMs: 0 });
    const common = { ...hourly, timeZone: 'UTC', nextRunAt: expect.any(Date), isPaused: false };
    expect(await queue.schedules()).toEqual([
      { name: 'all', ...common, ...options, keepMs: hourMs },
      { name: 'none', ...common },
    ]);
  });

  it('with a key lets its runs wait for each other', async () => {
    const { broker, cluster, handler, started, finish } = await startSchedules();
    const queue = cluster.queue('syncs');
    await queue.schedule('sync', hourly, null, { key: 'sync' });
    await broker.advanceTime(2 * hourMs);
    queue.work({ concurrency: 5 }, handler);
    for (const count of [1, 2]) {
      await expect.poll(() => started.length).toBe(count);
      expect(await queue.counts()).toEqual({ ...noJobs, active: 1, waiting: 2 - count });
      for (const id of started) finish(id);
    }
  });

  it('loses its options when it is stored without them', async () => {
    const { broker, cluster } = await startSchedules();
    const queue = cluster.queue('syncs');
    await queue.schedule('sync', hourly, null, { id: 'sync' });
    await queue.schedule('sync', hourly, null);
    await broker.advanceTime(2 * hourMs);
    expect(await queue.counts()).toEqual({ ...noJobs, waiting: 2 });
  });
});

it('refuses a key where a call would apply to all keys', async () => {
  const { cluster } = await startJobBroker();
  const queue = cluster.queue('imports');
  for (const method of ['pause', 'resume', 'retryFailed', 'counts', 'status'] as const)
    await expect(Reflect.apply(queue[method], queue, [{ key: 'acme' }])).rejects.toMatchObject({
      code: 'CLIENT_INVALID',
      message: expect.stringContaining('the call with { key } has done nothing'),
    });
  expect(await queue.status()).toMatchObject({ isPaused: false });
});

it('follows setConcurrency up and down, and lets running jobs finish', async () => {
  const { cluster } = await startJobBroker();
  const queue = cluster.queue('imports');
  const { handler, started, finish } = createHeldHandler();
  const worker = queue.work(oneByOne, handler);
  expect(() => worker.setConcurrency(0)).toThrow('setConcurrency');
  for (const concurrency of [9, 1, 3]) worker.setConcurrency(concurrency);
  await addKeyed(queue, 'a b c d e');
  await expect.poll(() => started).toEqual(['a', 'b', 'c']);
  expect(await queue.counts()).toEqual({ ...noJobs, active: 3, waiting: 2 });
  worker.setConcurrency(1);
  for (const id of ['a', 'b', 'c']) finish(id);
  await expect.poll(() => queue.counts()).toEqual({ ...noJobs, active: 1, waiting: 1 });
  await expect.poll(() => started).toEqual(['a', 'b', 'c', 'd']);
  finish('d');
  await expect.poll(() => started.at(-1)).toBe('e');
  finish('e');
  await worker.close();
});
