import { JobResultError } from '@streambus/client';
import { expect, it } from 'vitest';
import {
  collectWarnings,
  createHeldHandler,
  drain,
  hourMs,
  noJobs,
  quiet,
  startJobBroker,
} from './support/job-queues.ts';

it('keeps a completed job and its result for keepMs, outside the counts', async () => {
  const { broker, cluster, connect } = await startJobBroker();
  const reports = cluster.queue<number, number, { url: string }>('reports', { keepMs: hourMs });
  const { id } = await reports.add(7);
  const result = connect().queue('reports', { keepMs: 0 }).result(id);
  await Promise.all([reports.add(8, { id: 'longer', keepMs: 3 * hourMs }), reports.add(9, { id: 'gone', keepMs: 0 })]);
  reports.work(({ data }) => ({ url: `/${data}` }));
  expect(await result).toEqual({ url: '/7' });
  await drain(broker, reports);
  expect(await reports.get(id)).toMatchObject({
    state: 'completed',
    data: 7,
    result: { url: '/7' },
    completedAt: expect.any(Date),
    error: undefined,
  });
  expect([await reports.get('gone'), await reports.counts()]).toEqual([undefined, noJobs]);
  await broker.advanceTime(2 * hourMs);
  expect((await Array.fromAsync(reports.jobs('completed'))).map((job) => job.id)).toEqual(['longer']);
  expect(await reports.get(id)).toBeUndefined();
  expect([await reports.clear('completed'), await reports.get('longer')]).toEqual([1, undefined]);
});

it('frees the id of a completed job, and gives the result of the next job with it', async () => {
  const { cluster } = await startJobBroker();
  const reports = cluster.queue<number>('reports', { keepMs: hourMs });
  reports.work(({ data }) => 2 * data);
  for (const data of [1, 2]) {
    // The calls for one id keep their order.
    const [{ added }, result] = await Promise.all([reports.add(data, { id: 'a' }), reports.result('a')]);
    expect([added, result]).toEqual([true, 2 * data]);
  }
  expect(await Array.fromAsync(reports.jobs('completed'))).toHaveLength(1);
});

it('removes the completed jobs nearest expiry at the limit, and never refuses a job for them', async () => {
  const { broker, cluster } = await startJobBroker();
  const config = { 'streambus.queue.max.jobs': 1, 'streambus.queue.completed.max.jobs': 2 };
  const reports = cluster.queue('reports', { config });
  reports.work(() => {});
  for (const hours of [3, 1, 4, 2]) {
    await reports.add(hours, { keepMs: hours * hourMs });
    await drain(broker, reports);
  }
  await expect
    .poll(async () => (await Array.fromAsync(reports.jobs('completed'))).map(({ data }) => data))
    .toEqual([3, 4]);
});

it('returns every JSON value, up to 64 KiB', async () => {
  const { cluster } = await startJobBroker();
  const largest = 'x'.repeat(65_534);
  const values = [undefined, null, 0, false, '', {}, [Promise.resolve(1), 2], new Date(0), ...Array(40).fill(largest)];
  const reports = cluster.queue<number>('reports', { keepMs: hourMs });
  const jobs = await Promise.all(values.map((_, index) => reports.add(index)));
  reports.work({ concurrency: values.length }, ({ data }) => values[data]);
  expect(await Promise.all(jobs.map(({ id }) => reports.result(id)))).toEqual(
    values.with(6, [1, 2]).with(7, '1970-01-01T00:00:00.000Z'),
  );
});

