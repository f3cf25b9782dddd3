import { connect } from '@streambus/client';
import { startBroker } from 'streambus/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type EachBatchPayload, KafkaJSProtocolError, logLevel } from '../src/index.ts';
import { disconnectLater, payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker();

/** Runs a consumer whose first batch goes to `fail`. @returns its events up to the next batch or crash */
async function runFailing(fail: (topic: string, payload: EachBatchPayload) => Promise<void>, kafka = clients.kafka()) {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a');
  const consumer = await clients.consumer(testTopic.name, { retry: { initialRetryTime: 1, retries: 0 } }, kafka);
  const [joins, crashes] = [payloadsOf(consumer, 'GROUP_JOIN'), payloadsOf(consumer, 'CRASH')];
  const ended = Promise.withResolvers<void>();
  consumer.on(consumer.events.CRASH, () => ended.resolve());
  let calls = 0;
  const eachBatch = async (payload: EachBatchPayload) => (calls++ ? ended.resolve() : fail(testTopic.name, payload));
  await consumer.run({ autoCommit: false, eachBatch });
  await ended.promise;
  return { joins: joins.length, crashes };
}

const offsetsOf = (topic: string) => ({ topics: [{ topic, partitions: [{ partition: 0, offset: '1' }] }] });

describe('a consumer rejoins', () => {
  it.for(['REBALANCE_IN_PROGRESS', 'NOT_COORDINATOR_FOR_GROUP', 'ILLEGAL_GENERATION', 'UNKNOWN_MEMBER_ID'])(
    'if its handler throws %s',
    async (type) => {
      const error = new KafkaJSProtocolError(Object.assign(new Error('refused'), { type }));
      expect(await runFailing(() => Promise.reject(error))).toEqual({ joins: 2, crashes: [] });
    },
  );

  it.for(['UNKNOWN_MEMBER_ID', 'GROUP_ID_NOT_FOUND'] as const)('if sendOffsets gets %s', async (refusal) => {
    const kafka = clients.kafka();
    const producer = await clients.producer({ transactionalId: refusal }, kafka);
    const events = await runFailing(async (topic) => {
      await clients.broker.failRequests('TxnOffsetCommit', refusal, { groupId: topic });
      const transaction = await producer.transaction();
      await transaction.sendOffsets({ consumerGroupId: topic, ...offsetsOf(topic) }).finally(() => transaction.abort());
    }, kafka);
    expect(events).toEqual({ joins: 2, crashes: [] });
  });

  it('if a commit finds its group deleted', async () => {
    let error: unknown;
    const events = await runFailing(async (topic, { commitOffsetsIfNecessary }) => {
      await clients.broker.failRequests('OffsetCommit', 'GROUP_ID_NOT_FOUND', { groupId: topic });
      error = await commitOffsetsIfNecessary(offsetsOf(topic)).catch((thrown) => thrown);
      throw new Error('wrapped by the application');
    });
    expect(events).toEqual({ joins: 2, crashes: [] });
    expect(error).toMatchObject({ type: 'ILLEGAL_GENERATION', code: 22 });
  });
});

describe('in an outage', () => {
  it('a consumer logs and crashes, and connect rejects', async () => {
    await using broker = await startBroker();
    const { name: topic } = await broker.topic();
    const lines: string[] = [];
    const kafka = clients.kafka({
      brokers: [broker.bootstrap],
      retry: { retries: 1, initialRetryTime: 1 },
      logLevel: logLevel.WARN,
      logCreator: () => (entry) => lines.push(entry.log.message),
    });
    const producer = await clients.producer({}, kafka);
    const retry = { restartOnFailure: async () => false };
    const consumer = await clients.consumer(topic, { heartbeatInterval: 10, retry }, kafka);
    const crashes = payloadsOf(consumer, 'CRASH');
    await consumer.run({ eachMessage: async () => {} });
    await broker.close();
    const error = { name: 'KafkaJSNumberOfRetriesExceeded' };
    await expect.poll(() => crashes).toMatchObject([{ error, restart: false }]);
    expect(lines).toContainEqual(expect.stringContaining('group coordinator has failed'));
    await expect(producer.connect()).rejects.toMatchObject(error);
  });

  it('a consumer crashes if its session ends while a commit fails', async () => {
    const testTopic = await clients.broker.topic();
    await testTopic.send('a');
    const groupId = testTopic.name;
    const kafka = clients.kafka({ requestTimeout: 2000, retry: { retries: 1, initialRetryTime: 1 } });
    const retry = { restartOnFailure: async () => false };
    const consumer = await clients.consumer(groupId, { heartbeatInterval: 10, retry }, kafka);
    const crashed = new Promise((resolve) => consumer.on(consumer.events.CRASH, ({ payload }) => resolve(payload)));
    const always = { groupId, times: Number.POSITIVE_INFINITY };
    const fault = await clients.broker.failRequests('OffsetCommit', 'NOT_COORDINATOR', always);
    await consumer.run({ eachMessage: async () => {} });
    await expect.poll(() => fault.count).toBeGreaterThan(0);
    await clients.broker.failRequests('Heartbeat', 'UNKNOWN_MEMBER_ID', always);
    expect(await crashed).toMatchObject({ error: { cause: { type: 'NOT_COORDINATOR_FOR_GROUP' } } });
  });

  it('a consumer crashes if only its fetches fail', async () => {
    const { name: topic } = await clients.broker.topic();
    const kafka = clients.kafka({ clientId: topic, retry: { retries: 1, initialRetryTime: 1 } });
    const retry = { restartOnFailure: async () => false };
    const consumer = await clients.consumer(topic, { heartbeatInterval: 50, retry }, kafka);
    const crashed = new Promise((resolve) => consumer.on(consumer.events.CRASH, ({ payload }) => resolve(payload)));
    await clients.broker.failRequests('Fetch', 'KAFKA_STORAGE_ERROR', {
      clientId: topic,
      times: Number.POSITIVE_INFINITY,
    });
    await consumer.run({ eachMessage: async () => {} });
    const error = { name: 'KafkaJSNumberOfRetriesExceeded', cause: { type: 'KAFKA_STORAGE_ERROR' } };
    expect(await crashed).toMatchObject({ error });
  });

  it('no handler starts while heartbeats fail', async () => {
    const testTopic = await clients.broker.topic();
    const consumer = await clients.consumer(testTopic.name, { heartbeatInterval: 10 });
    const events: string[] = [];
    let heartbeats = 0;
    consumer.on(consumer.events.REQUEST, ({ payload }) => void (payload.apiName === 'Heartbeat' && heartbeats++));
    consumer.on(consumer.events.HEARTBEAT, () => void events.push('heartbeat'));
    await consumer.run({ eachMessage: async () => void events.push('message') });
    await clients.broker.failRequests('Heartbeat', 'NOT_COORDINATOR', { groupId: testTopic.name, times: 1000 });
    const failAgain = (count: number, from = heartbeats) => expect.poll(() => heartbeats).toBeGreaterThan(from + count);
    await failAgain(1);
    events.length = 0;
    await testTopic.send('a');
    await failAgain(0);
    await clients.broker.clearFaults();
    await expect.poll(() => events).toContain('message');
    expect(events[0]).toBe('heartbeat');
  });
});

it('a consumer restarts if the cause of a crash is a retriable object that is not an Error', async () => {
  const { crashes } = await runFailing(() => Promise.reject(new TypeError('failed', { cause: { retriable: true } })));
  expect(crashes).toMatchObject([{ restart: true }]);
});

it('disconnect does not try to leave the group again after requestTimeout', async () => {
  const { name: topic } = await clients.broker.topic();
  const consumer = await clients.consumer(topic, {}, clients.kafka({ requestTimeout: 1500 }));
  await consumer.run({ eachMessage: async () => {} });
  const fault = await clients.broker.delayAnswers('LeaveGroup', 3_600_000, { groupId: topic });
  onTestFinished(() => fault.clear());
  const timeouts = payloadsOf(consumer, 'REQUEST_TIMEOUT');
  await consumer.disconnect();
  expect(timeouts).not.toContainEqual(expect.objectContaining({ apiName: 'LeaveGroup' }));
});

it('a fenced producer fails with INVALID_PRODUCER_EPOCH', async () => {
  const { name: topic } = await clients.broker.topic();
  const transaction = await (await clients.producer({ transactionalId: topic })).transaction();
  await transaction.send({ topic, messages: [{ value: 'a' }] });
  await (await (await clients.producer({ transactionalId: topic })).transaction()).abort();
  await expect(transaction.commit()).rejects.toMatchObject({ type: 'INVALID_PRODUCER_EPOCH', code: 47 });
});

it('createTopics repeats only the topics that a quota has refused', async () => {
  const clientId = 'throttled';
  const client = connect(clients.broker.bootstrap);
  onTestFinished(async () => void (await client.close()));
  await client.admin.setQuotas({ clientId }, { controller_mutation_rate: 1 });
  const admin = disconnectLater(clients.kafka({ clientId }).admin());
  // The first topic exceeds the burst of 11 partitions.
  const topics = [{ topic: 'large', numPartitions: 12 }, { topic: 'small' }];
  expect(await admin.createTopics({ topics })).toBe(true);
  expect(await admin.listTopics()).toEqual(expect.arrayContaining(['large', 'small']));
});

describe('with endless retries and an unavailable coordinator', () => {
  const endless = { requestTimeout: 1000, retry: { retries: Number.MAX_SAFE_INTEGER } };
  const always = { times: Number.POSITIVE_INFINITY };

  it('a consumer disconnects without its commit', async () => {
    const testTopic = await clients.broker.topic();
    await testTopic.send('a');
    const groupId = testTopic.name;
    const consumer = await clients.consumer(groupId, {}, clients.kafka(endless));
    const commits = payloadsOf(consumer, 'COMMIT_OFFSETS');
    const fault = await clients.broker.failRequests('OffsetCommit', 'NOT_COORDINATOR', { ...always, groupId });
    await consumer.run({ eachMessage: async () => {} });
    await expect.poll(() => fault.count).toBeGreaterThan(0);
    await consumer.disconnect();
    expect(commits).toEqual([]);
  });

  it('a producer disconnects without aborting its transaction', async () => {
    const { name: topic } = await clients.broker.topic();
    const producer = await clients.producer({ transactionalId: topic }, clients.kafka({ ...endless, clientId: topic }));
    const transaction = await producer.transaction();
    await transaction.send({ topic, messages: [{ value: 'a' }] });
    await clients.broker.failRequests('EndTxn', 'NOT_COORDINATOR', { ...always, clientId: topic });
    await producer.disconnect();
    expect(transaction.isActive()).toBe(false);
  });

  it.for([
    ['EndTxn', 'NOT_COORDINATOR'],
    ['Produce', 'NOT_ENOUGH_REPLICAS'],
  ] as const)('a producer disconnects while its commit waits for %s', async ([api, refusal]) => {
    const { name: topic } = await clients.broker.topic();
    const producer = await clients.producer({ transactionalId: topic }, clients.kafka({ ...endless, clientId: topic }));
    const transaction = await producer.transaction();
    const fault = await clients.broker.failRequests(api, refusal, { ...always, clientId: topic });
    transaction.send({ topic, messages: [{ value: 'a' }] }).catch(() => {});
    const committing = transaction.commit().catch((thrown: unknown) => thrown);
    await expect.poll(() => fault.count).toBeGreaterThan(0);
    await producer.disconnect();
    expect(await committing).toBeInstanceOf(Error);
  });
});

it('a stopping consumer retries its last commit', async () => {
  const testTopic = await clients.broker.topic();
  const groupId = testTopic.name;
  await testTopic.send('a');
  const consumer = await clients.consumer(groupId);
  const commits = payloadsOf(consumer, 'COMMIT_OFFSETS');
  const paused = Promise.withResolvers<EachBatchPayload>();
  const eachBatch = async (payload: EachBatchPayload): Promise<void> => {
    payload.pause();
    paused.resolve(payload);
  };
  await consumer.run({ eachBatch, eachBatchAutoResolve: false });
  const { resolveOffset } = await paused.promise;
  const fault = await clients.broker.failRequests('OffsetCommit', 'NOT_COORDINATOR', { groupId });
  resolveOffset('0');
  await consumer.stop();
  expect([fault.count, commits.length]).toEqual([1, 1]);
});

it('a producer with allowAutoTopicCreation false recreates no topic while it looks for a partition', async () => {
  const { name: topic } = await clients.broker.topic();
  const [admin, producer] = [clients.admin(), await clients.producer({ allowAutoTopicCreation: false })];
  await producer.send({ topic, messages: [{ value: 'a' }] });
  const sending = producer.send({ topic, messages: [{ value: 'b', partition: 7 }] }).catch((thrown) => thrown);
  await admin.deleteTopics({ topics: [topic] });
  expect(await sending).toMatchObject({ type: 'UNKNOWN_TOPIC_OR_PARTITION' });
  expect(await admin.listTopics()).not.toContain(topic);
});
