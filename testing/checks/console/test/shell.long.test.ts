import { expect } from 'vitest';
import { testInBrowser } from '../src/browser-test.ts';

const phone = { width: 360, height: 740 };

testInBrowser('the page lists topics, and finds one by a part of its name', phone, async (test) => {
  const { page, createTopic } = test;
  await createTopic('orders');
  await createTopic('payments');

  await page.getByRole('link', { name: 'orders', exact: true }).waitFor();
  await page.getByRole('searchbox', { name: 'Search topics' }).fill('PAY');
  await page.getByRole('link', { name: 'orders', exact: true }).waitFor({ state: 'detached' });

  expect(await page.getByRole('link', { name: 'payments', exact: true }).count()).toBe(1);
});

testInBrowser('a broker that hangs is named, with links to the others', phone, async (test) => {
  const { page, url } = test;
  const consoles = [{ broker: 2, url: 'http://broker-2.example:9644/' }];
  await page.route('**/api/v1/consoles', (route) => route.fulfill({ json: { consoles } }));
  await page.clock.install();
  await page.reload();
  await page.getByRole('heading', { name: 'Topics' }).waitFor();

  await page.route('**/api/v1/groups?*', () => {});
  await page.getByRole('link', { name: 'Groups' }).click();
  await page.getByRole('status').getByText('Loading …').waitFor();
  await page.clock.fastForward(15_000);
  const alert = page.getByRole('alert');
  await alert.getByText(`Broker 1 at ${new URL(url).host} does not respond.`).waitFor();
  expect(await alert.getByRole('link', { name: 'broker 2' }).getAttribute('href')).toBe(
    'http://broker-2.example:9644/#/groups',
  );
});
