import { connect, RetryAfter } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { connectKafka } from '@streambus-testing/harness';
import type { Page } from 'playwright-core';
import { startBroker } from 'streambus/testing';
import { expect, test } from 'vitest';
import { findChromium, openPage, startBrowser } from '../src/browser.ts';
import { testInBrowser } from '../src/browser-test.ts';

const look = { width: 1280, height: 800 };

/** Opens a dialog, fills it in, and submits it. */
async function fillIn(
  page: Page,
  opener: string,
  fields: Readonly<Record<string, string>>,
  submit: string,
): Promise<void> {
  await page.getByRole('button', { name: opener }).click();
  const dialog = page.getByRole('dialog');
  for (const [label, value] of Object.entries(fields)) await dialog.getByLabel(label).fill(value);
  await dialog.getByRole('button', { name: submit, exact: true }).click();
  await dialog.waitFor({ state: 'detached' });
}

test('a topic is created, extended, configured and deleted, all by forms', async (context) => {
  const chromium = findChromium();
  if (chromium === undefined) return context.skip('Chromium is not installed');
  await using broker = await startBroker({ adminPort: 0 });
  await using browser = await startBrowser(chromium);
  await using opened = await openPage(browser, `http://127.0.0.1:${broker.adminAddress?.port}/#/topics`, look);
  const { page, problems } = opened;
  await page.getByRole('heading', { name: 'No topics yet' }).waitFor();
  await page.getByRole('button', { name: 'Create topic' }).click();
  // The browser's message for a wrong name covers the hint, and shows the title.
  expect(await page.getByRole('textbox', { name: 'Name' }).getAttribute('title')).toMatch(/^Letters, digits/);
  await page.getByRole('button', { name: 'Cancel' }).click();
  await fillIn(page, 'Create topic', { Name: 'orders', Partitions: '2' }, 'Create topic');

  await page.getByRole('link', { name: 'Partitions', exact: true }).click();
  await fillIn(page, 'Add partitions…', { 'New number of partitions': '5' }, 'Add partitions');
  await page.getByText('5 partitions', { exact: true }).waitFor();

  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await fillIn(page, 'Change retention.ms', { Value: '3600000' }, 'Save');
  await page.getByText('set for the topic').waitFor();

  await page.getByRole('button', { name: 'Delete topic…' }).click();
  const confirm = page.getByRole('dialog').getByRole('button', { name: 'Delete topic' });
  expect(await confirm.isEnabled()).toBe(false);
  await page.getByLabel('Type the name to confirm').fill('orders');
  await confirm.click();
  await page.getByRole('heading', { name: 'No topics yet' }).waitFor();
  expect(problems).toEqual([]);
});

test('a group is moved to other offsets after a preview, by keyboard', async (context) => {
  const chromium = findChromium();
  if (chromium === undefined) return context.skip('Chromium is not installed');
  await using broker = await startBroker({ adminPort: 0 });
  using client = await connectKafka(broker.bootstrap);
  const url = `http://127.0.0.1:${broker.adminAddress?.port}`;
  const post = (path: string, body: object): Promise<Response> =>
    fetch(`${url}/api/v1${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  await post('/topics', { name: 'orders', partitions: 1 });
  for (const value of ['one', 'two', 'three']) await post('/topics/orders/records', { value });
  const partitions = [{ partitionIndex: 0, committedOffset: 3, committedMetadata: null }];
  const commit = {
    groupId: 'kitchen <b>',
    generationIdOrMemberEpoch: -1,
    memberId: '',
    topics: [{ name: 'orders', partitions }],
  };
  await client.call(apis.findCoordinator, 2, { key: commit.groupId });
  await expect
    .poll(async () => (await client.call(apis.offsetCommit, 7, commit)).topics[0]?.partitions[0]?.errorCode)
    .toBe(0);
  await using browser = await startBrowser(chromium);
  await using opened = await openPage(browser, `${url}/#/groups`, look);
  const { page, problems } = opened;
  await page.getByRole('link', { name: 'kitchen <b>' }).press('Enter');
  await page.getByRole('button', { name: 'Reset offsets…', disabled: false }).press('Enter');
  const dialog = page.getByRole('dialog');
  expect(await dialog.getByRole('button', { name: 'Reset offsets' }).isEnabled()).toBe(false);
  await dialog.getByRole('button', { name: 'Preview', disabled: false }).press('Enter');
  await dialog.getByText('reads 3 again').waitFor();
  await dialog.getByRole('button', { name: 'Reset offsets', disabled: false }).press('Enter');
  await dialog.waitFor({ state: 'detached' });
  await expect
    .poll(async () => (await (await fetch(`${url}/api/v1/groups`)).json()) as object)
    .toMatchObject({
      groups: [{ group: 'kitchen <b>', lag: 3 }],
    });
  expect(problems).toEqual([]);
});

testInBrowser(
  'a stuck record is skipped, and finished ones stay finished',
  look,
  async ({ page, bootstrap, createTopic, open }) => {
    await createTopic('stuck');
    await using cluster = connect(bootstrap);
    await cluster.sendAll('stuck', Array(10).fill({ value: 'order' }));
    let calls = 0;
    const consumer = cluster.run('stuck', { group: 'stuck' }, ({ offset }) => {
      calls++;
      if (offset === 2) throw new RetryAfter(3_600_000);
    });
    await expect.poll(() => calls).toBe(10);
    await consumer.close();
    await open('groups/stuck');
    await page.getByText('(7 finished)').waitFor();
    await page.getByRole('button', { name: 'Reset offsets…' }).click();
    const dialog = page.getByRole('dialog');
    const preview = async (effect: string): Promise<void> => {
      await dialog.getByRole('button', { name: 'Preview' }).click();
      await dialog.getByText(effect).waitFor();
    };
    await dialog.getByLabel('Continue at').selectOption('by');
    await dialog.getByLabel('Partition').fill('0');
    for (const records of ['0', '1']) {
      await dialog.getByRole('spinbutton', { name: 'Records' }).fill(records);
      await preview('reads 7 again');
    }
    await dialog.getByLabel('Keep finished records').check();
    await preview('keeps 7 finished');
    await dialog.getByRole('button', { name: 'Reset offsets' }).click();
    await dialog.waitFor({ state: 'detached' });
    expect((await cluster.admin.lag('stuck')).partitions).toMatchObject([{ committedOffset: 3, finished: 7 }]);
  },
);
