import { type Cluster, connect } from '@streambus/client';
import { ignoreKafkajsTimerWarning } from '@streambus-testing/harness';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readCommitted } from './support/read-committed.ts';

beforeAll(ignoreKafkajsTimerWarning);

let broker: TestBroker;
let cluster: Cluster;
beforeAll(async () => {
  broker = await startBroker();
  cluster = connect(broker.bootstrap);
});
afterAll(async () => {
  await cluster.close();
  await broker.close();
});

it('creates, grows, configures and deletes topics', async () => {
  const { admin } = cluster;
  await admin.createTopic('orders', { partitions: 2, config: { 'retention.ms': 60_000 } });
  await expect(admin.createTopic('orders')).rejects.toMatchObject({ kafkaError: 'TOPIC_ALREADY_EXISTS' });
  await admin.growTopic('orders', 3);
  expect(await admin.topics()).toMatchObject([{ name: 'orders', partitions: [{ leader: 1 }, {}, { partition: 2 }] }]);
  expect((await admin.config({ topic: 'orders' })).get('retention.ms')).toMatchObject({ value: '60000', isSet: true });
  await admin.configure({ topic: 'orders' }, { 'retention.ms': undefined, 'max.message.bytes': 2000 });
  const config = await admin.config({ topic: 'orders' });
  expect(config.get('retention.ms')).toMatchObject({ isSet: false });
  expect(config.get('max.message.bytes')).toMatchObject({ value: '2000' });
  await expect(admin.configure({ topic: 'orders' }, { 'retention.ms': 'soon' })).rejects.toThrow('retention.ms');
  await admin.deleteTopic('orders');
  expect(await admin.topics()).toEqual([]);
});

it('says that a topic is missing, however long the client may wait for the cluster', async () => {
  await using client = connect(broker.bootstrap, { timeoutMs: Number.POSITIVE_INFINITY });
  const { admin } = client;
  const calls = [admin.deleteTopic('order'), admin.growTopic('order', 3), admin.config({ topic: 'order' })];
  for (const call of await Promise.allSettled(calls))
    expect(call).toMatchObject({ reason: { code: 'CLIENT_TOPIC_MISSING', retriable: false } });
});

it('finds offsets, deletes records, and moves groups', async () => {
  const { admin } = cluster;
  await admin.createTopic('parcels', { partitions: 1 });
  for (const value of ['a', 'b', 'c', 'd']) await cluster.send('parcels', { value, timestamp: value.charCodeAt(0) });
  const place = { topic: 'parcels', partition: 0 };
  expect(await admin.offsets('parcels', 'latest')).toEqual([{ ...place, offset: 4 }]);
  expect(await admin.offsets('parcels', new Date(98))).toEqual([{ ...place, offset: 1 }]);
  expect(await admin.offsets('parcels', new Date())).toEqual([{ ...place, offset: 4 }]);
  await admin.deleteRecords([{ ...place, offset: 1 }]);
  expect(await admin.offsets('parcels', 'earliest')).toEqual([{ ...place, offset: 1 }]);

  await admin.setGroupOffsets('bakery', [{ ...place, offset: 3 }]);
  expect(await admin.groupOffsets('bakery')).toEqual([{ ...place, offset: 3 }]);
  expect(await admin.groups()).toMatchObject([{ id: 'bakery', state: 'Empty' }]);
  expect(await readCommitted(broker.bootstrap, 'parcels', 1, 'bakery')).toEqual(['d']);
  expect(await admin.group('bakery')).toMatchObject({ state: 'Empty', members: [] });
  await admin.deleteGroup('bakery');
  expect(await admin.groups()).toEqual([]);
});
