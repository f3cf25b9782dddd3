import type { TestTopic } from 'streambus/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  type Consumer,
  type ConsumerConfig,
  type EachMessagePayload,
  type KafkaMessage,
  type PartitionAssigner,
  PartitionAssigners,
} from '../src/index.ts';
import { disconnectLater, payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker();

/** A topic with the values a to e, a consumer of it, and a handler that collects what arrives. */
async function setUp(config: Partial<ConsumerConfig> = {}) {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a', 'b', 'c', 'd', 'e');
  const topic = testTopic.name;
  const consumer = await clients.consumer(topic, config);
  let received = '';
  const eachMessage = async ({ message }: EachMessagePayload): Promise<void> => {
    received += String(message.value);
  };
  const committed = async (): Promise<string | undefined> =>
    (await clients.admin().fetchOffsets({ groupId: topic, topics: [topic] }))[0]?.partitions[0]?.offset;
  return { testTopic, topic, consumer, eachMessage, committed, received: () => received };
}

async function heartbeats(consumer: Consumer, count: number): Promise<void> {
  const payloads = payloadsOf(consumer, 'HEARTBEAT');
  await expect.poll(() => payloads.length).toBeGreaterThanOrEqual(count);
}

describe('numeric options', () => {
  it.each([{ maxBytes: Number.NaN }, { sessionTimeout: '30000' as never }])('accepts %o', async (config) => {
    const { consumer, eachMessage, received } = await setUp(config);
    await consumer.run({ eachMessage });
    await expect.poll(received).toBe('abcde');
  });

  it('names one that is not a number', async () => {
    await expect(setUp({ maxBytes: '1MB' as never })).rejects.toThrow("maxBytes is '1MB'");
    const { consumer, eachMessage } = await setUp();
    await expect(consumer.run({ eachMessage, partitionsConsumedConcurrently: Number.NaN })).rejects.toThrow(
      'partitionsConsumedConcurrently is NaN',
    );
  });
});

it('reads a partition that is added while it joins', async () => {
  let hasGrown = false;
  const growing: PartitionAssigner = (options) => {
    const assigner = PartitionAssigners.roundRobin(options);
    return {
      ...assigner,
      async assign(group) {
        const assignment = await assigner.assign(group);
        if (hasGrown) return assignment;
        hasGrown = true;
        await clients.admin().createPartitions({ topicPartitions: [{ topic, count: 2 }] });
        await options.cluster.refreshMetadata();
        return assignment;
      },
    };
  };
  const { topic, consumer, eachMessage, received } = await setUp({
    partitionAssigners: [growing],
    heartbeatInterval: 20,
  });
  await consumer.run({ eachMessage });
  await (await clients.producer()).send({ topic, messages: [{ partition: 1, value: 'f' }] });
  await expect.poll(received).toContain('f');
});

it('assigns a new partition of a topic that the group leader does not read', async () => {
  const config = { groupId: 'two-topics', heartbeatInterval: 20, metadataMaxAge: 20 };
  const [leader, follower] = [await setUp(config), await setUp(config)];
  await leader.consumer.run({ eachMessage: leader.eachMessage });
  await follower.consumer.run({ eachMessage: follower.eachMessage });
  const { topic } = follower;
  await clients.admin().createPartitions({ topicPartitions: [{ topic, count: 2 }] });
  await (await clients.producer()).send({ topic, messages: [{ partition: 1, value: 'f' }] });
  await expect.poll(follower.received).toContain('f');
});

it('lists the assigned topics in the order of the subscription', async () => {
  const topics = [(await clients.broker.topic()).name, (await clients.broker.topic()).name].sort().reverse();
  const consumer = disconnectLater(clients.kafka().consumer({ groupId: 'ordered' }));
  let assigned: string[] = [];
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    assigned = Object.keys(payload.memberAssignment);
  });
  await consumer.subscribe({ topics });
  await consumer.run({ eachMessage: async () => {} });
  expect(assigned).toEqual(topics);
});

it('connects with an unlimited maxRetryTime', async () => {
  const { consumer, eachMessage, received } = await setUp({ retry: { maxRetryTime: Infinity } });
  await consumer.run({ eachMessage });
  await expect.poll(received).toBe('abcde');
});

