import type { ErrorName } from '@streambus/kafka';
import { expect, it, onTestFinished } from 'vitest';
import type { Consumer, ConsumerRunConfig, EachBatchPayload, EachMessagePayload } from '../src/index.ts';
import { disconnectLater, payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker();

async function setUp() {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a', 'b', 'c');
  const topic = testTopic.name;
  const consumer = await clients.consumer(topic, { heartbeatInterval: 20 });
  const committed = async (): Promise<string | undefined> =>
    (await clients.admin().fetchOffsets({ groupId: topic, topics: [topic] }))[0]?.partitions[0]?.offset;
  return { topic, consumer, committed };
}

it('redelivers the rest of a batch that its handler leaves because of a rebalance', async () => {
  const { topic, consumer, committed } = await setUp();
  let received = '';
  const eachBatch = async ({ batch, isRunning, resolveOffset }: EachBatchPayload): Promise<void> => {
    for (const { value, offset } of batch.messages) {
      if (!isRunning()) break;
      received += String(value);
      resolveOffset(offset);
      if (received !== 'a') continue;
      await clients.broker.failRequests('Heartbeat', 'REBALANCE_IN_PROGRESS', { groupId: topic });
      await expect.poll(isRunning).toBe(false);
    }
  };
  await consumer.run({ eachBatch });
  await expect.poll(committed).toBe('3');
  expect(received).toBe('abc');
});

it('does not commit a message that its handler seeks back to while the consumer stops', async () => {
  const { topic, consumer, committed } = await setUp();
  const stops = payloadsOf(consumer, 'STOP');
  const eachMessage = async ({ message: { offset }, partition }: EachMessagePayload): Promise<void> => {
    if (offset !== '1') return;
    await consumer.stop();
    consumer.seek({ topic, partition, offset });
  };
  await consumer.run({ eachMessage });
  await expect.poll(() => stops).toHaveLength(1);
  expect(await committed()).toBe('1');
});

it('a new group that starts at the end receives a transaction that was open then', async () => {
  const { name: topic } = await clients.broker.topic();
  const transaction = await (await clients.producer({ transactionalId: topic })).transaction();
  await transaction.send({ topic, messages: [{ value: 'a' }] });
  const consumer = disconnectLater(clients.kafka().consumer({ groupId: topic }));
  await consumer.subscribe({ topic });
  const received: string[] = [];
  await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
  await transaction.send({ topic, messages: [{ value: 'b' }] });
  await transaction.commit();
  await expect.poll(() => received.at(-1)).toBe('b');
  expect(received).toEqual(['a', 'b']);
});

it('resumes from its first position after a rebalance without autoCommit', async () => {
  const testTopic = await clients.broker.topic();
  const topic = testTopic.name;
  const consumer = disconnectLater(clients.kafka().consumer({ groupId: topic, heartbeatInterval: 20 }));
  await consumer.subscribe({ topic });
  const joins = payloadsOf(consumer, 'GROUP_JOIN');
  const received: string[] = [];
  const eachMessage = async ({ message }: EachMessagePayload) => void received.push(String(message.value));
  await consumer.run({ autoCommit: false, eachMessage });
  consumer.pause([{ topic }]);
  await testTopic.send('a');
  await clients.broker.failRequests('Heartbeat', 'REBALANCE_IN_PROGRESS', { groupId: topic });
  await expect.poll(() => joins).toHaveLength(2);
  consumer.resume([{ topic }]);
  await expect.poll(() => received).toEqual(['a']);
});

it('a group that is reset to the end receives a transaction that was open then', async () => {
  const { topic, consumer } = await setUp();
  const transaction = await (await clients.producer({ transactionalId: topic })).transaction();
  await transaction.send({ topic, messages: [{ value: 'd' }] });
  const admin = clients.admin();
  expect(await admin.fetchTopicOffsets(topic)).toMatchObject([{ high: '3' }]);
  expect(await admin.fetchTopicOffsetsByTimestamp(topic, Date.now() + 3_600_000)).toMatchObject([{ offset: '3' }]);
  await admin.resetOffsets({ groupId: topic, topic, earliest: false });
  await transaction.send({ topic, messages: [{ value: 'e' }] });
  await transaction.commit();
  const received: string[] = [];
  await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
  await expect.poll(() => received.at(-1)).toBe('e');
  expect(received).toEqual(['d', 'e']);
});

/** Runs a handler that pauses its partition and returns, and waits for the end of its first call. */
async function runInBackground(consumer: Consumer, config: ConsumerRunConfig = {}): Promise<EachBatchPayload[]> {
  const payloads: EachBatchPayload[] = [];
  const ends = payloadsOf(consumer, 'END_BATCH_PROCESS');
  const eachBatch = async (payload: EachBatchPayload): Promise<void> => {
    payload.pause();
    payloads.push(payload);
  };
  await consumer.run({ ...config, eachBatch, eachBatchAutoResolve: false });
  await expect.poll(() => ends).toHaveLength(1);
  return payloads;
}

it('continues after an offset that is resolved when its handler has returned', async () => {
  const { topic, consumer } = await setUp();
  const payloads = await runInBackground(consumer);
  payloads[0]?.resolveOffset('0');
  consumer.resume([{ topic }]);
  await expect.poll(() => payloads).toHaveLength(2);
  expect(payloads[1]?.batch.firstOffset()).toBe('1');
});

it('does not commit an offset that is resolved after a seek', async () => {
  const { topic, consumer, committed } = await setUp();
  const payloads = await runInBackground(consumer);
  consumer.seek({ topic, partition: 0, offset: '1' });
  payloads[0]?.resolveOffset('2');
  await consumer.stop();
  expect(await committed()).toBe('1');
});

it('crashes when the group refuses its heartbeats', async () => {
  const { topic, consumer } = await setUp();
  const crashes = payloadsOf(consumer, 'CRASH');
  await consumer.run({ eachMessage: async () => {} });
  await clients.broker.failRequests('Heartbeat', 'GROUP_AUTHORIZATION_FAILED', { groupId: topic });
  await expect
    .poll(() => crashes)
    .toMatchObject([{ restart: false, error: { cause: { type: 'GROUP_AUTHORIZATION_FAILED' } } }]);
});

/** Refuses a heartbeat that is sent while the member loads its offsets, and responds when `run` has resolved. */
async function refuseEarlyHeartbeat(consumer: Consumer, groupId: string, error: ErrorName): Promise<void> {
  const { broker } = clients;
  const offsets = await broker.delayAnswers('OffsetFetch', 3_600_000, { groupId });
  const response = await broker.delayAnswers('Heartbeat', 3_600_000, { groupId });
  const refusal = await broker.failRequests('Heartbeat', error, { groupId });
  const running = consumer.run({ eachMessage: async () => {} });
  await refusal.done;
  await offsets.clear();
  await running;
  await response.clear();
}

it('crashes when the group refuses a heartbeat that was in flight at the start of the generation', async () => {
  const { topic, consumer } = await setUp();
  const crashes = payloadsOf(consumer, 'CRASH');
  await refuseEarlyHeartbeat(consumer, topic, 'GROUP_AUTHORIZATION_FAILED');
  await expect.poll(() => crashes).toMatchObject([{ error: { cause: { type: 'GROUP_AUTHORIZATION_FAILED' } } }]);
});

it('rejoins when a heartbeat that was in flight at the start of the generation reports a rebalance', async () => {
  const { topic, consumer } = await setUp();
  const joins = payloadsOf(consumer, 'GROUP_JOIN');
  await refuseEarlyHeartbeat(consumer, topic, 'REBALANCE_IN_PROGRESS');
  await expect.poll(() => joins).toHaveLength(2);
});

it('crashes when the group refuses a heartbeat while the member waits for its offsets', async () => {
  const { topic, consumer } = await setUp();
  const crashes = payloadsOf(consumer, 'CRASH');
  const options = { groupId: topic, times: Number.POSITIVE_INFINITY };
  const fault = await clients.broker.failRequests('OffsetFetch', 'COORDINATOR_LOAD_IN_PROGRESS', options);
  onTestFinished(() => fault.clear());
  await clients.broker.failRequests('Heartbeat', 'GROUP_AUTHORIZATION_FAILED', { groupId: topic });
  await consumer.run({ eachMessage: async () => {} });
  expect(crashes).toMatchObject([{ restart: false, error: { type: 'GROUP_AUTHORIZATION_FAILED' } }]);
});

it('rejects the transactional offsets of a member that its group has removed', async () => {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a');
  const [topic, kafka] = [testTopic.name, clients.kafka()];
  const consumer = await clients.consumer(topic, { heartbeatInterval: 20 }, kafka);
  const producer = await clients.producer({ transactionalId: topic }, kafka);
  const [joins, outcome] = [payloadsOf(consumer, 'GROUP_JOIN'), Promise.withResolvers<unknown>()];
  const eachBatch = async ({ isRunning }: EachBatchPayload): Promise<void> => {
    if (joins.length > 1) return;
    await clients.broker.expireSession(topic);
    await expect.poll(isRunning).toBe(false);
    const transaction = await producer.transaction();
    const topics = [{ topic, partitions: [{ partition: 0, offset: '1' }] }];
    outcome.resolve(await transaction.sendOffsets({ consumerGroupId: topic, topics }).catch((thrown) => thrown));
    await transaction.abort();
  };
  await consumer.run({ eachBatch, autoCommit: false });
  expect(await outcome.promise).toMatchObject({ type: expect.stringMatching(/UNKNOWN_MEMBER_ID|ILLEGAL_GENERATION/) });
  await expect.poll(() => joins).toHaveLength(2);
});

it('rejects transactional offsets of the previous generation while the member starts the next one', async () => {
  const { name: topic } = await clients.broker.topic();
  const kafka = clients.kafka();
  const consumer = await clients.consumer(topic, { heartbeatInterval: 20 }, kafka);
  const transaction = await (await clients.producer({ transactionalId: topic }, kafka)).transaction();
  await consumer.run({ eachMessage: async () => {} });
  const options = { groupId: topic, times: Number.POSITIVE_INFINITY };
  const fault = await clients.broker.failRequests('OffsetFetch', 'COORDINATOR_LOAD_IN_PROGRESS', options);
  await clients.broker.failRequests('Heartbeat', 'REBALANCE_IN_PROGRESS', { groupId: topic });
  await expect.poll(() => fault.count).toBeGreaterThan(0);
  const topics = [{ topic, partitions: [{ partition: 0, offset: '0' }] }];
  const sending = transaction.sendOffsets({ consumerGroupId: topic, topics }).finally(() => fault.clear());
  await expect(sending).rejects.toMatchObject({ type: 'ILLEGAL_GENERATION' });
});

it('sends heartbeats while it waits for the offsets of an open transaction', async () => {
  const { topic, consumer, committed } = await setUp();
  const heartbeats = await clients.broker.failRequests('Heartbeat', 'REBALANCE_IN_PROGRESS', { groupId: topic });
  const options = { groupId: topic, times: Number.POSITIVE_INFINITY };
  const fault = await clients.broker.failRequests('OffsetFetch', 'COORDINATOR_LOAD_IN_PROGRESS', options);
  onTestFinished(() => fault.clear());
  const running = consumer.run({ eachMessage: async () => {} });
  await expect.poll(() => heartbeats.count).toBe(1);
  await fault.clear();
  await running;
  await expect.poll(committed).toBe('3');
});

it.each([undefined, null])('rejects the offset %o in a batch and in a transaction', async (given) => {
  const { topic, consumer, committed } = await setUp();
  const offset = given as unknown as string;
  const topics = [{ topic, partitions: [{ partition: 0, offset }] }];
  const transaction = await (await clients.producer({ transactionalId: topic })).transaction();
  const outcomes = Promise.withResolvers<PromiseSettledResult<unknown>[]>();
  const eachBatch = async ({ resolveOffset, commitOffsetsIfNecessary, pause }: EachBatchPayload): Promise<void> => {
    pause();
    const calls = [
      async () => resolveOffset(offset),
      () => commitOffsetsIfNecessary({ topics }),
      () => transaction.sendOffsets({ consumerGroupId: topic, topics }),
    ];
    outcomes.resolve(await Promise.allSettled(calls.map((call) => call())));
  };
  await consumer.run({ eachBatch, eachBatchAutoResolve: false });
  const rejected = { reason: { name: 'KafkaJSNonRetriableError', message: expect.stringContaining('offset') } };
  expect(await outcomes.promise).toMatchObject([rejected, rejected, rejected]);
  await expect(transaction.commit()).rejects.toThrow();
  await consumer.stop();
  expect(await committed()).toBe('-1');
});

it('removes the committed offset when a transaction sends -2', async () => {
  const { topic, committed } = await setUp();
  const producer = await clients.producer({ transactionalId: topic });
  const commit = async (offset: string): Promise<void> => {
    const transaction = await producer.transaction();
    await transaction.sendOffsets({
      consumerGroupId: topic,
      topics: [{ topic, partitions: [{ partition: 0, offset }] }],
    });
    await transaction.commit();
  };
  await commit('2');
  await expect.poll(committed).toBe('2');
  await commit('-2');
  await expect.poll(committed).toBe('-1');
});

it.each(['stop', 'disconnect'] as const)('runs again if a handler calls %s and then run', async (method) => {
  const { consumer, committed } = await setUp();
  let received = '';
  const eachMessage = async ({ message }: EachMessagePayload): Promise<void> => {
    received += String(message.value);
    if (received !== 'a') return;
    await consumer[method]();
    await consumer.connect();
    await consumer.run({ eachMessage });
  };
  await consumer.run({ eachMessage });
  await expect.poll(committed).toBe('3');
  expect(received).toBe('abc');
});

it('follows the last of stop and run if neither is awaited', async () => {
  const { consumer } = await setUp();
  const joins = payloadsOf(consumer, 'GROUP_JOIN');
  const config = { eachMessage: async () => {} };
  await consumer.run(config);
  await Promise.all([consumer.stop(), consumer.run(config)]);
  expect(joins).toHaveLength(2);
  await Promise.all([consumer.stop(), consumer.run(config), consumer.stop()]);
  expect(joins).toHaveLength(2);
});

it('follows the last of disconnect and connect of a producer if neither is awaited', async () => {
  const [{ name: topic }, producer] = [await clients.broker.topic(), await clients.producer()];
  const send = () => producer.send({ topic, messages: [{ value: 'a' }] });
  await Promise.all([producer.disconnect(), producer.connect()]);
  expect(await send()).toHaveLength(1);
  await Promise.allSettled([producer.disconnect(), producer.connect(), producer.disconnect()]);
  await expect(send()).rejects.toThrow('not connected');
});

it.each([null, 0])('commits nothing with autoCommit %s', async (autoCommit) => {
  const { consumer, committed } = await setUp();
  const batches = payloadsOf(consumer, 'END_BATCH_PROCESS');
  await consumer.run({ autoCommit: autoCommit as never, autoCommitThreshold: 1, eachMessage: async () => {} });
  await expect.poll(() => batches).not.toHaveLength(0);
  await consumer.stop();
  expect(await committed()).toBe('-1');
});

it('resolves no offset with eachBatchAutoResolve null', async () => {
  const { consumer, committed } = await setUp();
  const stops = payloadsOf(consumer, 'STOP');
  await consumer.run({ eachBatchAutoResolve: null as never, eachBatch: () => consumer.stop() });
  await expect.poll(() => stops).toHaveLength(1);
  expect(await committed()).toBe('-1');
});

it('redelivers a failed message that follows a position beyond the end', async () => {
  const [busy, short] = [await clients.broker.topic(), await clients.broker.topic()];
  const consumer = disconnectLater(clients.kafka().consumer({ groupId: short.name, retry: { initialRetryTime: 1 } }));
  await consumer.subscribe({ topics: [busy.name, short.name] });
  const requests = payloadsOf(consumer, 'REQUEST') as { apiName: string }[];
  /** Waits for two more responses, of which the second belongs to a request from after this call. */
  const twoMore = async (api: string): Promise<void> => {
    const count = (): number => requests.filter(({ apiName }) => apiName === api).length;
    const before = count();
    await expect.poll(count).toBeGreaterThanOrEqual(before + 2);
  };
  const received: string[] = [];
  const eachMessage = async ({ topic, message }: EachMessagePayload): Promise<void> => {
    if (topic === short.name) {
      if (received.push(String(message.value)) === 1) throw new Error('invalid');
      return;
    }
    // While this handler runs, the gap and the message behind it are prefetched.
    consumer.seek({ topic: short.name, partition: 0, offset: '100' });
    await twoMore('ListOffsets');
    await short.send('a');
    await twoMore('Fetch');
  };
  await consumer.run({ eachMessage });
  await busy.send('work');
  await expect.poll(() => received).toEqual(['a', 'a']);
});

it('commits no offset of a batch from before a rebalance', async () => {
  const { topic, consumer, committed } = await setUp();
  const joins = payloadsOf(consumer, 'GROUP_JOIN');
  const [late] = await runInBackground(consumer, { autoCommitThreshold: 1 });
  await clients.broker.failRequests('Heartbeat', 'REBALANCE_IN_PROGRESS', { groupId: topic });
  await expect.poll(() => joins).toHaveLength(2);
  await consumer.commitOffsets([{ topic, partition: 0, offset: '3' }]);
  late?.resolveOffset('0');
  await late?.commitOffsetsIfNecessary();
  await late?.commitOffsetsIfNecessary(late.uncommittedOffsets());
  expect(await committed()).toBe('3');
});

it('reads a recreated topic from its beginning if it rejoins before it has fetched from it', async () => {
  const testTopic = await clients.broker.topic();
  const { name: topic } = testTopic;
  const [admin, producer] = [clients.admin(), await clients.producer()];
  await testTopic.send('old');
  await admin.setOffsets({ groupId: topic, topic, partitions: [{ partition: 0, offset: '0' }] });
  const consumer = disconnectLater(clients.kafka().consumer({ groupId: topic, heartbeatInterval: 20 }));
  await consumer.subscribe({ topic });
  const received: string[] = [];
  const eachBatch = async ({ batch, isRunning }: EachBatchPayload): Promise<void> => {
    received.push(...batch.messages.map(({ value }) => String(value)));
    if (received.length > 1) return;
    await admin.deleteTopics({ topics: [topic] });
    await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] });
    await producer.send({ topic, messages: [{ value: 'a' }, { value: 'b' }] });
    await clients.broker.failRequests('Heartbeat', 'REBALANCE_IN_PROGRESS', { groupId: topic });
    await expect.poll(isRunning).toBe(false);
  };
  await consumer.run({ eachBatch });
  await expect.poll(() => received).toEqual(['old', 'a', 'b']);
});
