import { subscribe, tracingChannel, unsubscribe } from 'node:diagnostics_channel';
import { describe, expect, expectTypeOf, it, onTestFinished } from 'vitest';
import { nodePorts } from '../../src/connection/node-ports.ts';
import {
  type Job,
  NonRetryableError,
  type ProcessEvent,
  type Queue,
  type RequestEvent,
  RetryAfter,
  type StandardSchema,
} from '../../src/index.ts';
import { forever, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const hourMs = 3_600_000;
const quiet = { onError() {} };
const empty = { waiting: 0, active: 0, delayed: 0, failed: 0 };

/** Converts a string of digits to a number. */
const Digits: StandardSchema<string, number> = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value) =>
      typeof value === 'string' && /^\d+$/.test(value)
        ? { value: Number(value) }
        : { issues: [{ message: 'not digits' }] },
  },
};

const open = (options = {}): Queue => real.connect().queue(unique('jobs'), options);
const settled = (queue: Pick<Queue, 'counts'>, counts = {}) =>
  expect.poll(() => queue.counts()).toEqual({ ...empty, ...counts });

it('runs typed jobs, with the id that add returned', async () => {
  const queue = real.connect().queue(unique('jobs'), { schema: Digits });
  const added = await Promise.all([queue.add('1'), queue.add('2', { id: 'two' }), queue.add('3', { id: 'two' })]);
  expect(added).toEqual([
    { id: '@0-0', added: true },
    { id: 'two', added: true },
    { id: 'two', added: false },
  ]);
  const jobs: Job<number>[] = [];
  queue.work((job) => {
    expectTypeOf(job.data).toEqualTypeOf<number>();
    jobs.push(job);
  });
  await settled(queue);
  expect(jobs).toMatchObject([
    { id: '@0-0', data: 1, attempt: 1, maxAttempts: 5, queue: queue.name },
    { id: 'two', data: 2 },
  ]);
  expect(await queue.add('4', { id: 'two' })).toEqual({ id: 'two', added: true });
});

it('delays, replaces, cancels and promotes jobs', async () => {
  const queue = open({ partitions: 3 });
  const runAt = new Date(Date.now() + 2 * hourMs);
  for (const id of ['a', 'b', 'c']) await queue.add('old', { id, delayMs: hourMs });
  await queue.add('new', { id: 'a', runAt, replace: true });
  expect(await queue.get('a')).toMatchObject({ state: 'delayed', data: 'new', runAt });
  expect([await queue.cancel('b'), await queue.cancel('b')]).toEqual(['cancelled', 'not-found']);
  const [started, mayEnd] = [Promise.withResolvers<unknown>(), Promise.withResolvers<void>()];
  queue.work(({ data }) => {
    started.resolve(data);
    return mayEnd.promise;
  });
  expect(await queue.promote('a')).toBe('promoted');
  expect([await started.promise, await queue.cancel('a')]).toEqual(['new', 'active']);
  mayEnd.resolve();
  await settled(queue, { delayed: 1 });
  expect(await queue.clear('delayed')).toBe(1);
});

it('keeps a job that has used up its attempts, with its error, until it is retried', async () => {
  const queue = open({ attempts: 12, backoff: { initialMs: 0 } });
  await Promise.all([queue.add('down'), queue.add('down', { attempts: 1 }), queue.add('invalid')]);
  let isRepaired = false;
  queue.work(quiet, ({ data }) => {
    if (!isRepaired) throw data === 'down' ? new RangeError('é'.repeat(10_000)) : new NonRetryableError('no address');
  });
  await settled(queue, { failed: 3 });
  const failed = await Array.fromAsync(queue.failed());
  expect(failed).toMatchObject([
    { failedAttempts: 12, error: { name: 'RangeError', message: expect.stringMatching(/^é+$/) } },
    { failedAttempts: 1 },
    {
      data: 'invalid',
      failedAttempts: 1,
      error: { message: 'no address', stack: expect.stringContaining('queue.test') },
    },
  ]);
  isRepaired = true;
  expect([await failed[0]?.retry(), await failed[1]?.delete(), await queue.retryFailed()]).toEqual([
    'retried',
    'deleted',
    1,
  ]);
  await settled(queue);
});

it('stores the backoff of the job, and uses no attempt for RetryAfter', async () => {
  const queue = open({ backoff: { initialMs: 1 } });
  await queue.add('down', { id: 'down', backoff: { initialMs: 100 * 24 * hourMs } });
  await queue.add('busy', { attempts: 1 });
  const attempts: number[] = [];
  queue.work(quiet, ({ data, attempt }) => {
    if (data === 'down') throw new Error('HTTP 503');
    if (attempts.push(attempt) < 4) throw new RetryAfter(1);
  });
  await expect.poll(() => attempts).toEqual([1, 1, 1, 1]);
  await settled(queue, { delayed: 1 });
  const job = await queue.get('down');
  expect(job).toMatchObject({ failedAttempts: 1, error: { message: 'HTTP 503' } });
  expect(Math.round((Number(job?.runAt) - Number(job?.addedAt)) / hourMs)).toBe(2400);
});

