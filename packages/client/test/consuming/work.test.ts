import { once } from 'node:events';
import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { json, NonRetryableError, RetryAfter, ShareConsumer, topic } from '../../src/index.ts';
import { createCrashingPorts } from '../support/crashing-client.ts';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, forever, isExternal, numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

it('retries, postpones and dead-letters typed records', async () => {
  const [name, dead, cluster] = [await real.topic(), await real.topic(), real.connect()];
  const mails = topic(name, { value: json<string>() });
  await cluster.sendAll(
    mails,
    ['fine', 'flaky', 'busy', 'invalid', 'broken'].map((value) => ({ value })),
  );
  const done: Record<string, number> = {};
  const failures: unknown[] = [];
  const options = { group: unique('g'), concurrency: 3, retryDelayMs: 1, deadLetterTopic: dead, maxAttempts: 9 };
  let waits = 0;
  const worker = cluster.work(
    mails,
    { ...options, onError: (_, { value }) => failures.push(value) },
    ({ value }, { attempt }) => {
      if (value === 'invalid') throw new NonRetryableError('no address');
      if (value === 'broken' || (value === 'flaky' && attempt === 1)) throw new Error('the server is down');
      if (value === 'busy' && ++waits < 8) throw new RetryAfter(1);
      done[value] = attempt;
    },
  );
  await worker.ready;
  await expect.poll(() => done).toEqual({ fine: 1, flaky: 2, busy: 5 });
  await expect.poll(() => real.values(dead)).toEqual(['"invalid"', '"broken"']);
  expect(failures.toSorted()).toEqual([...Array(5).fill('broken'), 'flaky', 'invalid']);
  expect(worker.status()).toMatchObject({ state: 'running', partitions: [{ topic: name, partition: 0 }] });
});

/** Makes the broker look like Apache Kafka to a user without the DescribeConfigs permission. */
function hideGroupSettings(): Interceptor {
  const denied = { errorCode: errorCodes.GROUP_AUTHORIZATION_FAILED, configs: [] };
  return new Interceptor()
    .on(apis.describeConfigs, (response) => ({
      ...response,
      results: response.results.map((each) => ({ ...each, ...denied })),
    }))
    .on(apis.shareFetch, (response) => ({ ...response, attemptLimit: 0, prefetchDeliveryLimit: 0 }));
}

it('loses no dead letter to a delivery limit that it cannot read', async () => {
  const [warnings, group] = [collectWarnings(), unique('g')];
  const [name, dead, cluster] = [
    await real.topic(),
    await real.topic(),
    real.connect({}, { dial: hideGroupSettings().dial }),
  ];
  await real.connect().admin.configure({ group }, { 'share.delivery.count.limit': 2 });
  await cluster.send(name, { value: 'broken' });
  const attempts: number[] = [];
  cluster.work(name, { group, deadLetterTopic: dead, retryDelayMs: 1, onError() {} }, (_, { attempt }) => {
    attempts.push(attempt);
    throw new Error('down');
  });
  await expect.poll(() => real.values(dead)).toEqual(['broken']);
  expect(attempts).toEqual([1, 2, 3, 4, 5]);
  expect(warnings.join()).toContain(`share.delivery.count.limit of the group ${group}`);
  expect(warnings.join()).toContain(`aborted transactions, because it cannot read the settings of the group ${group}`);
});

it.each([
  { options: {}, level: undefined, values: ['plain'], isWarned: false },
  { options: { uncommitted: true }, level: undefined, values: ['aborted', 'plain'], isWarned: false },
  { options: {}, level: 'read_uncommitted', values: ['aborted', 'plain'], isWarned: true },
])('delivers $values with $options and the group level $level', async ({ options, level, values, isWarned }) => {
  const [warnings, name, group, cluster] = [collectWarnings(), await real.topic(), unique('g'), real.connect()];
  if (level !== undefined) await cluster.admin.configure({ group }, { 'share.isolation.level': level });
  const aborted = cluster.transaction(group, async ({ send }) => {
    await send(name, { value: 'aborted' });
    throw new Error('no stock');
  });
  await expect(aborted).rejects.toThrow('no stock');
  await cluster.send(name, { value: 'plain' });
  const seen: string[] = [];
  cluster.work(name, { ...options, group }, ({ value }) => seen.push(String(value)));
  await expect.poll(() => seen).toEqual(values);
  expect(warnings.join().includes('aborted transactions')).toBe(isWarned);
});