describe('seek', () => {
  it('works on the line after run, and the last seek wins', async () => {
    const { topic, consumer, eachMessage, received } = await setUp();
    void consumer.run({ eachMessage });
    consumer.seek({ topic, partition: 0, offset: '1' });
    consumer.seek({ topic, partition: 0, offset: '3' });
    await expect.poll(received).toBe('de');
  });

  it('works in a listener of GROUP_JOIN, and is not repeated at the next rebalance', async () => {
    const { testTopic, topic, consumer, eachMessage, received } = await setUp({ heartbeatInterval: 20 });
    const joins = payloadsOf(consumer, 'GROUP_JOIN');
    consumer.on(consumer.events.GROUP_JOIN, () => {
      if (joins.length === 1) consumer.seek({ topic, partition: 0, offset: '3' });
    });
    await consumer.run({ eachMessage });
    await expect.poll(() => testTopic.lag(topic)).toBe(0);
    await clients.broker.expireSession(topic);
    await expect.poll(() => joins).toHaveLength(2);
    await testTopic.send('f');
    await expect.poll(received).toBe('def');
  });

  it('to an offset replaces an earlier seek to the end that is still being resolved', async () => {
    const { topic, consumer, eachMessage, received, committed } = await setUp({ heartbeatInterval: 20 });
    await consumer.run({ eachMessage });
    await expect.poll(committed).toBe('5');
    consumer.pause([{ topic }]);
    consumer.seek({ topic, partition: 0, offset: '-1' });
    consumer.seek({ topic, partition: 0, offset: '3' });
    await heartbeats(consumer, 3);
    consumer.resume([{ topic }]);
    await expect.poll(received).toBe('abcdede');
  });

  it('is committed, even on a paused partition', async () => {
    const { topic, consumer, eachMessage, received, committed } = await setUp();
    void consumer.run({ eachMessage });
    consumer.pause([{ topic }]);
    consumer.seek({ topic, partition: 0, offset: '2' });
    await expect.poll(committed).toBe('2');
    expect(received()).toBe('');
  });

  it('past the end restarts at the beginning with fromBeginning', async () => {
    const { topic, consumer, eachMessage, received } = await setUp();
    void consumer.run({ eachMessage });
    consumer.seek({ topic, partition: 0, offset: '100' });
    await expect.poll(received).toBe('abcde');
  });
});

describe('pause', () => {
  it('in a listener of GROUP_JOIN lets no message through', async () => {
    const { topic, consumer, eachMessage, received } = await setUp({ heartbeatInterval: 20 });
    consumer.on(consumer.events.GROUP_JOIN, () => consumer.pause([{ topic }]));
    await consumer.run({ eachMessage });
    await heartbeats(consumer, 3);
    expect([received(), consumer.paused()]).toEqual(['', [{ topic, partitions: [0] }]]);
    consumer.resume([{ topic }]);
    await expect.poll(received).toBe('abcde');
  });

  it('does not stop the fetch events', async () => {
    const { topic, consumer, eachMessage } = await setUp({ maxWaitTimeInMs: 10 });
    const fetches = payloadsOf(consumer, 'FETCH');
    void consumer.run({ eachMessage });
    consumer.pause([{ topic }]);
    await expect.poll(() => fetches.length).toBeGreaterThan(2);
  });

  it('ends when the consumer restarts after a crash', async () => {
    const { consumer, eachMessage, received } = await setUp({ retry: { retries: 0, initialRetryTime: 1 } });
    const handler = vi.fn(eachMessage).mockImplementationOnce(async ({ pause }) => {
      pause();
      throw new Error('too many requests');
    });
    await consumer.run({ eachMessage: handler });
    await expect.poll(received).toBe('abcde');
  });
});

