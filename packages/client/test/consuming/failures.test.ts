import { randomBytes } from 'node:crypto';
import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { type Codec, json, NonRetryableError, type ReceivedRecord, RetryAfter, text, topic } from '../../src/index.ts';
import {
  collectWarnings,
  createSkippingClock,
  forever,
  numbered,
  unique,
  useRealCluster,
} from '../support/real-cluster.ts';

const real = useRealCluster();
const onError = (): void => {};

/** Runs a handler of single records by each method that retries. */
const methods = ['run', 'runBatches', 'runInTransactions'] as const;
function start(
  method: (typeof methods)[number],
  ...[name, options, handler]: [
    Parameters<typeof topic>[0] | ReturnType<typeof topic<Codec<string>, Codec<string>>>,
    { group: string; onError?: (error: unknown) => void } & Record<string, unknown>,
    (record: { value: unknown; partition: number }, attempt: number) => unknown,
  ]
) {
  const cluster = real.connect();
  if (method === 'run') return cluster.run(name, options, (record, { attempt }) => handler(record, attempt));
  if (method === 'runInTransactions')
    return cluster.runInTransactions(unique('id'), name, options, (record, _, { attempt }) => handler(record, attempt));
  return cluster.runBatches(name, options, async (records, { attempt }) => {
    for (const record of records) await handler(record, attempt);
  });
}

it.each(methods)('%s decodes a record again for each attempt', async (method) => {
  const name = await real.topic();
  await real.connect().send(name, { key: 'a', value: 'coffee' });
  let calls = 0;
  const value: Codec<string> = {
    ...text,
    decode: async (bytes, context) => (++calls < 3 ? Promise.reject(new Error('503')) : text.decode(bytes, context)),
  };
  const errors: unknown[] = [];
  const options = { group: unique('g'), retryDelayMs: 1, onError: (error: unknown) => errors.push(error) };
  const done = Promise.withResolvers<unknown>();
  start(method, topic(name, { key: text, value }), options, (record) => done.resolve({ ...record }));
  expect(await done.promise).toMatchObject({ key: 'a', value: 'coffee' });
  expect(errors).toMatchObject([{ code: 'CLIENT_SCHEMA' }, { code: 'CLIENT_SCHEMA' }]);
});

it.each(methods)('%s moves only the failing record to the dead letters, although onError throws', async (method) => {
  const warnings = collectWarnings();
  const [name, dead, group] = [await real.topic(), await real.topic(), unique('g')];
  await real.connect().sendAll(name, numbered(7));
  let reports = 0;
  const broken = (): unknown => {
    if (++reports % 2 === 0) return Promise.reject(new Error(`${group} rejects`));
    throw new Error(`${group} throws`);
  };
  const options = {
    group,
    retryDelayMs: 0,
    maxAttempts: 2,
    deadLetterTopic: topic(dead, { value: json() }),
    onError: broken,
  };
  const seen = new Set<string>();
  start(method, name, options, ({ value }) =>
    String(value) === '4' ? Promise.reject(Object.create(null)) : seen.add(String(value)),
  );
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 7 });
  await expect.poll(() => real.values(dead)).toEqual(['4']);
  expect([...seen].sort()).toEqual(['0', '1', '2', '3', '5', '6']);
  expect(warnings).toEqual([`onError threw: ${group} throws`, `onError threw: ${group} rejects`]);
});

it.each(methods)('%s leaves out the value of a dead letter that is too large', async (method) => {
  const limit = { 'max.message.bytes': 2000 };
  const [name, dead] = [await real.topic(1, limit), await real.topic(1, limit)];
  const cluster = real.connect();
  await cluster.send(name, { key: 'value', value: randomBytes(1900) });
  await cluster.send(name, { value: 'small', headers: { large: randomBytes(1900) } });
  const compressible = 'x'.repeat(5000);
  await real.connect({ compression: 'gzip' }).send(name, { value: compressible });
  const group = unique('g');
  start(method, name, { group, deadLetterTopic: dead, onError }, () => Promise.reject(new NonRetryableError('no')));
  await expect.poll(() => real.values(dead)).toEqual(['null', 'null', compressible]);
  const letters = await Array.fromAsync(cluster.read(dead, { until: 'end' }));
  const described = letters.map((letter) =>
    ['offset', 'omitted', 'delivery.count'].map((field) => letter.header(`__dlq.errors.${field}`)),
  );
  expect(described).toEqual([
    ['0', 'value', '1'],
    ['1', 'key,value,headers', '1'],
    ['2', undefined, '1'],
  ]);
  for (const letter of letters) expect(letter.header('__dlq.errors.cause')).toBe('NonRetryableError: no');
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 3 });
});

