import { type Cluster, connect, ShareConsumer } from '@streambus/client';
import {
  makeTemporaryDirectory,
  runStreambus,
  startBrokerProcess,
  startBrokerProcesses,
  startTcpProxy,
} from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { startFakeS3 } from 'streambus/internal';
import { afterAll, beforeAll, describe, type ExpectStatic, it } from 'vitest';

/** In each direction. */
const linkDelayMs = 300;
const storeRequestMs = 2000;
const partitions = [0, 1, 2];
const poll = { timeout: 180_000, interval: 500 };
const environment = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };

const resources = new AsyncDisposableStack();
let directory = '';
let bootstrap = '';
let location = '';
let cluster: Cluster;
let kafka: kafkajs.Kafka;

async function startSlowStore(): Promise<string> {
  const bucket = resources.adopt(await startFakeS3(), (started) => started.close());
  const port = Number(new URL(bucket.endpoint).port);
  const proxy = resources.use(await startTcpProxy(port, { delayMs: storeRequestMs / 2 }));
  return `s3://bucket/main?endpoint=http://127.0.0.1:${proxy.port}`;
}

/** Starts three brokers with default timeouts, which reach each other through proxies. */
async function startSlowBrokers(): Promise<string> {
  const settings = ['default.replication.factor=3', `backup.location=${location}`];
  const brokers = await startBrokerProcesses({ dataDir: directory, firstId: 0, linkDelayMs, settings, environment });
  return resources.use(brokers).bootstrap;
}

beforeAll(async () => {
  directory = resources.use(await makeTemporaryDirectory()).path;
  location = await startSlowStore();
  bootstrap = await startSlowBrokers();
  cluster = resources.adopt(connect(bootstrap), (connected) => connected.close());
  kafka = new kafkajs.Kafka({
    brokers: bootstrap.split(','),
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { retries: 10 },
  });
});

afterAll(() => resources.disposeAsync(), 120_000);

const streambus = (...args: readonly string[]): Promise<string> => runStreambus(args, { environment });

async function createTopic(topic: string, config: Readonly<Record<string, string>> = {}): Promise<void> {
  await cluster.admin.createTopic(topic, { partitions: partitions.length, replicas: 3, config });
}

/** Creates a topic with one record in each partition. */
async function createFilled(topic: string): Promise<readonly string[]> {
  await createTopic(topic);
  await Promise.all(partitions.map((partition) => cluster.send(topic, { partition, value: `${partition}` })));
  return partitions.map(String);
}

async function readAll(topic: string, from: Cluster = cluster): Promise<readonly string[]> {
  const values: string[] = [];
  for await (const { value } of from.read(topic, { until: 'end' })) values.push(`${value}`);
  return values.sort();
}

async function committedOffsets(groupId: string, topic: string): Promise<readonly string[]> {
  const admin = kafka.admin();
  await admin.connect();
  const [found] = await admin.fetchOffsets({ groupId, topics: [topic] }).finally(() => admin.disconnect());
  return found?.partitions.map(({ offset }) => offset) ?? [];
}

const outcomes = ['commit', 'abort', 'commit'] as const;

/** Each transaction has left one record and one marker in each partition, and the last one has committed offset 2. */
async function expectTransactions(expect: ExpectStatic, topic: string): Promise<void> {
  await expect.poll(() => readAll(topic), poll).toEqual(['0', '0', '0', '2', '2', '2']);
  await expect.poll(() => committedOffsets(topic, topic), poll).toContain('2');
  const ends = async (): Promise<unknown> => (await cluster.admin.offsets(topic, 'latest')).map(({ offset }) => offset);
  expect(await ends()).toEqual(partitions.map(() => 2 * outcomes.length));
}

