import { hostname } from 'node:os';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { type Attempt, connect, RetryAfter } from '@streambus/client';
import { describe, expect, expectTypeOf, it } from 'vitest';
import { collectWarnings, createHeldHandler, noJobs, quiet, startJobBroker } from './support/job-queues.ts';

const call = (target: object, method: string, ...args: unknown[]): Promise<unknown> =>
  Reflect.apply(Reflect.get(target, method), target, args);

describe('arguments that a call ignores', () => {
  const mistakes: [string, unknown[], string][] = [
    ['retryFailed', ['a'], 'retries all failed jobs'],
    ['pause', [5000], 'lasts until resume()'],
    ['resume', ['acme'], 'resumes the whole queue'],
    ['unschedule', ['nightly', {}], 'takes only the name'],
    ['setRateLimit', [null, 'acme'], 'applies to the whole queue'],
    ['get', ['a', { timeoutMs: 1 }], 'get has no option timeoutMs'],
    ['cancel', ['a', new AbortController().signal], 'such as { signal }'],
    ['promote', ['a', { signal: 5 }], 'signal of promote is 5'],
    ['counts', ['waiting'], 'the last argument of counts'],
    ['clear', ['failed', { signal: new AbortController().signal }], 'clear takes only a state'],
  ];

  it('are reported once each, and refused by a strict client', async () => {
    const { cluster, connect } = await startJobBroker();
    const [lenient, strict] = [cluster.queue('mails'), connect({ strict: true }).queue('mails')];
    const warnings = collectWarnings();
    for (const [method, args, message] of mistakes) {
      await expect(call(strict, method, ...args)).rejects.toThrow(message);
      await call(lenient, method, ...args);
      await call(lenient, method, ...args);
    }
    expect(warnings).toEqual(mistakes.map(([, , message]) => expect.stringContaining(message)));
  });

  it('do not include what map and forEach pass to a method', async () => {
    const { cluster } = await startJobBroker({ strict: true });
    const mails = cluster.queue('mails');
    const ids = ['a', 'b'];
    for (const id of ids) await mails.add(1, { id, delayMs: 3_600_000 });
    expect(await Promise.all(ids.map(mails.get.bind(mails)))).toMatchObject([{ id: 'a' }, { id: 'b' }]);
    expect(await Promise.all(ids.map(mails.promote.bind(mails)))).toEqual(['promoted', 'promoted']);
    const listings = (['waiting', 'failed'] as const).map(mails.jobs.bind(mails));
    expect(await Promise.all(listings.map((jobs) => Array.fromAsync(jobs)))).toMatchObject([{ length: 2 }, []]);
    expect(await Promise.all(ids.map(mails.unschedule.bind(mails)))).toEqual([false, false]);
    expect(await Promise.all(['a'].map(mails.cancel.bind(mails)))).toEqual(['cancelled']);
    new Set(['b']).forEach(mails.cancel.bind(mails));
    expect(await mails.get('b')).toBeUndefined();
    await expect(Promise.all(ids.map(mails.retryFailed.bind(mails)))).rejects.toThrow('takes no argument');
    for (const method of [mails.counts, mails.status, mails.schedules, mails.failed])
      expectTypeOf(method).toExtend<(value: string) => unknown>();
    await expect(call(mails, 'cancel', { id: 'a' })).rejects.toThrow('the id of the job is an object;');
  });

  it('make clear delete nothing if they may select some jobs', async () => {
    const { cluster } = await startJobBroker();
    const mails = cluster.queue('mails');
    await mails.add(1);
    for (const filter of [
      { grace: 86_400_000 },
      { key: undefined },
      86_400_000,
      0,
      'delayed',
      ['a'],
      new Date(),
      () => false,
    ])
      await expect(call(mails, 'clear', 'waiting', filter)).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
    expect(await mails.counts()).toEqual({ ...noJobs, waiting: 1 });
    expect(await Promise.all((['failed', 'waiting'] as const).map(mails.clear.bind(mails)))).toEqual([0, 1]);
  });
});

it('aborts reading calls at once during an outage', async () => {
  const { broker, cluster } = await startJobBroker();
  const mails = cluster.queue('mails', { keepMs: 1000 });
  await mails.add(1, { id: 'a' });
  await broker.close();
  const controller = new AbortController();
  const options = { signal: controller.signal };
  const reads = [
    mails.get('a', options),
    mails.result('a', options),
    mails.counts(options),
    mails.status(options),
    mails.schedules(options),
    Array.fromAsync(mails.jobs('waiting', options)),
    Array.fromAsync(mails.failed(options)),
  ];
  const changes = [mails.cancel('a', options), mails.promote('b', options)];
  await nextTurn();
  controller.abort('the page has timed out');
  const aborted = (outcome: string) => ({
    reason: { code: 'CLIENT_ABORTED', outcome, cause: 'the page has timed out' },
  });
  expect(await Promise.allSettled([...reads, ...changes, mails.cancel('c', options)])).toMatchObject([
    ...reads.map(() => aborted('rejected')),
    ...changes.map(() => aborted('unknown')),
    aborted('rejected'),
  ]);
});