describe('run', () => {
  it('called twice makes one member', async () => {
    const { consumer, eachMessage, received } = await setUp();
    await Promise.all([consumer.run({ eachMessage }), consumer.run({ eachMessage })]);
    await expect.poll(received).toBe('abcde');
    expect((await consumer.describeGroup()).members).toHaveLength(1);
  });

  it.for(['name', 'pattern'])('reads a subscription by %s that was not awaited', async (kind) => {
    const { topic, eachMessage, received } = await setUp();
    const consumer = disconnectLater(clients.kafka().consumer({ groupId: topic }));
    void consumer.subscribe({ topic: kind === 'name' ? topic : new RegExp(`^${topic}$`, 'g'), fromBeginning: true });
    await consumer.run({ eachMessage });
    await expect.poll(received).toBe('abcde');
  });

  it('uses the defaults for options that are undefined', async () => {
    const names = ['sessionTimeout', 'rebalanceTimeout', 'heartbeatInterval', 'maxBytes', 'maxBytesPerPartition'];
    const unset = (keys: string[]) => Object.fromEntries(keys.map((name) => [name, undefined]));
    const retry = unset(['retries', 'initialRetryTime', 'maxRetryTime', 'multiplier']);
    const { consumer, eachMessage, received } = await setUp({
      ...unset([...names, 'rackId', 'metadataMaxAge']),
      retry,
    });
    await consumer.run({ eachMessage });
    await expect.poll(received).toBe('abcde');
  });

  it.for(['at once', 'JoinGroup', 'OffsetFetch'])('delivers nothing after disconnect (%s)', async (moment) => {
    const { testTopic, topic, consumer, eachMessage, received } = await setUp();
    const [joins, crashes] = [payloadsOf(consumer, 'GROUP_JOIN'), payloadsOf(consumer, 'CRASH')];
    const reached = Promise.withResolvers<void>();
    consumer.on(consumer.events.REQUEST, ({ payload }) => payload.apiName === moment && reached.resolve());
    const running = consumer.run({ eachMessage });
    if (moment !== 'at once') await reached.promise;
    await Promise.all([consumer.disconnect(), running]);
    expect([received(), joins, crashes]).toEqual(['', [], []]);
    await consumer.run({ eachMessage });
    await expect.poll(() => testTopic.lag(topic)).toBe(0);
    expect(received()).toBe('abcde');
  });
});

describe('after a crash', () => {
  const failing = { eachMessage: () => Promise.reject(new Error('the oven is cold')) };

  it('disconnect during restartOnFailure cancels the restart', async () => {
    const decision = Promise.withResolvers<boolean>();
    const restartOnFailure = vi.fn(() => decision.promise);
    const { consumer } = await setUp({ retry: { retries: 0, restartOnFailure } });
    const crashes = payloadsOf(consumer, 'CRASH');
    await consumer.run(failing);
    await expect.poll(() => restartOnFailure).toHaveBeenCalled();
    await consumer.disconnect();
    decision.resolve(true);
    await expect.poll(() => crashes).toMatchObject([{ restart: false }]);
  });

  it('at the first join, run resolves and the consumer restarts', async () => {
    const { topic, consumer, eachMessage, received } = await setUp({ retry: { retries: 0, initialRetryTime: 1 } });
    const crashes = payloadsOf(consumer, 'CRASH');
    const options = { groupId: topic, times: Number.POSITIVE_INFINITY };
    await clients.broker.failRequests('JoinGroup', 'COORDINATOR_NOT_AVAILABLE', options);
    await consumer.run({ eachMessage });
    expect(crashes).toMatchObject([{ restart: true, error: { message: expect.stringContaining('within 1000 ms') } }]);
    await clients.broker.clearFaults();
    await expect.poll(received).toBe('abcde');
  });

  it('a TypeError of the handler is neither retried nor restarted', async () => {
    const { consumer } = await setUp();
    const crashes = payloadsOf(consumer, 'CRASH');
    const eachMessage = vi.fn(() => Promise.reject(new TypeError('a bug')));
    await consumer.run({ eachMessage });
    await expect.poll(() => crashes).toMatchObject([{ restart: false, error: { name: 'KafkaJSNonRetriableError' } }]);
    expect(eachMessage).toHaveBeenCalledOnce();
  });
});

