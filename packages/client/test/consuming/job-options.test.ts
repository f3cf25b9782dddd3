import { expect, it } from 'vitest';
import type { Job } from '../../src/index.ts';
import { collectWarnings, enableUpgradeNotices, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const hourMs = 3_600_000;

function fail(): never {
  throw new Error('HTTP 503');
}

it('tells a job when it was added, and for when it was planned', async () => {
  const queue = real.connect().queue(unique('jobs'));
  const [beforeMs, runAt] = [Date.now(), new Date(Date.now() - hourMs)];
  await Promise.all([
    queue.add(0, { id: 'now' }),
    queue.add(0, { id: 'delayed', delayMs: hourMs }),
    queue.add(0, { id: 'overdue', runAt }),
  ]);
  await queue.promote('delayed');
  const stored = await Promise.all(['now', 'delayed', 'overdue'].map((id) => queue.get(id)));
  const [now, delayed, overdue] = stored;
  expect(Number(now?.addedAt)).toBeGreaterThanOrEqual(beforeMs);
  expect(now?.scheduledAt).toEqual(now?.addedAt);
  expect(Number(delayed?.scheduledAt) - Number(delayed?.addedAt)).toBe(hourMs);
  expect(overdue?.scheduledAt).toEqual(runAt);
  const [workMs, jobs] = [Date.now(), new Map<string, Job>()];
  queue.work((job) => jobs.set(job.id, job));
  await expect.poll(() => jobs.size).toBe(3);
  for (const job of stored) {
    expect(jobs.get(job?.id ?? '')).toMatchObject({ addedAt: job?.addedAt, scheduledAt: job?.scheduledAt });
    expect(Number(jobs.get(job?.id ?? '')?.startedAt)).toBeGreaterThanOrEqual(workMs);
  }
});

it("takes attempts and backoff from add, else from the producer's queue, else from the worker's", async () => {
  const [cluster, name] = [real.connect(), unique('jobs')];
  const retry = (count: number) => ({ attempts: count, backoff: { initialMs: count * hourMs } });
  await cluster.queue(name, retry(3)).add('add', retry(2));
  await cluster.queue(name, retry(3)).add('producer');
  await cluster.queue(name).add('worker');
  const queue = cluster.queue(name, retry(4));
  const limits: number[] = [];
  queue.work({ onError: (_, job) => limits.push(job.maxAttempts) }, fail);
  await expect.poll(() => queue.counts()).toMatchObject({ delayed: 3 });
  expect(limits).toEqual([2, 3, 4]);
  const jobs = await Array.fromAsync(queue.jobs('delayed'));
  expect(jobs.map(({ runAt, addedAt }) => Math.round((Number(runAt) - Number(addedAt)) / hourMs))).toEqual([2, 3, 4]);
});

it.each([
  { producer: undefined, worker: undefined, count: 3, isWarned: true },
  { producer: undefined, worker: 'jobs', count: 3, isWarned: false },
  { producer: undefined, worker: 'workers', count: 4, isWarned: false },
  { producer: 'workers', worker: undefined, count: 4, isWarned: false },
  { producer: 'jobs', worker: 'workers', count: 3, isWarned: false },
] as const)('retries by the retryScope $producer of a producer and $worker of a worker', async (scopes) => {
  enableUpgradeNotices();
  const warnings = collectWarnings();
  const [cluster, name] = [real.connect(), unique('jobs')];
  const retry = (count: number) => ({ attempts: count, backoff: { initialMs: count * hourMs } });
  const producer = cluster.queue(name, { ...retry(3), retryScope: scopes.producer });
  await Promise.all([producer.add('own', retry(2)), producer.add('first'), producer.add('second')]);
  const queue = cluster.queue(name, { ...retry(4), retryScope: scopes.worker });
  const limits: number[] = [];
  queue.work({ onError: (_, job) => limits.push(job.maxAttempts) }, fail);
  await expect.poll(() => queue.counts()).toMatchObject({ delayed: 3 });
  const jobs = await Array.fromAsync(queue.jobs('delayed'));
  const hours = jobs.map(({ runAt, addedAt }) => Math.round((Number(runAt) - Number(addedAt)) / hourMs));
  expect([limits, hours]).toEqual(Array(2).fill([2, scopes.count, scopes.count]));
  expect(warnings).toEqual(scopes.isWarned ? [expect.stringContaining('retryScope')] : []);
});

it('does not mention retryScope by default', async () => {
  const [warnings, cluster, name] = [collectWarnings(), real.connect(), unique('jobs')];
  await cluster.queue(name, { attempts: 1 }).add(0);
  cluster.queue(name).work({ onError() {} }, fail);
  await expect.poll(() => cluster.queue(name).counts()).toMatchObject({ failed: 1 });
  expect(warnings).toEqual([]);
});

it('does not warn of retryScope for the options of add, or if both sides agree', async () => {
  enableUpgradeNotices();
  const warnings = collectWarnings();
  const queue = real.connect().queue(unique('jobs'), { attempts: 1, backoff: { jitter: 1 / 3 } });
  await Promise.all([queue.add(0), queue.add(0, { attempts: 2, backoff: { initialMs: 0 } })]);
  queue.work({ onError() {} }, fail);
  await expect.poll(() => queue.counts()).toMatchObject({ failed: 2 });
  expect(warnings).toEqual([]);
});

it('sets a rate limit below the number of partitions, with a warning', async () => {
  const warnings = collectWarnings();
  const queue = real.connect().queue(unique('jobs'), { partitions: 3 });
  await queue.setRateLimit({ max: 1, perMs: 1000 });
  expect((await queue.status()).rateLimit).toEqual({ max: 1, perMs: 1000 });
  expect(warnings).toEqual([expect.stringMatching(/take turns.*strict/)]);
});

it('spreads backoffs by their jitter', async () => {
  const [cluster, name] = [real.connect(), unique('jobs')];
  const queue = cluster.queue(name, { backoff: { initialMs: 1000 * hourMs, jitter: 0.25 } });
  await Promise.all(Array.from({ length: 100 }, () => queue.add(0)));
  cluster.queue(name).work({ onError() {} }, fail);
  await expect.poll(() => queue.counts()).toMatchObject({ delayed: 100 });
  const jobs = await Array.fromAsync(queue.jobs('delayed'));
  const hours = jobs.map(({ runAt, addedAt }) => Math.floor((Number(runAt) - Number(addedAt)) / hourMs));
  expect(hours.filter((each) => each < 750 || each > 1000)).toEqual([]);
  expect(Math.max(...hours) - Math.min(...hours)).toBeGreaterThan(125);
});

it('calls onCompleted when a job is done, and names a failed attempt in its warning', async () => {
  const warnings = collectWarnings();
  const queue = real.connect().queue<number>(unique('jobs'), { attempts: 2, backoff: { initialMs: 0 } });
  await queue.add(21, { id: 'ann' });
  const completed = Promise.withResolvers<unknown>();
  const onCompleted = async ({ id, attempt }: Job, result: unknown) =>
    completed.resolve({ attempt, result, stored: await queue.get(id) });
  queue.work({ onCompleted }, ({ data, attempt }) => (attempt === 1 ? fail() : 2 * data));
  expect(await completed.promise).toEqual({ attempt: 2, result: 42, stored: undefined });
  expect(warnings).toEqual([expect.stringContaining(`the job ann of ${queue.name} (attempt 1 of 2) failed: HTTP 503`)]);
});

const withdrawn = { code: 'CLIENT_ABORTED', outcome: 'rejected' };

it('aborts add at once while no broker responds, and leaves close nothing to wait for', async () => {
  const cluster = real.connect({ timeoutMs: hourMs }, { dial: () => Promise.reject(new Error('refused')) });
  const queue = cluster.queue('mails');
  const controller = new AbortController();
  const { signal } = controller;
  const cancelled = queue.cancel('held').catch(() => {});
  const adds = [undefined, 'ann', 'held'].map((id) => queue.add(0, { id, signal }));
  controller.abort();
  adds.push(queue.add(0, { signal }));
  expect(await Promise.allSettled(adds)).toMatchObject(Array(4).fill({ reason: withdrawn }));
  await cluster.close();
  await cancelled;
});

it('withdraws an aborted job, and keeps the order of the others', async () => {
  const queue = real.connect().queue(unique('jobs'));
  for (const id of ['new queue', 'known queue']) {
    const controller = new AbortController();
    const aborted = queue.add('aborted', { signal: controller.signal });
    void queue.get(id);
    const first = queue.add('first', { id, signal: new AbortController().signal });
    const second = queue.add('second', { id });
    controller.abort();
    await expect(aborted).rejects.toMatchObject(withdrawn);
    await Promise.all([first, second]);
  }
  expect((await Array.fromAsync(queue.jobs('waiting'))).map(({ data }) => data)).toEqual(['first', 'first']);
});

it("refuses BullMQ's order of arguments, and names the right one", async () => {
  const queue = real.connect({ strict: true }).queue('refusals');
  for (const rest of [[{ to: 'ann' }], [{ id: 7 }], ['ann'], [{}, {}]])
    await expect(Reflect.apply(queue.add, queue, ['welcome', ...rest])).rejects.toThrow('call add(data, options)');
  await expect(Reflect.apply(queue.work, queue, [fail, { concurrency: 10 }])).rejects.toThrow(
    'call work(options, handler)',
  );
  await expect(queue.add(0, { backoff: { jitter: 2 } })).rejects.toThrow('a number from 0 to 1');
});
