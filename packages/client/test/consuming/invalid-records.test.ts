import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { json, nullable, type ReceivedRecord, text, topic } from '../../src/index.ts';
import { collectWarnings, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

/** A topic whose second record is invalid. */
async function createOrders() {
  const name = await real.topic();
  await real.connect().sendAll(
    name,
    ['1', '"two"', '3'].map((value) => ({ key: 'ann', value })),
  );
  return topic(name, { key: text, value: json(z.number()) });
}

it('cannot be spread, cloned or forwarded, and is serialized only with a warning', async () => {
  const [orders, copies, cluster] = [await createOrders(), await real.topic(), real.connect()];
  const warnings = collectWarnings();
  const records = await Array.fromAsync(cluster.read(orders, { until: 'end' }));
  const invalid = records[1] as ReceivedRecord<string, number>;
  for (const copy of [(record: object) => ({ ...record }), structuredClone, Object.entries])
    expect(() => copy(invalid)).toThrow('is not valid');
  const refused = { code: 'CLIENT_SCHEMA' };
  await expect(cluster.send(orders, invalid)).rejects.toMatchObject(refused);
  await expect(cluster.sendAll(orders, [invalid])).rejects.toMatchObject(refused);
  expect(warnings).toEqual([]);
  for (let time = 0; time < 2; time++) expect(JSON.parse(JSON.stringify(records))[1]).not.toHaveProperty('value');
  expect(warnings).toEqual([expect.stringContaining(`omits the invalid value of a record of ${orders.name}`)]);
  await expect(cluster.send(copies, invalid as never)).rejects.toMatchObject(refused);
});

it.for(['run', 'runBatches', 'work'] as const)(
  'becomes a dead letter if %s serializes it with strict',
  async (method) => {
    const [orders, deadLetterTopic] = [await createOrders(), await real.topic()];
    const [stored, logged]: [unknown[], string[]] = [[], []];
    const onError = (_: unknown, records?: unknown): unknown => logged.push(JSON.stringify(records));
    const options = { group: unique('g'), deadLetterTopic, maxAttempts: 2, retryDelayMs: 1, onError };
    const store = (records: unknown): unknown => stored.push(...JSON.parse(JSON.stringify([records].flat())));
    const cluster = real.connect({ strict: true });
    if (method === 'work') cluster.work(orders, options, store);
    else if (method === 'run') cluster.run(orders, options, store);
    else cluster.runBatches(orders, options, store);
    await expect.poll(() => real.values(deadLetterTopic)).toEqual(['"two"']);
    await expect.poll(() => stored).toMatchObject([{ value: 1 }, { value: 3 }]);
    expect(logged).toContainEqual(expect.stringContaining('"offset":1'));
  },
);

it('warns that the JSON null is not a tombstone, and refuses it with strict', async () => {
  const [warnings, cluster, strict] = [collectWarnings(), real.connect(), real.connect({ strict: true })];
  const [name, record] = [await real.topic(), { key: 'tea', value: null }];
  const refused = { code: 'CLIENT_SCHEMA', message: expect.stringContaining('nullable()') };
  await strict.send(topic(name, { value: json(undefined, { allowNull: true }) }), record);
  await strict.send(topic(name, { key: json(), value: nullable(json()) }), { key: null, value: null });
  for (const value of [json(), json(z.nullable(z.number())), json(z.number())])
    await expect(strict.send(topic(name, { value }), record as never)).rejects.toMatchObject(refused);
  const forbidding = topic(name, { value: json(undefined, { allowNull: false }) });
  await expect(cluster.send(forbidding, record)).rejects.toMatchObject(refused);
  expect(warnings).toEqual([]);
  for (const value of [json(), json(z.nullable(z.number()))]) await cluster.send(topic(name, { value }), record);
  expect(warnings).toEqual([expect.stringContaining('not a tombstone')]);
  const written = await Array.fromAsync(cluster.read(name, { until: 'end' }));
  expect(written.map(({ value }) => value?.toString())).toEqual(['null', undefined, 'null', 'null']);
});
