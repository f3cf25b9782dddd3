import { apis } from '@streambus/kafka';
import { expect, expectTypeOf, it } from 'vitest';
import { ClientError, type Codec, json, nullable, text, topic } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, createSkippingClock, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const compact = { 'cleanup.policy': 'compact' };

it('has the latest values when it resolves, and then stays current', async () => {
  const warnings = collectWarnings();
  const cluster = real.connect();
  const prices = topic(await real.topic(3, compact), { key: text, value: nullable(json<number>()) });
  const updates = [
    ['coffee', 1],
    ['tea', 2],
    ['coffee', 3],
    ['milk', 4],
    ['tea', null],
  ] as const;
  await cluster.sendAll(
    prices,
    updates.map(([key, value]) => ({ key, value })),
  );
  const table = await cluster.table(prices);
  expectTypeOf(table.get('coffee')).toEqualTypeOf<number | undefined>();
  expect([Object.fromEntries(table), table.size, table.has('tea')]).toEqual([{ coffee: 3, milk: 4 }, 2, false]);
  const changes: unknown[] = [];
  const unwatch = table.watch(() => {
    unwatch();
    throw new Error('broken');
  });
  table.watch((change) => changes.push(change));
  await cluster.send(prices, { key: 'coffee', value: 5 });
  await cluster.send(prices, { key: 'coffee', value: null });
  await expect
    .poll(() => changes)
    .toEqual([
      { key: 'coffee', value: 5, previous: 3 },
      { key: 'coffee', value: undefined, previous: 5 },
    ]);
  expect(warnings).toEqual(['a listener of watch threw: broken']);
});

it('resolves for an empty topic, and compares bytes and objects by content', async () => {
  const [name, cluster] = [await real.topic(2, compact), real.connect()];
  const bytes = await cluster.table(name);
  expect(bytes.size).toBe(0);
  const key = '{"shop":1,"item":"é"}';
  await cluster.transaction(name, ({ send }) => send(name, { key, value: 'one' }));
  await expect.poll(() => String(bytes.get(key))).toBe('one');
  expect(bytes.has(Buffer.from(key))).toBe(true);
  const objects = await cluster.table(topic(name, { key: json<{ item: string; shop: number }>(), value: text }));
  expect(objects.get({ item: 'é', shop: 1 })).toBe('one');
});

it('drops a key whose latest value is invalid, and retries a codec that is only unavailable', async () => {
  const [name, cluster] = [await real.topic(1, compact), real.connect()];
  await cluster.sendAll(name, [
    { key: 'tea', value: '1' },
    { key: 'tea', value: 'no JSON' },
    { key: 'milk', value: '2' },
  ]);
  let isDown = true;
  const value: Codec<unknown> = {
    ...json(),
    decode(bytes, context) {
      if (String(bytes) !== '2' || !isDown) return json().decode(bytes, context);
      isDown = false;
      throw new ClientError('CLIENT_UNREACHABLE', 'the registry is down', { retriable: true });
    },
  };
  const offsets: unknown[] = [];
  const table = await cluster.table(topic(name, { key: text, value }), {
    onError: (_, record) => offsets.push(record?.offset),
  });
  expect([[...table], offsets]).toEqual([[['milk', 2]], [1, 2]]);
});

it('rejects when it is aborted while it cannot find the end offsets', async () => {
  const stop = new AbortController();
  const broker = new Interceptor().on(apis.listOffsets, () => {
    stop.abort(new Error('too late'));
    return 'drop';
  });
  const cluster = real.connect({ timeoutMs: Infinity }, { dial: broker.dial });
  await expect(cluster.table(await real.topic(), { signal: stop.signal })).rejects.toThrow('too late');
});

it('rejects when it is aborted while loading', async () => {
  const signal = AbortSignal.abort(new Error('too late'));
  await expect(real.connect().table(await real.topic(), { signal })).rejects.toThrow('too late');
});

/** Writes `tea` in a transaction that stays open until the returned function is called. */
async function openTransaction(name: string): Promise<() => Promise<void>> {
  const [sent, end] = [Promise.withResolvers<unknown>(), Promise.withResolvers<void>()];
  const ended = real.connect().transaction(name, ({ send }) => {
    sent.resolve(send(name, { key: 'tea', value: '1' }));
    return end.promise;
  });
  await sent.promise;
  return () => {
    end.resolve();
    return ended;
  };
}

