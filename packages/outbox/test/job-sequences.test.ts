import { type AddOptions, type Cluster, connect } from '@streambus/client';
import { nodeClock } from '@streambus/runtime/node';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { toJobRow } from '../src/jobs.ts';
import { toBase64 } from '../src/rows.ts';
import { sendBatch } from '../src/send-batch.ts';

let broker: TestBroker;
let cluster: Cluster;
beforeAll(async () => {
  broker = await startBroker();
  cluster = connect(broker.bootstrap);
});
afterAll(async () => {
  await cluster.close();
  await broker.close();
});

async function relay(name: string, jobs: readonly (AddOptions & { readonly bytes?: number })[]) {
  const rows = jobs.map(({ bytes = 0, ...options }, index) => ({
    ...toJobRow(String(index), { name, key: 'acme' }, options),
    value: toBase64('the data', JSON.stringify('x'.repeat(bytes))),
    position: String(index),
  }));
  const context = { mayContinue: () => true, abort: new AbortController().signal, clock: nodeClock };
  const { acknowledged, refused, errors } = await sendBatch(cluster, rows, context);
  const written: number[] = [];
  for await (const { key } of cluster.read(name, { until: 'end' })) written.push(Number(String(key)));
  expect(acknowledged.map(({ id }) => Number(id)).toSorted()).toEqual(written.toSorted());
  return { written, refused: [...refused.keys()].map(({ id }) => Number(id)), errors: errors.size };
}

it('sends no job past one of its key for which the queue has no room, but those of other keys', async () => {
  await cluster.queue('full', { config: { 'streambus.queue.max.bytes': 2000 } }).counts();
  const jobs = [{ bytes: 1000 }, { bytes: 1000 }, {}, { key: 'globex' }];
  expect(await relay('full', jobs)).toEqual({ written: [0, 3], refused: [], errors: 1 });
});

it.each([
  ['large', { bytes: 3000 }],
  ['late', { runAt: new Date(4e12) }],
  ['invalid', { attempts: -1 }],
])('refuses only the %s jobs of a key, and keeps the order of the others', async (name, bad) => {
  await cluster.queue(name, { config: { 'max.message.bytes': 2000, 'streambus.delay.max.ms': 1000 } }).counts();
  const jobs = [{}, bad, bad, {}, { key: 'globex' }];
  expect(await relay(name, jobs)).toEqual({ written: [0, 4, 3], refused: [1, 2], errors: 0 });
});

it('writes the jobs of a key with one request', async () => {
  await cluster.queue('bulk').counts();
  const writes = await broker.delayResponses('Produce', 1, { times: 100 });
  const { written } = await relay('bulk', Array(50).fill({}));
  expect([written, writes.count]).toEqual([[...Array(50).keys()], 1]);
});