it.skipIf(isExternal)('runs other records while one waits in its last delivery', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.send(name, { value: 'busy' });
  const runs: string[] = [];
  cluster.work(name, { group }, ({ value }, { attempt }) => {
    runs.push(`${value} ${attempt}`);
    if (String(value) === 'busy') throw new RetryAfter(runs.length === 6 ? 3_600_000 : 1);
  });
  await expect.poll(() => runs).toHaveLength(6);
  await cluster.send(name, { value: 'other' });
  await expect.poll(() => runs.slice(4)).toEqual(['busy 5', 'busy 5', 'other 1']);
});

it.skipIf(isExternal)('hands back a record whose handler close abandons in its last delivery', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.send(name, { value: 'slow' });
  const last = Promise.withResolvers<void>();
  const worker = cluster.work(name, { group }, (_, { attempt }) => {
    if (attempt < 5) throw new RetryAfter(1);
    last.resolve();
    return forever();
  });
  await last.promise;
  await expect(worker.close({ timeoutMs: 1000 })).rejects.toThrow('running handlers');
  const attempts: number[] = [];
  cluster.work(name, { group }, (_, { attempt }) => attempts.push(attempt));
  await expect.poll(() => attempts).toEqual([5]);
});

it.each(['close', 'a lost lock, which it throws', 'a lost lock, at which it returns'])(
  'on Kafka, dead-letters a record whose last handler is interrupted by %s',
  async (cause) => {
    collectWarnings();
    const [name, dead, group, broker] = [await real.topic(), await real.topic(), unique('g'), hideGroupSettings()];
    const cluster = real.connect({}, { dial: broker.dial });
    await real.connect().admin.configure({ group }, { 'share.delivery.count.limit': 2 });
    await cluster.send(name, { value: 'slow' });
    const last = Promise.withResolvers<void>();
    cluster.work(name, { group, deadLetterTopic: dead, concurrency: 2 }, async (_, { attempt, signal }) => {
      if (attempt === 1) throw new RetryAfter(1);
      last.resolve();
      await (cause === 'close' ? forever() : once(signal, 'abort'));
      if (cause.endsWith('throws')) signal.throwIfAborted();
    });
    await last.promise;
    if (cause === 'close') await expect(cluster.close({ timeoutMs: 2000 })).rejects.toThrow('running handlers');
    else broker.on(apis.shareFetch, () => 'drop');
    await expect.poll(() => real.values(dead)).toEqual(['slow']);
  },
);

it('tells onError when the group archives a record', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.send(name, { value: 'broken' });
  const messages: string[] = [];
  const onError = (error: unknown): unknown => messages.push((error as Error).message);
  cluster.work(name, { group: unique('g'), retryDelayMs: 0, onError }, () => Promise.reject(new Error('down')));
  await expect.poll(() => messages).toEqual([...Array(5).fill('down'), expect.stringContaining('after 5 deliveries')]);
});

it.each(['work', 'ShareConsumer'])('graceful stops of %s use up no delivery', async (way) => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(60));
  const deliveries = new Map<number, number>();
  for (const limit of [7, 15, 30, 60]) {
    const stop = new AbortController();
    const options = { concurrency: 3, signal: stop.signal };
    const handle = (offset: number, delivery: number): void => {
      if (deliveries.set(offset, delivery).size >= limit) stop.abort();
    };
    if (way === 'work')
      await cluster.work(name, { ...options, group }, ({ offset }, { attempt }) => handle(offset, attempt));
    else {
      const consumer = new ShareConsumer({
        brokers: [real.bootstrap],
        groupId: group,
        topics: [name],
        fromBeginning: true,
      });
      await consumer.run(({ offset, deliveryCount }) => handle(offset, deliveryCount), options);
    }
  }
  expect([...deliveries.values()]).toEqual(Array(60).fill(1));
});

it('gives the records behind a slow one to another worker, in their first delivery', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(200));
  const [started, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const attempts: number[] = [];
  cluster.work(name, { group }, ({ offset }, { attempt }) => {
    if (offset !== 10) return void attempts.push(attempt);
    started.resolve();
    return mayEnd.promise;
  });
  await started.promise;
  real.connect().work(name, { group, concurrency: 10 }, (_, { attempt }) => void attempts.push(attempt));
  await expect.poll(() => attempts).toEqual(Array(199).fill(1));
  mayEnd.resolve();
});

it.skipIf(isExternal)('reports records that were deleted before the group had processed them', async () => {
  const [name, groupId, cluster] = [await real.topic(), unique('g'), real.connect()];
  const errors: Error[] = [];
  const processOne = async (): Promise<void> => {
    await cluster.send(name, { value: 'job' });
    const options = { brokers: [real.bootstrap], groupId, topics: [name], fromBeginning: true };
    const consumer = new ShareConsumer({ ...options, onError: (error) => errors.push(error) });
    await consumer.run(() => void consumer.stop());
  };
  await processOne();
  await cluster.sendAll(name, numbered(7));
  await cluster.admin.deleteRecords([{ topic: name, partition: 0, offset: 8 }]);
  await processOne();
  expect(errors).toMatchObject([
    { code: 'SHARE_RECORDS_MISSING', message: expect.stringContaining('7 unprocessed records') },
  ]);
});

