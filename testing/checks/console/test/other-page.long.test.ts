import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { apis } from '@streambus/kafka';
import { connectKafka } from '@streambus-testing/harness';
import { startBroker } from 'streambus/testing';
import { expect, test } from 'vitest';
import { findChromium, openPage, startBrowser } from '../src/browser.ts';

/** What a page elsewhere can try, as the text of a function that gets the address of the console. */
const attempts = `async (base) => {
  const api = base + '/api/v1';
  const read = (options) => fetch(api + '/topics', options).then((response) => response.text()).catch(() => 'refused');
  const topic = (name) => JSON.stringify({ name });
  const results = [await read(), await read({ credentials: 'include' }), await read({ mode: 'no-cors' })];
  const json = { 'content-type': 'application/json' };
  await fetch(api + '/topics', { method: 'POST', headers: json, body: topic('by-json') }).catch(() => {});
  await fetch(api + '/topics', { method: 'POST', mode: 'no-cors', body: topic('by-text') }).catch(() => {});
  await fetch(api + '/topics/orders', { method: 'DELETE' }).catch(() => {});
  return results;
}`;

test('a page of another origin neither reads nor changes anything', async (context) => {
  const chromium = findChromium();
  if (chromium === undefined) return context.skip('Chromium is not installed');
  await using broker = await startBroker({ adminPort: 0 });
  using client = await connectKafka(broker.bootstrap);
  const orders = { name: 'orders', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
  await client.call(apis.createTopics, 7, { topics: [orders], timeoutMs: 10_000 });
  const elsewhere = createServer((_, response) => {
    response.setHeader('content-type', 'text/html').end('<!doctype html><title>Elsewhere</title>');
  });
  await new Promise<void>((resolve) => elsewhere.listen(0, '127.0.0.1', resolve));
  try {
    await using browser = await startBrowser(chromium);
    const { port } = elsewhere.address() as AddressInfo;
    const url = `http://127.0.0.1:${port}`;
    await using opened = await openPage(browser, url, { width: 800, height: 600 });
    const base = `http://127.0.0.1:${broker.adminAddress?.port}`;
    const responses = await opened.page.evaluate(`(${attempts})(${JSON.stringify(base)})`);

    expect(responses).toEqual(['refused', 'refused', '']);
    const { topics } = await client.call(apis.metadata, 9, { topics: null });
    expect(topics.map(({ name }) => name)).toEqual(['orders']);

    // Nor can it show the console in a frame, where clicks could be misled.
    await opened.page.evaluate(
      `document.body.append(Object.assign(document.createElement('iframe'), { src: '${base}' }))`,
    );
    await expect.poll(() => opened.problems.join('\n')).toContain('frame-ancestors');
  } finally {
    elsewhere.closeAllConnections();
    elsewhere.close();
  }
});
