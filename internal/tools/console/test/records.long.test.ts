import { apiRoutes, type RouteTypes } from '@streambus/console';
import { apis, type CompressionType, createCompression, encodeRecordBatch } from '@streambus/kafka';
import { createTopic, errorName, fresh, given, produce, produceValues, useBroker } from '@streambus-testing/broker';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { callApi, waiting } from './console-client.ts';

const { records: routes } = apiRoutes;
const test = useBroker({
  config: { adminListen: { host: '127.0.0.1', port: 0 }, logCleanerBackoffMs: 20 },
});

type Search = RouteTypes<typeof routes.search>['body'];
type Page = RouteTypes<typeof routes.search>['result'];

function search(topic: string, body: Search = {}): Promise<Page> {
  return callApi(test.broker, routes.search, { names: { topic }, body });
}

/** Reads page after page until the end. */
async function readAll(topic: string, body: Search): Promise<Page['records']> {
  const found: Page['records'] = [];
  for (let from = body.from; ;) {
    const page = await search(topic, { ...body, ...(from !== undefined && { from }) });
    expect(page.records.length).toBeLessThanOrEqual(body.limit ?? 50);
    found.push(...page.records);
    if (page.isAtEnd) return found;
    from = page.next;
  }
}

const placeOf = ({ partition, offset }: Page['records'][number]): string => `${partition}:${offset}`;
const textOf = ({ value }: Page['records'][number]): string | undefined => value?.text;