describe.concurrent(`with ${linkDelayMs} ms between brokers`, { timeout: 400_000 }, () => {
  it('transactions of version 2 end with one marker each', async ({ expect }) => {
    const topic = 'version-2';
    await createTopic(topic);
    for (const [index, outcome] of outcomes.entries()) {
      const ended = cluster.transaction(topic, async (transaction) => {
        await Promise.all(partitions.map((partition) => transaction.send(topic, { partition, value: `${index}` })));
        await transaction.commitOffsets(topic, [{ topic, partition: 0, offset: index }]);
        if (outcome === 'abort') throw new Error('abort');
      });
      expect(
        await ended.then(
          () => 'commit',
          ({ message }: Error) => message,
        ),
      ).toBe(outcome);
    }
    await expectTransactions(expect, topic);
  });

  it('transactions of older clients end with one marker each', async ({ expect }) => {
    const topic = 'version-0';
    await createTopic(topic);
    const createPartitioner = kafkajs.Partitioners.DefaultPartitioner;
    const producer = kafka.producer({ transactionalId: topic, idempotent: true, createPartitioner });
    await producer.connect();
    for (const [index, outcome] of outcomes.entries()) {
      const transaction = await producer.transaction();
      // When one broker of a send asks for a retry, kafkajs sends to the others again too, with new sequence numbers.
      for (const partition of partitions)
        await transaction.send({ topic, messages: [{ partition, value: `${index}` }] });
      const topics = [{ topic, partitions: [{ partition: 0, offset: `${index}` }] }];
      await transaction.sendOffsets({ consumerGroupId: topic, topics });
      await transaction[outcome]();
    }
    await producer.disconnect();
    await expectTransactions(expect, topic);
  });

  it('a classic group reads and commits', async ({ expect }) => {
    const values = await createFilled('classic');
    const consumer = kafka.consumer({ groupId: 'classic' });
    const seen: string[] = [];
    await consumer.connect();
    await consumer.subscribe({ topic: 'classic', fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void seen.push(`${message.value}`) });
    await expect.poll(() => committedOffsets('classic', 'classic'), poll).toEqual(['1', '1', '1']);
    await consumer.disconnect();
    expect(seen.sort()).toEqual(values);
  });

  it('a consumer group reads and commits', async ({ expect }) => {
    const values = await createFilled('consumer');
    const stop = new AbortController();
    const seen: string[] = [];
    const options = { group: 'consumer', signal: stop.signal };
    const running = cluster.run('consumer', options, ({ value }) => void seen.push(`${value}`));
    await expect.poll(() => committedOffsets('consumer', 'consumer'), poll).toEqual(['1', '1', '1']);
    stop.abort();
    await running;
    expect(seen.sort()).toEqual(values);
  });

  it('a share group delivers each record once, and confirms its acknowledgement', async ({ expect }) => {
    const values = await createFilled('jobs');
    const options = { brokers: bootstrap.split(','), groupId: 'workers', topics: ['jobs'], fromBeginning: true };
    const consumer = new ShareConsumer(options);
    const seen: string[] = [];
    const running = consumer.run(async (job) => {
      await job.accept();
      seen.push(`${job.text()} in delivery ${job.deliveryCount}`);
    });
    await expect.poll(() => seen.toSorted(), poll).toEqual(values.map((value) => `${value} in delivery 1`));
    await consumer.stop();
    await running;
  });

  it('delayed records arrive once', async ({ expect }) => {
    await createTopic('later', { 'streambus.delay.enable': 'true' });
    const headers = { 'streambus.delay-ms': '2000' };
    await Promise.all(
      partitions.map((partition) => cluster.send('later', { partition, value: `${partition}`, headers })),
    );
    await expect.poll(() => readAll('later'), poll).toEqual(['0', '1', '2']);
  });

  it('a mirror copies everything and stops', async ({ expect }) => {
    await using source = await startBrokerProcess({ dataDir: `${directory}/source` });
    const client = connect(source.bootstrap);
    await client.admin.createTopic('copied', { partitions: partitions.length });
    await client.transaction('copied', (transaction) =>
      Promise.all(partitions.map((partition) => transaction.send('copied', { partition, value: `${partition}` }))),
    );
    await client.close();
    await streambus(
      'mirror',
      'create',
      'old',
      '--from',
      source.bootstrap,
      '--topics',
      'copied',
      '--bootstrap',
      bootstrap,
    );
    await expect.poll(() => readAll('copied'), poll).toEqual(['0', '1', '2']);
    expect(await streambus('mirror', 'stop', 'old', '--bootstrap', bootstrap)).toContain('all records were copied');
    await cluster.send('copied', { value: 'own' });
    expect(await readAll('copied')).toEqual(['0', '1', '2', 'own']);
  });
});

it(`a backup with ${storeRequestMs} ms per request can be restored`, { timeout: 600_000 }, async ({ expect }) => {
  const values = await createFilled('saved');
  let attempt = 0;
  const restored = async (): Promise<readonly string[]> => {
    const dataDir = `${directory}/restored-${attempt++}`;
    await streambus('restore', '--from', location, '--data-dir', dataDir);
    await using broker = await startBrokerProcess({ dataDir });
    const client = connect(broker.bootstrap);
    return await readAll('saved', client).finally(() => client.close());
  };
  await expect.poll(restored, { timeout: 500_000, interval: 5000 }).toEqual(values);
});
