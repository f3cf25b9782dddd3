import { startBroker } from 'streambus/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CompressionTypes, ConfigResourceTypes, type EachBatchPayload, type KafkaJSError } from '../src/index.ts';
import { payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker();

const messagesOf = (...values: string[]) => values.map((value) => ({ value }));

describe('send', () => {
  it('reports the offsets and the append time of each partition', async () => {
    const settings = { 'message.timestamp.type': 'LogAppendTime' };
    const testTopic = await clients.broker.topic({ partitions: 2, settings });
    const topic = testTopic.name;
    await testTopic.send('a', 'b');
    await clients.admin().deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: '1' }] });
    const producer = await clients.producer();
    const result = await producer.send({ topic, messages: [1, 0].map((partition) => ({ partition, value: 'c' })) });
    const [, first, second] = (await testTopic.records()).map(({ timestamp }) => String(timestamp));
    expect(result).toEqual([
      { topicName: topic, partition: 0, errorCode: 0, baseOffset: '2', logStartOffset: '1', logAppendTime: first },
      { topicName: topic, partition: 1, errorCode: 0, baseOffset: '0', logStartOffset: '0', logAppendTime: second },
    ]);
  });

  it('keeps the order of calls that wait for metadata or a codec, and disconnect waits for them', async () => {
    const [one, other] = [await clients.broker.topic(), await clients.broker.topic()];
    const producer = await clients.producer();
    await producer.send({ topic: one.name, messages: messagesOf('a') });
    const sends = Promise.all([
      producer.sendBatch({
        topicMessages: [other, one].map(({ name }) => ({ topic: name, messages: messagesOf('b') })),
      }),
      producer.send({ topic: one.name, messages: messagesOf('c') }),
      producer.send({ topic: one.name, messages: messagesOf('d'), compression: CompressionTypes.GZIP }),
      producer.send({ topic: one.name, messages: messagesOf('e') }),
    ]);
    await Promise.all([producer.disconnect(), sends]);
    expect((await one.records()).map(({ value }) => value).join('')).toBe('abcde');
  });

  it.each(['producer', 'transaction'])('of a %s uses its own compression beside concurrent calls', async (kind) => {
    const [compressed, plain] = [await clients.broker.topic(), await clients.broker.topic()];
    const producer = await clients.producer({ transactionalId: plain.name });
    const transaction = kind === 'transaction' ? await producer.transaction() : undefined;
    // Such a message fits the topic only if it is compressed.
    const messages = messagesOf('x'.repeat(3_000_000));
    const send = (topic: string, compression: CompressionTypes) =>
      (transaction ?? producer).send({ topic, messages, compression });
    // The first round waits for metadata and for the codec.
    for (let round = 0; round < 2; round++) {
      const results = await Promise.allSettled([
        send(plain.name, CompressionTypes.None),
        send(compressed.name, CompressionTypes.GZIP),
        send(compressed.name, CompressionTypes.None),
      ]);
      expect(results.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'rejected']);
    }
  });

  it('uses the current time for a timestamp of 0 or an empty string', async () => {
    const testTopic = await clients.broker.topic();
    const messages = [0 as never, '', '0'].map((timestamp) => ({ value: 'a', timestamp }));
    await (await clients.producer()).send({ topic: testTopic.name, messages });
    expect((await testTopic.records()).map(({ timestamp }) => Number(timestamp) > 0)).toEqual([true, true, false]);
  });

  it('to an invalid topic rejects with a wrapper around the protocol error', async () => {
    const sending = (await clients.producer()).send({ topic: 'no spaces', messages: messagesOf('a') });
    await expect(sending).rejects.toMatchObject({
      name: 'KafkaJSNonRetriableError',
      cause: { type: 'INVALID_TOPIC_EXCEPTION' },
    });
  });

  it('writes a message once when the response is lost', async () => {
    const testTopic = await clients.broker.topic();
    await clients.broker.loseAnswers('Produce', { topic: testTopic.name });
    await (await clients.producer()).send({ topic: testTopic.name, messages: messagesOf('a') });
    expect(await testTopic.records()).toMatchObject([{ value: 'a' }]);
  });
});

