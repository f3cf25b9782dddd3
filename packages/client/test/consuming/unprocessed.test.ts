import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { NonRetryableError } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import {
  collectWarnings,
  createSkippingClock,
  forever,
  numbered,
  unique,
  useRealCluster,
} from '../support/real-cluster.ts';

const real = useRealCluster();

it('commits no offset of a deleted topic for its successor in a transaction', async () => {
  const [name, group, cluster, other] = [await real.topic(), unique('g'), real.connect(), real.connect()];
  await other.send(name, { value: 'old' });
  const [entered, recreated] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const consumer = cluster.runInTransactions(unique('id'), name, { group, onError() {} }, async () => {
    // A paused consumer sends no fetch that would reveal the new topic.
    consumer.pause();
    await other.send(name, { value: 'ends the pending fetch' });
    entered.resolve();
    await recreated.promise;
  });
  await entered.promise;
  await other.admin.deleteTopic(name);
  await other.admin.createTopic(name, { partitions: 1 });
  await other.sendAll(name, numbered(3));
  recreated.resolve();
  await expect(consumer.close()).rejects.toMatchObject({ abandoned: { uncommitted: [{ topic: name }] } });
  expect(await real.committed(group, name)).toEqual({});
});

it.each([
  { target: 1000, committed: {} },
  { target: 2, committed: { 0: 2 } },
])('commits a seek to $target only if the partition has that offset', async ({ target, committed }) => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(3));
  const consumer = cluster.run(name, { group }, forever);
  consumer.pause();
  await expect.poll(() => consumer.status().partitions).toHaveLength(1);
  consumer.seek({ topic: name, partition: 0 }, target);
  await consumer.close();
  expect(await real.committed(group, name)).toEqual(committed);
});

it('rejects a generator as a handler', async () => {
  const consumer = real.connect().run(await real.topic(), { group: unique('g') }, async function* () {});
  await expect(consumer.ready).rejects.toThrow('the handler of run is a generator');
});

it('retries a batch whose handler returns an array with a rejected promise', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const attempts: number[] = [];
  cluster.runBatches(name, { group: unique('g'), retryDelayMs: 1, onError() {} }, (records, { attempt }) =>
    records.map(async () => {
      attempts.push(attempt);
      if (attempt === 1) throw new Error('503');
    }),
  );
  await expect.poll(() => attempts).toEqual([1, 2]);
});

it('awaits the lazy promises in an array that a batch handler returns', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const stored: string[] = [];
  // The queries of Prisma and Knex run only when they are awaited.
  // biome-ignore lint/suspicious/noThenProperty: this is such a query
  const insert = (value: unknown) => ({ then: (done: (count: number) => void) => done(stored.push(String(value))) });
  cluster.runBatches(name, { group }, (records) => records.map(({ value }) => insert(value)));
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 1 });
  expect(stored).toEqual(['coffee']);
});

it('warns of a consumer that reads its own dead letters, and rejects the pause argument of kafkajs', async () => {
  const [name, warnings] = [await real.topic(), collectWarnings()];
  const consumer = real.connect().run(name, { group: unique('g'), deadLetterTopic: name }, () => {});
  expect(warnings).toEqual([expect.stringContaining(`deadLetterTopic ${name} is also consumed`)]);
  expect(() => consumer.pause([{ topic: name, partitions: [0] } as never])).toThrow('the argument of pause');
});

it('fails a transaction that its outer transaction awaits, and runs one that it does not await', async () => {
  const [name, id, cluster] = [await real.topic(), unique('id'), real.connect()];
  const send = (value: string) => cluster.transaction(id, (inner) => inner.send(name, { value }));
  const { later } = await cluster.transaction(id, async () => ({ later: send('later') }));
  await later;
  const [other, options] = [unique('id'), { timeoutMs: 200 }];
  const nested = cluster.transaction(other, () => cluster.transaction(other, () => send('never')), options);
  await expect(nested).rejects.toThrow('was started inside another one with that id');
  await expect.poll(() => real.values(name)).toEqual(['later']);
});

