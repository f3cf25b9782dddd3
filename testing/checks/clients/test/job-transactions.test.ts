import type { JobTransaction, StandardSchema } from '@streambus/client';
import { expect, it } from 'vitest';
import { hourMs, noJobs, quiet, startJobBroker } from './support/job-queues.ts';

/** Takes longer for a larger number, and refuses a negative one. */
const Slow: StandardSchema<number, number> = {
  '~standard': {
    version: 1,
    vendor: 'test',
    async validate(value) {
      for (let turn = 0; turn < Number(value); turn++) await new Promise(setImmediate);
      return Number(value) < 0 ? { issues: [{ message: 'negative' }] } : { value: Number(value) };
    },
  },
};

it('adds jobs at the commit, with the defaults of their queue, and drops duplicates', async () => {
  const { cluster } = await startJobBroker();
  const mails = cluster.queue('mails', { keepMs: hourMs, priority: 'high' });
  await mails.add('earlier', { id: 'taken' });
  const { id } = await cluster.transaction('checkout', async (tx) => {
    expect(await tx.add(mails, 'duplicate', { id: 'taken' })).toEqual({ id: 'taken' });
    const added = await tx.add(mails, 'new');
    expect(await mails.counts()).toEqual({ ...noJobs, waiting: 1 });
    return added;
  });
  await expect.poll(() => mails.get(id)).toMatchObject({ priority: 'high' });
  mails.work(({ data }) => data);
  expect([await mails.result(id), await mails.result('taken')]).toEqual(['new', 'earlier']);
});

it('shows a job to get and result as soon as its transaction has resolved', async () => {
  const { cluster } = await startJobBroker();
  const mails = cluster.queue<number>('mails', { keepMs: hourMs });
  mails.work(({ data }) => data);
  for (let data = 0; data < 10; data++) {
    const { id } = await cluster.transaction('checkout', (tx) => tx.add(mails, data, data < 5 ? {} : { id: 'a' }));
    expect(await mails.result(id)).toBe(data);
  }
});

it('creates the queue, and keeps the order of calls that are not awaited', async () => {
  const { cluster } = await startJobBroker();
  const mails = cluster.queue('mails', { schema: Slow });
  await cluster.transaction('checkout', async (tx) => {
    for (const data of [50, 0, 20]) void tx.add(mails, data);
  });
  await expect
    .poll(async () => (await Array.fromAsync(mails.jobs('waiting'))).map(({ data }) => data))
    .toEqual([50, 0, 20]);
});

it('adds no job of a transaction that throws, or has an add that fails', async () => {
  const { cluster, connect } = await startJobBroker();
  const mails = cluster.queue('mails', { schema: Slow });
  const mistakes: [string, (tx: JobTransaction) => Promise<unknown>][] = [
    ['declined', (tx) => Promise.race([tx.add(mails, 50), Promise.reject(new Error('declined'))])],
    ['negative', (tx) => tx.add(mails, -1).catch(() => {})],
    ['a result of cluster.queue', (tx) => tx.add('mails' as never, 1)],
    ['belongs to another client', (tx) => tx.add(connect().queue('mails'), 1)],
    ['no option signal', (tx) => tx.add(mails, 1, { signal: new AbortController().signal } as never)],
  ];
  for (const [message, work] of mistakes) {
    const done = cluster.transaction('checkout', (tx) => tx.add(mails, 1).then(() => work(tx)));
    await expect(done).rejects.toThrow(message);
  }
  await cluster.transaction('checkout', (tx) => tx.add(mails, 2));
  await expect.poll(async () => (await Array.fromAsync(mails.jobs('waiting'))).map(({ data }) => data)).toEqual([2]);
});

it('turns each record into exactly one job, although attempts fail', async () => {
  const { broker, cluster } = await startJobBroker();
  const [orders, mails] = [await broker.topic(), cluster.queue('mails')];
  await orders.send('1', '2', '3');
  const options = { ...quiet, group: 'mailers', retryDelayMs: 0 };
  cluster.runInTransactions('mailer-1', orders.name, options, async ({ value }, tx, { attempt }) => {
    await tx.add(mails, String(value));
    if (String(value) === '2' && attempt === 1) throw new Error('HTTP 503');
  });
  await expect
    .poll(async () => (await Array.fromAsync(mails.jobs('waiting'))).map(({ data }) => data))
    .toEqual(['1', '2', '3']);
});
