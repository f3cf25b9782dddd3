import { apis } from '@streambus/kafka';
import { connectKafka, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, test } from 'vitest';
import { findChromium, openPage, startBrowser } from '../src/browser.ts';

test('records of all brokers are shown, and the partitions without a leader are named', async (context) => {
  const chromium = findChromium();
  if (chromium === undefined) return context.skip('Chromium is not installed');
  await using directory = await makeTemporaryDirectory();
  await using cluster = await startBrokerProcesses({ dataDir: directory.path });
  const broker = cluster.of(1);
  using client = await connectKafka(broker.bootstrap);
  const assignments = [1, 2, 3].map((id, partitionIndex) => ({ partitionIndex, brokerIds: [id] }));
  const topic = { name: 'orders', numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
  await client.call(apis.createTopics, 7, { topics: [topic], timeoutMs: 10_000 });
  for (const partition of [0, 1, 2]) {
    const send = async (): Promise<number> => {
      const response = await fetch(`${broker.adminUrl}/api/v1/topics/orders/records`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ value: `order ${partition}`, partition }),
      });
      return response.status;
    };
    await expect.poll(send, { timeout: 120_000 }).toBe(200);
  }
  await using browser = await startBrowser(chromium);
  await using opened = await openPage(browser, `${broker.adminUrl}/#/topics/orders`, { width: 1280, height: 800 });
  const { page } = opened;
  const records = page.getByRole('list', { name: 'Records' }).getByRole('listitem');
  await expect.poll(() => records.count(), { timeout: 120_000 }).toBe(3);

  await cluster.of(3).kill();
  const alert = page.getByRole('alert').getByText('Without the records of partition 2, which has no leader.');
  await expect
    .poll(
      async () => {
        await page.reload();
        await records.first().waitFor();
        return alert.count();
      },
      { timeout: 120_000 },
    )
    .toBe(1);
  expect((await records.allTextContents()).join(' ')).toMatch(/order 1.*order 0/);
  // A file without its records would look whole.
  const saved = await fetch(`${broker.adminUrl}/api/v1/topics/orders/records`);
  expect([saved.status, await saved.text()]).toEqual([
    503,
    expect.stringContaining('partition 2 of orders has no leader'),
  ]);
  await page.getByRole('combobox', { name: 'Partition' }).selectOption('2');
  await page.getByRole('heading', { name: 'No records in the partitions that can be read' }).waitFor();
});
