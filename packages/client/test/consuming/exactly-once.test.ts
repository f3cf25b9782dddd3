import { apis, errorCodes, type FetchResponse } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { Interceptor } from '../support/intercept.ts';
import { createSkippingClock, numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

it.each(['end', new Date('2999-01-01'), 1000] as const)(
  'commits offsets with the results of a transaction that seeks to %s',
  async (target) => {
    const [name, results, group, cluster] = [await real.topic(), await real.topic(), unique('g'), real.connect()];
    await cluster.sendAll(name, numbered(3));
    const sought = Promise.withResolvers<void>();
    const consumer = cluster.runInTransactions(
      unique('id'),
      name,
      { group },
      async ({ value, offset }, transaction) => {
        await transaction.send(results, { value });
        if (offset !== 1) return;
        consumer.seek({ topic: name, partition: 0 }, target);
        sought.resolve();
      },
    );
    await sought.promise;
    await consumer.close();
    await expect.poll(() => real.values(results)).toEqual(['0', '1']);
    await expect.poll(() => real.committed(group, name)).toEqual({ 0: 2 });
  },
);

it.each([
  { moment: 'before it commits', isPaused: true, from: 'beginning' },
  { moment: 'by fetching', isPaused: false, from: 'beginning' },
  { moment: 'after a start at an offset', isPaused: true, from: { 0: 1 } },
] as const)('aborts a transaction that learns $moment that its topic was recreated', async ({ isPaused, from }) => {
  const [name, results, cluster, other] = [await real.topic(), await real.topic(), real.connect(), real.connect()];
  await other.sendAll(name, Array(from === 'beginning' ? 1 : 2).fill({ value: 'old' }));
  const errors: unknown[] = [];
  const onError = (error: unknown): void => {
    errors.push(error);
    consumer.resume();
  };
  const options = { group: unique('g'), from, retryDelayMs: 1, onMissing() {}, onError };
  const consumer = cluster.runInTransactions(unique('id'), name, options, async ({ value }, transaction) => {
    await transaction.send(results, { value });
    if (String(value) !== 'old') return;
    if (isPaused) consumer.pause();
    await other.admin.deleteTopic(name);
    await other.admin.createTopic(name, { partitions: 1 });
    await other.sendAll(name, numbered(3));
    await cluster.send(await real.topic(), { value: 'loads the metadata' });
  });
  await expect.poll(() => real.values(results)).toEqual(['0', '1', '2']);
  expect(errors).toMatchObject([{ code: 'CLIENT_ABORTED', message: expect.stringContaining('created again') }]);
});

it('continues with the other matches of a pattern when a topic is deleted during a transaction', async () => {
  const prefix = unique('audit');
  const [deleted, kept] = [await real.topic(1, {}, prefix), await real.topic(1, {}, prefix)];
  const clock = createSkippingClock();
  const broker = new Interceptor().on(apis.txnOffsetCommit, (response) => {
    clock.skip(2000);
    return response;
  });
  const [cluster, other] = [real.connect({}, { clock, dial: broker.dial }), real.connect()];
  await other.send(deleted, { value: 'old' });
  const seen = Promise.withResolvers<string>();
  const options = { group: unique('g'), retryDelayMs: 1, onError: () => void other.send(kept, { value: 'new' }) };
  const consumer = cluster.runInTransactions(unique('id'), new RegExp(`^${prefix}`), options, async (record) => {
    if (record.topic !== deleted) return seen.resolve(String(record.value));
    await other.admin.deleteTopic(deleted);
    // Apache Kafka responds before its brokers know of the deletion, and would still accept the offsets.
    await expect.poll(async () => JSON.stringify(await other.admin.topics())).not.toContain(deleted);
  });
  expect(await Promise.race([seen.promise, consumer])).toBe('new');
});

it('ends the wait of process at the signal of each call', async () => {
  const [name, id, group, cluster] = [await real.topic(), unique('id'), unique('g'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  expect(await cluster.transaction(id, ({ process }) => process(name, { group }, () => {}))).toBe(1);
  const stop = new AbortController();
  const count = await cluster.transaction(id, ({ process }) => {
    const waiting = process(name, { group, signal: stop.signal }, () => {});
    stop.abort();
    return waiting;
  });
  expect(count).toBe(0);
});

it('aborts a transaction whose process could not start, even if the error is caught', async () => {
  const [results, cluster] = [await real.topic(), real.connect()];
  const ended = cluster.transaction(unique('id'), async ({ send, process }) => {
    await send(results, { value: 'coffee' });
    await process('no topic', { group: unique('g') }, () => {}).catch(() => {});
  });
  await expect(ended).rejects.toMatchObject({ code: 'CLIENT_INVALID' });
});

it('lets a transaction commit that calls process while the client closes', async () => {
  const [name, results, cluster] = [await real.topic(), await real.topic(), real.connect()];
  const count = await cluster.transaction(unique('id'), async ({ send, process }) => {
    await send(results, { value: 'coffee' });
    await cluster.close();
    return await process(name, { group: unique('g') }, () => {});
  });
  expect(count).toBe(0);
  await expect.poll(() => real.values(results)).toEqual(['coffee']);
});

it.each(['transactions', 'calls in one transaction'] as const)(
  'ends an endless loop of %s while close waits for a handler',
  async (kind) => {
    const [name, id, group, cluster] = [await real.topic(), unique('id'), unique('g'), real.connect()];
    await cluster.send(name, { value: 'coffee' });
    const [started, proceed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    cluster.run(name, { group: unique('g') }, () => {
      started.resolve();
      return proceed.promise;
    });
    await started.promise;
    const closed = cluster.close();
    const counts: number[] = [];
    // Without the limit, a failure would freeze the test.
    const repeat = async (step: () => Promise<number>): Promise<void> => {
      while (counts.length < 10) counts.push(await step());
    };
    const loop =
      kind === 'transactions'
        ? repeat(() => cluster.transaction(id, ({ process }) => process(name, { group }, () => {})))
        : cluster.transaction(id, ({ process }) => repeat(() => process(name, { group }, () => {})));
    await expect(loop.finally(proceed.resolve)).rejects.toMatchObject({ code: 'CLIENT_CLOSED' });
    expect(counts).toEqual([0]);
    await closed;
  },
);

it('lets the event loop run during a loop of process with an aborted signal', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  const options = { group: unique('g'), signal: AbortSignal.abort() };
  const hasYielded = await cluster.transaction(unique('id'), async ({ process }) => {
    let hasYielded = false;
    setImmediate(() => (hasYielded = true));
    for (let calls = 0; calls < 1000 && !hasYielded; calls++) await process(name, options, () => {});
    return hasYielded;
  });
  expect(hasYielded).toBe(true);
});

it.each([
  { moment: 'in onError', target: 1, expected: ['1', '2'] },
  { moment: 'during the backoff', target: 1, expected: ['1', '2'] },
  { moment: 'during the backoff', target: new Date(2000), expected: ['2'] },
])('ends the backoff of a record that a seek to $target skips $moment', async ({ moment, target, expected }) => {
  const [name, results, cluster] = [await real.topic(), await real.topic(), real.connect()];
  await cluster.sendAll(
    name,
    [0, 1, 2].map((index) => ({ value: `${index}`, timestamp: index * 1000 })),
  );
  const seek = (): void => consumer.seek({ topic: name, partition: 0 }, target);
  const onError = (): void => (moment === 'in onError' ? seek() : queueMicrotask(seek));
  const options = { group: unique('g'), retryDelayMs: 300_000, onError };
  const consumer = cluster.runInTransactions(unique('id'), name, options, async ({ value, offset }, transaction) => {
    if (offset === 0) throw new Error('invalid');
    await transaction.send(results, { value });
  });
  await expect.poll(() => real.values(results)).toEqual(expected);
});

it('redelivers the first record after a committed offset beyond the end, but only until it is committed', async () => {
  const [name, id, group, cluster] = [await real.topic(), unique('id'), unique('g'), real.connect()];
  await cluster.transaction(id, ({ commitOffsets }) =>
    commitOffsets(group, [{ topic: name, partition: 0, offset: 2 }]),
  );
  const gaps: unknown[] = [];
  const onMissing = (gap: unknown): void => {
    gaps.push(gap);
    void cluster.send(name, { value: `after gap ${gaps.length}` });
  };
  const seen: string[] = [];
  const next = (fails: boolean): Promise<unknown> =>
    cluster.transaction(id, ({ process }) =>
      process(name, { group, onMissing }, ({ value }) => {
        seen.push(String(value));
        if (fails) throw new Error('invalid');
      }),
    );
  for (const _ of [1, 2]) await expect(next(true)).rejects.toThrow('invalid');
  await next(false);
  expect(seen).toEqual(Array(3).fill('after gap 1'));
  expect(gaps).toMatchObject([{ reason: 'replaced', from: 0, to: 2 }]);
  // The group reaches offset 2 again, which is a valid position now.
  await cluster.send(name, { value: 'second' });
  await next(false);
  await cluster.send(name, { value: 'third' });
  await expect(next(true)).rejects.toThrow('invalid');
  await next(false);
  expect(seen.slice(3)).toEqual(['second', 'third', 'third']);
});

it('retries a record that is older than from, but was written after the start', async () => {
  const [name, results] = [await real.topic(), await real.topic()];
  const fetched = Promise.withResolvers<void>();
  const broker = new Interceptor().on(apis.fetch, (response) => {
    fetched.resolve();
    return response;
  });
  const cluster = real.connect({}, { dial: broker.dial });
  const options = { group: unique('g'), from: new Date(2000), retryDelayMs: 1, onError() {} };
  cluster.runInTransactions(unique('id'), name, options, async ({ value }, transaction, { attempt }) => {
    if (attempt < 3) throw new Error('invalid');
    await transaction.send(results, { value });
  });
  await fetched.promise;
  await cluster.send(name, { value: 'late', timestamp: 1000 });
  await expect.poll(() => real.values(results)).toEqual(['late']);
});

it('does not repeat the records after a truncation if they end at the committed offset', async () => {
  const [name, id, group] = [await real.topic(), unique('id'), unique('g')];
  let fetched: FetchResponse['responses'] = [];
  const broker = new Interceptor().on(apis.fetch, (response) => {
    if (response.responses.length > 0) fetched = response.responses;
    return response;
  });
  const cluster = real.connect({}, { dial: broker.dial });
  const seen: string[] = [];
  const next = (fails: boolean): Promise<unknown> =>
    cluster.transaction(id, ({ process }) =>
      process(name, { group, onMissing: () => broker.off(apis.listOffsets) }, ({ value }) => {
        seen.push(String(value));
        if (fails) throw new Error('invalid');
      }),
    );
  await cluster.sendAll(name, numbered(2));
  while (seen.length < 2) await next(false);
  // The log seems to end at offset 1 once, so record 1 stands for the one that has replaced it.
  broker.on(apis.listOffsets, (response) => ({
    ...response,
    topics: response.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((each) => ({ ...each, offset: Math.min(each.offset, 1) })),
    })),
  }));
  broker.on(apis.fetch, (response) => {
    broker.off(apis.fetch);
    const refusal = { errorCode: errorCodes.OFFSET_OUT_OF_RANGE, records: null };
    const responses = fetched.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((each) => ({ ...each, ...refusal })),
    }));
    return { ...response, responses };
  });
  await next(false);
  await cluster.send(name, { value: '2' });
  await expect(next(true)).rejects.toThrow('invalid');
  while (seen.filter((value) => value === '2').length < 2) await next(false);
  expect(seen).toEqual(['0', '1', '1', '2', '2']);
});

