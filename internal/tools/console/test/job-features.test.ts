import { hostname } from 'node:os';
import { connect, RetryAfter } from '@streambus/client';
import { apiRoutes } from '@streambus/console';
import { fresh, useBroker } from '@streambus-testing/broker';
import { expect, it, onTestFinished } from 'vitest';
import type { JobPage, JobSummary } from '../src/schemas/queues.ts';
import { callApi } from './console-client.ts';

const { queues, schedules } = apiRoutes;
const test = useBroker({ config: { adminListen: { host: '127.0.0.1', port: 0 } } });
const hourMs = 3_600_000;

function openQueue(partitions = 1) {
  const cluster = connect(test.broker.bootstrap, { clientId: 'mailer' });
  onTestFinished(() => cluster.close());
  const queue = fresh('mails');
  const job = (id: string) => callApi(test.broker, queues.job, { names: { queue, id } });
  return { names: { queue }, job, mails: cluster.queue<string>(queue, { attempts: 1, partitions }) };
}

it('shows the progress and the worker of a job, and then its result', async () => {
  const { names, job, mails } = openQueue();
  const release = Promise.withResolvers<void>();
  onTestFinished(() => release.resolve());
  mails.work({ onError() {} }, async ({ data }, { saveProgress }) => {
    if (data === 'huge') return 'x'.repeat(70_000);
    await saveProgress({ page: 2 });
    await release.promise;
    return { url: 'Report.pdf' };
  });
  await mails.add('', { id: 'a', keepMs: hourMs, key: 'ann', keyConcurrency: 2, priority: 'low' });
  const worker = { worker: 'mailer', workerProcess: `${hostname()}:${process.pid}` };
  await expect
    .poll(() => job('a'))
    .toMatchObject({ state: 'active', progress: { text: '{"page":2}' }, result: null, crashes: 0, ...worker });
  release.resolve();
  await expect
    .poll(() => job('a'))
    .toMatchObject({ state: 'completed', progress: null, result: { text: '{"url":"Report.pdf"}' }, ...worker });
  expect(await job('a')).toMatchObject({ key: 'ann', keyConcurrency: 2, priority: 'low', keepMs: hourMs, dueMs: null });

  await mails.add('huge', { id: 'b', keepMs: hourMs });
  await expect
    .poll(() => job('b'))
    .toMatchObject({ state: 'completed', error: null, result: null, resultError: expect.stringContaining('bytes') });
  const list = async (search: string) =>
    (await callApi(test.broker, queues.jobs, { names, query: { state: 'completed', search } })).jobs.map(
      ({ id }) => id,
    );
  expect([await list(''), await list('report.PDF'), await list('ann')]).toEqual([['b', 'a'], ['a'], ['a']]);
  await callApi(test.broker, queues.deleteFailed, { names: { ...names, id: 'b' } });
  expect(await callApi(test.broker, queues.describe, { names })).toMatchObject({ keptJobs: 1 });
  expect(await callApi(test.broker, queues.clear, { names, query: { state: 'completed' } })).toEqual({ jobs: 1 });
  await expect(job('a')).rejects.toMatchObject({ status: 404 });
});

it('sets the rate limit of each key, and shows the limited keys', async () => {
  const { names, mails } = openQueue();
  for (const key of ['a', 'a']) await mails.add('', { key });
  const keyRateLimit = { max: 1, perMs: hourMs };
  await callApi(test.broker, queues.change, { names, body: { keyRateLimit } });
  mails.work(() => {});
  await expect
    .poll(() => callApi(test.broker, queues.describe, { names }))
    .toMatchObject({ rateLimit: null, keyRateLimit, limitedKeyCount: 1, limitedKeys: ['a'] });
  expect(await callApi(test.broker, queues.keys, { names })).toMatchObject({ keys: [{ key: 'a', isLimited: true }] });
  await callApi(test.broker, queues.change, { names, body: { keyRateLimit: null } });
  await expect.poll(() => mails.counts()).toMatchObject({ waiting: 0 });

  const wide = openQueue(2);
  await wide.mails.counts();
  const refused = callApi(test.broker, queues.change, { names: wide.names, body: { keyRateLimit } });
  await expect(refused).rejects.toMatchObject({ status: 400 });
});

it('lists keys and holds, and the options of a schedule', async () => {
  const { names, job, mails } = openQueue();
  for (const id of ['a1', 'a2', 'a3', 'b1']) await mails.add('', { id, key: id.slice(0, 1) });
  expect(await callApi(test.broker, queues.keys, { names, query: { limit: 1 } })).toMatchObject({
    keys: [{ key: 'a', waiting: 3, active: 0, isHeld: false }],
  });
  const worker = mails.work(({ id }) => id === 'a1' && Promise.reject(new RetryAfter(hourMs, { hold: 'key' })));
  await expect.poll(() => mails.counts()).toEqual({ waiting: 2, active: 0, delayed: 1, failed: 0 });
  await worker.close();
  expect(await callApi(test.broker, queues.describe, { names })).toMatchObject({ heldJobs: 2, waitingKeys: 1 });
  const holds = async () => (await callApi(test.broker, queues.holds, { names })).holds;
  expect(await holds()).toEqual([{ key: 'a', partition: 0, id: 'a1', untilMs: (await job('a1')).dueMs, waiting: 2 }]);
  expect([(await job('a1')).hold, (await job('a2')).isHeld]).toEqual(['key', true]);
  await callApi(test.broker, queues.promote, { names: { ...names, id: 'a1' } });
  expect(await holds()).toEqual([]);

  await mails.schedule('sync', { cron: '@yearly' }, '', { key: 'a', priority: 'high' });
  expect(await callApi(test.broker, schedules.list, { query: { topic: names.queue } })).toMatchObject({
    schedules: [{ jobOptions: { key: 'a', keyConcurrency: 1, priority: 'high', keepMs: 0 } }],
  });
});