it('fails an attempt that times out, even if the handler then returns', async () => {
  const queue = open({ attempts: 1 });
  await Promise.all([queue.add('hangs'), queue.add('obeys')]);
  queue.work({ ...quiet, timeoutMs: 5 }, ({ data }, { signal }) =>
    data === 'hangs' ? forever() : new Promise((resolve) => signal.addEventListener('abort', resolve)),
  );
  await settled(queue, { failed: 2 });
  for await (const { error } of queue.failed()) expect(error.message).toContain('has not finished within 5 ms');
});

it('fails the jobs of other producers that do not fit the schema, without calling the handler', async () => {
  const cluster = real.connect();
  const queue = cluster.queue(unique('jobs'), { schema: Digits });
  const ran: number[] = [];
  await queue.work(quiet, ({ data }) => ran.push(data)).ready;
  await cluster.sendAll(queue.name, [{ value: '"x"' }, { value: '{' }, { value: '"7"' }]);
  await settled(queue, { failed: 2 });
  expect(ran).toEqual([7]);
  expect(await Array.fromAsync(queue.failed())).toMatchObject([
    { data: 'x', error: { message: expect.stringContaining('not digits') } },
    { data: '{', failedAttempts: 1 },
  ]);
});

it('uses no attempt for a job that close abandons', async () => {
  const queue = open({ attempts: 1 });
  await queue.add('slow');
  const [started, again] = [Promise.withResolvers<void>(), Promise.withResolvers<number>()];
  const worker = queue.work(() => {
    started.resolve();
    return forever();
  });
  await started.promise;
  await expect(worker.close({ timeoutMs: 200 })).rejects.toThrow();
  queue.work(({ attempt }) => again.resolve(attempt));
  expect(await again.promise).toBe(1);
});

it('does not start a job whose lock has expired while another handler blocked the event loop', async () => {
  const queue = open();
  await Promise.all([queue.add('blocks'), queue.add('may be cancelled')]);
  const { clock } = nodePorts(undefined);
  let blockedMs = 0;
  const skewed = Object.assign(Object.create(clock), { monotonicMs: () => clock.monotonicMs() + blockedMs });
  const started: unknown[] = [];
  const cluster = real.connect({}, { clock: skewed });
  const worker = cluster.queue(queue.name).work({ concurrency: 2 }, ({ data }) => {
    started.push(data);
    blockedMs = 31_000;
    worker.pause();
  });
  await settled(queue, { waiting: 1 });
  expect(started).toEqual(['blocks']);
  worker.resume();
  await settled(queue);
  expect(started).toEqual(['blocks', 'may be cancelled']);
});

it.each(['at once', 'after an await'])(
  "stores the stack of a handler that throws %s, without the worker's frames",
  async (when) => {
    const queue = open({ attempts: 1 });
    await queue.add('mail', { id: 'a' });
    function sendMail(): never {
      throw new Error('down');
    }
    queue.work(quiet, async function handleMail() {
      if (when !== 'at once') await Promise.resolve();
      sendMail();
    });
    await settled(queue, { failed: 1 });
    const stack = (await queue.get('a'))?.error?.stack;
    expect(stack).toMatch(/^Error: down\n +at sendMail .*\n +at handleMail /);
    expect(stack).not.toMatch(/runner\.ts|loop-pool\.ts/);
  },
);

it('gives each job of a batch its own id, options and times', async () => {
  const { clock } = nodePorts(undefined);
  let nowMs = clock.wallTimeMs() - hourMs;
  const stepping = Object.assign(Object.create(clock), { wallTimeMs: () => ++nowMs });
  const queue = real.connect({}, { clock: stepping }).queue(unique('jobs'));
  const attempts = [2, 2, 3, 3, undefined, 3];
  const added = await Promise.all(attempts.map((each) => queue.add('mail', { attempts: each })));
  const jobs: unknown[] = [];
  queue.work({ concurrency: 10 }, ({ id, maxAttempts, addedAt, scheduledAt }) => {
    jobs.push({ id, maxAttempts, delayMs: Number(scheduledAt) - Number(addedAt) });
  });
  await settled(queue);
  expect(jobs).toEqual(added.map(({ id }, index) => ({ id, maxAttempts: attempts[index] ?? 5, delayMs: 0 })));
});