describe('commits', () => {
  it('commitOffsetsIfNecessary commits at the threshold even without autoCommit', async () => {
    const { topic, consumer, committed } = await setUp();
    const commits = payloadsOf(consumer, 'COMMIT_OFFSETS');
    const uncommitted: unknown[] = [];
    await consumer.run({
      autoCommit: false,
      autoCommitThreshold: 2,
      eachBatch: async ({ batch, resolveOffset, commitOffsetsIfNecessary, uncommittedOffsets }) => {
        for (const { offset } of batch.messages) {
          resolveOffset(offset);
          await commitOffsetsIfNecessary();
        }
        uncommitted.push(uncommittedOffsets());
      },
    });
    const at = (offset: string) => ({ topics: [{ topic, partitions: [{ partition: '0', offset }] }] });
    await expect.poll(() => uncommitted).toEqual([at('5')]);
    expect(commits).toMatchObject([at('2'), at('4')]);
    expect(await committed()).toBe('4');
  });

  it('eachMessage commits nothing without autoCommit', async () => {
    const { consumer, eachMessage, received, committed } = await setUp();
    await consumer.run({ autoCommit: false, autoCommitThreshold: 1, eachMessage });
    await expect.poll(received).toBe('abcde');
    await consumer.stop();
    expect(await committed()).toBe('-1');
  });

  it('commitOffsets on the line after run waits for the group', async () => {
    const { topic, consumer, eachMessage, committed } = await setUp();
    void consumer.run({ autoCommit: false, eachMessage });
    await consumer.commitOffsets([{ topic, partition: 0, offset: '2' }]);
    expect(await committed()).toBe('2');
  });
});

it('fetch events name the broker, and messages have their batchContext', async () => {
  const { consumer } = await setUp();
  const [starts, fetches] = [payloadsOf(consumer, 'FETCH_START'), payloadsOf(consumer, 'FETCH')];
  const messages: KafkaMessage[] = [];
  await consumer.run({ eachMessage: async ({ message }) => void messages.push(message) });
  await expect.poll(() => messages).toHaveLength(5);
  expect([starts[0], fetches[0]]).toMatchObject([{ nodeId: '1' }, { nodeId: '1', numberOfBatches: 0 }]);
  expect(messages[0]).toMatchObject({ batchContext: { firstOffset: '0', inTransaction: false, magicByte: 2 } });
});

it('rejects invalid arguments with an error that names them', async () => {
  const { topic, consumer } = await setUp();
  expect(() => clients.kafka().consumer(undefined as never)).toThrow('groupId is undefined');
  expect(() => consumer.seek({ topic, partition: 0, offset: '-3' })).toThrow("offset is '-3'");
  expect(() => consumer.seek({ topic, partition: 0, offset: null as never })).toThrow('offset is null');
  expect(() => consumer.pause([{ topic }])).toThrow('call run() before pause()');
  await expect(consumer.subscribe({ topic: null as never })).rejects.toThrow('topics is undefined');
  await expect(consumer.subscribe({ topics: [1 as never] })).rejects.toThrow('topic is 1');
});

it('crashes and restarts if an assigner never returns', async () => {
  const { name: topic } = await clients.broker.topic();
  const hanging: PartitionAssigner = (context) => ({
    ...PartitionAssigners.roundRobin(context),
    assign: () => new Promise(() => {}),
  });
  const kafka = clients.kafka({ requestTimeout: 1000 });
  const config = { partitionAssigners: [hanging], retry: { retries: 1, initialRetryTime: 1 } };
  const consumer = await clients.consumer(topic, config, kafka);
  const crashes = payloadsOf(consumer, 'CRASH');
  await consumer.run({ eachMessage: async () => {} });
  expect(crashes).toMatchObject([{ restart: true, error: { message: expect.stringContaining('partition assigner') } }]);
});

