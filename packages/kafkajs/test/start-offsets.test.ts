import { expect, it } from 'vitest';
import type { ConsumerRunConfig } from '../src/index.ts';
import { disconnectLater, payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker();

/** Runs a consumer without `fromBeginning`, in a group with the name of the topic. */
async function runAtEnd(topic: string, config: ConsumerRunConfig = {}, metadataMaxAge = 20) {
  const options = { heartbeatInterval: 20, metadataMaxAge, retry: { initialRetryTime: 1, retries: 0 } };
  const consumer = disconnectLater(clients.kafka().consumer({ groupId: topic, ...options }));
  const commits = payloadsOf(consumer, 'COMMIT_OFFSETS');
  const received: string[] = [];
  await consumer.subscribe({ topic });
  await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)), ...config });
  return { consumer, commits, received };
}

async function committed(topic: string): Promise<string[] | undefined> {
  const [found] = await clients.admin().fetchOffsets({ groupId: topic, topics: [topic] });
  return found?.partitions.map(({ offset }) => offset);
}

it.for([
  [true, '1'],
  [false, '-1'],
] as const)('with autoCommit %s, the offset is %s when run resolves', async ([autoCommit, offset]) => {
  const testTopic = await clients.broker.topic();
  await testTopic.send('old');
  const { commits } = await runAtEnd(testTopic.name, { autoCommit });
  expect({ offsets: await committed(testTopic.name), commits }).toEqual({ offsets: [offset], commits: [] });
});

it('commits the start in the next generation if a rebalance refuses it', async () => {
  const { name: topic } = await clients.broker.topic();
  await clients.broker.failRequests('OffsetCommit', 'REBALANCE_IN_PROGRESS', { groupId: topic });
  await runAtEnd(topic);
  expect(await committed(topic)).toEqual(['0']);
});

it('keeps an uncommitted start across a crash', async () => {
  const testTopic = await clients.broker.topic();
  await testTopic.send('old');
  const received: string[] = [];
  await runAtEnd(testTopic.name, {
    autoCommit: false,
    async eachMessage({ message }) {
      if (received.push(String(message.value)) === 1) throw new Error('failed');
    },
  });
  await testTopic.send('a');
  await expect.poll(() => received).toEqual(['a', 'a']);
});

it('starts at the end again after stop, if nothing is committed', async () => {
  const testTopic = await clients.broker.topic();
  const { consumer, received } = await runAtEnd(testTopic.name, { autoCommit: false });
  await consumer.stop();
  await testTopic.send('old');
  await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
  await testTopic.send('a');
  await expect.poll(() => received).toEqual(['a']);
});

it('reads an added partition from its beginning without any commit', async () => {
  const { name: topic } = await clients.broker.topic();
  const { received } = await runAtEnd(topic, { autoCommit: false });
  const always = { groupId: topic, times: Number.POSITIVE_INFINITY };
  const fault = await clients.broker.failRequests('JoinGroup', 'REBALANCE_IN_PROGRESS', always);
  await clients.admin().createPartitions({ topicPartitions: [{ topic, count: 2 }] });
  await (await clients.producer()).send({ topic, messages: [{ partition: 1, value: 'a' }] });
  await fault.clear();
  await expect.poll(() => received).toEqual(['a']);
});

it('reads a partition that was added while no member ran, and hides the metadata that shows it', async () => {
  const { name: topic } = await clients.broker.topic();
  await (await runAtEnd(topic)).consumer.disconnect();
  const admin = clients.admin();
  await admin.createPartitions({ topicPartitions: [{ topic, count: 2 }] });
  await (await clients.producer()).send({ topic, messages: [{ partition: 1, value: 'a' }] });
  const { received, commits } = await runAtEnd(topic);
  await expect.poll(() => commits).toHaveLength(1);
  expect(received).toEqual(['a']);
  expect((await admin.fetchOffsets({ groupId: topic, topics: [topic] }))[0]?.partitions).toEqual([
    { partition: 0, offset: '0', metadata: null },
    { partition: 1, offset: '1', metadata: null },
  ]);
});

it('a new member reads an added partition although another member has the old one', async () => {
  const { name: topic } = await clients.broker.topic();
  // This member does not notice the partition before the rebalance.
  const first = await runAtEnd(topic, {}, 3_600_000);
  await clients.admin().createPartitions({ topicPartitions: [{ topic, count: 3 }] });
  const messages = [1, 2].map((partition) => ({ partition, value: String(partition) }));
  await (await clients.producer()).send({ topic, messages });
  const second = await runAtEnd(topic);
  await expect.poll(() => [...first.received, ...second.received].sort()).toEqual(['1', '2']);
});

it('does not replay a partition in which kafkajs has committed nothing', async () => {
  const { name: topic } = await clients.broker.topic({ partitions: 2 });
  await (await clients.producer()).send({ topic, messages: [{ partition: 1, value: 'old' }] });
  await clients.admin().setOffsets({ groupId: topic, topic, partitions: [{ partition: 0, offset: '0' }] });
  await runAtEnd(topic);
  expect(await committed(topic)).toEqual(['0', '1']);
});
