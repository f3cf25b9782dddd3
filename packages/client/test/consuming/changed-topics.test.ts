import { apis, batchBytes, encodeRecordBatch, stampBatch } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { nullable, text, topic } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, createSkippingClock, numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const pricesOf = (name: string) => topic(name, { key: text, value: nullable(text) });

it.each(['table', 'read'] as const)('%s finishes if the log is truncated before it reaches the end', async (method) => {
  const name = await real.topic();
  await real.connect().send(name, { key: 'tea', value: '1' });
  const broker = new Interceptor().on(apis.listOffsets, (response) => {
    broker.off(apis.listOffsets);
    const topics = response.topics.map((each) => ({
      ...each,
      partitions: each.partitions.map((partition) => ({ ...partition, offset: 10 })),
    }));
    return { ...response, topics };
  });
  const cluster = real.connect({}, { dial: broker.dial });
  const found = await (method === 'table'
    ? cluster.table(name)
    : Array.fromAsync(cluster.read(name, { until: 'end' })));
  expect([...found]).toHaveLength(1);
});

it('restores the values of a table that truncated records had overwritten or deleted', async () => {
  const warnings = collectWarnings();
  const prices = pricesOf(await real.topic());
  const kept = { tea: '1', milk: '2', rum: '3' };
  await real.connect().sendAll(
    prices,
    Object.entries(kept).map(([key, value]) => ({ key, value })),
  );
  let topicId = '';
  const broker = new Interceptor().on(apis.metadata, (response) => {
    topicId = response.topics[0]?.topicId ?? topicId;
    return response;
  });
  const table = await real.connect({}, { dial: broker.dial }).table(prices);
  const changes: string[] = [];
  table.watch(({ key, value }) => changes.push(`${key} ${value}`));
  const lost = [
    { key: Buffer.from('tea'), value: Buffer.from('9') },
    { key: Buffer.from('milk'), value: null },
  ];
  const records = encodeRecordBatch(lost, { timestamp: 1 });
  stampBatch(records, 0, 3, 0);
  broker.on(apis.fetch, (response) => {
    broker.off(apis.fetch);
    const partition = { partitionIndex: 0, errorCode: 0, highWatermark: 5, abortedTransactions: null, records };
    return { ...response, responses: [{ topicId, partitions: [partition] }] as never };
  });
  await expect.poll(() => changes).toEqual(['tea 9', 'milk undefined', 'tea undefined', 'tea 1', 'milk 2']);
  expect(Object.fromEntries(table)).toEqual(kept);
  expect(warnings.join()).toContain('of a table is not compacted');
});

it('reads to the end of partitions that were added after the client had cached the topic', async () => {
  const [name, cluster, other] = [await real.topic(), real.connect(), real.connect()];
  await cluster.send(name, { key: 'tea', value: '1' });
  await other.admin.growTopic(name, 2);
  await other.send(name, { key: 'milk', value: '2', partition: 1 });
  expect((await cluster.table(name)).size).toBe(2);
});

it('starts a group at the end of a topic that was recreated after the client had cached it', async () => {
  const [name, group, cluster, other] = [await real.topic(), unique('g'), real.connect(), real.connect()];
  await cluster.send(name, { value: 'old' });
  await other.admin.deleteTopic(name);
  await other.admin.createTopic(name, { partitions: 1 });
  await other.sendAll(name, numbered(3));
  await cluster.run(name, { group, from: 'end' }, () => new Promise(() => {})).ready;
  expect(await real.committed(group, name)).toEqual({ 0: 3 });
});

it('follows a topic that is recreated with fewer partitions, also while a table loads', async () => {
  const warnings = collectWarnings();
  const [name, other] = [await real.topic(2), real.connect()];
  await other.send(name, { key: 'tea', value: '1', partition: 1 });
  const loaded = await real.connect().table(name);
  const [fetched, recreated] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const broker = new Interceptor().on(apis.fetch, async (response) => {
    broker.off(apis.fetch);
    fetched.resolve();
    await recreated.promise;
    return { ...response, responses: [] };
  });
  const loading = real.connect({}, { dial: broker.dial }).table(name);
  await fetched.promise;
  await other.admin.deleteTopic(name);
  await other.admin.createTopic(name, { partitions: 1 });
  recreated.resolve();
  expect((await loading).size).toBe(0);
  await expect.poll(() => loaded.size).toBe(0);
  expect(warnings.join()).toContain('of a table is not compacted');
});

