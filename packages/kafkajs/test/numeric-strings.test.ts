import { expect, it } from 'vitest';
import type { EachBatchPayload } from '../src/index.ts';
import { payloadsOf, useBroker } from './support/use-broker.ts';

const clients = useBroker();
const asString = (value: number | undefined) => String(value) as never;

it.for([{ autoCommitThreshold: asString(1) }, { autoCommitInterval: asString(0) }])('run takes %o', async (option) => {
  const testTopic = await clients.broker.topic();
  await testTopic.send('a');
  const consumer = await clients.consumer(testTopic.name);
  const commits = payloadsOf(consumer, 'COMMIT_OFFSETS');
  const handled = Promise.withResolvers<void>();
  const eachBatch = async ({ resolveOffset, commitOffsetsIfNecessary }: EachBatchPayload): Promise<void> => {
    resolveOffset('0');
    handled.resolve(commitOffsetsIfNecessary());
  };
  await consumer.run({ ...option, autoCommit: false, eachBatch });
  await handled.promise;
  expect(commits).toHaveLength(1);
});

it('run refuses a threshold that is not a number', async () => {
  const consumer = await clients.consumer((await clients.broker.topic()).name);
  await expect(consumer.run({ autoCommitThreshold: 'ten' as never })).rejects.toThrow("autoCommitThreshold is 'ten'");
});

it('send takes compression and acks', async () => {
  const testTopic = await clients.broker.topic();
  const producer = await clients.producer({ idempotent: true });
  const messages = [{ value: 'a' }];
  await producer.send({ topic: testTopic.name, messages, compression: asString(1), acks: asString(-1) });
  expect(await testTopic.records()).toMatchObject(messages);
});

it('an admin takes partitions and replicas', async () => {
  const admin = clients.admin();
  const topic = 'assigned';
  const replicas = [asString((await admin.describeCluster()).brokers[0]?.nodeId)];
  await admin.createTopics({ topics: [{ topic, replicaAssignment: [{ partition: asString(0), replicas }] }] });
  await admin.createPartitions({ topicPartitions: [{ topic, count: 2, assignments: [replicas] }] });
  await admin.setOffsets({ groupId: topic, topic, partitions: [{ partition: asString(1), offset: '0' }] });
  expect(await admin.fetchOffsets({ groupId: topic })).toMatchObject([{ partitions: [{ partition: 1, offset: '0' }] }]);
});
