import { connect, RetryAfter } from '@streambus/client';
import { expect } from 'vitest';
import { findViolations } from '../src/accessibility.ts';
import { type BrowserTest, testInBrowser } from '../src/browser-test.ts';

const desktop = { width: 1280, height: 800 };
const phone = { width: 390, height: 800, isDark: true };

/** The address of each view, its title, and an element that shows that it has loaded. */
const views = [
  ['', 'Overview', '.overview:has(.findings) canvas'],
  ['topics', 'Topics', 'table'],
  ['topics/orders', 'orders · Records', 'button.record-line'],
  ['topics/orders/records/0/0', '0 · 0 · orders · Record', '.headers'],
  ['topics/orders/partitions', 'orders · Partitions', 'table'],
  ['topics/orders/consumers', 'orders · Consumers', 'table'],
  ['topics/orders/delayed', 'orders · Delayed records', 'table'],
  ['topics/orders/settings', 'orders · Settings', 'table'],
  ['queues', 'Queues', 'table'],
  ['queues/mails?state=failed', 'mails · Queue', 'table'],
  ['queues/mails/jobs/welcome', 'welcome · mails · Job', 'pre'],
  ['queues/reports?state=waiting', 'reports · Queue', '[aria-label="Keys with a backlog"]'],
  ['queues/reports?state=completed', 'reports · Queue', '[aria-label="Completed jobs"] td'],
  ['queues/reports/jobs/done', 'done · reports · Job', '[aria-label="Result"]'],
  ['queues/reports/jobs/limited', 'limited · reports · Job', '[aria-label="Progress"]'],
  ['groups', 'Groups', 'table'],
  ['groups/audit', 'audit · Group', 'table'],
  ['groups/mails', 'mails · Group', '.facts'],
  ['topics/mails/partitions', 'mails · Partitions', 'p a'],
  ['schemas', 'Schemas', 'table'],
  ['schemas/menu-value', 'menu-value · Schema', 'pre'],
  ['cluster', 'Cluster', 'table'],
  ['cluster/settings', 'Settings of all brokers', 'table, .empty'],
  ['cluster/brokers/1', '1 · Broker', 'table'],
  ['access', 'Users', 'table, .empty'],
  ['access/rules', 'ACLs', 'table, .empty, .error'],
  ['access/quotas', 'Quotas', 'table, .empty'],
  ['connect', 'Connect a client', 'pre'],
  ['nowhere', 'Page not found', 'p'],
] as const;

async function fill({ url, bootstrap, commit, register }: BrowserTest): Promise<void> {
  await using cluster = connect(bootstrap);
  await fetch(`${url}/api/v1/topics`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'orders', partitions: 1, settings: { 'streambus.delay.enable': 'true' } }),
  });
  await cluster.send('orders', { key: 'ann', value: '{"total": 7}', headers: { trace: 'long '.repeat(500) } });
  await cluster.send('orders', { value: 'later', delayMs: 3_600_000 });
  await commit('audit', 'orders');
  await register('menu-value', '"string"');
  const mails = cluster.queue('mails', { attempts: 1 });
  await mails.add({ to: 'ann' }, { id: 'welcome' });
  await mails.schedule('digest', { cron: '0 3 1 1 *' }, {});
  mails.work({ onError() {} }, () => Promise.reject(new Error('HTTP 503')));
  await expect
    .poll(async () => (await fetch(`${url}/api/v1/queues/mails`)).json())
    .toMatchObject({ counts: { failed: 1 } });
  const reports = cluster.queue('reports', { keepMs: 3_600_000, key: 'tenant', priority: 'high' });
  for (const id of ['done', 'limited', 'held']) await reports.add({}, { id });
  reports.work(async ({ id }, { saveProgress }) => {
    if (id === 'done') return { pages: 3 };
    await saveProgress({ page: 1 });
    throw new RetryAfter(3_600_000, { hold: 'key' });
  });
  await expect.poll(() => reports.counts()).toMatchObject({ delayed: 1 });
}

let filled: Promise<void> | undefined;

for (const [name, look] of Object.entries({ desktop, phone })) {
  testInBrowser(`each view has a title, fits the window and passes axe-core: ${name}`, look, async (test) => {
    const { page, open } = test;
    filled ??= fill(test);
    await filled;
    const violations: string[] = [];
    const check = async (state: string): Promise<void> => {
      violations.push(...(await findViolations(page)).map((violation) => `${state}: ${violation}`));
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      if (width > look.width) violations.push(`${state}: ${width} px wide`);
    };
    for (const [address, title, loaded] of views) {
      await open(address);
      await expect.poll(() => page.title()).toBe(`${title} · StreamBus`);
      await page.locator('main').locator(loaded).first().waitFor();
      await check(title);
    }
    await open('topics/orders');
    await page.locator('button.record-line').first().click();
    await page.getByRole('heading', { name: 'Headers' }).waitFor();
    await check('an open record');
    await page.getByRole('button', { name: 'Produce a record', disabled: false }).click();
    await page.getByRole('dialog').waitFor();
    await check('a dialog');

    await page.route('**/api/v1/session', (route) =>
      route.fulfill({ json: { broker: null, user: null, hasLogin: true, isOpenAtLocalhost: true } }),
    );
    await page.reload();
    await expect.poll(() => page.title()).toBe('Log in · StreamBus');
    await check('the login');
    expect(violations).toEqual([]);
  });
}

testInBrowser('the focus moves to the content after a link, and with the skip link', desktop, async (test) => {
  const { page, createTopic } = test;
  await createTopic('focused');
  await page.getByRole('link', { name: 'focused', exact: true }).press('Enter');
  await page.locator('main:focus').waitFor();
  await page.getByRole('link', { name: 'Skip to content' }).press('Enter');
  await page.locator('main:focus').waitFor();
  expect(new URL(page.url()).hash).toBe('#/topics/focused');
});