it('lists the delayed jobs of all partitions by due time, also those that are due together', async () => {
  const { names, mails } = openQueue(3);
  const startMs = Date.now() + hourMs;
  const times = Array.from({ length: 40 }, (_, index) => startMs + (index < 20 ? 5 : (index * 7) % 11));
  await Promise.all(times.map((runAt, index) => mails.add('', { id: `job-${index}`, runAt })));
  const jobs: JobSummary[] = [];
  for (let after: string | null | undefined; after !== null;) {
    const query = { state: 'delayed', order: 'due', limit: 2, ...(after && { after }) } as const;
    const page: JobPage = await callApi(test.broker, queues.jobs, { names, query });
    jobs.push(...page.jobs);
    after = page.next;
  }
  expect(jobs.map(({ dueMs }) => dueMs)).toEqual(times.toSorted());
  expect(new Set(jobs.map(({ id }) => id)).size).toBe(times.length);
  const refused = callApi(test.broker, queues.jobs, { names, query: { state: 'failed', order: 'due' } });
  await expect(refused).rejects.toMatchObject({ status: 400 });
});

it('finds failed jobs by their cause, and retries the matches that are not superseded, in order', async () => {
  const { names, job, mails } = openQueue();
  const retried: string[] = [];
  let isDown = true;
  mails.work({ concurrency: 5, onError() {} }, ({ id, data }) => {
    if (isDown) throw new TypeError('fetch failed', { cause: new Error(`connect ${data}`) });
    retried.push(id);
  });
  const ids = Array.from({ length: 12 }, (_, index) => `job-${index}`);
  for (const id of [...ids, 'reused']) await mails.add('ECONNREFUSED', { id, key: 'shop' });
  await expect.poll(() => mails.counts()).toMatchObject({ failed: 13 });
  await mails.add('ETIMEDOUT', { id: 'reused' });
  await expect.poll(() => mails.counts()).toMatchObject({ failed: 14 });
  expect((await job('reused')).error).toEqual({
    name: 'TypeError',
    message: 'fetch failed',
    cause: 'Error: connect ETIMEDOUT',
  });

  isDown = false;
  const result = await callApi(test.broker, queues.retryMatching, { names, body: { search: 'connect econnrefused' } });
  expect(result).toEqual({ jobs: 12, skipped: 1, hasMore: false });
  await expect.poll(() => retried).toEqual(ids);
  const left = await callApi(test.broker, queues.jobs, { names, query: { state: 'failed', order: 'log' } });
  expect(left.jobs.map(({ isSuperseded }) => isSuperseded)).toEqual([true, false]);
});

it('pages, counts and removes the jobs of one key, and refuses a filter that it cannot apply', async () => {
  const { names, mails } = openQueue();
  for (const id of ['a1', 'b1', 'a2']) await mails.add('', { id, key: id.slice(0, 1) });
  const list = (more: object) =>
    callApi(test.broker, queues.jobs, { names, query: { state: 'all', key: 'a', limit: 1, ...more } });
  const clear = (filter: object) =>
    callApi(test.broker, queues.clear, { names, query: { state: 'waiting', ...filter } });
  const first = await list({});
  expect(first).toMatchObject({ jobs: [{ id: 'a2' }], total: 2 });
  expect(await list({ after: first.next })).toMatchObject({ jobs: [{ id: 'a1' }], next: null });
  for (const more of [{ search: 'a' }, { order: 'log' }, { after: 'x' }])
    await expect(list(more)).rejects.toMatchObject({ status: 400 });
  for (const filter of [{ key: '' }, { beforeMs: '' }, { beforeMs: 1e12 }])
    await expect(clear(filter)).rejects.toMatchObject({ status: 400 });
  expect(await callApi(test.broker, queues.counts, { names, query: { key: 'a' } })).toMatchObject({ waiting: 2 });
  expect(await clear({ key: 'a' })).toEqual({ jobs: 2 });
  expect(await callApi(test.broker, queues.counts, { names })).toMatchObject({ waiting: 1 });
});

it('keeps an aborted job, and deletes it by its age', async () => {
  const { names, job, mails } = openQueue();
  await mails.add('', { id: 'a', keepMs: hourMs, attempts: 4 });
  await callApi(test.broker, queues.abort, { names: { ...names, id: 'a' } });
  const { cancelledMs, maxAttempts } = await job('a');
  expect([cancelledMs, maxAttempts]).toEqual([expect.any(Number), 4]);
  const clear = (laterMs: number) =>
    callApi(test.broker, queues.clear, {
      names,
      query: { state: 'cancelled', beforeMs: Number(cancelledMs) + laterMs },
    });
  for (const wrongMs of [hourMs, 1.8e9 - Number(cancelledMs)])
    await expect(clear(wrongMs)).rejects.toMatchObject({ status: 400 });
  expect([await clear(0), await clear(1)]).toEqual([{ jobs: 0 }, { jobs: 1 }]);
});

it('aborts a running job by its ref together with its replacement', async () => {
  const { names, job, mails } = openQueue();
  const [started, release] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  onTestFinished(() => release.resolve());
  await mails.add('old', { id: 'a' });
  mails.work(() => {
    started.resolve();
    return release.promise;
  });
  await started.promise;
  const { ref } = await job('a');
  await mails.add('new', { id: 'a', replace: true, keepMs: hourMs });
  await callApi(test.broker, queues.abort, { names: { ...names, id: ref } });
  expect(await callApi(test.broker, queues.counts, { names })).toMatchObject({ waiting: 0, active: 0, cancelled: 2 });
});
