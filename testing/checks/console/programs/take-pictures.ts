import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import { connectKafka } from '@streambus-testing/harness';
import type { Browser, Page } from 'playwright-core';
import { startBroker } from 'streambus/testing';
import { findChromium, type Look, openPage, startBrowser } from '../src/browser.ts';

/** Takes the pictures of the documentation, with the topics of a café. Run `node --conditions=@streambus/source` with this file. */
const directory = fileURLToPath(new URL('../../../../docs/images/', import.meta.url));
const width = 1200;
const drinks = ['flat white', 'espresso', 'green tea', 'cappuccino'];
const cakes = ['croissant', 'cheesecake', 'brownie'];
const topics = { orders: 400, payments: 380, 'loyalty-points': 90, 'menu-changes': 12 };

const chromium = findChromium();
if (chromium === undefined) throw new Error('Chromium is not installed');
await using broker = await startBroker({ adminPort: 0 });
await fillTopics();
await using browser = await startBrowser(chromium);
const url = `http://127.0.0.1:${broker.adminAddress?.port}/`;

await take(
  'console-records',
  `${url}#/topics/orders?filter=value.total+%3E+9`,
  { width, height: 720 },
  async (page) => {
    await page.locator('button.record-line').nth(1).click();
  },
);

async function fillTopics(): Promise<void> {
  using client = await connectKafka(broker.bootstrap);
  const common = { numPartitions: 3, replicationFactor: 1, assignments: [], configs: [] };
  await client.call(apis.createTopics, 7, {
    timeoutMs: 10_000,
    topics: Object.keys(topics).map((name) => ({ name, ...common })),
  });
  for (const [name, count] of Object.entries(topics)) {
    for (let index = 0; index < count; index++) {
      const order = {
        order: 4000 + index,
        customer: { id: index % 37, name: ['Ada', 'Björn', 'Chloé', 'Eun-ji'][index % 4] },
        items: [drinks[index % drinks.length], cakes[index % cakes.length]],
        total: 4 + ((index * 7) % 60) / 10,
      };
      const record = {
        key: `customer-${index % 37}`,
        value: JSON.stringify(order),
        headers: [{ key: 'source', value: 'web' }],
        timestamp: Date.now() - (count - index) * 1370,
      };
      const partitionData = [{ index: index % 3, records: encodeRecordBatch([record]) }];
      await client.call(apis.produce, 9, { acks: 1, timeoutMs: 10_000, topicData: [{ name, partitionData }] });
    }
  }
}

async function take(name: string, address: string, look: Look, prepare: (page: Page) => Promise<unknown>) {
  await using opened = await openPage(browser, address, look);
  await prepare(opened.page);
  await opened.page.evaluate(() => document.fonts.ready);
  const picture = await toWebp(browser, await opened.page.screenshot());
  await writeFile(`${directory}${name}.webp`, picture);
  console.log(`${name}.webp: ${picture.length} bytes`);
}

/** Text stays sharp in a tenth of the size of a PNG. */
async function toWebp(from: Browser, png: Buffer): Promise<Buffer> {
  await using opened = await openPage(from, 'about:blank', { width, height: width });
  const encoded = await opened.page.evaluate(async (data) => {
    const image = new Image();
    image.src = `data:image/png;base64,${data}`;
    await image.decode();
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [image.width, image.height];
    canvas.getContext('2d')?.drawImage(image, 0, 0);
    return canvas.toDataURL('image/webp', 0.8);
  }, png.toString('base64'));
  return Buffer.from(encoded.slice(encoded.indexOf(',') + 1), 'base64');
}
