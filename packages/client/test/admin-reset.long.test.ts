import { connect } from '@streambus/client';
import { startCluster } from 'streambus/testing';
import { expect, it, onTestFinished } from 'vitest';

it('resets a topic while another topic of the group has no leader', async () => {
  const brokers = await startCluster({ brokers: 3, config: { offsetsTopicNumPartitions: 1 } });
  const cluster = connect(brokers.bootstrap, { timeoutMs: 15_000 });
  onTestFinished(async () => {
    await cluster.close();
    await brokers.close();
  });
  const { admin } = cluster;
  await admin.createTopic('online', { partitions: 1 });
  await admin.createTopic('offline', { partitions: 3, replicas: 1 });
  await cluster.send('online', { value: 'parcel' });
  await admin.resetGroupOffsets('shipping', 'earliest', { topics: ['online', 'offline'] });

  await brokers.stop(3);
  await admin.resetGroupOffsets('shipping', 'latest', { topics: ['online'] });
  expect(await admin.groupOffsets('shipping')).toContainEqual({ topic: 'online', partition: 0, offset: 1 });
});