it('pauses and limits all workers', async () => {
  const queue = open();
  const rateLimit = { max: 2, perMs: hourMs };
  await queue.pause();
  await queue.setRateLimit(rateLimit);
  await Promise.all([1, 2, 3].map((data) => queue.add(data)));
  await Promise.all([1, 2].map(() => queue.work(() => {}).ready));
  expect(await queue.status()).toEqual({ counts: { ...empty, waiting: 3 }, isPaused: true, rateLimit });
  await queue.resume();
  await settled(queue, { waiting: 1 });
  await queue.setRateLimit(null);
  await settled(queue);
});

it('adds jobs on a schedule that several processes store at once', async () => {
  const queue = open();
  const nightly = { cron: '0 3 * * *', timeZone: 'Europe/Berlin' };
  await Promise.all([1, 2, 3].map(() => real.connect().queue(queue.name).schedule('nightly', nightly, 'report')));
  await queue.schedule('tick', { everyMs: 1000 });
  expect(await queue.schedules()).toMatchObject([
    { name: 'nightly', ...nightly },
    { name: 'tick', everyMs: 1000 },
  ]);
  await expect
    .poll(async () => (await Array.fromAsync(queue.jobs('waiting'))).map((job) => job.schedule))
    .toContain('tick');
  const tick = Promise.withResolvers<Job>();
  queue.work((job) => job.schedule === 'tick' && tick.resolve(job));
  expect((await tick.promise).data).toBeUndefined();
  expect([await queue.unschedule('tick'), await queue.unschedule('tick')]).toEqual([true, false]);
});

it('sends the jobs that were added before close, in their order', async () => {
  const [cluster, name] = [real.connect(), unique('jobs')];
  const slowFirst: StandardSchema = {
    '~standard': {
      version: 1,
      vendor: 'test',
      validate: (value) => (value === 1 ? new Promise((resolve) => setImmediate(resolve, { value })) : { value }),
    },
  };
  for (const data of [1, 2, 3]) void cluster.queue(name, { schema: slowFirst }).add(data);
  await cluster.close();
  expect((await Array.fromAsync(real.connect().queue(name).jobs('waiting'))).map(({ data }) => data)).toEqual([
    1, 2, 3,
  ]);
});

it.each(['this', 'another'])(
  'creates a queue again that %s client has deleted, and no ordinary topic',
  async (client) => {
    // The jobs would time out before the producer reports the missing topic.
    const cluster = real.connect({ timeoutMs: 9000 });
    const queue = cluster.queue(unique('jobs'));
    await queue.add('first');
    await (client === 'this' ? cluster : real.connect()).admin.deleteTopic(queue.name);
    const added = await Promise.all([1, 2].map((data) => queue.add(data, { id: 'second', delayMs: hourMs })));
    expect(added.map((job) => job.added)).toEqual([true, false]);
    await settled(queue, { delayed: 1 });
  },
);

it('gives a handler the id by which the broker knows a job with two id headers', async () => {
  const cluster = real.connect();
  const queue = cluster.queue(unique('jobs'));
  await queue.counts();
  const headers = ['first', 'last'].map((id) => ['streambus.job.id', id] as const);
  await cluster.send(queue.name, { value: '1', headers });
  const { id } = (await queue.get('last')) ?? {};
  const seen: string[] = [];
  queue.work((job) => seen.push(job.id));
  await expect.poll(() => seen).toEqual([id]);
});

it('stops a worker once an ordinary topic has replaced its queue', async () => {
  const queue = open();
  const worker = queue.work(() => {});
  await worker.ready;
  const { admin } = real.connect();
  await admin.deleteTopic(queue.name);
  await admin.createTopic(queue.name);
  await expect(worker).rejects.toThrow('is not a queue');
});

it('refuses jobs once an ordinary topic has replaced the queue', async () => {
  const queue = open();
  await queue.add('first');
  const { admin } = real.connect();
  await admin.deleteTopic(queue.name);
  await admin.createTopic(queue.name);
  for (const data of ['second', 'third']) await expect(queue.add(data)).rejects.toThrow('is not a queue');
  expect(await real.values(queue.name)).not.toContain('"third"');
});

it('refuses a schedule once an ordinary topic has replaced the queue', async () => {
  const queue = open();
  await queue.counts();
  const { admin } = real.connect();
  await admin.deleteTopic(queue.name);
  await admin.createTopic(queue.name);
  await expect(queue.schedule('nightly', { cron: '@daily' })).rejects.toThrow('is not a queue');
});

it('publishes each attempt on the tracing channel', async () => {
  const queue = open();
  const events: ProcessEvent[] = [];
  const { start } = tracingChannel('streambus:client:process');
  const listener = (event: unknown): void => void events.push(event as ProcessEvent);
  start.subscribe(listener);
  onTestFinished(() => void start.unsubscribe(listener));
  await queue.add('traced');
  queue.work(() => {});
  await settled(queue);
  expect(events).toMatchObject([{ group: queue.name, attempt: 1, records: [{ topic: queue.name, offset: 0 }] }]);
});

