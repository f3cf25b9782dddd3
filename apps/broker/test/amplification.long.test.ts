import { constants, zstdCompressSync } from 'node:zlib';
import {
  apis,
  createCompression,
  encodeRecordBatch,
  encodeRequest,
  errorName,
  jobHeaders,
  queueSettings,
} from '@streambus/kafka';
import { memoryBudgetsOf } from '@streambus/settings';
import { connectClient } from '@streambus-testing/broker';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { consoleRequests, costlySchema, type HttpRequest, registryRequests } from './amplification/costly-http.ts';
import { costlyRequests, definitions, heavy, type Target } from './amplification/costly-requests.ts';
import { createHeavyState, createTopics, produce, times } from './amplification/heavy-state.ts';
import { mebibyte, memoryBytes, startWatchedBroker, type WatchedBroker } from './amplification/watched-broker.ts';
import { waitOptions } from './wait-options.ts';

/*
 * One broker with memory.max.bytes of 1 GiB, a small heap and 1,000 queues gets the most costly requests of all APIs
 * and HTTP routes. Nothing enforces that limit, so the resident memory of its processes is compared with it.
 */

const maxResponseBytes = 64 * mebibyte;
/** The CPU time of the event loop between two responses to another client. */
const maxBlockedMs = 2000;
const { requestElements } = memoryBudgetsOf({ memoryMaxBytes: memoryBytes });