it('has the records that were acknowledged behind an open transaction when it resolves', async () => {
  const name = await real.topic(1, compact);
  const commit = await openTransaction(name);
  const broker = new Interceptor().on(apis.fetch, async (response) => {
    await commit();
    return response;
  });
  const cluster = real.connect({}, { dial: broker.dial });
  await cluster.send(name, { key: 'milk', value: '2' });
  const table = await cluster.table(topic(name, { key: text, value: text }));
  expect(Object.fromEntries(table)).toEqual({ tea: '1', milk: '2' });
});

it('rejects when a transaction stays open for timeoutMs', async () => {
  const [name, clock] = [await real.topic(1, compact), createSkippingClock()];
  const commit = await openTransaction(name);
  const broker = new Interceptor().on(apis.fetch, (response) => {
    clock.skip(20_000);
    return response;
  });
  await expect(real.connect({ timeoutMs: 20_000 }, { clock, dial: broker.dial }).table(name)).rejects.toMatchObject({
    code: 'CLIENT_TIMEOUT',
    message: expect.stringContaining(`an open transaction at offset 0 of partition 0 of ${name}`),
  });
  await commit();
});

it('drops values whose tombstones may have been deleted before it read them', async () => {
  const warnings = collectWarnings();
  const [name, writer] = [await real.topic(), real.connect()];
  await writer.send(name, { key: 'tea', value: '1' });
  const broker = new Interceptor();
  const table = await real.connect({}, { dial: broker.dial }).table(topic(name, { key: text, value: text }));
  broker.on(apis.fetch, () => 'drop');
  await writer.send(name, { key: 'tea', value: null });
  await writer.send(name, { key: 'milk', value: '2' });
  await writer.admin.deleteRecords([{ topic: name, partition: 0, offset: 2 }]);
  broker.off(apis.fetch);
  await expect.poll(() => Object.fromEntries(table)).toEqual({ milk: '2' });
  expect(warnings.join()).toContain('of a table is not compacted');
});

it.for([
  [0, 1],
  [1, 0],
])('loads the newer record of a key that has moved from partition %i to %i', async ([from, to]) => {
  const warnings = collectWarnings();
  const cluster = real.connect();
  const prices = topic(await real.topic(2, compact), { key: text, value: nullable(text) });
  const timestamp = Date.now();
  const older = { value: 'old', partition: from, timestamp: timestamp - 1 };
  await cluster.sendAll(prices, [
    { ...older, key: 'coffee' },
    { ...older, key: 'tea' },
    { ...older, key: 'milk', value: null },
    { key: 'coffee', value: 'new', partition: to, timestamp },
    { key: 'tea', value: null, partition: to, timestamp },
    // Within a partition, the offset decides.
    { key: 'milk', value: 'first', partition: to, timestamp: timestamp + 1 },
    { key: 'milk', value: 'new', partition: to, timestamp },
  ]);
  const table = await cluster.table(prices);
  expect(Object.fromEntries(table)).toEqual({ coffee: 'new', milk: 'new' });
  await cluster.send(prices, { ...older, key: 'coffee', value: 'live' });
  await expect.poll(() => table.get('coffee')).toBe('live');
  expect(warnings.join()).toContain('without a newer timestamp');
});

it.each([
  ['Set', (names: string[]) => new Set(names)],
  ['Map', (names: string[]) => new Map(names.map((name) => [name, 1]))],
])('compares keys that decode to a %s by content', async (_type, collect) => {
  const [name, cluster] = [await real.topic(1, compact), real.connect()];
  await cluster.sendAll(
    name,
    ['a,b', 'c', 'b,a'].map((key, index) => ({ key, value: `${index}` })),
  );
  const key: Codec<unknown> = { ...json(), decode: (bytes) => collect(String(bytes).split(',')) };
  const table = await cluster.table(topic(name, { key, value: json() }));
  expect([table.size, table.get(collect(['a', 'b'])), table.get(collect(['c']))]).toEqual([2, 2, 1]);
});
