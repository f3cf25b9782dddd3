import { apis } from '@streambus/kafka';
import { connectKafka, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, test } from 'vitest';
import { findChromium, openPage, startBrowser } from '../src/browser.ts';

test('the page of the cluster shows which partitions would move and why, and starts and stops that', async (context) => {
  const chromium = findChromium();
  if (chromium === undefined) return context.skip('Chromium is not installed');
  await using directory = await makeTemporaryDirectory();
  const settings = ['balance.check.interval.seconds=1', 'balance.disk.percent=100'];
  await using brokers = await startBrokerProcesses({ dataDir: directory.path, settings });
  const { port, adminUrl } = brokers.of(1);
  using client = await connectKafka(port);
  const assignments = [1, 2, 1, 2, 1, 2].map((id, partitionIndex) => ({ partitionIndex, brokerIds: [id] }));
  const topics = [{ name: 'orders', numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  const created = await client.call(apis.createTopics, 7, { topics, timeoutMs: 10_000 });
  expect(created.topics[0]?.errorCode).toBe(0);

  await using browser = await startBrowser(chromium);
  await using opened = await openPage(browser, `${adminUrl}/#/cluster`, { width: 1280, height: 900 });
  const { page, problems } = opened;
  await page.getByText('Partitions stay where they are; 2 partitions would move.').waitFor();
  const moves = page.getByRole('table', { name: 'Partitions that move' });
  await moves.getByText('broker 3 has 0 replicas, and its share is 2').first().waitFor();
  await page.getByRole('button', { name: 'Balance automatically' }).press('Enter');
  await page.getByText('nothing has to move now').waitFor();
  await moves.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Stop balancing' }).press('Enter');
  await page.getByText('Partitions stay where they are.').waitFor();
  const { topics: now } = await client.call(apis.metadata, 9, { topics: [{ name: 'orders' }] });
  const replicas = now[0]?.partitions.flatMap(({ replicaNodes }) => replicaNodes).toSorted();
  expect(replicas).toEqual([1, 1, 2, 2, 3, 3]);
  expect(problems).toEqual([]);
});
