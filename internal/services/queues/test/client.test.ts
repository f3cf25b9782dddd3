import { connect, NonRetryableError, type Queue, RetryAfter } from '@streambus/client';
import { fresh, useBroker } from '@streambus-testing/broker';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';

const hour = 3_600_000;
const none = { waiting: 0, active: 0, delayed: 0, failed: 0 };

describe('a queue on a broker, used through the client', () => {
  const test = useBroker();
  let cluster: ReturnType<typeof connect>;
  beforeAll(() => {
    cluster = connect(test.broker.bootstrap);
  });
  afterAll(() => cluster.close());

  async function listed(queue: Queue, state: Parameters<Queue['jobs']>[0]) {
    return Array.fromAsync(queue.jobs(state));
  }

  it('runs jobs in order, and frees their ids', async () => {
    const queue = cluster.queue(fresh('mails'));
    const added = await Promise.all(['a', 'b', 'a', undefined].map((id, index) => queue.add(index, { id })));
    expect(added.map((job) => job.added)).toEqual([true, true, false, true]);
    expect(await queue.counts()).toEqual({ ...none, waiting: 3 });
    const seen: unknown[] = [];
    await using _worker = queue.work(({ data }) => seen.push(data));
    await expect.poll(() => queue.counts()).toEqual(none);
    expect(await queue.add(4, { id: 'a' })).toEqual({ id: 'a', added: true });
    await expect.poll(() => seen).toEqual([0, 1, 3, 4]);
  });

  it('retries only one of the failed jobs with an id at the same time', async () => {
    const queue = cluster.queue(fresh('twins'), { attempts: 1 });
    const worker = queue.work({ onError() {} }, () => Promise.reject(new Error('down')));
    for (const failed of [1, 2]) {
      await queue.add(failed, { id: 'ann' });
      await expect.poll(() => queue.counts()).toEqual({ ...none, failed });
    }
    await worker.close();
    const jobs = await Array.fromAsync(queue.failed());
    const results = await Promise.all(jobs.map((job) => job.retry()));
    expect(results.toSorted()).toEqual(['id-taken', 'retried']);
    await queue.cancel('ann');
    expect(await queue.retryFailed()).toBe(1);
  });

  it("refuses a queue with the name of the schema registry's topic", async () => {
    await expect(cluster.queue('_schemas').counts()).rejects.toThrow('_schemas stores the state of the cluster');
  });

  it('lists an id that starts with a byte order mark unchanged', async () => {
    const queue = cluster.queue(fresh('imports'));
    for (const id of ['\ufeffann', 'ann']) await queue.add(1, { id });
    expect((await listed(queue, 'waiting')).map(({ id }) => id)).toEqual(['\ufeffann', 'ann']);
  });

  it('finds no job for an id with a lone surrogate', async () => {
    const queue = cluster.queue(fresh('truncated'));
    await queue.add(1, { id: 'ann\ufffd' });
    expect([await queue.get('ann\ud83d'), await queue.cancel('ann\ud83d')]).toEqual([undefined, 'not-found']);
  });

  it('applies the calls for one schedule in their order, even if they are not awaited', async () => {
    const slowly = async (value: unknown) => {
      for (let turn = 0; turn < Number(value); turn++) await new Promise(setImmediate);
      return { value };
    };
    const schema = { '~standard': { version: 1, vendor: 'test', validate: slowly } };
    const queue = cluster.queue(fresh('reports'), { schema: schema as never }) as Queue;
    await Promise.all([
      queue.schedule('deleted', { everyMs: hour }, 50),
      queue.unschedule('deleted'),
      queue.schedule('updated', { everyMs: hour }, 50),
      queue.schedule('updated', { everyMs: 2 * hour }, 0),
    ]);
    expect(await queue.schedules()).toMatchObject([{ name: 'updated', everyMs: 2 * hour }]);
  });

  it('replaces, cancels and promotes delayed jobs', async () => {
    const queue = cluster.queue(fresh('tips'));
    for (const id of ['ann', 'bob']) await queue.add('old', { id, delayMs: hour });
    await queue.add('new', { id: 'ann', delayMs: 2 * hour, replace: true });
    expect(await listed(queue, 'delayed')).toMatchObject([{ id: 'bob' }, { id: 'ann', data: 'new' }]);
    expect([await queue.cancel('bob'), await queue.cancel('bob')]).toEqual(['cancelled', 'not-found']);
    const seen: unknown[] = [];
    await using _worker = queue.work(({ data }) => seen.push(data));
    expect(await queue.promote('ann')).toBe('promoted');
    await queue.add('soon', { id: 'bob', delayMs: 20 });
    await expect.poll(() => seen).toEqual(['new', 'soon']);
  });

  it('retries after a backoff, keeps the failure, and runs the job again on request', async () => {
    const queue = cluster.queue(fresh('hooks'), { attempts: 3, backoff: { initialMs: 1 } });
    const attempts: number[] = [];
    let isDown = true;
    await using _worker = queue.work({ onError() {} }, ({ attempt }) => {
      attempts.push(attempt);
      if (isDown) throw new RangeError(`HTTP 503 in attempt ${attempt}`);
    });
    await queue.add({ url: 'a' }, { id: 'hook' });
    await expect.poll(() => queue.counts()).toEqual({ ...none, failed: 1 });
    const error = {
      name: 'RangeError',
      message: 'HTTP 503 in attempt 3',
      stack: expect.stringContaining('client.test'),
    };
    expect(await queue.get('hook')).toMatchObject({ state: 'failed', failedAttempts: 3, data: { url: 'a' }, error });
    isDown = false;
    for await (const job of queue.failed()) expect(await job.retry()).toBe('retried');
    await expect.poll(() => queue.counts()).toEqual(none);
    expect(attempts).toEqual([1, 2, 3, 1]);
  });

  it.each(['synchronous', 'asynchronous'])(
    'retries a job if its %s schema throws, but not invalid data',
    async (kind) => {
      let isDown = true;
      const check = (value: unknown) => {
        if (value === 'invalid') return { issues: [{ message: 'no such user' }] };
        if (!isDown) return { value };
        isDown = false;
        throw new Error('the users are not loaded yet');
      };
      const validate = kind === 'synchronous' ? check : async (value: unknown) => check(value);
      const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const;
      const queue = cluster.queue(fresh('checked'), { schema, backoff: { initialMs: 1 } });
      for (const id of ['ann', 'invalid']) await cluster.queue(queue.name).add(id, { id });
      await cluster.send(queue.name, { value: 'not JSON' });
      const seen: unknown[] = [];
      await using _worker = queue.work({ onError() {} }, ({ data, attempt }) => seen.push([data, attempt]));
      await expect.poll(() => queue.counts()).toEqual({ ...none, failed: 2 });
      expect(seen).toEqual([['ann', 2]]);
      expect((await listed(queue, 'failed')).map(({ failedAttempts }) => failedAttempts)).toEqual([1, 1]);
      isDown = true;
      await expect(queue.add('bob')).rejects.toThrow('the users are not loaded yet');
    },
  );

  it('lists failed jobs in pages, over several partitions', async () => {
    using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const queue = cluster.queue(fresh('pages'), { partitions: 3 });
    const ids = Array.from({ length: 250 }, (_, index) => `job-${index}`);
    await Promise.all(ids.map((id) => queue.add(id, { id })));
    const worker = queue.work({ concurrency: 50, onError() {} }, ({ id }) => {
      throw new NonRetryableError(id);
    });
    await expect.poll(() => queue.counts()).toEqual({ ...none, failed: 250 });
    await worker.close();
    expect((await listed(queue, 'failed')).map(({ error }) => error?.message).sort()).toEqual(ids.toSorted());
    await queue.add('again', { id: 'job-7' });
    expect(await queue.retryFailed()).toBe(249);
    expect([await queue.clear('failed'), await queue.clear('waiting')]).toEqual([1, 250]);
    expect(warn.mock.calls.join()).toContain('retryFailed has skipped failed jobs');
  });

  it('gives workers nothing while it is paused, and no more than its rate limit', async () => {
    const queue = cluster.queue(fresh('limited'));
    await queue.pause();
    await queue.setRateLimit({ max: 3, perMs: hour });
    const seen: unknown[] = [];
    await using _first = queue.work(({ data }) => seen.push(data));
    await using _second = queue.work(({ data }) => seen.push(data));
    for (let index = 0; index < 5; index++) await queue.add(index);
    expect(await queue.status()).toMatchObject({ counts: { waiting: 5 }, isPaused: true });
    await queue.resume();
    await expect.poll(() => queue.counts()).toEqual({ ...none, waiting: 2 });
    expect(seen).toHaveLength(3);
    await queue.setRateLimit(null);
    await expect.poll(() => seen).toHaveLength(5);
  });

  it('lets a job that throws RetryAfter(0) neither hold up later ones nor exceed the rate limit', async () => {
    const queue = cluster.queue(fresh('busy'));
    await queue.setRateLimit({ max: 3, perMs: hour });
    for (const data of ['busy', 'later']) await queue.add(data);
    const seen: unknown[] = [];
    await using _worker = queue.work({ prefetch: false }, ({ data }) => {
      seen.push(data);
      if (data === 'busy') throw new RetryAfter(0);
    });
    await expect.poll(() => seen.slice(0, 4)).toEqual(['busy', 'later', 'busy']);
    await expect.poll(() => queue.counts()).toEqual({ ...none, waiting: 1 });
    expect(seen).toHaveLength(3);
  });

  it('does not start a job that was cancelled while its schema ran', async () => {
    const queue = cluster.queue(fresh('validated'));
    await queue.add(1, { id: 'ann' });
    const [validating, validated] = [Promise.withResolvers<void>(), Promise.withResolvers<{ value: number }>()];
    const validate = () => {
      validating.resolve();
      return validated.promise;
    };
    const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const;
    const seen: unknown[] = [];
    const worker = cluster.queue(queue.name, { schema }).work(({ data }) => seen.push(data));
    await validating.promise;
    await expect(worker.close({ timeoutMs: 200 })).rejects.toThrow();
    await expect.poll(() => queue.cancel('ann')).toBe('cancelled');
    validated.resolve({ value: 1 });
    expect(await queue.counts()).toEqual(none);
    expect(seen).toEqual([]);
  });

  it('is created again by a worker that starts after its deletion', async () => {
    const queue = cluster.queue(fresh('deleted'));
    await queue.add(1);
    await cluster.admin.deleteTopic(queue.name);
    await using worker = queue.work(() => {});
    await expect.poll(() => worker.status().state).toBe('running');
  });

  it('refuses a rate limit beyond 32 bits, and still describes a queue that has one', async () => {
    const config = { 'streambus.queue.rate.max': 2 ** 40, 'streambus.queue.rate.ms': String(2n ** 62n) };
    const queue = cluster.queue(fresh('unlimited'), { config });
    await expect(queue.setRateLimit({ max: 2 ** 31, perMs: 1 })).rejects.toThrow('an integer from 1 to 2147483647');
    expect((await queue.status()).rateLimit).toEqual({ max: 2 ** 31 - 1, perMs: Number.MAX_SAFE_INTEGER });
  });

  it('applies the calls for one id in their order', async () => {
    const queue = cluster.queue(fresh('order'));
    await queue.counts();
    const add = (data: number) => queue.add(data, { id: 'ann', delayMs: hour });
    const results = await Promise.all([add(1), queue.cancel('ann'), add(2), add(3), queue.get('ann')]);
    expect(results).toMatchObject([{ added: true }, 'cancelled', { added: true }, { added: false }, { data: 2 }]);
  });

  it('sends an add that waits behind a cancel before the client closes', async () => {
    const client = connect(test.broker.bootstrap);
    const queue = client.queue(fresh('closing'));
    await queue.add('old', { id: 'ann' });
    await Promise.all([queue.cancel('ann'), queue.add('new', { id: 'ann' }), client.close()]);
    expect(await cluster.queue(queue.name).get('ann')).toMatchObject({ data: 'new' });
  });

  it('does not take a job of a recreated queue for a failed job of the deleted one', async () => {
    const name = fresh('recreated');
    const failOne = async (data: string) => {
      await using client = connect(test.broker.bootstrap);
      const queue = client.queue(name, { attempts: 1 });
      await queue.add(data);
      queue.work({ onError() {} }, () => Promise.reject(new Error(data)));
      await expect.poll(() => queue.counts()).toEqual({ ...none, failed: 1 });
    };
    await failOne('old');
    const results = [];
    for await (const old of cluster.queue(name).failed()) {
      await cluster.admin.deleteTopic(name);
      await failOne('new');
      results.push(await old.delete(), await old.retry());
    }
    expect(results).toEqual(['not-found', 'not-found']);
    expect(await listed(cluster.queue(name), 'failed')).toMatchObject([{ data: 'new' }]);
  });

  it.each([
    [1, 5],
    [2, 3],
  ])('notices taken ids after a queue of %i partitions is created again with %i', async (before, partitions) => {
    const queue = cluster.queue(fresh('repartitioned'), { partitions: before });
    await queue.add(0, { id: 'first' });
    await using other = connect(test.broker.bootstrap);
    await other.admin.deleteTopic(queue.name);
    const addAll = (to: Queue) => Promise.all([...'abcdefghij'].map((id) => to.add(1, { id })));
    await addAll(other.queue(queue.name, { partitions }));
    expect((await addAll(queue)).filter(({ added }) => added)).toEqual([]);
    expect(await queue.counts()).toEqual({ ...none, waiting: 10 });
  });

  it('with strict, refuses a rate limit that leaves a partition no share, and honors a stored one', async () => {
    await using cluster = connect(test.broker.bootstrap, { strict: true });
    const queue = cluster.queue(fresh('shares'), { partitions: 3, config: { 'streambus.queue.rate.max': 2 } });
    await expect(queue.setRateLimit({ max: 1, perMs: hour })).rejects.toThrow('is 1; it must be at least 3');
    expect((await queue.status()).rateLimit).toEqual({ max: 2, perMs: 1000 });
    await queue.setRateLimit({ max: 3, perMs: hour });
  });

  it("with strict, refuses work of the cluster in the queue's group, but in no other", async () => {
    await using cluster = connect(test.broker.bootstrap, { strict: true });
    const queue = cluster.queue(fresh('direct'));
    await queue.add(1);
    const refused = cluster.work(queue.name, { group: queue.name }, () => {});
    await expect(refused.ready).rejects.toThrow(`use cluster.queue('${queue.name}').work()`);
    await using _reader = await cluster.work(queue.name, { group: fresh('audit') }, () => {}).ready;
    expect(await queue.counts()).toEqual({ ...none, waiting: 1 });
  });

  it('names the mistake in a call', async () => {
    const misspelt = cluster.queue(fresh('misspelt'), { config: { 'streambus.queue.maxjobs': 1 } });
    await expect(misspelt.add(1)).rejects.toThrow('"streambus.queue.maxjobs" is unknown');
    const queue = cluster.queue(fresh('mistakes'));
    await expect(Reflect.apply(queue.add, queue, ['welcome', {}, { delay: 1 }])).rejects.toThrow('a job has no name');
    const withOptions = ['poll', { everyMs: hour }, {}, { attempts: 1 }];
    await expect(Reflect.apply(queue.schedule, queue, withOptions)).rejects.toThrow('has no option attempts');
    expect(await queue.counts()).toEqual(none);
    await expect(cluster.send(queue.name, { value: '1', delayMs: hour })).rejects.toThrow('use add of cluster.queue');
  });

  it('refuses more partitions, in which its ids would be free', async () => {
    const queue = cluster.queue(fresh('growing'));
    await queue.counts();
    await expect(cluster.admin.growTopic(queue.name, 2)).rejects.toThrow('partitions cannot be added to the queue');
  });

  it('takes those of many concurrent jobs that fit', async () => {
    const queue = cluster.queue(fresh('small'), { config: { 'streambus.queue.max.jobs': 5 } });
    const results = await Promise.allSettled(Array.from({ length: 20 }, (_, index) => queue.add(index)));
    expect(results.map(({ status }) => status === 'fulfilled')).toEqual(results.map((_, index) => index < 5));
    expect((await listed(queue, 'waiting')).map(({ data }) => data)).toEqual([0, 1, 2, 3, 4]);
  });

  it('reports each job correctly when more are refused than a response names', async () => {
    const queue = cluster.queue(fresh('small'), { config: { 'streambus.queue.max.jobs': 2 } });
    await queue.add(0, { id: 'first' });
    const adding = [...Array.from({ length: 10_500 }, () => queue.add(1)), queue.add(2, { id: 'first' })];
    const results = await Promise.all(
      adding.map((job) =>
        job.then(
          ({ added }) => (added ? 'added' : 'duplicate'),
          ({ kafkaError }) => kafkaError,
        ),
      ),
    );
    expect(results).toEqual(['added', ...Array(10_499).fill('POLICY_VIOLATION'), 'duplicate']);
    expect(await queue.counts()).toEqual({ ...none, waiting: 2 });
  });

  it('refuses jobs while it is full', async () => {
    const queue = cluster.queue(fresh('full'), { config: { 'streambus.queue.max.jobs': 2 } });
    for (const id of ['a', 'b']) await queue.add(id, { id });
    await expect(queue.add('c')).rejects.toThrow(/is full.*streambus.queue.max.jobs allows 2/);
    await queue.cancel('a');
    expect(await queue.add('c')).toMatchObject({ added: true });
  });
});
