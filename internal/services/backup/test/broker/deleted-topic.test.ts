import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { apis, errorCode } from '@streambus/kafka';
import { createTopic, produceValues, useCluster, useDirectory, valuesFrom } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const directory = useDirectory();
const backup = join(directory, 'backup');
mkdirSync(backup);
// No periodic upload happens during the test.
const cluster = useCluster(2, { backupLocation: `file:${backup}`, backupMaxDelayMs: 3_600_000 });

it('uploads a topic before another broker than its leader deletes it, and names the time that restores it', async () => {
  await createTopic(cluster.client(1), 'orders');
  const [leader = 1] = await cluster.leadersOf('orders', 1);
  await expect.poll(() => cluster.leadersOf('orders', leader)).toEqual([leader]);
  await produceValues(cluster.client(leader), 'orders', ['a', 'b']);
  await createTopic(cluster.client(leader), 'other');
  // The second deletion uploads the metadata that lacks the first topic.
  await cluster.client(3 - leader).call(apis.deleteTopics, 6, { topics: [{ name: 'orders' }], timeoutMs: 30_000 });
  await cluster.client(leader).call(apis.deleteTopics, 6, { topics: [{ name: 'other' }], timeoutMs: 30_000 });

  const restore = ['restore', '--from', `file:${backup}`, '--topic', 'orders'];
  const { stderr } = await cluster.run(restore);
  const [, until = stderr] = /it was deleted, and --until (\S+) restores its last records/.exec(stderr) ?? [];
  expect(await cluster.run([...restore, '--until', until])).toMatchObject({ code: 0, stderr: '' });
  const [newLeader = 1] = await cluster.leadersOf('orders', 1);
  expect(await valuesFrom(cluster.client(newLeader), 'orders')).toEqual(['a', 'b']);
});

it('shares uploads among the deletions that wait on a connection, and applies them in order', async () => {
  const client = cluster.client(1);
  const names = Array.from({ length: 20 }, (_, index) => `many-${index}`);
  const topics = names.map((name) => ({ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }));
  await client.call(apis.createTopics, 7, { topics, timeoutMs: 30_000 });
  const countMetadataObjects = (): number =>
    readdirSync(backup, { recursive: true, encoding: 'utf8' }).filter((path) => path.includes('metadata')).length;
  const before = countMetadataObjects();

  const deletions = [...names, 'many-19'].map((name) =>
    client.call(apis.deleteTopics, 6, { topics: [{ name }], timeoutMs: 30_000 }),
  );
  expect((await Promise.all(deletions)).map(({ responses }) => responses[0]?.errorCode)).toEqual([
    ...names.map(() => errorCode('NONE')),
    errorCode('UNKNOWN_TOPIC_OR_PARTITION'),
  ]);
  expect(countMetadataObjects() - before).toBeLessThan(names.length / 2);
});