it('takes nothing while it is paused, and hands back what close abandons', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.send(name, { value: 'mail' });
  const again = Promise.withResolvers<number>();
  const paused = real.connect().work(name, { group }, (_, { attempt }) => again.resolve(attempt));
  paused.pause();
  await paused.ready;
  const started = Promise.withResolvers<AbortSignal>();
  cluster.work(name, { group }, (_, { signal }) => {
    started.resolve(signal);
    return forever();
  });
  const signal = await started.promise;
  const abandoned = { unfinished: [{ group, topic: name, partition: 0 }] };
  await expect(cluster.close({ timeoutMs: 200 })).rejects.toMatchObject({ abandoned });
  paused.resume();
  expect([signal.aborted, await again.promise]).toEqual([true, 2]);
});

it.skipIf(isExternal)('dead-letters a record that has reached maxCrashes, without calling the handler', async () => {
  const [name, dead, group] = [await real.topic(), await real.topic(), unique('g')];
  await real.connect().sendAll(name, [{ value: 'poison' }]);
  const { ports, crash } = createCrashingPorts();
  const cluster = real.connect({}, ports);
  const crashed = Promise.withResolvers<void>();
  cluster.work(name, { group }, () => {
    crash();
    crashed.resolve();
    return forever();
  });
  await crashed.promise;
  await cluster.close({ timeoutMs: 0 }).catch(() => {});
  const errors: unknown[] = [];
  const options = { group, maxCrashes: 1, deadLetterTopic: dead, onError: (error: unknown) => errors.push(error) };
  real.connect().work(name, options, () => errors.push('the handler ran'));
  await expect.poll(() => real.values(dead)).toEqual(['poison']);
  expect(errors).toMatchObject([{ name: 'WorkerLost' }]);
});

it.skipIf(isExternal)('gives every worker all partitions, so that no record waits behind a slow one', async () => {
  const [name, group, cluster] = [await real.topic(3), unique('g'), real.connect()];
  const mayEnd = Promise.withResolvers<void>();
  let done = 0;
  const workers = [1, 2, 3].map(() =>
    real.connect().work(name, { group }, ({ value }) => (String(value) === 'slow' ? mayEnd.promise : void done++)),
  );
  for (const worker of workers) await expect.poll(() => worker.status().partitions).toHaveLength(3);
  await cluster.sendAll(name, [{ value: 'slow', partition: 0 }, ...numbered(10, { partition: 0 })]);
  await expect.poll(() => done).toBe(10);
  mayEnd.resolve();
});

it("keeps an operator's start setting when the broker fails to describe the group", async () => {
  collectWarnings();
  const [name, group, { admin }] = [await real.topic(), unique('g'), real.connect()];
  await admin.configure({ group }, { 'share.auto.offset.reset': 'latest' });
  const failed = { errorCode: errorCodes.UNKNOWN_SERVER_ERROR, configs: [] };
  let calls = 0;
  const { dial } = new Interceptor().on(apis.describeConfigs, (response) =>
    ++calls > 1 ? response : { ...response, results: response.results.map((each) => ({ ...each, ...failed })) },
  );
  await real.connect({}, { dial }).work(name, { group }, () => {}).ready;
  const config = await admin.config({ group });
  expect(config.get('share.auto.offset.reset')?.value).toBe('latest');
  expect(config.get('share.isolation.level')?.value).toBe('read_committed');
});

it.skipIf(isExternal)('fixes the start of a by_duration group in a partition without a recent record', async () => {
  const [name, group, cluster] = [await real.topic(2), unique('g'), real.connect()];
  await cluster.admin.configure({ group }, { 'share.auto.offset.reset': 'by_duration:PT1H' });
  const timestamp = Date.now() - 2 * 3_600_000;
  await cluster.send(name, { value: 'before', partition: 0, timestamp });
  const values: string[] = [];
  const work = () => cluster.work(name, { group }, ({ value }) => void values.push(String(value)));
  const first = work();
  await first.ready;
  await first.close();
  // These stand for records that have aged beyond the duration while no worker ran.
  for (const partition of [0, 1]) await cluster.send(name, { value: 'after', partition, timestamp });
  work();
  await expect.poll(() => values).toEqual(['after', 'after']);
});