it('refuses a wrong job option with its name, its value and what is allowed', async () => {
  const { cluster } = await startJobBroker();
  const mails = cluster.queue('mails');
  const wrong: [object, RegExp][] = [
    [{ priority: 1 }, /priority.*1.*'high', 'normal' or 'low'/],
    [{ keepMs: Number.POSITIVE_INFINITY }, /keepMs.*Infinity.*from 0 to 31622400000/],
    [{ keepMs: -1 }, /keepMs.*-1/],
    [{ key: 7 }, /key.*a number.*a string of 1 to 255 bytes/],
    [{ key: '' }, /1 to 255 bytes/],
    [{ key: 'é'.repeat(128) }, /1 to 255 bytes/],
    [{ key: 'a\ud83d' }, /1 to 255 bytes/],
    [{ key: 'a', keyConcurrency: 10_001 }, /keyConcurrency.*10001.*1 to 10000/],
    [{ removeOnComplete: false }, /no option removeOnComplete.*keepMs/],
  ];
  for (const [options, message] of wrong) {
    expect(() => cluster.queue('mails', options)).toThrow(message);
    await expect(mails.add(1, options)).rejects.toThrow(message);
    await expect(mails.schedule('sync', { everyMs: 1000 }, 1, options)).rejects.toThrow(message);
    await expect(cluster.transaction('checkout', (tx) => tx.add(mails, 1, options))).rejects.toThrow(message);
  }
  await expect(mails.add(1, { keyConcurrency: 2 })).rejects.toThrow('the job has no key');
  expect(() => new RetryAfter(1, { hold: true as never })).toThrow("hold of RetryAfter is true; it must be 'key' or");
  expect([await mails.counts(), await mails.schedules()]).toEqual([noJobs, []]);
});

it('names the host and process of the worker that has a job', async () => {
  const { cluster } = await startJobBroker({ clientId: 'shop' });
  const mails = cluster.queue('mails');
  await mails.add(1, { id: 'a' });
  const { handler, finish } = createHeldHandler();
  mails.work(handler);
  const worker = `shop (${hostname()}:${process.pid})`;
  await expect.poll(() => mails.get('a')).toMatchObject({ worker, startedAt: expect.any(Date), crashes: 0 });
  finish('a');
});

describe('closing a client', () => {
  it('lets onCompleted and onError use it', async () => {
    const { cluster, connect } = await startJobBroker();
    const [mails, next] = [cluster.queue<string>('mails', { attempts: 1 }), cluster.queue('next')];
    await Promise.all([mails.add('completes'), mails.add('fails')]);
    const closing = Promise.withResolvers<void>();
    const follow = async (data: unknown) => {
      await next.counts();
      await next.add(data);
    };
    let started = 0;
    const callbacks = { onCompleted: ({ data }: { data: string }) => follow(data), onError: () => follow('fails') };
    mails.work({ concurrency: 2, ...callbacks }, async ({ data }) => {
      started++;
      await closing.promise;
      if (data === 'fails') throw new Error('HTTP 503');
    });
    await expect.poll(() => started).toBe(2);
    await Promise.all([cluster.close(), closing.resolve()]);
    const added = await Array.fromAsync(connect().queue('next').jobs('waiting'));
    expect(added.map(({ data }) => data).sort()).toEqual(['completes', 'fails']);
  });

  it('does not wait for a callback that awaits the close itself', async () => {
    const { broker } = await startJobBroker();
    const cluster = connect(broker.bootstrap);
    const mails = cluster.queue('mails');
    await mails.add(1);
    const closed = Promise.withResolvers<string>();
    const onCompleted = (): Promise<void> =>
      cluster.close().then(() => closed.resolve(worker.status().state), closed.reject);
    const worker = mails.work({ onCompleted }, () => {});
    expect(await closed.promise).toBe('closed');
  });
});

it('lets finished jobs and records be collected although their signals have listeners', async () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage: () => void = runInNewContext('gc');
  // With other flags, V8 would refuse the compile cache in all later files.
  setFlagsFromString('--no-expose-gc');
  const { broker, cluster } = await startJobBroker();
  const uploads: WeakRef<object>[] = [];
  const handler = (_job: unknown, attempt: Attempt): void => {
    const upload = { reasons: [] as unknown[] };
    attempt.signal.addEventListener('abort', () => upload.reasons.push(attempt.signal.reason), { once: true });
    uploads.push(new WeakRef(upload));
  };
  const [mails, topic] = [cluster.queue('mails'), await broker.topic()];
  await Promise.all(Array.from({ length: 20 }, () => [mails.add(1), topic.send('1')]).flat());
  mails.work(quiet, handler);
  cluster.work(topic.name, { group: 'mailers' }, handler);
  await expect.poll(() => uploads.length).toBe(40);
  await cluster.close();
  const countKept = (): number => {
    collectGarbage();
    return uploads.filter((upload) => upload.deref() !== undefined).length;
  };
  await expect.poll(countKept).toBe(0);
});

it('warns that only jobs can hold', async () => {
  const { broker, cluster } = await startJobBroker();
  const topic = await broker.topic();
  await topic.send('1');
  const warnings = collectWarnings();
  cluster.work(topic.name, { group: 'mailers' }, () => Promise.reject(new RetryAfter(60_000, { hold: 'queue' })));
  await expect.poll(() => warnings).toEqual([expect.stringContaining('work ignores hold of RetryAfter')]);
});
