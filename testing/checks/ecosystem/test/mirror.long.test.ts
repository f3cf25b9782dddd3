import { setTimeout } from 'node:timers/promises';
import { makeTemporaryDirectory, skipMissing, startBrokerProcess, streambusOutput } from '@streambus-testing/harness';
import kafkajs, { CompressionTypes } from 'kafkajs';
import { expect, it } from 'vitest';
import { startApacheKafka } from '../src/index.ts';

const waitOptions = { timeout: 90_000, interval: 300 };

function connect(bootstrap: string): kafkajs.Kafka {
  return new kafkajs.Kafka({ brokers: bootstrap.split(','), logLevel: kafkajs.logLevel.NOTHING });
}

/** Reads so many records in a group, and commits them. */
async function read(bootstrap: string, topic: string, groupId: string, count: number): Promise<readonly string[]> {
  const consumer = connect(bootstrap).consumer({ groupId, maxWaitTimeInMs: 200 });
  const found: string[] = [];
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message: { offset, key, value, headers, timestamp } }) => {
      found.push(`${offset} ${timestamp} ${key} ${value} ${headers?.['kind']}`);
    },
  });
  await expect.poll(() => found.length, waitOptions).toBeGreaterThanOrEqual(count);
  // What should not be there would come now.
  await setTimeout(500);
  await consumer.disconnect();
  return found;
}

it('a mirror copies compacted topics and transactions of Apache Kafka with their offsets, and groups continue', async (context) => {
  await using directory = await makeTemporaryDirectory();
  const settings = { 'log.cleaner.backoff.ms': 100, 'offsets.topic.num.partitions': 1 };
  const kafka = await startApacheKafka({ directory: directory.path, count: 1, settings }).catch((thrown) =>
    skipMissing(context, thrown),
  );
  await using source = kafka;
  await using target = await startBrokerProcess({ command: 'dev', dataDir: `${directory.path}/streambus` });
  const client = connect(source.bootstrap);
  const admin = client.admin();
  await admin.connect();
  const compacting = { 'cleanup.policy': 'compact', 'segment.ms': '100', 'min.cleanable.dirty.ratio': '0.001' };
  const configEntries = Object.entries(compacting).map(([name, value]) => ({ name, value }));
  await admin.createTopics({
    topics: [
      { topic: 'prices', numPartitions: 1, configEntries },
      { topic: 'orders', numPartitions: 1 },
    ],
  });
  const producer = client.producer({ transactionalId: 'till', idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  const send = async (topic: string, value: string, isCommitted = true, keys = [1, 2, 3]): Promise<void> => {
    const transaction = await producer.transaction();
    const messages = keys.map((key) => ({ key: `${key}`, value, headers: { kind: 'test' } }));
    await transaction.send({ topic, compression: CompressionTypes.GZIP, messages });
    await (isCommitted ? transaction.commit() : transaction.abort());
  };
  for (const value of ['a', 'b', 'c']) {
    await send('prices', value);
    await setTimeout(150);
  }
  // Each cluster compacts on its own schedule, so they stay equal only if no superseded record is left.
  await send('prices', 'd', true, [4, 5, 6]);
  await expect.poll(() => read(source.bootstrap, 'prices', crypto.randomUUID(), 6), waitOptions).toHaveLength(6);
  await send('orders', 'first');
  await send('orders', 'aborted', false);
  await read(source.bootstrap, 'orders', 'kitchen', 3);
  await send('orders', 'second');

  const run = (...args: readonly string[]): Promise<string> => streambusOutput(target.bootstrap, ...args);
  const created = await run('mirror', 'create', 'old', '--from', source.bootstrap, '--topics', '*', '--groups', '*');
  expect(created).toContain('created mirror old');
  await expect.poll(() => run('mirror', 'status'), waitOptions).toContain(' is complete until ');
  await send('orders', 'third');
  expect(await run('mirror', 'stop', 'old')).toContain('all records were copied');

  for (const topic of ['orders', 'prices']) {
    const here = await read(target.bootstrap, topic, `all ${topic}`, 3);
    expect(here).toEqual(await read(source.bootstrap, topic, `all ${topic}`, here.length));
  }
  const own = connect(target.bootstrap).producer({ transactionalId: 'till', idempotent: true, maxInFlightRequests: 1 });
  await own.connect();
  const transaction = await own.transaction();
  await transaction.send({ topic: 'orders', messages: [{ key: '1', value: 'new', headers: { kind: 'test' } }] });
  await transaction.commit();
  const rest = await read(target.bootstrap, 'orders', 'kitchen', 7);
  expect(rest.map((record) => record.split(' ')[3])).toEqual([
    ...['second', 'second', 'second', 'third', 'third', 'third', 'new'],
  ]);
  await Promise.all([own.disconnect(), producer.disconnect(), admin.disconnect()]);
}, 900_000);
