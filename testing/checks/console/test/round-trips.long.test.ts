import { join } from 'node:path';
import { seedRange } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findChromium, type OpenedPage, openPage, startBrowser } from '../src/browser.ts';
import { type Installation, install } from '../src/round-trips/installation.ts';
import { trips } from '../src/round-trips/trips.ts';

const seeds = seedRange(1);

const parts = new AsyncDisposableStack();
let directory: string;
let source: Installation;
let target: Installation;
let browser: Browser | undefined;

beforeAll(async () => {
  directory = parts.use(await makeTemporaryDirectory()).path;
  source = await install(parts, directory, 'source');
  target = await install(parts, directory, 'target');
}, 300_000);
afterAll(() => parts.disposeAsync());

describe.each(seeds)('what a tool puts out, it takes back (TEST_SEED=%i)', (seed) => {
  for (const [index, [title, run]] of Object.entries(trips).entries()) {
    it(title, async (context) => {
      const name = `trip-${seed}-${index}-t`;
      let opened: OpenedPage | undefined;
      context.onTestFinished(() => opened?.context.close());
      const open = async (place: string) => {
        browser ??= parts.use(await startBrowser(findChromium() ?? context.skip('Chromium is not installed')));
        opened ??= await openPage(browser, 'about:blank', { width: 1280, height: 800 });
        // Otherwise only the fragment changes, and the previous record is shown for a moment.
        await opened.page.goto('about:blank');
        await opened.page.goto(`${source.consoleUrl}/#/${place}`);
        return opened.page;
      };
      const random = createSeededRandom(seed * 1000 + index);
      await run({ source, target, random, name, file: join(directory, name), open });
      expect(opened?.problems ?? []).toEqual([]);
    });
  }
});
