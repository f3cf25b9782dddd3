import { once } from 'node:events';
import { countJobs, type JobAttempt, JobCancelledError, listJobs, removeJobs } from '@streambus/client';
import { expect, it, vi } from 'vitest';
import { createHeldHandler, drain, hourMs, noJobs, quiet, startJobBroker } from './support/job-queues.ts';

const kept = { keepMs: hourMs };
const none = { ...noJobs, completed: 0, cancelled: 0 };

it('lists, counts and removes the jobs of one key', async () => {
  const { broker, cluster } = await startJobBroker();
  const queue = cluster.queue<number>('imports', kept);
  await Promise.all([0, 1, 2, 3, 4, 5].map((n) => queue.add(n, { id: `j${n}`, key: n % 2 ? 'odd' : 'even' })));
  const page = await listJobs(queue, { key: 'even', limit: 2 });
  expect(page).toMatchObject({ total: 3, jobs: [{ data: 4 }, { data: 2 }] });
  expect(await listJobs(queue, { key: 'even', cursor: page.cursor })).toMatchObject({
    jobs: [{ data: 0 }],
    cursor: undefined,
  });
  for (const other of [{}, { key: 'odd' }])
    await expect(listJobs(queue, { ...other, cursor: page.cursor })).rejects.toThrow('with the same key');
  for (const wrong of [
    { key: undefined },
    { keys: ['odd'] },
    { before: new Date() },
    { state: [] },
    { state: ['waiting', 'failed'] },
  ])
    await expect(removeJobs(queue, { state: 'waiting', ...wrong } as never)).rejects.toMatchObject({
      code: 'CLIENT_INVALID',
    });
  expect(await removeJobs(queue, { state: ['waiting', 'delayed'], key: 'odd' })).toBe(3);
  queue.work(() => {});
  await drain(broker, queue);
  expect(await countJobs(queue, { key: 'even' })).toEqual({ ...none, completed: 3 });
  expect(await queue.get('j0')).toMatchObject({ startedAt: expect.any(Date), maxAttempts: 5 });
  const remove = (conditions: object) => removeJobs(queue, { state: 'completed', ...conditions });
  expect([await remove({ id: 'j0', key: 'odd' }), await remove({ id: 'j0' })]).toEqual([0, 1]);
  await expect(remove({ before: broker.now() + hourMs })).rejects.toThrow('is in the future');
  expect([await remove({ before: new Date(0) }), await remove({ before: broker.now() + 1000 })]).toEqual([0, 2]);
});

it('reaches neither another tenant nor another add by mistake', async () => {
  const { cluster } = await startJobBroker();
  const [all, acme] = [cluster.queue('imports'), cluster.queue('imports', { key: 'acme' })];
  await Promise.all([acme.add(1), all.add(2, { id: 'b', addId: 'own', key: 'globex', delayMs: hourMs })]);
  for (const select of [listJobs, countJobs])
    await expect(select(all, { key: undefined } as never)).rejects.toThrow('is undefined');
  const [missing, state] = [cluster.queue('imports', { key: undefined }), 'waiting'] as const;
  await expect(removeJobs(missing, { state })).rejects.toThrow('key: undefined');
  expect(await countJobs(missing, { key: 'acme' })).toMatchObject({ waiting: 1 });
  await expect(Reflect.apply(removeJobs, null, [all, { state }, { key: 'globex' }])).rejects.toThrow('no further');
  await expect(Reflect.apply(all.clear, all, [state, { signal: AbortSignal.abort() }])).rejects.toThrow('aborted');
  await expect(all.cancel('b', { addID: 'other' } as never)).rejects.toThrow('no option addID');
  expect([(await listJobs(acme)).total, await countJobs(acme)]).toEqual([1, { ...none, waiting: 1 }]);
  await expect(removeJobs(all, { state: 'waiting', signal: AbortSignal.abort() })).rejects.toThrow('aborted');
  expect(await removeJobs(acme, { state: ['waiting', 'delayed'] })).toBe(1);
  const change = (addId: string) =>
    Promise.all([all.promote('b', { addId }), all.cancel('b', { addId }), all.cancel('b', { addId, abort: true })]);
  expect(await change('other')).toEqual(['not-found', 'not-found', 'not-found']);
  expect(await change('own')).toEqual(['promoted', 'cancelled', 'not-found']);
});