describe('records in the console', () => {
  it('are read once each in the order of their times, whatever the direction, page and compression', async () => {
    const topic = fresh('merged');
    await createTopic(test.client, topic, 4);
    const compression = createCompression();
    const types: readonly CompressionType[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
    const places: string[] = [];
    let timestamp = 1_700_000_000_000;
    for (let round = 0; round < 30; round++) {
      const type = given(types[round % types.length]);
      const partition = (round * 7) % 3; // The last partition stays empty.
      const records = Array.from({ length: 1 + (round % 9) }, () => {
        timestamp += 10;
        return { value: `${timestamp}`, timestamp };
      });
      const options = type === 'none' ? {} : { codec: await compression.load(type) };
      const { errorCode, baseOffset } = await produce(test.client, { topic, partition }, records, options);
      expect(errorCode).toBe(0);
      places.push(...records.map((_, index) => `${partition}:${baseOffset + index}`));
    }
    const page = fc.record({ isForward: fc.boolean(), limit: fc.integer({ min: 1, max: 200 }) });
    await fc.assert(
      fc.property(page, async ({ isForward, limit }) => {
        const found = await readAll(topic, { from: isForward ? 'oldest' : 'newest', limit });
        expect(found.map(placeOf)).toEqual(isForward ? places : places.toReversed());
      }),
      { numRuns: 12, seed: 7 },
    );
  });

  it('are saved as a file with all that match, although more are appended', async () => {
    const topic = fresh('saved');
    await createTopic(test.client, topic, 3);
    const ids = Array.from({ length: 7000 }, (_, id) => id);
    for (const partition of [0, 1, 2]) {
      const values = ids.filter((id) => id % 3 === partition).map((id) => ({ value: `{"id":${id}}`, timestamp: id }));
      await produce(test.client, { topic, partition }, values);
    }
    const save = async (query: string): Promise<Response> => {
      const { host, port } = given(test.broker.adminAddress);
      return fetch(`http://${host}:${port}/api/v1/topics/${topic}/records?${query}`);
    };
    const readIds = async (query: string): Promise<readonly number[]> => {
      const lines = (await (await save(query)).text()).split('\n');
      return lines.slice(0, -1).map((line) => JSON.parse(JSON.parse(line).value).id);
    };
    expect(await readIds('')).toEqual(ids.toReversed());
    expect(await readIds('from=oldest&filter=value.id+%3E+10&limit=3')).toEqual([11, 12, 13]);
    expect(await readIds('timeMs=6990&partition=0')).toEqual([6990, 6993, 6996, 6999]);

    const warningOf = async (query: string) => (await save(query)).headers.get('streambus-warning');
    expect(await warningOf('limit=3')).toBe('the file ends after 3 records, and up to 7000 match');
    expect(await warningOf('partition=1&offset=2330&limit=3')).toBeNull();
    expect(await (await save('limit=3&strict=true')).json()).toMatchObject({ error: { code: 'INCOMPLETE_EXPORT' } });
    await expect(readIds('limit=6999&strict=true')).rejects.toThrow('terminated');
    expect(await readIds('limit=7000&strict=true&from=oldest')).toEqual(ids);
    expect(await readIds('limit=2000000&filter=value.id+%3C+1')).toEqual([0]);

    const table = await save('format=csv&from=oldest&timeZone=Asia/Tokyo');
    expect(table.headers.get('content-disposition')).toBe(`attachment; filename="${topic}.csv"`);
    const reader = given(table.body?.getReader());
    const parts = [given((await reader.read()).value)];
    await produceValues(test.client, topic, ['late']);
    for (let part = await reader.read(); !part.done; part = await reader.read()) parts.push(part.value);
    const rows = Buffer.concat(parts).toString().split('\r\n');
    expect(rows.length).toBe(ids.length + 2);
    expect(rows.at(-2)).toBe('1970-01-01 09:00:06.999,0,2333,,"{""id"":6999}",,');

    expect(await (await save('partition=7')).json()).toMatchObject({ error: { code: 'UNKNOWN_TOPIC_OR_PARTITION' } });
    expect(await (await save('filter=(')).json()).toMatchObject({ error: { code: 'INVALID_FILTER' } });
  });

  it('begin at an offset, at a time, and where records were deleted at the next one', async () => {
    const topic = fresh('starts');
    await createTopic(test.client, topic);
    const times = [1000, 2000, 3000, 4000];
    for (const timestamp of times) await produce(test.client, { topic }, [{ value: `${timestamp}`, timestamp }]);
    const valuesFrom = async (from: Search['from']) => (await search(topic, { from })).records.map(textOf);
    expect(await valuesFrom({ offset: 2 })).toEqual(['3000', '4000']);
    expect(await valuesFrom({ timeMs: 1001 })).toEqual(['2000', '3000', '4000']);
    expect(await valuesFrom({ timeMs: 4001 })).toEqual([]);
    expect(await valuesFrom({ offset: 99 })).toEqual([]);
    await test.client.call(apis.deleteRecords, 2, {
      timeoutMs: 10_000,
      topics: [{ name: topic, partitions: [{ partitionIndex: 0, offset: 3 }] }],
    });
    expect(await valuesFrom({ offset: 0 })).toEqual(['4000']);
    const later = { direction: 'newer', positions: { 0: 1 } } as const;
    expect(await valuesFrom(later)).toEqual(['4000']);
  });

  it('leave out what was aborted, and what is not committed yet', async () => {
    const topic = fresh('paid');
    await createTopic(test.client, topic);
    const transactionalId = fresh('payer');
    const begin = { transactionalId, transactionTimeoutMs: 60_000, producerId: -1, producerEpoch: -1 };
    let producer = await vi.waitFor(async () => {
      await test.client.call(apis.findCoordinator, 4, { keyType: 1, coordinatorKeys: [transactionalId] });
      const response = await test.client.call(apis.initProducerId, 5, begin);
      expect(errorName(response.errorCode)).toBe('NONE');
      return response;
    }, waiting);
    const write = async (value: string): Promise<void> => {
      const { producerId, producerEpoch } = producer;
      const options = { producerId, producerEpoch, baseSequence: 0, isTransactional: true };
      const batch = encodeRecordBatch([{ value }], { ...options, timestamp: Date.now() });
      const { responses } = await test.client.call(apis.produce, 12, {
        transactionalId,
        acks: -1,
        timeoutMs: 10_000,
        topicData: [{ name: topic, partitionData: [{ index: 0, records: batch }] }],
      });
      expect(errorName(given(responses[0]?.partitionResponses[0]).errorCode)).toBe('NONE');
    };
    const end = async (committed: boolean): Promise<void> => {
      producer = {
        ...producer,
        ...(await test.client.call(apis.endTxn, 5, { transactionalId, ...producer, committed })),
      };
      expect(errorName(producer.errorCode)).toBe('NONE');
    };
    for (const [value, committed] of [
      ['one', true],
      ['two', false],
      ['three', true],
      ['four', false],
    ] as const) {
      await write(value);
      await end(committed);
    }
    await write('open');
    await vi.waitFor(async () => {
      expect((await readAll(topic, { from: 'oldest', limit: 1 })).map(textOf)).toEqual(['one', 'three']);
    }, waiting);
    expect((await readAll(topic, { from: 'newest' })).map(textOf)).toEqual(['three', 'one']);
    const { host, port } = given(test.broker.adminAddress);
    const file = `http://${host}:${port}/api/v1/topics/${topic}/records`;
    expect((await fetch(file)).headers.get('streambus-warning')).toContain(`${topic}-0 from offset 8 on`);
    expect((await fetch(`${file}?strict=true`)).status).toBe(409);
    const { newer } = await search(topic);
    await end(true);
    const awaited = await search(topic, { from: newer, waitMs: 8000 });
    expect(awaited.records.map(textOf)).toEqual(['open']);
  });

  it('are found across the gaps that compaction leaves', async () => {
    const topic = fresh('compacted');
    const settings = { 'cleanup.policy': 'compact', 'segment.bytes': '20000', 'min.cleanable.dirty.ratio': '0.01' };
    await createTopic(test.client, topic, 1, settings);
    await produce(test.client, { topic }, [{ key: 'kept', value: 'first' }]);
    const filler = 'x'.repeat(500);
    for (let round = 0; round < 60; round++) {
      const records = Array.from({ length: 20 }, () => ({ key: 'again', value: filler }));
      await produce(test.client, { topic }, records);
    }
    await vi.waitFor(async () => {
      const [first, second] = await readAll(topic, { from: 'oldest', limit: 500 });
      expect(first).toMatchObject({ offset: 0, key: { text: 'kept' } });
      expect(given(second).offset).toBeGreaterThan(500);
    }, waiting);
    const older = await readAll(topic, { from: 'newest', limit: 500 });
    expect(older.at(-1)).toMatchObject({ offset: 0, value: { text: 'first' } });
    expect((await readAll(topic, { filter: 'key == kept' })).map(placeOf)).toEqual(['0:0']);
  });

  it('are searched piece by piece, and a wrong filter is refused', async () => {
    const topic = fresh('searched');
    await createTopic(test.client, topic, 2);
    const values = Array.from({ length: 5000 }, (_, index) => JSON.stringify({ index }));
    await produceValues(test.client, topic, values);
    const found = await readAll(topic, { filter: 'value.index >= 4998 or value.index == 0', limit: 2 });
    expect(found.map(textOf)).toEqual(['{"index":4999}', '{"index":4998}', '{"index":0}']);
    await expect(search(topic, { filter: 'value.index >' })).rejects.toMatchObject({
      status: 400,
      code: 'INVALID_FILTER',
    });
    await expect(search(fresh('unknown'))).rejects.toMatchObject({ status: 404 });
    await expect(search(topic, { partitions: [2] })).rejects.toMatchObject({
      status: 404,
      message: `topic ${topic} has no partition 2; allowed: 0 to 1`,
    });
  });

  it('are awaited at the end', async () => {
    const topic = fresh('tail');
    await createTopic(test.client, topic, 3);
    await produceValues(test.client, topic, ['old']);
    const { newer } = await search(topic);
    const awaited = search(topic, { from: newer, waitMs: 8000 });
    await produceValues(test.client, topic, ['new']);
    const page = await awaited;
    expect(page.records.map(textOf)).toEqual(['new']);
    expect((await search(topic, { from: page.next, waitMs: 1 })).records).toEqual([]);
  });

  it('are produced with any bytes, and returned in full or as a preview', async () => {
    const topic = fresh('made');
    await createTopic(test.client, topic, 5);
    const names = { topic };
    const long = 'é'.repeat(400_000);
    const body = {
      key: 'customer-7',
      value: long,
      headers: [
        { name: '<b>', value: '</b>' },
        { name: 'bytes', value: { base64: 'AP8=' } },
        { name: 'none', value: null },
      ],
    };
    const { partition, offset } = await callApi(test.broker, routes.produce, { names, body });
    const again = await callApi(test.broker, routes.produce, { names, body: { key: 'customer-7', value: null } });
    expect(again).toEqual({ partition, offset: offset + 1 });

    const [tombstone, preview] = (await search(topic, { previewBytes: 5 })).records;
    expect(tombstone).toMatchObject({ key: { text: 'custo', isCut: true, size: 10 }, value: null });
    expect(preview?.value).toEqual({ text: 'éé', size: 800_000, isCut: true });
    const place = { ...names, partition: `${partition}`, offset: `${offset}` };
    const whole = await callApi(test.broker, routes.read, { names: place });
    expect(whole).toMatchObject({
      value: { text: long, isCut: false },
      producer: null,
      timeType: 'create',
      headers: [
        { name: '<b>', value: { text: '</b>' } },
        { name: 'bytes', value: { base64: 'AP8=' } },
        { name: 'none', value: null },
      ],
    });
    const missing = callApi(test.broker, routes.read, { names: { ...place, offset: '77' } });
    await expect(missing).rejects.toMatchObject({ status: 404, code: 'RECORD_NOT_FOUND' });
    const refused = callApi(test.broker, routes.produce, { names, body: { value: 'x', partition: 5 } });
    await expect(refused).rejects.toMatchObject({ status: 404 });
  });
});