it('does not take the end of a recreated topic for that of the records in a table', async () => {
  const [name, other] = [await real.topic(), real.connect()];
  for (const key of ['tea', 'milk']) await other.send(name, { key, value: 'old' });
  const broker = new Interceptor().on(apis.fetch, (response) => {
    // The client gets the first record, and then nothing new until it has looked up the end again.
    broker.on(apis.fetch, async (next) => {
      broker.on(apis.fetch, () => 'drop');
      broker.on(apis.listOffsets, (ends) => {
        broker.off(apis.fetch);
        return ends;
      });
      await other.admin.deleteTopic(name);
      await other.admin.createTopic(name, { partitions: 1 });
      await other.send(name, { key: 'rum', value: 'new' });
      return { ...next, responses: [] };
    });
    const responses = response.responses.map((each) => ({
      ...each,
      partitions: each.partitions.map(({ records, ...fields }) => ({
        ...fields,
        records: records?.subarray(0, batchBytes(records)) ?? null,
      })),
    }));
    return { ...response, responses };
  });
  const table = await real.connect({}, { dial: broker.dial }).table(pricesOf(name));
  expect([...table]).toEqual([['rum', 'new']]);
});

it('fails a reader whose topic its own client deletes', async () => {
  const warnings = collectWarnings();
  const clock = createSkippingClock();
  const [name, cluster] = [await real.topic(), real.connect({}, { clock })];
  const errors: unknown[] = [];
  await cluster.table(name, { onError: (error) => errors.push(error) });
  await cluster.admin.deleteTopic(name);
  await expect.poll(clock.skipping(1000, () => errors)).toMatchObject([{ code: 'CLIENT_TOPIC_MISSING' }]);
  expect(warnings.join()).toContain('of a table is not compacted');
});

it('fails both members of a partition whose topic is deleted, and a new consumer of the cached topic', async () => {
  const [name, group, clock] = [await real.topic(), unique('g'), createSkippingClock()];
  const cluster = real.connect({ requestTimeoutMs: 1e9, timeoutMs: Infinity }, { clock });
  const members = [cluster.run(name, { group }, () => {}), cluster.run(name, { group }, () => {})];
  await Promise.all(members.map(({ ready }) => ready));
  await real.connect().admin.deleteTopic(name);
  const late = cluster.run(name, { group: unique('g') }, () => {});
  const errors: unknown[] = [];
  for (const ended of [...members, late.ready]) ended.catch((thrown: unknown) => errors.push(thrown));
  await expect.poll(clock.skipping(2000, () => errors)).toMatchObject(Array(3).fill({ code: 'CLIENT_TOPIC_MISSING' }));
});

it.each([
  { broker: 'without topic ids in OffsetCommit', version: 9, seeks: false },
  { broker: 'with them, after a seek', version: 10, seeks: true },
])('commits no offset of a deleted topic for its successor on a broker $broker', async ({ version, seeks }) => {
  const [name, group, other] = [await real.topic(), unique('g'), real.connect()];
  await other.send(name, { value: 'old' });
  const [entered, recreated] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const broker = new Interceptor().limitVersion(apis.offsetCommit, version);
  // The classic protocol does not tell its members of the new topic.
  const assign = (members: readonly { id: string }[]) =>
    new Map(members.map(({ id }) => [id, [{ topic: name, partition: 0 }]]));
  const consumer = real.connect({}, { dial: broker.dial }).run(name, { group, assign }, async () => {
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
  if (seeks) consumer.seek({ topic: name, partition: 0 }, 1);
  recreated.resolve();
  await consumer.close();
  expect(await real.committed(group, name)).toEqual({});
});

it('does not recreate a deleted topic when it refreshes the metadata', async () => {
  const [name, cluster, other] = [await real.topic(), real.connect(), real.connect()];
  await cluster.send(name, { value: 'old' });
  await other.admin.deleteTopic(name);
  await cluster.send(await real.topic(), { value: 'loads the metadata' });
  expect(JSON.stringify(await other.admin.topics())).not.toContain(name);
});
