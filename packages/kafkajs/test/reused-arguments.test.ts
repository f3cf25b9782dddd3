import { describe, expect, it } from 'vitest';
import {
  CompressionTypes,
  type ConsumerRunConfig,
  type EachBatchPayload,
  type EachMessagePayload,
  Kafka,
  type KafkaJSError,
  logLevel,
} from '../src/index.ts';
import { disconnectLater, payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker();

async function setUp() {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a', 'b');
  return testTopic.name;
}

describe('Kafka', () => {
  it('keeps its brokers, client id and retry options', async () => {
    const config = {
      brokers: [clients.broker.bootstrap],
      clientId: 'a',
      retry: { retries: 1 },
      logLevel: logLevel.NOTHING,
    };
    const kafka = new Kafka(config);
    config.brokers.length = 0;
    config.clientId = 'b';
    config.retry.retries = 'invalid' as never;
    const admin = disconnectLater(kafka.admin());
    const clientIds = new Set<string>();
    admin.on(admin.events.REQUEST, ({ payload }) => clientIds.add(payload.clientId));
    await admin.connect();
    expect([...clientIds]).toEqual(['a']);
  });

  it('sees later changes to its TLS options', async () => {
    const ssl = { servername: 'a', ca: ['a'] };
    const received: unknown[] = [];
    const socketFactory = (options: { ssl: unknown }): never => {
      received.push(options.ssl);
      throw new Error('no socket');
    };
    // The short timeout would expose a timer that the throwing factory leaves behind.
    const kafka = clients.kafka({ ssl, socketFactory, connectionTimeout: 10, retry: { retries: 0 } });
    ssl.servername = 'b';
    ssl.ca[0] = 'b';
    await expect(disconnectLater(kafka.admin()).connect()).rejects.toThrow('no socket');
    expect(received[0]).toEqual({ servername: 'b', ca: ['b'] });
  });

  it('sees later changes to its SASL options', async () => {
    const sasl = { mechanism: 'first' };
    const kafka = clients.kafka({ sasl: sasl as never });
    sasl.mechanism = 'second';
    await expect(kafka.admin().connect()).rejects.toThrow('no SASL mechanism "second"');
  });
});

describe('a producer', () => {
  it('reports the end of a transaction before a missing argument', async () => {
    const { name } = await clients.broker.topic();
    const transaction = await (await clients.producer({ transactionalId: name })).transaction();
    await transaction.abort();
    await expect(transaction.sendBatch(undefined as never)).rejects.toMatchObject({ name: 'KafkaJSNonRetriableError' });
  });

  it('keeps its transactional id', async () => {
    const { name: topic } = await clients.broker.topic();
    const config = { transactionalId: `${topic}-a` };
    const first = await clients.producer(config);
    config.transactionalId = `${topic}-b`;
    const transaction = await first.transaction();
    await transaction.send({ topic, messages: [{ value: 'a' }] });
    await (await (await clients.producer(config)).transaction()).abort();
    await expect(transaction.commit()).resolves.toBeUndefined();
  });

  it.for([
    ['a producer', CompressionTypes.None],
    ['a producer', CompressionTypes.GZIP],
    ['a transaction', CompressionTypes.None],
  ] as const)('sends messages as they were at the call of %s with compression %i', async ([from, compression]) => {
    const testTopic = await clients.broker.topic();
    const producer = await clients.producer({ transactionalId: testTopic.name });
    const transaction = from === 'a transaction' ? await producer.transaction() : undefined;
    // Only the first call waits for metadata and the codec.
    for (let call = 0; call < 2; call++) {
      const message = { key: 'k', value: Buffer.from('v'), headers: { h: 'a' } };
      const record = { topic: testTopic.name, messages: [message] };
      const sending = (transaction ?? producer).sendBatch({ topicMessages: [record], compression });
      message.key = 'changed';
      message.value.fill('x');
      message.headers.h = 'changed';
      record.messages.length = 0;
      record.topic = 'changed';
      await sending;
    }
    await transaction?.commit();
    const expected = { key: 'k', value: 'v', headers: { h: 'a' } };
    await expect.poll(() => testTopic.records()).toMatchObject([expected, expected]);
  });

  it('reports the failed messages of an array that was emptied', async () => {
    const message = { value: 'a' };
    const messages = [message];
    const sending = (await clients.producer()).send({ topic: 'no spaces', messages });
    messages.length = 0;
    const error: KafkaJSError = await sending.catch((thrown) => thrown);
    expect(error.failedMessages?.[0]?.message).toBe(message);
  });
});

describe('a consumer', () => {
  it('keeps the handler of run, also an inherited one', async () => {
    const consumer = await clients.consumer(await setUp());
    const received: string[] = [];
    const eachMessage = async ({ message }: EachMessagePayload) => void received.push(String(message.value));
    const config: ConsumerRunConfig = Object.create({ eachMessage });
    const running = consumer.run(config);
    config.eachMessage = async () => {};
    await running;
    await expect.poll(() => received).toEqual(['a', 'b']);
  });

  it('reads inherited options', () => {
    const config = Object.create({ groupId: 'inherited', sessionTimeout: 10 });
    expect(() => clients.kafka().consumer(config)).toThrow('less than sessionTimeout (10)');
  });

  it('keeps the patterns of subscribe', async () => {
    const topic = await setUp();
    const consumer = disconnectLater(clients.kafka().consumer({ groupId: topic }));
    const joins = payloadsOf(consumer, 'GROUP_JOIN');
    const topics = [new RegExp(`^${topic}$`)];
    const subscribing = consumer.subscribe({ topics });
    topics.length = 0;
    await subscribing;
    await consumer.run();
    expect(joins).toMatchObject([{ memberAssignment: { [topic]: [0] } }]);
  });

  it.for(['commitOffsetsIfNecessary', 'sendOffsets'])('notes the offsets that %s was called with', async (method) => {
    const topic = await setUp();
    const kafka = clients.kafka();
    const consumer = await clients.consumer(topic, {}, kafka);
    const producer = await clients.producer({ transactionalId: topic }, kafka);
    const uncommitted = Promise.withResolvers<unknown>();
    const eachBatch = async (payload: EachBatchPayload): Promise<void> => {
      const transaction = method === 'sendOffsets' ? await producer.transaction() : undefined;
      const entry = { partition: 0, offset: '1' };
      const topics = [{ topic, partitions: [entry] }];
      payload.resolveOffset('0');
      const committing =
        transaction?.sendOffsets({ consumerGroupId: topic, topics }) ?? payload.commitOffsetsIfNecessary({ topics });
      entry.offset = '2';
      await committing;
      await transaction?.commit();
      uncommitted.resolve(payload.uncommittedOffsets());
    };
    await consumer.run({ autoCommit: false, eachBatch });
    expect(await uncommitted.promise).toEqual({ topics: [] });
  });
});

describe('an admin', () => {
  it('creates each topic of a reused object', async () => {
    const admin = clients.admin();
    const config = { topic: '', numPartitions: 0 };
    const options = { topics: [config] };
    await Promise.all(
      [1, 2].map((numPartitions) => {
        Object.assign(config, { topic: `reused-${numPartitions}`, numPartitions });
        return admin.createTopics(options);
      }),
    );
    const { topics } = await admin.fetchTopicMetadata({ topics: ['reused-1', 'reused-2'] });
    expect(topics.map(({ partitions }) => partitions.length).sort()).toEqual([1, 2]);
  });

  it('deletes only the records that it was called with', async () => {
    const topic = await setUp();
    const admin = clients.admin();
    const entry = { partition: 0, offset: '1' };
    const deleting = admin.deleteTopicRecords({ topic, partitions: [entry] });
    entry.offset = '2';
    await deleting;
    expect(await admin.fetchTopicOffsets(topic)).toMatchObject([{ low: '1' }]);
  });
});