describe('failedMessages', () => {
  const withMessage = (fields: object) => ({
    topicMessages: [{ topic: 'orders', messages: [{ value: 'b', ...fields }] }],
  });

  it('has all messages if a partition does not exist', async () => {
    const testTopic = await clients.broker.topic();
    const producer = await clients.producer();
    await producer.send({ topic: testTopic.name, messages: messagesOf('a') });
    const messages = [0, 7].map((partition) => ({ partition, value: 'b' }));
    await expect(producer.send({ topic: testTopic.name, messages })).rejects.toMatchObject({
      type: 'UNKNOWN_TOPIC_OR_PARTITION',
      failedMessages: messages.map((message) => ({ message })),
    });
    expect(await testTopic.records()).toMatchObject([{ value: 'a' }]);
  });

  it.for([
    ['a topic is not usable', { topicMessages: [{ topic: 'no spaces', messages: messagesOf('b') }] }],
    ['a message is invalid', { topicMessages: [{ topic: 'orders', messages: [{ key: 'b' } as never] }] }],
    ['a header is a number', withMessage({ headers: { attempt: 1 } })],
    ['a timestamp is a fraction', withMessage({ timestamp: '1.5' })],
    ['a partition is negative', withMessage({ partition: -1 })],
    ['a message is too large', withMessage({ value: 'x'.repeat(3_000_000) })],
    ['the codec is unknown', { topicMessages: [], compression: 9 as never }],
  ] as const)('has all messages if %s', async ([, batch]) => {
    const testTopic = await clients.broker.topic();
    const producer = await clients.producer();
    const topicMessages = [{ topic: testTopic.name, messages: messagesOf('a') }, ...batch.topicMessages].map(
      ({ topic, messages }) => ({ topic, messages: [...messages] }),
    );
    const error: KafkaJSError = await producer.sendBatch({ ...batch, topicMessages }).catch((thrown) => thrown);
    await producer.disconnect();
    expect(error.failedMessages).toEqual(
      topicMessages.map(({ topic, messages }) => ({ topic, message: messages[0], outcome: 'rejected' })),
    );
    expect(await testTopic.records()).toEqual([]);
  });

  it('has all messages until the limit of the topic fits the largest, after compression', async () => {
    const testTopic = await clients.broker.topic();
    const [topic, producer] = [testTopic.name, await clients.producer()];
    const limitTo = (value: string) => {
      const configEntries = [{ name: 'max.message.bytes', value }];
      const resources = [{ type: ConfigResourceTypes.TOPIC, name: topic, configEntries }];
      return clients.admin().alterConfigs({ resources, validateOnly: false });
    };
    const messages = messagesOf('a', 'x'.repeat(4000), 'c');
    await limitTo('2000');
    await expect(producer.send({ topic, messages })).rejects.toMatchObject({
      type: 'MESSAGE_TOO_LARGE',
      message: expect.stringContaining('max.message.bytes is 2000'),
    });
    expect(await testTopic.records()).toEqual([]);
    await producer.send({ topic, messages, compression: CompressionTypes.GZIP });
    await limitTo('5000');
    await producer.send({ topic, messages });
    expect(await testTopic.records()).toHaveLength(6);
  });

  it('leaves out the messages that were written, if the limit of the topic cannot be read', async () => {
    const testTopic = await clients.broker.topic();
    await clients.broker.failRequests('DescribeConfigs', 'TOPIC_AUTHORIZATION_FAILED');
    const messages = [{ value: 'a' }, { value: 'x'.repeat(3_000_000) }];
    const sending = (await clients.producer()).send({ topic: testTopic.name, messages });
    const error: KafkaJSError = await sending.catch((thrown) => thrown);
    expect(error.failedMessages?.map(({ message }) => messages.indexOf(message as never))).toEqual([1]);
    expect(await testTopic.records()).toMatchObject([{ value: 'a' }]);
  });
});

it.for([{ requestTimeout: 0, enforceRequestTimeout: false }, { requestTimeout: Number.POSITIVE_INFINITY }])(
  'a producer works with %o',
  async (config) => {
    const { name: topic } = await clients.broker.topic();
    const producer = await clients.producer({}, clients.kafka(config));
    expect(await producer.send({ topic, messages: messagesOf('a') })).toMatchObject([{ baseOffset: '0' }]);
  },
);

describe('brokers as a function', () => {
  it('is called again when the cluster has moved', async () => {
    await using old = await startBroker();
    let address = old.bootstrap;
    const producer = await clients.producer({}, clients.kafka({ brokers: () => [address] }));
    address = clients.broker.bootstrap;
    await old.close();
    const testTopic = await clients.broker.topic();
    await producer.send({ topic: testTopic.name, messages: messagesOf('a') });
    expect(await testTopic.records()).toMatchObject([{ value: 'a' }]);
  });

  it('that never returns is a connection error', async () => {
    const kafka = clients.kafka({ brokers: () => new Promise(() => {}), requestTimeout: 10 });
    await expect(kafka.producer().connect()).rejects.toMatchObject({ name: 'KafkaJSConnectionError' });
  });

  it('that throws is a connection error', async () => {
    const kafka = clients.kafka({ brokers: () => Promise.reject(new Error('no DNS')) });
    await expect(kafka.producer().connect()).rejects.toMatchObject({ name: 'KafkaJSConnectionError', retriable: true });
  });
});