it.each(methods)('%s retries a dead letter that fails without calling the handler again', async (method) => {
  const warnings = collectWarnings();
  // A compacted topic refuses records without a key.
  const [name, dead] = [await real.topic(), await real.topic(1, { 'cleanup.policy': 'compact' })];
  const [group, cluster] = [unique('g'), real.connect()];
  await cluster.send(name, { value: 'coffee' });
  const errors: unknown[] = [];
  let calls = 0;
  start(method, name, { group, deadLetterTopic: dead, retryDelayMs: 1, onError: (error) => errors.push(error) }, () => {
    calls++;
    throw new NonRetryableError('no customer');
  });
  await expect.poll(() => errors.length).toBeGreaterThan(2);
  await cluster.admin.configure({ topic: dead }, { 'cleanup.policy': 'delete' });
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 1 });
  await expect.poll(() => real.values(dead)).toEqual(['coffee']);
  expect(calls).toBe(1);
  expect(warnings.join()).toContain('is compacted');
});

it.each(methods)('%s skips a NonRetryableError, and does not count a RetryAfter as a failure', async (method) => {
  const [name, dead] = [await real.topic(), await real.topic()];
  await real.connect().send(name, { value: 'coffee' });
  const [skipping, waiting] = [unique('g'), unique('g')];
  const errors: unknown[] = [];
  const common = { retryDelayMs: 3_600_000, onError: (error: unknown) => errors.push(error) };
  start(method, name, { ...common, group: skipping }, () => Promise.reject(new NonRetryableError('no customer')));
  const attempts: number[] = [];
  start(method, name, { ...common, group: waiting, deadLetterTopic: dead, maxAttempts: 1 }, (_, attempt) => {
    if (attempts.push(attempt) < 3) throw new RetryAfter(1);
  });
  for (const group of [skipping, waiting]) await expect.poll(() => real.committed(group, name)).toEqual({ 0: 1 });
  expect([errors, attempts, await real.values(dead)]).toEqual([[new NonRetryableError('no customer')], [1, 2, 3], []]);
});

it.each(methods)('%s goes on with other partitions while one fails', async (method) => {
  const [name, group, cluster] = [await real.topic(2), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(11_000, { key: 'broken', partition: 0 }));
  const failed = Promise.withResolvers<unknown>();
  start(method, name, { group, retryDelayMs: 3_600_000, onError: failed.resolve }, ({ partition }) => {
    if (partition === 0) throw new Error('this customer fails');
  });
  await failed.promise;
  await cluster.send(name, { key: 'fine', value: 'coffee', partition: 1 });
  await expect.poll(() => real.committed(group, name)).toEqual({ 1: 1 });
});

it('run goes on with other keys of the partition while one fails', async () => {
  const [name, cluster] = [await real.topic(), real.connect()];
  await cluster.sendAll(name, [...numbered(1200, { key: 'broken' }), { key: 'fine', value: 'coffee' }]);
  const done = Promise.withResolvers<number>();
  cluster.run(name, { group: unique('g'), retryDelayMs: 3_600_000, onError }, ({ key, offset }) => {
    if (String(key) === 'broken') throw new Error('this customer fails');
    done.resolve(offset);
  });
  expect(await done.promise).toBe(1200);
});

it('fails the attempt of a codec that hangs', async () => {
  const clock = createSkippingClock();
  const [name, cluster] = [await real.topic(), real.connect({}, { clock })];
  await cluster.send(name, { value: 'coffee' });
  const [decoding, failed] = [Promise.withResolvers<void>(), Promise.withResolvers<unknown>()];
  const decode = (): Promise<string> => {
    decoding.resolve();
    return forever();
  };
  const options = { group: unique('g'), retryDelayMs: 3_600_000, onError: failed.resolve };
  cluster.run(topic(name, { value: { ...text, decode } }), options, ({ value }) => value);
  await decoding.promise;
  clock.skip(30_000);
  expect(await failed.promise).toMatchObject({
    message: expect.stringContaining('the codec did not finish within 30000 ms'),
  });
});

