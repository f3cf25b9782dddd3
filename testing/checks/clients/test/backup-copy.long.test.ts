import { mkdir } from 'node:fs/promises';
import { connect } from '@streambus/client';
import { makeTemporaryDirectory, runStreambus, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, it } from 'vitest';

it('a topic is copied into a running cluster with its replicas, settings, and groups that have no members', async () => {
  await using directory = await makeTemporaryDirectory();
  await mkdir(`${directory.path}/backup`);
  const location = `file:${directory.path}/backup`;
  const settings = [`backup.location=${location}`, 'backup.max.delay.ms=1000'];
  await using brokers = await startBrokerProcesses({ dataDir: `${directory.path}/cluster`, settings });
  const cluster = connect(brokers.bootstrap);
  const config = { 'min.insync.replicas': 2 };
  await cluster.admin.createTopic('orders', { partitions: 2, replicas: 3, config });
  for (const partition of [0, 1]) {
    for (let number = 0; number < 20; number++)
      await cluster.send('orders', { partition, value: `${partition}/${number}` });
  }
  const abandoned = cluster.transaction('transfers', async (transaction) => {
    await transaction.send('orders', { partition: 0, value: 'aborted' });
    throw new Error('changed my mind');
  });
  await expect(abandoned).rejects.toThrow('changed my mind');
  await cluster.send('orders', { partition: 0, value: 'last' });
  const positions = [
    { topic: 'orders', partition: 0, offset: 5 },
    { topic: 'orders', partition: 1, offset: 20 },
  ];
  for (const group of ['idle', 'busy']) await cluster.admin.setGroupOffsets(group, positions);
  // A broker that stops saves what is left.
  for (const id of brokers.ids) {
    await brokers.of(id).stop();
    await brokers.start(id);
  }
  const reading = cluster.read('orders', { group: 'busy' })[Symbol.asyncIterator]();
  expect((await reading.next()).done).toBe(false);

  const copy = ['restore', '--from', location, '--bootstrap', brokers.bootstrap, '--topic', 'orders', '--as', 'copied'];
  const { copied } = JSON.parse(await runStreambus([...copy, '--json']));
  expect(copied).toEqual([
    { topic: 'orders', name: 'copied', records: 41, warnings: [], groups: ['idle'], activeGroups: ['busy'] },
  ]);
  const topic = (await cluster.admin.topics()).find(({ name }) => name === 'copied');
  expect(topic?.partitions.map(({ replicas }) => replicas.length)).toEqual([3, 3]);
  expect((await cluster.admin.config({ topic: 'copied' })).get('min.insync.replicas')?.value).toBe('2');
  const idle = (await cluster.admin.groupOffsets('idle')).filter((offset) => offset.topic === 'copied');
  expect(idle.sort((one, other) => one.partition - other.partition)).toEqual(
    positions.map((position) => ({ ...position, topic: 'copied' })),
  );
  await reading.return?.();
  await cluster.close();
});