it.each([
  { moment: 'in onError', failing: [3], step: 1, expected: [0, 1, 2, 4, 5, 6] },
  { moment: 'during the backoff', failing: [3], step: 1, expected: [0, 1, 2, 4, 5, 6] },
  { moment: 'in onError', failing: [1, 4], step: 2, expected: [0, 3, 6] },
  { moment: 'in onError', failing: [2], step: 998, expected: [0, 1, 1000] },
])('keeps the records before $failing if a seek skips $step $moment', async ({ moment, failing, step, expected }) => {
  const [name, results, group, cluster] = [await real.topic(), await real.topic(), unique('g'), real.connect()];
  const count = Math.max(...expected) + 1;
  await cluster.sendAll(name, numbered(count));
  const onError = (_: unknown, record?: { offset: number }): void => {
    const seek = (): void => record && consumer.seek({ topic: name, partition: 0 }, record.offset + step);
    if (moment === 'in onError') seek();
    else queueMicrotask(seek);
  };
  const options = { group, retryDelayMs: 300_000, onError };
  const consumer = cluster.runInTransactions(unique('id'), name, options, async ({ value, offset }, transaction) => {
    if (failing.includes(offset)) throw new Error('invalid');
    await transaction.send(results, { value });
  });
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: count });
  await expect.poll(() => real.values(results)).toEqual(expected.map(String));
});

it('reports a send that a handler makes after its transaction was committed, but not after an abort', async () => {
  const [name, results, group] = [await real.topic(), await real.topic(), unique('g')];
  const cluster = real.connect();
  await cluster.send(name, { value: 'order' });
  const errors: unknown[] = [];
  const lateSends: (() => Promise<unknown>)[] = [];
  const onError = (error: unknown, record?: { offset: number }): void => void errors.push([error, record?.offset]);
  cluster.runInTransactions(unique('id'), name, { group, retryDelayMs: 1, onError }, ({ value }, transaction) => {
    if (lateSends.push(() => transaction.send(results, { value })) === 1) throw new Error('invalid');
  });
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 1 });
  for (const send of lateSends) await expect(send()).rejects.toMatchObject({ code: 'CLIENT_ABORTED' });
  expect(errors).toMatchObject([
    [{ message: 'invalid' }, 0],
    [{ code: 'CLIENT_INVALID' }, 0],
  ]);
});
