import { apiRoutes } from '@streambus/console';
import { createTopic, fresh, produceValues, useBroker } from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { callApi, waiting } from './console-client.ts';

const { topics } = apiRoutes;
const test = useBroker({ config: { adminListen: { host: '127.0.0.1', port: 0 } } });

describe('topics in the console', () => {
  it('are listed in pages, found by a part of their name, and described with their figures', async () => {
    const prefix = fresh('listed');
    for (const name of ['b', 'a', 'c'])
      await createTopic(test.client, `${prefix}-${name}`, 2, { 'retention.ms': '1000000' });
    await produceValues(test.client, `${prefix}-a`, ['one', 'two', 'three']);
    const query = { search: prefix.toUpperCase(), limit: 2 };
    const first = await callApi(test.broker, topics.list, { query });
    expect(first).toMatchObject({ total: 3, next: `${prefix}-b` });
    expect(first.topics.map(({ name }) => name)).toEqual([`${prefix}-a`, `${prefix}-b`]);
    expect(first.topics[0]).toMatchObject({ partitions: 2, replicationFactor: 1, offline: 0, underReplicated: 0 });
    const second = await callApi(test.broker, topics.list, { query: { ...query, after: `${prefix}-b` } });
    expect(second).toMatchObject({ topics: [{ name: `${prefix}-c` }], next: null });

    const { topics: figures } = await callApi(test.broker, topics.listFigures, { query });
    expect(figures).toMatchObject([
      { name: `${prefix}-a`, records: 3, recordsPerSecond: 3 / 60, retentionMs: 1_000_000, cleanupPolicy: 'delete' },
      { name: `${prefix}-b`, records: 0, recordsPerSecond: 0, sizeBytes: 0 },
    ]);
    expect(figures[0]?.sizeBytes).toBeGreaterThan(0);

    await produceValues(test.client, `${prefix}-c`, ['one']);
    for (const sort of ['records', 'size', 'rate'] as const) {
      const sorted = { ...query, sort, descending: 'true' } as const;
      const highest = await callApi(test.broker, topics.listFigures, { query: sorted });
      expect(highest).toMatchObject({ topics: [{ name: `${prefix}-a` }, { name: `${prefix}-c` }], total: 3 });
      const rest = await callApi(test.broker, topics.listFigures, { query: { ...sorted, after: `${prefix}-c` } });
      expect(rest).toMatchObject({ topics: [{ name: `${prefix}-b`, partitions: 2 }], next: null });
    }
  });

  it('keep their records if a deletion has fields that it would ignore', async () => {
    const topic = fresh('kept');
    await createTopic(test.client, topic);
    await produceValues(test.client, topic, ['one', 'two']);
    const url = `http://127.0.0.1:${test.broker.adminAddress?.port}/api/v1/topics/${topic}/records`;
    const remove = (body: string) => fetch(url, { method: 'DELETE', body });
    const refused = await remove('{"beforeOffset":1}');
    expect([refused.status, await refused.text()]).toEqual([400, expect.stringContaining('takes no body')]);
    const figures = await callApi(test.broker, topics.listFigures, { query: { search: topic } });
    expect(figures.topics).toMatchObject([{ records: 2 }]);
    expect((await remove('{}')).status).toBe(204);
  });

  it('say after their deletion whether a backup has them', async () => {
    const topic = fresh('unsaved');
    await createTopic(test.client, topic);
    const url = `http://127.0.0.1:${test.broker.adminAddress?.port}/api/v1/topics/${topic}`;
    const { status, headers } = await fetch(url, { method: 'DELETE' });
    expect([status, headers.get('streambus-backup')]).toEqual([204, 'none']);
  });

  it('are created, configured, extended, emptied and deleted', async () => {
    const name = fresh('life');
    const body = { name, partitions: 1, settings: { 'retention.ms': '5000000' } };
    expect(await callApi(test.broker, topics.create, { body })).toMatchObject({ name, partitions: 1 });
    await expect(callApi(test.broker, topics.create, { body })).rejects.toMatchObject({
      status: 409,
      code: 'TOPIC_ALREADY_EXISTS',
      message: expect.stringContaining(name),
    });
    const names = { topic: name };
    const find = async (key: string) => {
      const { settings } = await callApi(test.broker, topics.settings, { names });
      return settings.find((setting) => setting.name === key);
    };
    expect(await find('retention.ms')).toMatchObject({ value: '5000000', source: 'topic', type: 'integer' });
    await callApi(test.broker, topics.changeSettings, {
      names,
      body: { 'retention.ms': null, 'max.message.bytes': '2000' },
    });
    expect(await find('retention.ms')).toMatchObject({ source: 'default' });
    expect(await find('max.message.bytes')).toMatchObject({ value: '2000', source: 'topic' });
    const refused = callApi(test.broker, topics.changeSettings, { names, body: { 'retention.ms': 'soon' } });
    await expect(refused).rejects.toMatchObject({ status: 400, message: expect.stringMatching(/retention\.ms.*soon/) });

    await produceValues(test.client, name, ['one', 'two']);
    await callApi(test.broker, topics.addPartitions, { names, body: { partitions: 3 } });
    await callApi(test.broker, topics.empty, { names });
    await vi.waitFor(async () => {
      const { partitions } = await callApi(test.broker, topics.partitions, { names });
      expect(partitions).toMatchObject([
        { partition: 0, startOffset: 2, endOffset: 2, leader: expect.any(Number) },
        { partition: 1, startOffset: 0, endOffset: 0 },
        { partition: 2, startOffset: 0, endOffset: 0 },
      ]);
    }, waiting);
    expect(await callApi(test.broker, topics.partitions, { names, query: { limit: 2 } })).toMatchObject({
      total: 3,
      next: 1,
    });
    await callApi(test.broker, topics.delete, { names });
    await expect(callApi(test.broker, topics.describe, { names })).rejects.toMatchObject({
      status: 404,
      message: expect.stringMatching(/: This broker has no such topic or partition\.$/),
    });
  });

  it('refuses parameters and fields that it does not know, and names them', async () => {
    const query = { serach: 'orders' } as object;
    await expect(callApi(test.broker, topics.list, { query })).rejects.toMatchObject({
      status: 400,
      message: expect.stringContaining('serach'),
    });
    await expect(callApi(test.broker, topics.list, { query: { limit: 0 } })).rejects.toMatchObject({
      status: 400,
      message: expect.stringMatching(/limit is "0"/),
    });
    const body = { name: 'a b' };
    await expect(callApi(test.broker, topics.create, { body })).rejects.toMatchObject({
      status: 400,
      message: expect.stringContaining('a b'),
    });
  });
});
