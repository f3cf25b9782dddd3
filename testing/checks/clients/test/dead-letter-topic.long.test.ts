import { connect } from '@streambus/client';
import { startBroker, startCluster } from 'streambus/testing';
import { expect, it } from 'vitest';
import { collectWarnings } from './support/job-queues.ts';

it('gives an adopted dead-letter topic more or fewer replicas', async () => {
  await using brokers = await startCluster({ config: { defaultReplicationFactor: 2 } });
  await using cluster = connect(brokers.bootstrap);
  await cluster.admin.createTopic('orders');
  for (const replicationFactor of [1, 3]) {
    const deadLetterTopic = `failed-${replicationFactor}`;
    await cluster.run('orders', { group: deadLetterTopic, deadLetterTopic }, () => {}).ready;
    await cluster.admin.createTopic(deadLetterTopic, { partitions: 4, replicationFactor });
    const countInSync = async () =>
      (await cluster.admin.topics())
        .find(({ name }) => name === deadLetterTopic)
        ?.partitions.map(({ inSync }) => inSync.length);
    await expect.poll(countInSync).toEqual(Array(4).fill(replicationFactor));
  }
});

it('warns and runs if the brokers do not create the dead-letter topic', async () => {
  const warnings = collectWarnings();
  await using broker = await startBroker({ config: { autoCreateTopicsEnable: false } });
  await using cluster = connect(broker.bootstrap);
  await cluster.admin.createTopic('orders');
  const consumer = await cluster.run('orders', { group: 'kitchen', deadLetterTopic: 'failed' }, () => {}).ready;
  await expect.poll(() => warnings).toEqual([expect.stringContaining('failed does not exist')]);
  await cluster.admin.createTopic('failed');
  expect(consumer.status().state).toBe('running');
});
