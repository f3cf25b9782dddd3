/** The manual's site in a browser. `TEST_SITE_BUILT=1` uses site/dist as it is, instead of building it first. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findChromium, openPage, startBrowser } from '../src/browser.ts';

const root = join(import.meta.dirname, '../../../..');
const base = '/streambus/';
const laptop = { width: 1366, height: 768 };
const phone = { width: 375, height: 740 };
const mediaTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
};

/** Serves the built site as GitHub Pages does, where an address needs no `.html`. */
const server = createServer(({ url = '' }, response) => {
  const path = join(root, 'site/dist', new URL(url, 'http://site').pathname.slice(base.length));
  const file = [path, `${path}.html`, join(path, 'index.html')].find(
    (one) => existsSync(one) && statSync(one).isFile(),
  );
  if (file === undefined) response.writeHead(404).end();
  else response.writeHead(200, { 'content-type': mediaTypes[extname(file)] ?? '' }).end(readFileSync(file));
});

const chromium = findChromium();

describe.skipIf(chromium === undefined)('the site (needs Chromium)', () => {
  const parts = new AsyncDisposableStack();
  let browser: Browser;
  let site: string;

  beforeAll(async () => {
    if (process.env['TEST_SITE_BUILT'] !== '1')
      await promisify(execFile)(process.execPath, ['scripts/site.mjs'], { cwd: root });
    await once(parts.use(server).listen(0, '127.0.0.1'), 'listening');
    site = `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`;
    browser = parts.use(await startBrowser(chromium ?? ''));
  }, 1_800_000);

  afterAll(() => parts.disposeAsync());

  it.each([
    ['retry', /^guides\/(queues|work-queues)#retries-and-backoff$/],
    ['disk full', /^guides\/disk-full#/],
    ['priority', /^guides\/job-keys#priorities$/],
    ['socket.request.max.bytes', /^reference\/broker-settings#socketrequestmaxbytes$/],
    ['QueueWorkOptions', /^api\/client\/interfaces\/QueueWorkOptions#/],
  ])('a search for "%s" lists %s first', async (query, expected) => {
    await using opened = await openPage(browser, `${site}contents`, laptop);
    const { page, problems } = opened;
    const input = page.locator('#localsearch-input');
    // The button works only once the page is hydrated.
    await page.waitForFunction(() => '__vue_app__' in (document.querySelector('#app') ?? {}));
    await page.getByRole('button', { name: 'Search' }).click();
    await input.fill(query);
    const first = await page.locator('#localsearch-list a.result').first().getAttribute('href');
    expect(first?.slice(base.length)).toMatch(expected);
    expect(problems).toEqual([]);
  });

  it('leads from a guide to the page of a type, which has nothing else', async () => {
    await using opened = await openPage(browser, `${site}guides/queues`, laptop);
    const { page, problems } = opened;
    await page.getByRole('link', { name: 'AddOptions', exact: true }).click();
    await page.getByRole('heading', { level: 1, name: 'AddOptions' }).waitFor();
    const members = await page.locator('main h3').allInnerTexts();
    expect(members.filter((name) => name.startsWith('delayMs'))).toHaveLength(1);
    expect(members.filter((name) => name.startsWith('concurrency'))).toEqual([]);
    expect(problems).toEqual([]);
  });

  describe.each([laptop, phone])('at a width of $width pixels', (look) => {
    it.each([
      'reference/broker-settings',
      'reference/topic-settings',
      'reference/client-options',
      'reference/known-limitations',
      'guides/production',
      'concepts/faults',
    ])('%s needs no scrolling sideways, and its sentences have room', async (path) => {
      await using opened = await openPage(browser, site + path, look);
      const { overflowing, squeezed } = await opened.page.evaluate(() => {
        const all = (selector: string): Element[] => [...document.querySelectorAll(selector)];
        const textOf = ({ textContent }: Element): string => textContent?.slice(0, 60) ?? '';
        return {
          overflowing: all('html, main table')
            .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)
            .map(textOf),
          // 200 pixels take about four words.
          squeezed: all('main :is(p, td)')
            .filter(({ textContent, clientWidth }) => (textContent?.length ?? 0) > 120 && clientWidth < 200)
            .map(textOf),
        };
      });
      expect(await opened.page.locator('main h1').count()).toBe(1);
      expect({ overflowing, squeezed }).toEqual({ overflowing: [], squeezed: [] });
    });
  });
});
