import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { type Codec, type Content, json, nullable, type StandardSchema, text, topic } from '../src/index.ts';
import { startFake } from './support/start-fake.ts';

interface Order {
  readonly item: string;
  readonly count: number;
}

const Order: StandardSchema<Order> = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value) =>
      typeof value === 'object' && value !== null && 'count' in value && typeof value.count === 'number'
        ? { value: value as Order }
        : { issues: [{ message: 'expected a number', path: ['count'] }] },
  },
};

it('encodes records by the codecs of their topic, and names what does not fit', async () => {
  const { clock, broker, cluster } = await startFake();
  const orders = topic('orders', { key: text, value: nullable(json(Order)) });
  await clock.until(cluster.send(orders, { key: 'a', value: { item: 'tea', count: 1 } }));
  await clock.until(cluster.send(orders, { key: 'a', value: null }));
  const wrong = { item: 'tea', count: 'many' } as unknown as Order;
  await expect(clock.until(cluster.send(orders, { key: 'a', value: wrong }))).rejects.toMatchObject({
    code: 'CLIENT_SCHEMA',
    message: 'the value of a record for orders cannot be encoded: count: expected a number',
    retriable: false,
  });
  // @ts-expect-error The key is not optional.
  await expect(clock.until(cluster.send(orders, { value: null }))).rejects.toMatchObject({ code: 'CLIENT_SCHEMA' });
  expect(broker.partitions[0]).toEqual(['{"item":"tea","count":1}', '']);
});

it('reports a retriable error of a codec as retriable', async () => {
  const { clock, cluster } = await startFake();
  const outage = Object.assign(new Error('503'), { retriable: true });
  const throwOutage = (): never => {
    throw outage;
  };
  for (const encode of [throwOutage, () => Promise.reject(outage)]) {
    const orders = topic('orders', { value: { encode, decode: String } });
    await expect(clock.until(cluster.send(orders, { value: 'tea' }))).rejects.toMatchObject({
      code: 'CLIENT_SCHEMA',
      retriable: true,
      outcome: 'rejected',
      cause: outage,
    });
  }
});

it('keeps the order of records whose codec has to wait', async () => {
  const { clock, broker, cluster } = await startFake();
  let waits = 3;
  const slow: Codec<string> = {
    encode: async (value): Promise<Content> => {
      for (let left = waits--; left > 0; left--) await Promise.resolve();
      return value;
    },
    decode: (bytes) => String(bytes),
  };
  const orders = topic('orders', { value: slow });
  await clock.until(Promise.all(['a', 'b', 'c', 'd'].map((value) => cluster.send(orders, { value }))));
  expect(broker.partitions[0]).toEqual(['a', 'b', 'c', 'd']);
});

it('lets the application choose partitions, and refuses ones that do not exist', async () => {
  const { clock, broker, cluster } = await startFake({}, 3);
  const orders = topic('orders', { choosePartition: (key) => Number(Buffer.from(key ?? []).toString()) });
  await clock.until(Promise.all(['2', '0'].map((key) => cluster.send(orders, { key, value: key }))));
  expect(broker.partitions).toEqual([['0'], [], ['2']]);
  await expect(clock.until(cluster.send(orders, { key: '3', value: '' }))).rejects.toMatchObject({
    code: 'CLIENT_INVALID',
    message: 'choosePartition of orders returned 3; it must return an integer from 0 to 2',
  });
});

it('refuses a name that no cluster accepts before it connects', async () => {
  const { cluster } = await startFake();
  await expect(cluster.send('my orders', { value: '' })).rejects.toMatchObject({
    code: 'CLIENT_INVALID',
    message: expect.stringContaining('the name of a topic is "my orders"; it must have 1 to 249 letters'),
  });
});

it('waits for a topic that it has created when the brokers are slow to learn of it', async () => {
  const { clock, broker, cluster } = await startFake();
  const knownAtMs = clock.monotonicMs() + 10_000;
  broker.override(apis.createTopics, () => ({
    throttleTimeMs: 0,
    topics: [{ name: 'orders', errorCode: 0, errorMessage: null, configs: [] }],
  }));
  const unknown = {
    throttleTimeMs: 0,
    brokers: [{ nodeId: 1, ...broker.address }],
    controllerId: 1,
    topics: [{ errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, name: 'orders', partitions: [] }],
  };
  broker.override(apis.metadata, () => (clock.monotonicMs() < knownAtMs ? unknown : undefined));
  await expect(clock.until(cluster.admin.createTopic('orders'))).resolves.toBeUndefined();
});

it('rejects a promise as a JSON value', async () => {
  const { clock, cluster } = await startFake();
  const sent = cluster.send(topic('orders', { value: json() }), { value: Promise.resolve({ item: 'tea' }) });
  await expect(clock.until(sent)).rejects.toMatchObject({
    code: 'CLIENT_SCHEMA',
    message: expect.stringContaining('await it first'),
  });
});

it('encodes a JSON value as it was at the call, if its schema is asynchronous', async () => {
  const codec = json<{ count: number }>({
    '~standard': { version: 1, vendor: 'test', validate: async (value) => ({ value: value as { count: number } }) },
  });
  const value = { count: 1 };
  const encoded = codec.encode(value, { topic: 'orders', part: 'value' });
  value.count++;
  expect(await encoded).toBe('{"count":1}');
});