it('moves a record to the dead letters if a send fails that its handler does not await', async () => {
  const [name, dead, results] = [await real.topic(), await real.topic(), await real.topic()];
  const [group, cluster] = [unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(3));
  const options = { group, deadLetterTopic: dead, maxAttempts: 2, retryDelayMs: 0, onError };
  cluster.runInTransactions(unique('id'), name, options, ({ offset }, { send }) => {
    void send(results, { value: String(offset), partition: offset === 1 ? -1 : 0 });
  });
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 3 });
  await expect.poll(() => real.values(dead)).toEqual(['1']);
  await expect.poll(() => real.values(results)).toEqual(['0', '2']);
});

it('makes transactions smaller while handlers keep failing', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(60));
  let calls = 0;
  cluster.runInTransactions(unique('id'), name, { group, retryDelayMs: 0, onError }, () => {
    if (++calls % 25 === 0) throw new Error('the printer is busy');
  });
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 60 });
});

it('commits past the marker of a transaction, in a transaction', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  const id = unique('shop');
  await cluster.transaction(id, ({ send }) => send(name, { value: 'coffee' }));
  cluster.runInTransactions(unique('id'), name, { group }, () => {});
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 2 });
  const aborted = cluster.transaction(id, async ({ send }) => {
    await send(name, { value: 'tea' });
    throw new Error('cancelled');
  });
  await expect(aborted).rejects.toThrow('cancelled');
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 4 });
});

it('delivers records that can be spread, logged and serialized', async () => {
  const [name, copies, cluster] = [await real.topic(), await real.topic(), real.connect()];
  await cluster.send(name, {
    key: 'customer-7',
    value: '{"item":"tea"}',
    headers: [
      ['trace', 'abc'],
      ['tag', null],
      ['tag', 'b'],
    ],
  });
  await cluster.send(name, { key: 'customer-8', value: 'no JSON' });
  const warnings = collectWarnings();
  const orders = topic(name, { key: text, value: json() });
  const [order, invalid] = await Array.fromAsync(cluster.read(orders, { until: 'end', group: undefined }));
  if (order === undefined) throw new Error('the order is missing');
  expect(JSON.parse(JSON.stringify(order))).toMatchObject({ topic: name, key: 'customer-7', value: { item: 'tea' } });
  expect(inspect(order)).toContain("item: 'tea'");
  expect(JSON.parse(JSON.stringify(invalid))).toMatchObject({ offset: 1, key: 'customer-8' });
  expect(() => ({ ...invalid })).toThrow('is not valid');
  expect(warnings.splice(0)).toEqual([expect.stringContaining('JSON.stringify omits the invalid value')]);
  await cluster.send(copies, { ...order, value: 'packed', partition: undefined });
  expect(warnings).toEqual([]);
  await cluster.send(copies, { ...order, value: 'packed' });
  await expect.poll(() => warnings).toEqual([expect.stringContaining('add partition: undefined')]);
  const [copy] = await Array.fromAsync(cluster.read(copies, { until: 'end' }));
  expect([String(copy?.key), copy?.header('trace'), copy?.headers['tag']]).toEqual([
    'customer-7',
    'abc',
    [null, Buffer.from('b')],
  ]);
});