it('sends the results of quick jobs with the next fetch', async () => {
  const queue = open({ backoff: { initialMs: hourMs } });
  await Promise.all([queue.add('fine'), queue.add('down')]);
  const apis = new Set<string>();
  const listener = (event: unknown): void => void apis.add((event as RequestEvent).api);
  subscribe('streambus:client:request', listener);
  onTestFinished(() => void unsubscribe('streambus:client:request', listener));
  queue.work({ ...quiet, concurrency: 2 }, ({ data }) => {
    if (data === 'down') throw new Error('HTTP 503');
  });
  await settled(queue, { delayed: 1 });
  expect([apis.has('ShareFetch'), apis.has('ShareAcknowledge')]).toEqual([true, false]);
});

it('cancels many jobs at once without a metadata request for each', async () => {
  const queue = open();
  const ids = Array.from({ length: 200 }, (_, index) => `job-${index}`);
  await Promise.all(ids.map((id) => queue.add(null, { id, delayMs: hourMs })));
  const apis: string[] = [];
  const listener = (event: unknown): void => void apis.push((event as RequestEvent).api);
  subscribe('streambus:client:request', listener);
  onTestFinished(() => void unsubscribe('streambus:client:request', listener));
  const results = await Promise.all([...ids, ...ids].map((id) => queue.cancel(id)));
  expect(results).toEqual([...Array(200).fill('cancelled'), ...Array(200).fill('not-found')]);
  expect(apis.filter((api) => api === 'Metadata').length).toBeLessThan(10);
  await settled(queue);
});

describe('bad input', () => {
  it.each<[string, string, (queue: Queue) => Promise<unknown>]>([
    ['CLIENT_SCHEMA', 'not digits', ({ name }) => real.connect().queue(name, { schema: Digits }).add('x')],
    ['CLIENT_SCHEMA', 'BigInt', (queue) => queue.add(1n)],
    ['CLIENT_SCHEMA', 'a function', (queue) => queue.schedule('s', { everyMs: 1000 }, () => {})],
    ['CLIENT_TOO_LARGE', 'bytes', (queue) => queue.add('x'.repeat(2 ** 21))],
    ['CLIENT_TOO_LARGE', 'bytes', (queue) => queue.schedule('s', { everyMs: 1000 }, 'x'.repeat(2 ** 21))],
    ['CLIENT_INVALID', 'add has no option delay', (queue) => queue.add(1, { delay: 1 } as never)],
    ['CLIENT_INVALID', 'does not start with @', (queue) => queue.add(1, { id: '@0-1' })],
    ['CLIENT_INVALID', 'not seconds', (queue) => queue.add(1, { runAt: 1_800_000_000 })],
    ['CLIENT_INVALID', 'an invalid Date', (queue) => queue.add(1, { runAt: new Date('soon') })],
    ['CLIENT_INVALID', 'not both', (queue) => queue.add(1, { runAt: new Date(), delayMs: 1 })],
    ['CLIENT_INVALID', 'needs the id', (queue) => queue.add(1, { replace: true })],
    ['CLIENT_INVALID', 'backoff has no option type', (queue) => queue.add(1, { backoff: { type: 'fixed' } as never })],
    ['CLIENT_INVALID', '61', (queue) => queue.schedule('s', { cron: '61 * * * *' })],
    ['CLIENT_INVALID', 'Mars/Olympus', (queue) => queue.schedule('s', { cron: '@daily', timeZone: 'Mars/Olympus' })],
    ['CLIENT_INVALID', 'either cron or everyMs', (queue) => queue.schedule('s', {} as never)],
    ['CLIENT_INVALID', 'perMs of setRateLimit is missing', (queue) => queue.setRateLimit({ max: 1 } as never)],
    ['CLIENT_INVALID', 'concurrency of work is 0', (queue) => queue.work({ concurrency: 0 }, () => {})],
    [
      'CLIENT_INVALID',
      'is not a queue',
      async () =>
        real
          .connect()
          .queue(await real.topic())
          .add(1),
    ],
    [
      'CLIENT_INVALID',
      'is not a queue',
      async () =>
        real
          .connect()
          .queue(await real.topic())
          .work(() => {}),
    ],
  ])('is refused with %s: %s', async (code, reason, call) => {
    await expect(call(real.connect().queue('refusals'))).rejects.toMatchObject({
      code,
      message: expect.stringContaining(reason),
    });
  });

  it('is refused by a full queue', async () => {
    const queue = open({ config: { 'streambus.queue.max.jobs': 1 } });
    await queue.add(1);
    await expect(queue.add(2)).rejects.toMatchObject({ code: 'CLIENT_REFUSED', kafkaError: 'POLICY_VIOLATION' });
  });
});
