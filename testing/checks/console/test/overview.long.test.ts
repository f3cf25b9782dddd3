import { expect } from 'vitest';
import { testInBrowser } from '../src/browser-test.ts';

const desktop = { width: 1280, height: 800 };
const markup = '<img src=x onerror=alert(1)>';

testInBrowser('the first page stops saying that all is well when it cannot know', desktop, async (test) => {
  const { page, commit, open, createTopic, produce } = test;
  await createTopic('orders');
  await produce('orders', { value: 'coffee' });
  await commit(markup, 'orders');
  await page.clock.install();
  await open('');
  await page.getByRole('heading', { name: 'Everything is all right' }).waitFor();
  await page.getByRole('img', { name: 'Consumer lag: 1 records' }).waitFor();
  await page.getByRole('link', { name: markup }).waitFor();
  await page.getByText(/^The last \d+ s, /).waitFor();

  await page.route('**/api/v1/overview{,/history}', () => {});
  await expect
    .poll(async () => {
      await page.clock.fastForward(15_000);
      return page.getByRole('heading', { name: 'The state of the cluster is unknown' }).count();
    })
    .toBe(1);
  await page.getByText('Throughput and lag are unknown.').waitFor();
  expect(await page.locator('.tiles').count()).toBe(0);
});

testInBrowser('the first page notices a frozen broker long before a request times out', desktop, async (test) => {
  const { page, open } = test;
  await page.clock.install();
  await open('');
  const isWell = page.getByRole('heading', { name: 'Everything is all right' });
  await isWell.waitFor();

  const thawed = Promise.withResolvers<void>();
  const isHeld = Promise.withResolvers<void>();
  await page.route('**/api/v1/**', async (route) => {
    if (route.request().url().endsWith('/session')) isHeld.resolve();
    await thawed.promise;
    await route.continue();
  });
  await isHeld.promise;
  await page.clock.fastForward(2000);
  await page.getByRole('heading', { name: 'The state of the cluster is unknown' }).waitFor();
  // The request of the charts has not timed out.
  expect(await page.getByText('Throughput and lag are unknown.').count()).toBe(0);

  thawed.resolve();
  await isWell.waitFor();
});

testInBrowser('the first page does not count a silent broker as running', desktop, async ({ page, open }) => {
  const silent = { id: 2, status: 'active', disk: null, isInMemory: false, backup: null };
  const brokers = [{ ...silent, id: 1, isInMemory: true }, silent];
  const backup = { state: 'unknown', lagMs: null };
  const json = { status: 'unknown', problems: [], risks: [], unknown: [], brokers, backup, mirrors: [], jobs: null };
  await page.route('**/api/v1/overview', (route) => route.fulfill({ json }));
  await open('');
  expect(await page.locator('.tiles > div').first().textContent()).toBe('Brokers1 of 2without broker 2');
});

testInBrowser('the first page shows a risk, although nothing is wrong yet', desktop, async ({ page, open }) => {
  const command = 'streambus cluster reassign --replicas 3';
  const risk = { severity: 'warning', summary: 'Only one replica', remedy: '', command, section: 'topics' };
  const backup = { state: 'none', lagMs: null };
  const json = { status: 'ok', problems: [], risks: [risk], unknown: [], brokers: [], backup, mirrors: [], jobs: null };
  await page.route('**/api/v1/overview', (route) => route.fulfill({ json }));
  await open('');
  await page.getByRole('heading', { name: 'Everything works, but is at risk' }).waitFor();
  expect(await page.getByRole('listitem').filter({ hasText: risk.summary }).textContent()).toContain(command);
});