it('merges the pages of several partitions, while jobs are added', async () => {
  const { cluster } = await startJobBroker();
  const queue = cluster.queue<number>('imports', { partitions: 3 });
  const all = Array.from({ length: 10 }, (_, n) => n);
  for (const n of all) await queue.add(n, { id: `j${n}` });
  const jobs = [];
  let [cursor, total]: [string | undefined, number] = [undefined, 10];
  do {
    const page: Awaited<ReturnType<typeof listJobs>> = await listJobs(queue, { limit: 3, cursor });
    expect(page.total).toBe(total);
    jobs.push(...page.jobs);
    cursor = page.cursor;
    await queue.add(total++);
  } while (cursor !== undefined);
  expect(jobs.map(({ data }) => data).toSorted()).toEqual(all);
  expect(jobs).toEqual(jobs.toSorted((one, other) => +other.addedAt - +one.addedAt));
});

it('aborts the handler of a cancelled job, shows the job, and continues with its key', async () => {
  const { cluster } = await startJobBroker();
  const queue = cluster.queue('reports', { ...kept, key: 'acme' });
  for (const id of ['slow', 'next']) await queue.add(null, { id });
  const [running, onError, onCompleted] = [Promise.withResolvers<JobAttempt>(), vi.fn(), vi.fn()];
  const worker = queue.work({ onError, onCompleted }, async ({ id }, attempt) => {
    running.resolve(attempt);
    if (id === 'slow') await once(attempt.signal, 'abort');
  });
  const { signal } = await running.promise;
  expect([await queue.cancel('slow'), await queue.cancel('slow', { abort: true })]).toEqual(['active', 'cancelled']);
  await expect(queue.result('slow')).rejects.toMatchObject({
    code: 'JOB_FAILED',
    job: { cancelledAt: expect.any(Date) },
  });
  await queue.result('next');
  await worker.close();
  expect(signal.reason).toBeInstanceOf(JobCancelledError);
  expect([onError.mock.calls, onCompleted.mock.calls.length, await queue.retryFailed()]).toEqual([[], 1, 0]);
  expect(await countJobs(queue)).toEqual({ ...none, completed: 1, cancelled: 1 });
  expect(await (await queue.get('slow'))?.retry?.()).toBe('not-found');
  expect(await (await queue.get('slow'))?.delete?.()).toBe('deleted');
});

it('calls onCompleted for no cancelled job, and lets advanceTime end kept jobs and ids', async () => {
  const { broker, cluster } = await startJobBroker();
  const queue = cluster.queue('reports', { ...kept, keepId: true });
  for (const id of ['late', 'done']) await queue.add(null, { id });
  const onCompleted = vi.fn();
  const worker = queue.work({ onCompleted }, ({ id }) => id === 'late' && queue.cancel(id, { abort: true }));
  await drain(broker, queue);
  await worker.close();
  expect(onCompleted.mock.calls).toMatchObject([[{ id: 'done' }, false]]);
  expect(await queue.add(null, { id: 'done' })).toMatchObject({ added: false });
  await broker.advanceTime(hourMs + 1000);
  expect([await countJobs(queue), await listJobs(queue)]).toMatchObject([none, { jobs: [] }]);
  expect(await queue.add(null, { id: 'done' })).toMatchObject({ added: true });
});

it('tells the adds of one id apart, and keeps an id taken', async () => {
  const { cluster } = await startJobBroker();
  const queue = cluster.queue('reports', kept);
  queue.work(quiet, ({ data }) => data ?? { url: '/a', mean: Number.NaN });
  await queue.add(1, { id: 'a', addId: 'first' });
  expect([await queue.result('a', { addId: 'first' }), await queue.get('a', { addId: 'other' })]).toEqual([
    1,
    undefined,
  ]);
  const { result } = await cluster.transaction('orders', async (transaction) => {
    await transaction.add(queue, 2, { id: 'a', keepId: true });
    await expect(queue.result('a')).rejects.toMatchObject({ code: 'JOB_NOT_FOUND' });
    const result = queue.result('a', { waitForJobMs: hourMs });
    expect(await queue.get('a')).toMatchObject({ result: 1 });
    return { result };
  });
  expect([await result, await queue.add(3, { id: 'a' })]).toEqual([2, { id: 'a', added: false }]);
  await queue.add(null, { id: 'a', replace: true });
  await expect(queue.result('a')).rejects.toMatchObject({ job: { result: { url: '/a', mean: null } } });
});

it("never overlaps the runs of a schedule that inherits its key's concurrency", async () => {
  const { broker, cluster } = await startJobBroker();
  const queue = cluster.queue('reports', { key: 'acme', keyConcurrency: 10 });
  await queue.schedule('sync', { everyMs: hourMs, skipMissed: false });
  await broker.advanceTime(3 * hourMs);
  await queue.add(null, { id: 'other' });
  const { started, handler, finish } = createHeldHandler();
  const worker = queue.work({ concurrency: 10 }, handler);
  await expect.poll(() => started).toContain('other');
  expect(started).toHaveLength(2);
  worker.pause();
  started.forEach(finish);
});