describe('a topic that is recreated while a handler runs', () => {
  /** Replaces the topic with one that has the values f to l, while the handler has the value e. */
  async function recreate(autoCommit: boolean, handle: (message: KafkaMessage) => unknown = () => {}) {
    const kafka = clients.kafka();
    const testTopic = await clients.broker.topic();
    const topic = testTopic.name;
    await testTopic.send(...'abcde');
    const consumer = await clients.consumer(topic, { retry: { initialRetryTime: 1 } }, kafka);
    const admin = clients.admin();
    const [isAtLast, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    let received = '';
    await consumer.run({
      autoCommit,
      async eachMessage({ message }) {
        received += String(message.value);
        if (received === 'abcde') {
          isAtLast.resolve();
          await released.promise;
        }
        await handle(message);
      },
    });
    onTestFinished(() => released.resolve());
    await isAtLast.promise;
    await admin.deleteTopics({ topics: [topic] });
    await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] });
    await testTopic.send(...'fghijkl');
    const committed = async () =>
      (await admin.fetchOffsets({ groupId: topic, topics: [topic] }))[0]?.partitions[0]?.offset;
    return { kafka, topic, consumer, committed, release: released.resolve, received: () => received };
  }

  it('gets no automatic commit of the old offsets', async () => {
    const { consumer, release, committed } = await recreate(true);
    const stopped = consumer.stop();
    release();
    await stopped;
    expect(await committed()).toBe('-1');
  });

  it('rejects the old offsets in commitOffsets and sendOffsets', async () => {
    const { kafka, topic, consumer, committed } = await recreate(false);
    const partitions = [{ partition: 0, offset: '5' }];
    await expect(consumer.commitOffsets([{ topic, partition: 0, offset: '5' }])).rejects.toThrow('was deleted');
    const transaction = await (await clients.producer({ transactionalId: topic }, kafka)).transaction();
    const sent = transaction.sendOffsets({ consumerGroupId: topic, topics: [{ topic, partitions }] });
    await expect(sent).rejects.toThrow('was deleted');
    await transaction.abort();
    expect(await committed()).toBe('-1');
  });

  it('is read from its beginning after the handler has thrown', async () => {
    const failing = new Set('ef');
    const { release, received, committed } = await recreate(true, ({ value }) => {
      if (failing.delete(String(value))) throw new Error('the database is down');
    });
    release();
    await expect.poll(received).toBe('abcdeffghijkl');
    await expect.poll(committed).toBe('7');
  });
});

it.each([
  { later: [], expected: '2' },
  { later: ['f'], expected: '6' },
])('commits $expected at disconnect after commitOffsets and the messages $later', async ({ later, expected }) => {
  const { testTopic, topic, consumer, eachMessage, committed, received } = await setUp();
  const commits = payloadsOf(consumer, 'COMMIT_OFFSETS');
  await consumer.run({ eachMessage });
  await expect.poll(committed).toBe('5');
  await expect.poll(() => commits.length).toBeGreaterThan(0);
  await consumer.commitOffsets([{ topic, partition: 0, offset: '2' }]);
  for (const value of later) await testTopic.send(value);
  await expect.poll(received).toBe(`abcde${later.join('')}`);
  await consumer.disconnect();
  expect(await committed()).toBe(expected);
});

it('keeps an offset of commitOffsets at a seek in another partition', async () => {
  const { topic, consumer, eachMessage, committed } = await setUp();
  const { name: other } = await clients.broker.topic();
  await consumer.subscribe({ topic: other, fromBeginning: true });
  await (await clients.producer()).send({ topic: other, messages: [{ value: 'f' }] });
  const commits = payloadsOf(consumer, 'COMMIT_OFFSETS');
  await consumer.run({ eachMessage });
  await expect.poll(() => commits).toHaveLength(2);
  await consumer.commitOffsets([{ topic, partition: 0, offset: '2' }]);
  // The pause keeps the seek from being followed by a batch and its commit.
  consumer.pause([{ topic: other }]);
  consumer.seek({ topic: other, partition: 0, offset: '0' });
  await expect.poll(() => commits).toHaveLength(4);
  await consumer.disconnect();
  expect(await committed()).toBe('2');
});

describe('minBytes', () => {
  /** Runs a consumer up to its first batch, which does not wait. @returns the sizes of its batches */
  async function consume(testTopic: TestTopic, maxWaitTimeInMs: number): Promise<number[]> {
    const consumer = await clients.consumer(testTopic.name, { minBytes: 10_000, maxWaitTimeInMs });
    const sizes: number[] = [];
    await testTopic.send('first');
    await consumer.run({ eachBatch: async ({ batch }) => void sizes.push(batch.messages.length) });
    await expect.poll(() => sizes).toEqual([1]);
    return sizes;
  }

  it('collects messages into one batch', async () => {
    const testTopic = await clients.broker.topic();
    const sizes = await consume(testTopic, 3_600_000);
    for (const value of ['a', 'b', 'c', 'x'.repeat(10_000)]) await testTopic.send(value);
    await expect.poll(() => sizes.length).toBeGreaterThan(1);
    expect(sizes).toEqual([1, 4]);
  });

  it('holds messages back only for maxWaitTimeInMs', async () => {
    const testTopic = await clients.broker.topic();
    const sizes = await consume(testTopic, 50);
    await testTopic.send('a');
    await expect.poll(() => sizes).toEqual([1, 1]);
  });
});