it('completes a job whose result cannot be kept, runs it once, and says why', async () => {
  const { cluster } = await startJobBroker();
  const cases: [unknown, string][] = [
    ['x'.repeat(65_535), 'has 65537 bytes of JSON; the limit is 65536'],
    [1n, 'BigInt'],
    [() => {}, 'its type is function'],
    [{ totals: new Map([['a', 1]]) }, 'a Map or a Set'],
    [{ url: Promise.resolve('/') }, 'a promise'],
    [new Response('text'), 'the type Response'],
    [{ cause: new Error('lost') }, 'the type Error'],
    [{ mean: Number.NaN }, 'NaN'],
  ];
  const reports = cluster.queue<number>('reports', { keepMs: hourMs });
  const [runs, errors]: [number[], unknown[]] = [[], []];
  await reports.add(1, { keepMs: 0 });
  reports.work({ onError: (error) => errors.push(error) }, ({ data }) => {
    runs.push(data);
    return cases[data]?.[0];
  });
  const expected = cases.map(([, why]) => ({ code: 'JOB_RESULT_INVALID', message: expect.stringContaining(why) }));
  for (const [index, error] of expected.entries()) {
    const { id } = await reports.add(index);
    await expect(reports.result(id)).rejects.toMatchObject({ ...error, job: { state: 'completed' } });
  }
  expect(errors).toMatchObject(expected);
  expect([runs, await reports.counts()]).toEqual([[1, ...cases.keys()], noJobs]);
});

it('rejects result when the job fails, is cancelled, or is not kept', async () => {
  const { cluster } = await startJobBroker();
  const reports = cluster.queue<string>('reports', { keepMs: hourMs, attempts: 2, backoff: { initialMs: 0 } });
  await reports.add('fails', { id: 'fails' });
  await reports.add('', { id: 'plain', keepMs: 0 });
  await reports.add('', { id: 'cancelled', delayMs: hourMs });
  const outcomes = Promise.allSettled(['fails', 'plain', 'cancelled', 'unknown'].map((id) => reports.result(id)));
  reports.work(quiet, ({ data }) => data === 'fails' && Promise.reject(new Error('HTTP 503')));
  await reports.cancel('cancelled');
  const missing = { reason: { code: 'JOB_NOT_FOUND', message: expect.stringContaining('keepMs') } };
  const failed = { code: 'JOB_FAILED', message: expect.stringContaining('HTTP 503'), job: { failedAttempts: 2 } };
  expect(await outcomes).toMatchObject([{ reason: failed }, missing, missing, missing]);
  await expect(reports.result('fails')).rejects.toBeInstanceOf(JobResultError);
  await expect(reports.result('fails', { timeoutMs: 1 } as never)).rejects.toThrow('result has no option timeoutMs');
});

it('shows the success of an id that has failed before', async () => {
  const { broker, cluster } = await startJobBroker();
  const reports = cluster.queue<string>('reports', { keepMs: hourMs, attempts: 1 });
  reports.work(quiet, ({ data }) => (data === 'old' ? Promise.reject(new Error('down')) : data));
  for (const data of ['old', 'new']) {
    await reports.add(data, { id: 'a' });
    await drain(broker, reports);
  }
  const warnings = collectWarnings();
  expect([await reports.result('a'), await reports.retryFailed()]).toEqual(['new', 0]);
  expect(warnings).toEqual([expect.stringContaining('retryFailed has skipped failed jobs of the queue reports')]);
  expect(await Array.fromAsync(reports.failed())).toMatchObject([{ data: 'old', isSuperseded: true }]);
});

it('retries the last failure of each free id with includeSuperseded', async () => {
  const { broker, cluster } = await startJobBroker();
  const reports = cluster.queue<string>('reports', { attempts: 1, partitions: 2 });
  const worker = reports.work(quiet, ({ data }) => data.endsWith('ok') || Promise.reject(new Error('down')));
  for (const data of ['a1', 'a2', 'a-ok', 'b1', 'b2', 'c1', 'c-ok', 'd1']) {
    await reports.add(data, { id: data.charAt(0) });
    await drain(broker, reports);
  }
  await worker.close();
  await reports.add('c2', { id: 'c' });
  for (const wrong of [{ includeSuperseded: 'no' }, { includeSuperseded: true, id: 'a' }])
    await expect(reports.retryFailed(wrong as never)).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
  const warnings = collectWarnings();
  const dataOf = async (state: 'waiting' | 'failed') =>
    (await Array.fromAsync(reports.jobs(state))).map(({ data }) => data).sort();
  expect(await reports.retryFailed({ includeSuperseded: true })).toBe(3);
  expect(await dataOf('waiting')).toEqual(['a2', 'b2', 'c2', 'd1']);
  expect(await dataOf('failed')).toEqual(['a1', 'b1', 'c1']);
  expect(warnings).toEqual([expect.stringContaining('retryFailed has skipped')]);
  await reports.clear('waiting');
  expect(await reports.retryFailed({ includeSuperseded: true })).toBe(3);
});

