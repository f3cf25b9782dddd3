import { apis } from '@streambus/kafka';
import { connectKafka, type KafkaClient } from '@streambus-testing/harness';
import type { Browser, Page } from 'playwright-core';
import { startBroker } from 'streambus/testing';
import { afterAll, expect, test } from 'vitest';
import { findChromium, type Look, openPage, startBrowser } from './browser.ts';

/** What a test in the browser works with. */
export interface BrowserTest {
  readonly page: Page;
  /** `http://127.0.0.1:PORT`, where the console is. */
  readonly url: string;
  /** The broker's address for Kafka clients. */
  readonly bootstrap: string;
  readonly client: KafkaClient;
  createTopic(name: string, partitions?: number): Promise<void>;
  /** Appends records through the console's API, one after the other. */
  produce(topic: string, ...records: readonly object[]): Promise<void>;
  /** Commits offset 0 of partition 0, which creates the group. */
  commit(group: string, topic: string): Promise<void>;
  /** Registers a version of an Avro schema. */
  register(subject: string, schema: string): Promise<void>;
  /** Opens a place of the page, such as `topics/orders`. */
  open(place: string): Promise<void>;
}

/** A broker and a browser, which the tests of a file share: each test has topics of its own. */
interface Shared {
  readonly url: string;
  readonly bootstrap: string;
  readonly registryUrl: string | undefined;
  readonly client: KafkaClient;
  readonly browser: Browser;
}

let parts = new AsyncDisposableStack();
let shared: Promise<Shared> | undefined;

/** The next file, which may run in the same worker, begins with a broker and a browser of its own. */
async function end(): Promise<void> {
  const ended = parts;
  parts = new AsyncDisposableStack();
  shared = undefined;
  await ended.disposeAsync();
}

async function start(chromium: string): Promise<Shared> {
  const broker = parts.use(await startBroker({ adminPort: 0 }));
  const client = parts.use(await connectKafka(broker.bootstrap));
  const browser = parts.use(await startBrowser(chromium));
  const { adminAddress, bootstrap, registryUrl } = broker;
  return { url: `http://127.0.0.1:${adminAddress?.port}`, bootstrap, registryUrl, client, browser };
}

/** Defines a test with a page in Chromium. It fails when the page reports an error. */
export function testInBrowser(name: string, look: Look, run: (test: BrowserTest) => Promise<void>): void {
  afterAll(end);
  test(name, async (context) => {
    const chromium = findChromium();
    if (chromium === undefined) return context.skip('Chromium is not installed');
    shared ??= start(chromium);
    const { url, bootstrap, registryUrl, client, browser } = await shared;
    await using opened = await openPage(browser, `${url}/#/topics`, look);
    const { page, problems } = opened;
    await run({
      page,
      url,
      bootstrap,
      client,
      createTopic: async (topic, numPartitions = 1) => {
        const topics = [{ name: topic, numPartitions, replicationFactor: 1, assignments: [], configs: [] }];
        const response = await client.call(apis.createTopics, 7, { topics, timeoutMs: 10_000 });
        expect(response.topics[0]?.errorCode).toBe(0);
      },
      produce: async (topic, ...records) => {
        for (const record of records) {
          const response = await fetch(`${url}/api/v1/topics/${topic}/records`, {
            method: 'POST',
            headers: { 'content-type': 'application/json' },
            body: JSON.stringify(record),
          });
          expect(response.status, await response.text()).toBe(200);
        }
      },
      commit: async (groupId, name) => {
        await client.call(apis.findCoordinator, 2, { key: groupId });
        const topics = [{ name, partitions: [{ partitionIndex: 0, committedOffset: 0, committedMetadata: null }] }];
        const request = { groupId, generationIdOrMemberEpoch: -1, memberId: '', topics };
        await expect
          .poll(async () => (await client.call(apis.offsetCommit, 7, request)).topics[0]?.partitions[0]?.errorCode)
          .toBe(0);
      },
      register: async (subject, schema) => {
        const response = await fetch(`${registryUrl}/subjects/${subject}/versions`, {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify({ schema }),
        });
        expect(response.status, await response.text()).toBe(200);
      },
      open: async (place) => void (await page.goto(`${url}/#/${place}`)),
    });
    expect(problems).toEqual([]);
  });
}