describe.skipIf(process.platform !== 'linux')('a broker with 1 GiB (needs /proc)', () => {
  let broker: WatchedBroker;
  let target: Target;
  let served: readonly number[];

  beforeAll(async () => {
    broker = await startWatchedBroker();
    const topicId = await createHeavyState(broker);
    const batch = encodeRecordBatch([{ value: 'x' }]);
    target = { topicId, batch, maxElements: requestElements, maxRequestBytes: 100 * mebibyte };
    served = (await broker.client.call(apis.apiVersions, 0, {})).apiKeys.map(({ apiKey }) => apiKey);
  });

  afterAll(() => broker[Symbol.asyncDispose]());

  async function watched<Result>(what: string, work: Promise<Result>): Promise<Result> {
    const { result, blockedMs } = await broker.meanwhile(work);
    expect.soft(blockedMs, `${what} blocks other clients`).toBeLessThan(maxBlockedMs);
    return result;
  }

  async function send(host: string, { method, path, body }: Omit<HttpRequest, 'what'>) {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`http://${host}${path}`, { method, headers, body: body() ?? null });
    return { status: response.status, text: await response.text() };
  }

  async function sendAll(host: string, requests: readonly HttpRequest[]): Promise<void> {
    for (const request of requests.toSorted((a, b) => Number(a.method === 'DELETE') - Number(b.method === 'DELETE'))) {
      const what = `${request.method} ${request.path} (${request.what})`;
      const { status, text } = await watched(what, send(host, request));
      expect.soft(status, `${what}: ${text.slice(0, 200)}`).toBeLessThan(500);
      expect.soft(text.length, what).toBeLessThan(status < 400 ? maxResponseBytes : 64 * 1024);
      if (status >= 400) expect.soft(text, what).toMatch(/"message":"[^"]/);
    }
  }

  const register = (subject: string, schema: object) =>
    send(broker.bootstrap, {
      method: 'POST',
      path: `/subjects/${subject}/versions`,
      body: () => JSON.stringify(schema),
    });

  it('serves no API that this test cannot generate', () => {
    expect(served.filter((key) => !definitions.has(key))).toEqual([]);
  });

  it.each([
    ['many elements', times(requestElements + 1, () => '')],
    ['long strings', times(3000, () => 'n'.repeat(32_000))],
  ])('closes the connection of a request with too %s, and logs the limit', async (_, groups) => {
    const frame = encodeRequest(apis.describeGroups, 5, { correlationId: 1, clientId: '' }, { groups });
    expect(await watched('the request', broker.exchange(frame))).toBeUndefined();
    await vi.waitUntil(() => broker.log().includes(`the limit of ${requestElements} array elements`), waitOptions);
  });

  // Those that only read come first and deletions last, so that the heavy objects exist.
  const rank = (name: string): number => (/Describe|List|Fetch|Metadata/.test(name) ? 0 : /Delete/.test(name) ? 2 : 1);
  const inOrder = [...definitions.values()].sort((a, b) => rank(a.name) - rank(b.name));

  it.for(inOrder)('responds to the costly requests of $name', async (api) => {
    // The others are requests between brokers.
    for (const { what, frame } of served.includes(api.key) ? costlyRequests(api, target) : []) {
      const bytes = await watched(what, broker.exchange(frame()));
      expect
        .soft(bytes ?? Number.POSITIVE_INFINITY, `${what}: ${broker.log().slice(-300)}`)
        .toBeLessThan(maxResponseBytes);
    }
  });

  it('responds to the most acknowledgements in a share session whose group has the longest id', async () => {
    const member = { groupId: 'n'.repeat(32_000), memberId: 'member' };
    const limits = { maxWaitMs: 0, minBytes: 0, maxBytes: 1, maxRecords: 1, batchSize: 1 };
    const opening = { ...member, ...limits, shareSessionEpoch: 0, topics: [], forgottenTopicsData: [] };
    expect((await broker.client.call(apis.shareFetch, 1, opening)).errorCode).toBe(0);
    const acknowledgementBatches = [{ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1] }];
    const partitions = times(Math.floor(requestElements / 4), (index) => ({
      partitionIndex: 10_000 + index,
      acknowledgementBatches,
    }));
    const request = { ...member, shareSessionEpoch: 1, topics: [{ topicId: target.topicId, partitions }] };
    const { responses } = await watched('ShareAcknowledge', broker.client.call(apis.shareAcknowledge, 1, request));
    expect(responses[0]?.partitions).toHaveLength(partitions.length);
  });

  it('responds to the costly requests of the console', async () => {
    await broker.client.call(apis.deleteTopics, 5, { topicNames: [heavy], timeoutMs: 120_000 });
    await createTopics(broker, [heavy], 200);
    await sendAll(broker.admin, consoleRequests());
  });

  it('responds to the costly requests of the registry', async () => {
    const schema = JSON.stringify({ type: 'long', doc: 'd'.repeat(mebibyte / 2) });
    expect((await register(heavy, { schema })).status).toBe(200);
    await sendAll(broker.bootstrap, registryRequests());
  });

  it('takes highly compressed batches from several clients and nine costly schemas at once', async () => {
    const codec = await createCompression().load('zstd');
    const late = { headers: [{ key: jobHeaders.delayMs, value: 'soon' }] };
    // A streaming compressor does not declare the size.
    const params = { [constants.ZSTD_c_contentSizeFlag]: 0 };
    const streaming = { ...codec, compress: (bytes: Uint8Array) => zstdCompressSync(bytes, { params }) };
    const batches = [
      encodeRecordBatch(Array(120).fill({ value: new Uint8Array(mebibyte) }), { codec: streaming }),
      encodeRecordBatch(Array(120).fill({ value: new Uint8Array(mebibyte) }), { codec }),
      encodeRecordBatch([{ value: new Uint8Array(129 * mebibyte) }], { codec }),
      encodeRecordBatch(Array(300_000).fill(late), { codec }),
    ];
    const topics = {
      plain: {},
      recompressed: { 'compression.type': 'lz4' },
      jobs: { [queueSettings.enable]: 'true' },
      delayed: { 'streambus.delay.enable': 'true' },
      checked: { 'confluent.value.schema.validation': 'true' },
    };
    for (const [name, settings] of Object.entries(topics)) await createTopics(broker, [name], 4, settings);
    const producing = Object.keys(topics).map(async (name) => {
      await using client = await connectClient(broker.bootstrap);
      const results = [];
      for (const batch of batches) results.push(...(await produce({ client }, [name], 4, batch)));
      return results;
    });
    const registering = times(9, (index) => register(`costly-${index}`, costlySchema(`M${index}x`)));
    const [produced, registered] = await watched(
      'the load',
      Promise.all([Promise.all(producing), Promise.all(registering)]),
    );
    const refused = produced.flat().filter(({ errorCode }) => errorCode !== 0);
    expect(new Set(refused.map(({ errorCode }) => errorName(errorCode)))).toEqual(
      new Set(['MESSAGE_TOO_LARGE', 'INVALID_RECORD']),
    );
    expect(refused.filter(({ errorMessage }) => !errorMessage)).toEqual([]);
    for (const { text } of registered) expect(text).toMatch(/^{"id":|memory\.max\.bytes/);
    expect((await register('ordinary', { schema: '"string"' })).status).toBe(200);
  });

  it('refuses jobs when those of all queues fill their memory', async () => {
    const codec = await createCompression().load('zstd');
    const batch = encodeRecordBatch(Array(100_000).fill({ value: '' }), { codec });
    const fill = async (): Promise<string | null> => {
      for (let index = 0; index < 1000; index++) {
        const [result] = await produce(broker, [`queue-${index}`], 1, batch);
        if (errorName(result?.errorCode ?? 0) === 'POLICY_VIOLATION') return result?.errorMessage ?? null;
      }
      return null;
    };
    expect(await watched('the jobs', fill())).toMatch(/is full: .* all queues .* memory\.max\.bytes/);
  });

  it('has stayed within its memory', async ({ annotate }) => {
    const { broker: own, children, total } = broker.peakBytes;
    await annotate(
      `peaks in MiB: ${total >> 20} in total, ${own >> 20} of the broker, ${children >> 20} of its children`,
    );
    expect(children).toBeGreaterThan(0);
    expect(Math.max(total, own)).toBeLessThan(memoryBytes);
  });
});