it('retries or deletes one failed job through get', async () => {
  const { broker, cluster } = await startJobBroker();
  const reports = cluster.queue('reports', { keepMs: hourMs, attempts: 1 });
  let isDown = true;
  reports.work(quiet, () => (isDown ? Promise.reject(new Error('down')) : 'done'));
  const ids = ['retried', 'deleted', 'untouched'];
  for (const id of ids) await reports.add({}, { id });
  await drain(broker, reports);
  isDown = false;
  const getAll = () => Promise.all(ids.map((id) => reports.get(id)));
  const [retried, deleted] = await getAll();
  expect(retried?.failedAt).toBeInstanceOf(Date);
  expect([await retried?.retry?.(), await deleted?.delete?.()]).toEqual(['retried', 'deleted']);
  await drain(broker, reports);
  expect((await getAll()).map((job) => [job?.state, typeof job?.retry])).toEqual([
    ['completed', 'undefined'],
    [undefined, 'undefined'],
    ['failed', 'function'],
  ]);
});

it('keeps the result although the connection closes before or after its acknowledgement', async () => {
  const { broker, cluster } = await startJobBroker();
  const reports = cluster.queue('reports', { keepMs: hourMs });
  const { handler, started, finish } = createHeldHandler();
  reports.work((job) => handler(job).then(() => job.id));
  const faults = {
    before: () => broker.disconnectClients(),
    after: () => Promise.all([broker.loseResponses('ShareAcknowledge'), broker.loseResponses('ShareFetch')]),
  };
  for (const [id, inject] of Object.entries(faults)) {
    await reports.add(1, { id });
    const result = reports.result(id);
    await expect.poll(() => started).toContain(id);
    await inject();
    finish(id);
    expect(await result).toBe(id);
  }
  expect(started).toEqual(['before', 'after']);
});

it('reaches a job that has an id by no position', async () => {
  const { cluster } = await startJobBroker();
  const reports = cluster.queue('reports', { keepMs: hourMs });
  await reports.add('secret', { id: 'random', delayMs: hourMs });
  const guess = '@0-0';
  const outcomes = [await reports.get(guess), await reports.promote(guess), await reports.cancel(guess)];
  expect(outcomes).toEqual([undefined, 'not-found', 'not-found']);
  await expect(reports.result(guess)).rejects.toMatchObject({ code: 'JOB_NOT_FOUND' });
  const { id } = await reports.add('plain', { delayMs: hourMs });
  expect([(await reports.get(id))?.data, await reports.promote(id), await reports.cancel(id)]).toEqual([
    'plain',
    'promoted',
    'cancelled',
  ]);
  expect(await reports.get('random')).toMatchObject({ state: 'delayed' });
});

it('shows that one worker after another has closed while a job ran', async () => {
  const { cluster, connect } = await startJobBroker();
  const reports = cluster.queue('reports');
  await reports.add(null, { id: 'poison' });
  for (let runs = 0; runs < 3; runs++) {
    const { handler, started } = createHeldHandler();
    const worker = connect();
    worker.queue('reports').work(quiet, handler);
    await expect.poll(() => started).toEqual(['poison']);
    await expect(worker.close({ timeoutMs: 500 })).rejects.toThrow();
  }
  const shown = { state: 'waiting', failedAttempts: 0, crashes: 0, error: { name: 'WorkerClosed' } };
  await expect.poll(() => reports.get('poison')).toMatchObject(shown);
});

it('waits for a job that does not exist yet, for waitForJobMs', async () => {
  const { cluster } = await startJobBroker();
  const reports = cluster.queue('reports', { keepMs: hourMs });
  reports.work(() => 'done');
  const result = reports.result('late', { waitForJobMs: hourMs });
  await expect(reports.result('late', { waitForJobMs: 50 })).rejects.toMatchObject({ code: 'JOB_NOT_FOUND' });
  await reports.add(null, { id: 'late' });
  expect(await result).toBe('done');
});
