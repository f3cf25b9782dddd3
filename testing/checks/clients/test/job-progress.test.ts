import { type JobAttempt, RetryAfter } from '@streambus/client';
import { expect, it } from 'vitest';
import { drain, hourMs, quiet, startJobBroker } from './support/job-queues.ts';

const atOnce = { backoff: { initialMs: 0 }, keepMs: hourMs };

it('gives every later attempt the last progress, also one that was not awaited', async () => {
  const { broker, cluster } = await startJobBroker();
  const reports = cluster.queue<null, null, void, number>('reports', { ...atOnce, attempts: 3 });
  await reports.add(null, { id: 'a' });
  const seen: unknown[] = [];
  reports.work(quiet, async ({ progress }, { saveProgress }) => {
    const run = seen.push(progress);
    if (run === 1) {
      await saveProgress(0);
      throw new RetryAfter(0);
    }
    if (run === 2) for (const page of [1, 2, 3]) void saveProgress(page);
    if (run < 5) throw new Error('HTTP 503');
  });
  await expect.poll(() => reports.get('a')).toMatchObject({ state: 'failed', progress: 3 });
  await reports.retryFailed();
  await drain(broker, reports);
  expect(seen).toEqual([undefined, 0, 3, 3, 3]);
});

it('shows progress as soon as saveProgress resolves, and writes only the newest of many values', async () => {
  const { broker, cluster } = await startJobBroker();
  const reports = cluster.queue('reports', atOnce);
  await reports.add(null, { id: 'a' });
  const endOffset = async () => (await cluster.admin.offsets('reports', 'end'))[0]?.offset ?? 0;
  reports.work(async (_job, { saveProgress }) => {
    const before = await endOffset();
    await Promise.all(Array.from({ length: 1000 }, (_, page) => saveProgress({ page })));
    return { shown: (await reports.get('a'))?.progress, writes: (await endOffset()) - before };
  });
  await drain(broker, reports);
  expect(await reports.result('a')).toEqual({ shown: { page: 999 }, writes: 2 });
});

it('resumes a job on the next worker after a deployment', async () => {
  const { cluster, connect } = await startJobBroker();
  const reports = cluster.queue('reports', atOnce);
  await reports.add(null, { id: 'a' });
  const saved = Promise.withResolvers<JobAttempt>();
  const old = await reports.work(async (_job, attempt) => {
    await attempt.saveProgress('page 5');
    saved.resolve(attempt);
    await new Promise(() => {});
  }).ready;
  const { saveProgress } = await saved.promise;
  await expect(old.close({ timeoutMs: 1000 })).rejects.toMatchObject({ code: 'CLIENT_TIMEOUT' });
  await expect(saveProgress('page 6')).rejects.toMatchObject({ code: 'CLIENT_ABORTED' });
  const next = connect().queue('reports');
  next.work(({ progress, attempt }) => ({ progress, attempt }));
  expect(await reports.result('a')).toEqual({ progress: 'page 5', attempt: 1 });
});

it('refuses the progress of an attempt that has timed out, and starts a replacement without any', async () => {
  const { broker, cluster } = await startJobBroker();
  const reports = cluster.queue<string>('reports', { backoff: { initialMs: hourMs }, keepMs: hourMs });
  await reports.add('hangs', { id: 'a' });
  const first = Promise.withResolvers<JobAttempt>();
  reports.work({ ...quiet, handlerTimeoutMs: 50 }, ({ data, progress }, attempt) => {
    if (data !== 'hangs') return { progress };
    void attempt.saveProgress(1);
    first.resolve(attempt);
    return new Promise(() => {});
  });
  await drain(broker, reports);
  await expect((await first.promise).saveProgress(2)).rejects.toThrow('its attempt has ended');
  expect(await reports.get('a')).toMatchObject({ state: 'delayed', progress: 1 });
  await reports.add('new', { id: 'a', replace: true });
  expect(await reports.result('a')).toEqual({});
});

it('refuses progress that is not JSON or above 4 KiB, and keeps the earlier one', async () => {
  const { cluster } = await startJobBroker();
  const reports = cluster.queue('reports', atOnce);
  await reports.add(null, { id: 'a' });
  const largest = 'x'.repeat(4094);
  reports.work(async (_job, { saveProgress }) => {
    await saveProgress(largest);
    const codes = [`${largest}x`, undefined, new Set()].map((value) => saveProgress(value).catch(({ code }) => code));
    return [...(await Promise.all(codes)), (await reports.get('a'))?.progress];
  });
  expect(await reports.result('a')).toEqual(['CLIENT_TOO_LARGE', 'CLIENT_SCHEMA', 'CLIENT_SCHEMA', largest]);
});

it('saves progress again after a lost response', async () => {
  const { broker, cluster } = await startJobBroker();
  const reports = cluster.queue('reports', atOnce);
  await reports.add(null, { id: 'a' });
  let runs = 0;
  reports.work(async (_job, { saveProgress }) => {
    await broker.loseResponses('ShareAcknowledge');
    await saveProgress(++runs);
    return (await reports.get('a'))?.progress;
  });
  expect(await reports.result('a')).toBe(1);
});
