import { mkdir } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { connect } from '@streambus/client';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { findChromium, openPage, startBrowser } from '../src/browser.ts';

/**
 * Takes the picture of the console's first page. Run `node --conditions=@streambus/source` with this file. Three real
 * brokers provide everything but the charts, whose hour of traffic is generated.
 */
const path = fileURLToPath(new URL('../../../../docs/images/console-overview.png', import.meta.url));
const intervalMs = 10_000;
const sampleCount = 361;

const chromium = findChromium();
if (chromium === undefined) throw new Error('Chromium is not installed');
await using directory = await makeTemporaryDirectory();
await mkdir(`${directory.path}/backup`);
await using brokers = await startBrokerProcesses({
  dataDir: directory.path,
  settings: [`backup.location=file:${directory.path}/backup`],
});
await using cluster = connect(brokers.bootstrap);
for (const name of ['mails', 'webhooks', 'invoices']) {
  const queue = cluster.queue(name);
  for (let order = 0; order < 4; order++) await queue.add({ order });
}

await using browser = await startBrowser(chromium);
await using opened = await openPage(browser, 'about:blank', { width: 1200, height: 546 });
const { page } = opened;
await page.route('**/api/v1/overview/history', (route) => route.fulfill({ json: exampleHistory() }));
await page.goto(brokers.of(1).adminUrl);
await page.getByText('Everything is all right').waitFor();
await page.locator('canvas').nth(1).waitFor();
await page.screenshot({ path });

/** A lunchtime peak, during which one group falls behind and catches up. */
function exampleHistory(): object {
  const peak = (at: number, centre: number, width: number): number => Math.exp(-(((at - centre) / width) ** 2));
  const ripple = (at: number): number =>
    1 + 0.03 * Math.sin(at * 47) + 0.02 * Math.sin(at * 131) + 0.015 * Math.sin(at * 389);
  const times = Array.from({ length: sampleCount }, (_, index) => index / (sampleCount - 1));
  const chart = (shapes: Readonly<Record<string, (at: number) => number>>) => {
    const largest = Object.entries(shapes).map(([name, shape], line) => ({
      name,
      values: times.map((at) => Math.round(shape(at) * ripple(at + line))),
    }));
    const total = times.map((_, index) => largest.reduce((sum, { values }) => sum + (values[index] ?? 0), 0));
    return { total, largest, isTruncated: false };
  };
  return {
    timesMs: times.map((_, index) => Date.now() - (sampleCount - 1 - index) * intervalMs),
    intervalMs,
    throughput: chart({
      clicks: (at) => 1500 + 400 * at + 1400 * peak(at, 0.52, 0.16),
      orders: (at) => 620 + 700 * peak(at, 0.55, 0.14),
      payments: (at) => 260 + 330 * peak(at, 0.57, 0.14),
    }),
    lag: chart({
      analytics: (at) => 700 + 7800 * peak(at, 0.62, at < 0.62 ? 0.13 : 0.08),
      billing: (at) => 380 + 2100 * peak(at, 0.58, 0.1),
      shipping: (at) => 120 + 900 * peak(at, 0.22, 0.03),
    }),
  };
}