// On Apache Kafka, each RetryAfter uses up a delivery.
it.skipIf(isExternal).each([
  { waits: 2, maxAttempts: 3, failures: 3 },
  { waits: 7, maxAttempts: 3, failures: 3 },
  { waits: 4, maxAttempts: 9, failures: 5 },
])('allows $failures failures after $waits times RetryAfter', async ({ waits, maxAttempts, failures }) => {
  const [name, dead, cluster] = [await real.topic(), await real.topic(), real.connect()];
  await cluster.send(name, { value: 'busy' });
  let calls = 0;
  cluster.work(name, { group: unique('g'), deadLetterTopic: dead, maxAttempts, retryDelayMs: 1, onError() {} }, () => {
    throw ++calls <= waits ? new RetryAfter(1) : new Error('down');
  });
  await expect.poll(() => real.values(dead)).toEqual(['busy']);
  expect(calls).toBe(waits + failures);
});

it.skipIf(isExternal)('keeps the delay of a RetryAfter in the last delivery when it closes', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.send(name, { value: 'busy' });
  const waiting = Promise.withResolvers<void>();
  const worker = cluster.work(name, { group }, (_, { attempt }) => {
    if (attempt === 5) waiting.resolve();
    throw new RetryAfter(attempt === 5 ? 3_600_000 : 1);
  });
  await waiting.promise;
  await worker.close();
  await cluster.send(name, { value: 'later' });
  const runs: string[] = [];
  cluster.work(name, { group }, ({ value }) => runs.push(`${value}`));
  await expect.poll(() => runs).toEqual(['later']);
  await expect.poll(async () => (await cluster.admin.lag(group)).total).toBe(1);
});

it.each([true, false])(
  'on Kafka, a redelivery waits for its earlier run, and is not lost if that fails at close (signal read: %s)',
  async (readsSignal) => {
    collectWarnings();
    const [name, group, broker] = [await real.topic(), unique('g'), hideGroupSettings()];
    await real.connect().send(name, { value: 'parent' });
    const firstRun = Promise.withResolvers<void>();
    const [runs, done]: [string[], string[]] = [[], []];
    const cluster = real.connect({}, { dial: broker.dial });
    const options = { group, concurrency: 2, retryDelayMs: 1, onError() {} };
    const worker = cluster.work(name, options, ({ value }, attempt) => {
      if (readsSignal) attempt.signal.throwIfAborted();
      return runs.push(`${value}`) === 1 ? firstRun.promise : done.push(`${value}`);
    });
    await expect.poll(() => runs).toEqual(['parent']);
    const redelivered = Promise.withResolvers<void>();
    let isDropped = false;
    broker.on(apis.shareFetch, (response) => {
      if (!isDropped) {
        isDropped = true;
        return 'drop';
      }
      if (response.responses[0]?.partitions[0]?.acquiredRecords.length) redelivered.resolve();
      return { ...response, attemptLimit: 0, prefetchDeliveryLimit: 0, hasLeases: false };
    });
    await redelivered.promise;
    await real.connect().send(name, { value: 'child' });
    await expect.poll(() => done).toContain('child');
    expect(runs).toEqual(['parent', 'child']);
    const closed = worker.close();
    firstRun.reject(new Error('interrupted'));
    await closed;
    if (readsSignal) expect(runs).toEqual(['parent', 'child', 'parent']);
    real.connect().work(name, options, ({ value }) => done.push(`${value}`));
    await expect.poll(async () => (await real.connect().admin.lag(group)).total).toBe(0);
    expect(done.toSorted()).toEqual(['child', 'parent']);
  },
);

it('on Kafka, repeats a failed run whose record was redelivered meanwhile, even while it closes', async () => {
  collectWarnings();
  const [name, group, broker] = [await real.topic(), unique('g'), hideGroupSettings()];
  await real.connect().send(name, { value: 'parent' });
  const firstRun = Promise.withResolvers<void>();
  const runs: unknown[] = [];
  let signal: AbortSignal | undefined;
  const cluster = real.connect({}, { dial: broker.dial });
  const worker = cluster.work(name, { group, concurrency: 2, onError() {} }, ({ value }, attempt) => {
    signal ??= attempt.signal;
    return runs.push(String(value)) === 1 ? firstRun.promise : undefined;
  });
  await expect.poll(() => signal).toBeDefined();
  let isDropped = false;
  broker.on(apis.shareFetch, (response) => {
    if (isDropped) return { ...response, attemptLimit: 0, prefetchDeliveryLimit: 0 };
    isDropped = true;
    return 'drop';
  });
  await expect.poll(() => signal?.aborted).toBe(true);
  await real.connect().send(name, { value: 'child' });
  await expect.poll(() => runs).toEqual(['parent', 'child']);
  const closed = worker.close();
  firstRun.reject(new Error('interrupted'));
  await closed;
  expect(runs).toEqual(['parent', 'child', 'parent']);
});
