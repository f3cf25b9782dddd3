import { expect } from 'vitest';
import { testInBrowser } from '../src/browser-test.ts';

testInBrowser(
  'dead letters show their cause, and are replayed or dismissed',
  { width: 390, height: 900 },
  async (test) => {
    const { page, open, createTopic, produce } = test;
    await Promise.all([createTopic('orders'), createTopic('failed')]);
    const cause = 'TypeError: fetch failed\nCaused by: Error [ECONNREFUSED]: connect ECONNREFUSED 127.0.0.1:5432';
    const origin = { topic: 'orders', partition: '0', offset: '0', cause };
    const headers = Object.entries(origin).map(([name, value]) => ({ name: `__dlq.errors.${name}`, value }));
    await produce('orders', { key: 'bob', value: 'tea' });
    await produce('failed', { key: 'ann', value: 'coffee', headers }, { key: 'bob', value: null, headers });
    const row = (key: string) => page.locator('button.record-line', { hasText: key });
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();

    await open('topics/failed');
    await row('ann').click();
    expect(await page.locator('.letter-cause').textContent()).toBe(cause);
    await click('Dismiss');
    await row('ann').getByText('dismissed').waitFor();
    await click('Produce again …');
    await click('Produce');
    await page.getByLabel('Send it although it was replayed or dismissed').check();
    await click('Produce');
    await row('ann').getByText('replayed').waitFor();

    await row('bob').click();
    await click('Produce again …');
    await click('Load the record');
    expect(await page.locator('dialog textarea').inputValue()).toBe('tea');
    await click('Produce');
    await page.getByText('Appended to partition 0 at offset 2.').waitFor();
    await row('bob').getByText('replayed').waitFor();
  },
);