it('does not skip the record of a new topic at the offset of a record that has failed for good', async () => {
  const [name, cluster, other] = [await real.topic(), real.connect(), real.connect()];
  await other.send(name, { value: 'bad' });
  const failed = Promise.withResolvers<void>();
  const onError = (): void => {
    consumer.pause();
    failed.resolve();
  };
  const seen: string[] = [];
  const options = { group: unique('g'), onMissing() {}, onError };
  const consumer = cluster.runInTransactions(unique('id'), name, options, ({ value }) => {
    if (String(value) === 'bad') throw new NonRetryableError('bad');
    seen.push(String(value));
  });
  await failed.promise;
  await other.admin.deleteTopic(name);
  await other.admin.createTopic(name, { partitions: 1 });
  await other.sendAll(name, numbered(3));
  consumer.resume();
  await expect.poll(() => seen).toContain('2');
  expect(seen).toEqual(['0', '1', '2']);
});

it('does not repeat the seek of an aborted transaction in a new topic of the same name', async () => {
  const interceptor = new Interceptor();
  const [name, cluster, other] = [await real.topic(), real.connect({}, { dial: interceptor.dial }), real.connect()];
  await other.sendAll(name, [{ value: 'old' }, { value: 'old' }, { value: 'old' }]);
  const [entered, recreated] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const seen: string[] = [];
  let assignments = 0;
  // Apache Kafka assigns the recreated topic again.
  const onAssigned = (): void => {
    if (++assignments === 1) consumer.seek({ topic: name, partition: 0 }, 2);
  };
  const aborted = Promise.withResolvers<void>();
  const onError = (): void => {
    interceptor.off(apis.listOffsets);
    aborted.resolve();
  };
  const options = { group: unique('g'), onAssigned, onMissing() {}, onError };
  const consumer = cluster.runInTransactions(unique('id'), name, options, async ({ value }) => {
    if (String(value) !== 'old') return void seen.push(String(value));
    entered.resolve();
    await recreated.promise;
  });
  await entered.promise;
  // The transaction is aborted before the consumer has found the beginning of the new topic.
  interceptor.on(apis.fetch, (response) => aborted.promise.then(() => response));
  interceptor.on(apis.listOffsets, (response) => ({
    ...response,
    topics: response.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((each) => ({ ...each, errorCode: errorCodes.OFFSET_NOT_AVAILABLE })),
    })),
  }));
  await other.admin.deleteTopic(name);
  await other.admin.createTopic(name, { partitions: 1 });
  await other.sendAll(name, numbered(4));
  recreated.resolve();
  await expect.poll(() => seen).toContain('3');
  expect(seen).toEqual(['0', '1', '2', '3']);
});

it('lets others use the transactional id of an idle runInTransactions', async () => {
  const [idle, busy, results, cluster] = [await real.topic(), await real.topic(), await real.topic(), real.connect()];
  const id = unique('shop');
  const copy = (name: string) =>
    cluster.runInTransactions(id, name, { group: unique('g') }, ({ value }, transaction) =>
      transaction.send(results, { value }),
    );
  await copy(idle).ready;
  await cluster.transaction(id, (transaction) => transaction.send(busy, { value: 'first' }));
  copy(busy);
  await expect.poll(() => real.values(results)).toEqual(['first']);
  await cluster.send(idle, { value: 'second' });
  await expect.poll(() => real.values(results)).toEqual(['first', 'second']);
});

it('stays fenced in runInTransactions although the client has used many other transactional ids', async () => {
  const [name, id, cluster] = [await real.topic(), unique('shop'), real.connect()];
  const consumer = cluster.runInTransactions(id, name, { group: unique('g') }, () => {});
  await consumer.ready;
  await Promise.all(Array.from({ length: 101 }, (_, index) => cluster.transaction(`${id}-${index}`, async () => {})));
  await cluster.transaction(`${id}-last`, async () => {});
  await real.connect().transaction(id, (transaction) => transaction.send(name, { value: 'coffee' }));
  await expect(consumer).rejects.toMatchObject({ code: 'CLIENT_FENCED' });
});

