import { apis } from '@streambus/kafka';
import { connectClient } from '@streambus-testing/broker';
import { startCluster } from 'streambus';
import { expect, it, onTestFinished } from 'vitest';

const timeout = 300_000;

it('does not assign the ids again that an unclean election has lost', { timeout }, async () => {
  const cluster = await startCluster({ brokers: 3 });
  onTestFinished(() => cluster.close());
  await using client = await connectClient(cluster.bootstrapOf(3));
  const register = async (name: string): Promise<number | undefined> => {
    const response = await fetch(`http://${cluster.bootstrapOf(3)}/subjects/${name}/versions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ schema: JSON.stringify({ type: 'record', name, fields: [] }) }),
    });
    return ((await response.json()) as { id?: number }).id;
  };
  const findReplicas = async () => {
    const { topics, brokers } = await client.call(apis.metadata, 9, { topics: [{ name: '_schemas' }] });
    const { leaderId, isrNodes } = topics[0]?.partitions[0] ?? {};
    return { leaderId, isrNodes, brokers: brokers.map(({ nodeId }) => nodeId).sort() };
  };
  // Two replicas, so that the brokers keep a quorum while either is down.
  const topic = {
    name: '_schemas',
    numPartitions: -1,
    replicationFactor: -1,
    assignments: [{ partitionIndex: 0, brokerIds: [1, 2] }],
    configs: [
      { name: 'cleanup.policy', value: 'compact' },
      { name: 'min.insync.replicas', value: '1' },
    ],
  };
  const created = await client.call(apis.createTopics, 5, { topics: [topic], timeoutMs: timeout });
  expect(created.topics).toMatchObject([{ errorCode: 0 }]);
  await expect.poll(() => register('Kept'), { timeout }).toBe(1);

  await cluster.kill(2);
  await expect.poll(findReplicas, { timeout }).toMatchObject({ leaderId: 1, isrNodes: [1] });
  await expect.poll(() => register('Lost'), { timeout }).toBe(2);
  await cluster.kill(1);
  await cluster.restart(2);
  await expect.poll(findReplicas, { timeout }).toMatchObject({ leaderId: -1, brokers: [2, 3] });
  const topicPartitions = [{ topic: '_schemas', partitions: [0] }];
  await client.call(apis.electLeaders, 2, { electionType: 1, topicPartitions, timeoutMs: timeout });

  await expect.poll(() => register('Next'), { timeout }).toBeDefined();
  const next = (await register('Next')) as number;
  expect(next).toBeGreaterThan(10_000);
  expect(await register('Last')).toBe(next + 1);
});