describe('a transaction', () => {
  it('commits its messages together with the uncommitted offsets of a consumer', async () => {
    const [orders, parcels] = [await clients.broker.topic(), await clients.broker.topic()];
    await orders.send('a', 'b');
    const kafka = clients.kafka();
    const producer = await clients.producer({ transactionalId: orders.name }, kafka);
    const consumer = await clients.consumer(orders.name, {}, kafka);
    const left: unknown[] = [];
    await consumer.run({
      autoCommit: false,
      eachBatch: async ({ batch, resolveOffset, uncommittedOffsets }) => {
        const transaction = await producer.transaction();
        await transaction.send({ topic: parcels.name, messages: batch.messages.map(({ value }) => ({ value })) });
        resolveOffset(batch.lastOffset());
        await transaction.sendOffsets({ consumerGroupId: orders.name, ...uncommittedOffsets() });
        await transaction.commit();
        left.push(uncommittedOffsets());
      },
    });
    await expect.poll(() => left).toEqual([{ topics: [] }]);
    await expect.poll(() => parcels.records()).toMatchObject([{ value: 'a' }, { value: 'b' }]);
    await expect.poll(() => orders.lag(orders.name)).toBe(0);
  });

  it('commits the metadata of an offset', async () => {
    const { name } = await clients.broker.topic();
    const transaction = await (await clients.producer({ transactionalId: name })).transaction();
    const partitions = [{ partition: 0, offset: '3', metadata: 'checkpoint-7' }];
    await transaction.sendOffsets({ consumerGroupId: name, topics: [{ topic: name, partitions }] });
    await transaction.commit();
    const admin = clients.admin();
    await expect.poll(() => admin.fetchOffsets({ groupId: name })).toEqual([{ topic: name, partitions }]);
  });

  it('commits the messages of a send that was not awaited', async () => {
    const testTopic = await clients.broker.topic();
    const transaction = await (await clients.producer({ transactionalId: testTopic.name })).transaction();
    await Promise.all([transaction.send({ topic: testTopic.name, messages: messagesOf('a') }), transaction.commit()]);
    await expect.poll(() => testTopic.records()).toMatchObject([{ value: 'a' }]);
  });

  it('is not committed if a send fails that was not awaited', async () => {
    const { name: topic } = await clients.broker.topic();
    const transaction = await (await clients.producer({ transactionalId: topic })).transaction();
    await transaction.send({ topic, messages: messagesOf('a') });
    const calls = [transaction.send({ topic: 'no spaces', messages: messagesOf('b') }), transaction.commit()];
    expect(await Promise.allSettled(calls)).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }]);
    await transaction.abort();
  });

  it('is not committed after its offsets were refused, and leaves aborted offsets uncommitted', async () => {
    const orders = await clients.broker.topic();
    await orders.send('a');
    const kafka = clients.kafka();
    const producer = await clients.producer({ transactionalId: orders.name }, kafka);
    const consumer = await clients.consumer(orders.name, {}, kafka);
    const processed = Promise.withResolvers<EachBatchPayload>();
    await consumer.run({ autoCommit: false, eachBatch: async (payload) => processed.resolve(payload) });
    const { uncommittedOffsets } = await processed.promise;
    const transaction = await producer.transaction();
    await transaction.sendOffsets({ consumerGroupId: orders.name, ...uncommittedOffsets() });
    const topics = [{ topic: orders.name, partitions: [{ partition: 7, offset: '1' }] }];
    const revoked = { type: 'ILLEGAL_GENERATION' };
    await expect(transaction.sendOffsets({ consumerGroupId: orders.name, topics })).rejects.toMatchObject(revoked);
    await expect(transaction.commit()).rejects.toMatchObject(revoked);
    expect(uncommittedOffsets().topics).toMatchObject([{ partitions: [{ offset: '1' }] }]);
  });

  it('cannot be aborted after a commit that may have succeeded', async () => {
    const { name: topic } = await clients.broker.topic();
    const kafka = clients.kafka({ requestTimeout: 1000, retry: { retries: 1, initialRetryTime: 1 } });
    const transaction = await (await clients.producer({ transactionalId: topic }, kafka)).transaction();
    await transaction.send({ topic, messages: messagesOf('a') });
    await clients.broker.loseAnswers('EndTxn', { times: 100 });
    onTestFinished(() => clients.broker.clearFaults());
    await expect(transaction.commit()).rejects.toThrow('may have been committed');
    await expect(transaction.abort()).rejects.toThrow('may have been committed');
  });

  it('that is beginning is aborted by disconnect', async () => {
    const producer = await clients.producer({ transactionalId: 'beginning' });
    const [transaction] = await Promise.all([producer.transaction(), producer.disconnect()]);
    expect(transaction.isActive()).toBe(false);
  });

  it('that is aborted cannot be used, and consumers skip it as an empty batch', async () => {
    const { name: topic } = await clients.broker.topic();
    const transaction = await (await clients.producer({ transactionalId: topic })).transaction();
    await transaction.send({ topic, messages: messagesOf('a') });
    await transaction.abort();
    await expect(transaction.send(undefined as never)).rejects.toThrow('the transaction has ended');
    const consumer = await clients.consumer(topic);
    const batches = payloadsOf(consumer, 'END_BATCH_PROCESS');
    await consumer.run({ eachMessage: async () => {} });
    await expect.poll(() => batches).toMatchObject([{ batchSize: 0, firstOffset: '0', lastOffset: '1' }]);
  });
});