it('names a wrong option, warns of an unknown one, and takes undefined as the default', async () => {
  const warnings = collectWarnings();
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  const handler = (): void => {};
  await expect(cluster.run(name, { group, concurrency: 0 }, handler)).rejects.toThrow('concurrency of run is 0');
  await expect(cluster.run(name, { group, deadLetterTopic: 'a b' }, handler)).rejects.toThrow('deadLetterTopic of run');
  await expect(cluster.run(name, { group: undefined as never }, handler)).rejects.toThrow('group of run is missing');
  await expect(cluster.run([], { group }, handler)).rejects.toThrow('the array of topics is empty');
  await expect(cluster.runBatches(name, { group, maxWaitMs: -1 }, handler).ready).rejects.toThrow(
    'maxWaitMs of runBatches',
  );
  await expect(cluster.work(name, { group, from: 'now' as never }, handler)).rejects.toThrow('from of work is "now"');
  await expect(cluster.work(/a/ as never, { group }, handler)).rejects.toThrow('a topic of work is a pattern');
  expect(() => new RetryAfter(Number.NaN)).toThrow('delayMs of RetryAfter is NaN');
  const options = { group, concurrency: undefined, from: undefined, concurency: 3 };
  await cluster.run(name, options, handler).ready;
  expect(warnings).toEqual([expect.stringContaining('concurency')]);
});

it.each(['run', 'runBatches', 'work'] as const)(
  '%s retries a record without the changes of its handler',
  async (method) => {
    const [orders, cluster] = [topic(await real.topic(), { value: json<string[]>() }), real.connect()];
    await cluster.send(orders, { value: ['coffee', 'tea'] });
    const shipped: unknown[] = [];
    // The last delivery of `work` is repeated in the worker.
    const handler = (given: ReceivedRecord<unknown, string[]> | ReceivedRecord<unknown, string[]>[]): void => {
      for (const { value } of [given].flat()) shipped.push(value.shift());
      if (shipped.length < 7) throw new RetryAfter(1);
    };
    const options = { group: unique('g') };
    if (method === 'run') cluster.run(orders, options, handler);
    else if (method === 'runBatches') cluster.runBatches(orders, options, handler);
    else cluster.work(orders, options, handler);
    await expect.poll(() => shipped).toEqual(Array(7).fill('coffee'));
  },
);

it('bisects a batch and writes its dead letter without the changes of its handler', async () => {
  const [name, dead, cluster] = [await real.topic(), await real.topic(), real.connect()];
  const orders = topic(name, { value: json<string[]>() });
  await cluster.sendAll(orders, [{ value: ['coffee'] }, { value: ['poison'], headers: { from: 'ann' } }]);
  const shipped: string[] = [];
  const options = { group: unique('g'), deadLetterTopic: dead, maxRecords: 2, maxWaitMs: 3_600_000, onError: () => {} };
  cluster.runBatches(orders, options, (records) => {
    const items = records.flatMap(({ value }) => value.splice(0));
    for (const { headers } of records) Reflect.deleteProperty(headers, 'from');
    if (items.includes('poison')) throw new NonRetryableError('not for sale');
    shipped.push(...items);
  });
  await expect.poll(() => real.values(dead)).toEqual(['["poison"]']);
  expect(shipped).toEqual(['coffee']);
  expect((await Array.fromAsync(cluster.read(dead, { until: 'end' })))[0]?.header('from')).toBe('ann');
});

it('work warns if it consumes its own dead letters', async () => {
  const [name, warnings] = [await real.topic(), collectWarnings()];
  await real.connect().work(name, { group: unique('g'), deadLetterTopic: name }, () => {}).ready;
  expect(warnings).toContainEqual(expect.stringContaining(`deadLetterTopic ${name} is also consumed`));
});

it.each(methods)('%s does not serialize a record without a value that cannot be decoded yet', async (method) => {
  const name = await real.topic();
  await real.connect().send(name, { key: 'a', value: 'coffee' });
  let calls = 0;
  const outage = Object.assign(new Error('503'), { retriable: true });
  const value: Codec<string> = {
    ...text,
    decode: async (bytes, context) => (++calls === 1 ? Promise.reject(outage) : text.decode(bytes, context)),
  };
  const logged: unknown[] = [];
  const log = (error: unknown, records?: unknown): unknown => logged.push([error, JSON.stringify(records)]);
  const posted = Promise.withResolvers<string>();
  const options = { group: unique('g'), retryDelayMs: 1, onError: log };
  start(method, topic(name, { key: text, value }), options, (record) => posted.resolve(JSON.stringify(record)));
  expect(JSON.parse(await posted.promise)).toMatchObject({ key: 'a', value: 'coffee' });
  expect(logged).toMatchObject([[{ code: 'CLIENT_SCHEMA', retriable: true }, expect.stringContaining('"key":"a"')]]);
});
