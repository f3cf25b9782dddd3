import { once } from 'node:events';
import { connect, RetryAfter } from '@streambus/client';
import { expect } from 'vitest';
import { testInBrowser } from '../src/browser-test.ts';

const desktop = { width: 1280, height: 800 };
const phone = { width: 390, height: 800, isDark: true };
const markup = '<img src=x onerror=alert(1)>';
const hourMs = 3_600_000;

testInBrowser('a job is found by its id, and followed to its result', desktop, async ({ page, open, bootstrap }) => {
  await using cluster = connect(bootstrap, { clientId: 'exporter' });
  const exports = cluster.queue('exports', { keepMs: hourMs });
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  using _ = { [Symbol.dispose]: release };
  exports.work(async (_job, { saveProgress }) => {
    await saveProgress({ step: markup });
    await released;
    return { url: markup };
  });
  await exports.add({}, { id: 'export/7', key: markup, priority: 'high' });
  const fact = (name: string) => page.locator(`dt:text-is("${name}") + dd`).textContent();

  await open('queues/exports?state=failed');
  await page.getByLabel('Job id').fill('export/7');
  await page.getByLabel('Job id').press('Enter');
  expect(await page.getByRole('region', { name: 'Progress' }).textContent()).toContain(`"step": "${markup}"`);
  await page.getByRole('heading', { name: 'export/7 active high priority' }).waitFor();
  expect([await fact('Key'), await fact('Crashes')]).toEqual([`${markup} (1 at a time)`, '0']);
  expect(await fact('Worker')).toMatch(new RegExp(`^exporter .+:${process.pid}$`));
  release();
  expect(await page.getByRole('region', { name: 'Result' }).textContent()).toContain(`"url": "${markup}"`);
  expect(await page.getByRole('region', { name: 'Progress' }).count()).toBe(0);

  await page.getByRole('link', { name: 'Queue exports' }).click();
  await page.getByRole('link', { name: 'Completed 1' }).waitFor();
  await page.getByRole('table', { name: 'Completed jobs' }).getByText(`{"url":"${markup}"}`).waitFor();
  expect(await page.locator('main img').count()).toBe(0);
  await page.getByRole('button', { name: 'Delete export/7' }).click();
  await page.getByRole('button', { name: 'Delete job' }).click();
  await page.getByRole('heading', { name: 'No completed jobs' }).waitFor();
});

testInBrowser('a backlog behind a hold is shown and released on a phone', phone, async ({ page, open, bootstrap }) => {
  await using cluster = connect(bootstrap);
  const hooks = cluster.queue('hooks', { key: markup });
  for (const id of ['first', 'second', 'third']) await hooks.add({}, { id });
  let isLimited = true;
  hooks.work(() => isLimited && Promise.reject(new RetryAfter(hourMs, { hold: 'key' })));

  await open('queues/hooks?state=waiting');
  const cells = (name: string) => () => page.getByRole('table', { name }).locator('tbody tr > *').allTextContents();
  await expect.poll(cells('Holds')).toEqual([`key ${markup}`, 'first', expect.any(String), '2', 'End hold…']);
  await expect.poll(cells('Keys with a backlog')).toEqual([`${markup} held`, '2', '0', expect.any(String)]);
  await expect.poll(cells('Waiting jobs')).toContain('second held');
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(phone.width);
  isLimited = false;
  await page.getByRole('button', { name: 'End hold first' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'End hold' }).click();
  await page.getByRole('heading', { name: 'No waiting jobs' }).waitFor();
  await page.getByRole('heading', { name: 'Holds' }).waitFor({ state: 'detached' });
});

testInBrowser('failures are filtered by their cause, and the matches retried', desktop, async (test) => {
  const { page, open, bootstrap } = test;
  await using cluster = connect(bootstrap);
  const calls = cluster.queue('calls', { attempts: 1 });
  const worker = calls.work({ onError() {} }, ({ id }) => {
    throw new Error('fetch failed', { cause: id === 'slow' ? 'ETIMEDOUT' : `ECONNREFUSED ${markup}` });
  });
  for (const id of ['a', 'slow', 'b']) await calls.add({}, { id });
  await expect.poll(() => calls.counts()).toMatchObject({ failed: 3 });
  await worker.close();
  for (const hours of [2, 1]) await calls.add({}, { id: `in-${hours}`, delayMs: hours * hourMs });
  const ids = (name: string) => () => page.getByRole('table', { name }).getByRole('link').allTextContents();

  await open('queues/calls');
  await page.getByLabel('Filter failed jobs').fill('econnrefused');
  await page.getByLabel('Filter failed jobs').press('Enter');
  await expect.poll(ids('Failed jobs')).toEqual(['b', 'a']);
  expect(await page.getByText(`Caused by: ECONNREFUSED ${markup}`).count()).toBe(2);
  await page.getByRole('button', { name: 'Retry matches' }).click();
  await page.getByRole('button', { name: 'Retry matching jobs' }).click();
  await page.getByText('Retried 2 jobs.').waitFor();
  expect(await calls.counts()).toMatchObject({ waiting: 2, failed: 1 });

  await page.getByRole('link', { name: 'Delayed 2' }).click();
  await expect.poll(ids('Delayed jobs')).toEqual(['in-1', 'in-2']);
});

testInBrowser("a key's backlog is cancelled, and its running job aborted", phone, async ({ page, open, bootstrap }) => {
  await using cluster = connect(bootstrap);
  const imports = cluster.queue('imports', { keepMs: hourMs });
  const key = `${markup} a/b?c&d+100%`;
  for (const id of ['running', 'next']) await imports.add({}, { id, key });
  await imports.add({}, { id: 'later', key, delayMs: hourMs });
  await imports.add({}, { id: 'other', key: 'other', delayMs: hourMs });
  const { promise: aborted, resolve } = Promise.withResolvers<unknown>();
  imports.work((_job, { signal }) => once(signal, 'abort').then(resolve));
  await expect.poll(() => imports.counts()).toMatchObject({ active: 1 });
  const ids = () => page.getByRole('table', { name: 'All jobs' }).getByRole('link').allTextContents();
  const click = (name: string) => page.getByRole('button', { name }).click();

  await open('queues/imports');
  await page.getByRole('table', { name: 'Keys with a backlog' }).getByRole('link', { name: key }).click();
  await expect.poll(ids).toEqual(['later', 'next', 'running']);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(phone.width);
  await click("Cancel this key's waiting and delayed jobs");
  await click('Remove the waiting and delayed jobs');
  await page.getByText('Removed 2 jobs.').waitFor();
  expect(await imports.counts()).toMatchObject({ waiting: 0, active: 1, delayed: 1 });

  await click('Abort running');
  await click('Abort job');
  await aborted;
  await page.getByRole('link', { name: 'Cancelled 1' }).click();
  await click('Delete older');
  await page.getByLabel('Ended before').fill('2020-01-01T00:00');
  await click('Delete jobs');
  await page.getByText('Removed 0 jobs.').waitFor();
  await page.getByRole('link', { name: 'running' }).click();
  await page.getByRole('heading', { name: 'running cancelled' }).waitFor();
  await page.locator('dt:text-is("Duration")').waitFor();
});