it('sets up a share group again that has lost its settings when it joins again', async () => {
  const [name, group, admin] = [await real.topic(), unique('g'), real.connect().admin];
  const [interceptor, clock] = [new Interceptor(), createSkippingClock()];
  await real.connect({}, { dial: interceptor.dial, clock }).work(name, { group }, () => {}).ready;
  await admin.configure({ group }, { 'share.auto.offset.reset': undefined });
  interceptor.on(apis.shareGroupHeartbeat, (response) => {
    interceptor.off(apis.shareGroupHeartbeat);
    return { ...response, errorCode: errorCodes.UNKNOWN_MEMBER_ID };
  });
  await expect
    .poll(clock.skipping(1000, async () => (await admin.config({ group })).get('share.auto.offset.reset')))
    .toMatchObject({ value: 'earliest' });
});

it.each(['run', 'work'] as const)(
  'retries a record whose handler of %s returns a rejected promise in an array',
  async (method) => {
    const [name, cluster] = [await real.topic(), real.connect()];
    await cluster.send(name, { value: 'coffee' });
    const attempts: number[] = [];
    const handler = async (_: unknown, { attempt }: { attempt: number }) =>
      [attempt].map(async () => {
        attempts.push(attempt);
        if (attempt === 1) throw new Error('503');
      });
    const options = { group: unique('g'), retryDelayMs: 1, onError() {} };
    if (method === 'run') cluster.run(name, options, handler);
    else cluster.work(name, options, handler);
    await expect.poll(() => attempts).toEqual([1, 2]);
  },
);

it('passes on an error that is thrown into a delegating generator, and commits nothing', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  async function* delegate() {
    yield* cluster.read(name, { group });
  }
  const records = delegate();
  await records.next();
  await expect(records.throw(new Error('503'))).rejects.toThrow('503');
  expect((await real.committed(group, name))[0] ?? 0).toBe(0);
});

it('commits no offset if the handler of process returns a rejected promise in an array', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const processing = cluster.transaction(unique('id'), (transaction) =>
    transaction.process(name, { group }, () => [Promise.reject(new Error('503'))]),
  );
  await expect(processing).rejects.toThrow('503');
  expect(await real.committed(group, name)).toEqual({});
});

it('commits a transaction only after the promises that its function returns in an array', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.transaction(unique('id'), async (transaction) =>
    ['coffee'].map(async (value) => {
      await transaction.send(name, { value });
      await transaction.send(name, { value: 'receipt' });
    }),
  );
  await expect.poll(() => real.values(name)).toEqual(['coffee', 'receipt']);
});

it('waits for the promises that hooks return in an array', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const events: string[] = [];
  const hook = (event: string) => (partitions: readonly unknown[]) =>
    partitions.map(async () => {
      for (let count = 0; count < 20; count++) await cluster.admin.topics();
      events.push(event);
    });
  const options = { group: unique('g'), onAssigned: hook('loaded'), onRevoked: hook('saved') };
  const consumer = cluster.run(name, options, () => events.push('handled'));
  await expect.poll(() => events).toContain('handled');
  await consumer.close();
  expect(events).toEqual(['loaded', 'handled', 'saved']);
});

it('turns a rejected promise that onError returns in an array into a warning', async () => {
  const [name, cluster, warnings] = [await real.topic(), real.connect(), collectWarnings()];
  await cluster.send(name, { value: 'coffee' });
  const onError = async () => [Promise.reject(new Error('the log is full'))];
  cluster.runBatches(name, { group: unique('g'), onError }, () => Promise.reject(new NonRetryableError('invalid')));
  await expect.poll(() => warnings).toContain('onError threw: the log is full');
});