it.skipIf(process.platform !== 'linux')(
  'refuses schemas, groups and transactional ids when they fill their memory',
  async () => {
    await using broker = await startWatchedBroker();
    const { client } = broker;
    await createTopics(broker, ['t'], 1);
    const topics = [{ name: 't', partitions: [{ partitionIndex: 0, committedOffset: 0, committedMetadata: '' }] }];
    const commit = async (groupId: string) =>
      errorName(
        (await client.call(apis.offsetCommit, 8, { groupId, topics })).topics[0]?.partitions[0]?.errorCode ?? -1,
      );
    const init = async (transactionalId: string) =>
      errorName((await client.call(apis.initProducerId, 2, { transactionalId, transactionTimeoutMs: 1000 })).errorCode);
    for (const [keyType, create] of [commit, init].entries()) {
      await vi.waitUntil(async () => {
        await client.call(apis.findCoordinator, 2, { key: 'first', keyType });
        return (await create('first')) === 'NONE';
      }, waitOptions);
      const refusal = `new ${keyType === 0 ? 'groups and offsets' : 'transactional ids'} are refused`;
      for (let round = 0; round < 100 && !broker.log().includes(refusal); round++)
        await Promise.all(times(50, (index) => create(`${round}-${index}`.padEnd(30_000, 'x'))));
      expect(broker.log()).toContain(refusal);
      expect(await create('100-0'.padEnd(30_000, 'x'))).toBe('COORDINATOR_NOT_AVAILABLE');
      // Names with another prefix may use the reserve.
      expect(await create('y'.repeat(30_000))).toBe('NONE');
      expect(await create('first')).toBe('NONE');
    }
    let text = '{"id":';
    for (let index = 0; index < 200 && text.startsWith('{"id":'); index++) {
      const body = JSON.stringify({ schema: JSON.stringify({ type: 'long', doc: `${index}`.padEnd(1e6, 'd') }) });
      const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body };
      text = await (await fetch(`http://${broker.bootstrap}/subjects/s${index}/versions`, request)).text();
    }
    expect(text).toMatch(/the registry is full: .* memory\.max\.bytes/);
    expect(broker.peakBytes.total).toBeLessThan(memoryBytes);
  },
);
