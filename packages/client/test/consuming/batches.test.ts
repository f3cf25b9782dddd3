import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { Interceptor } from '../support/intercept.ts';
import { createSkippingClock, numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

it('keeps the order of each partition in concurrent batches, also across retries', async () => {
  const [name, group, cluster] = [await real.topic(4), unique('g'), real.connect()];
  for (const partition of [0, 1, 2, 3]) await cluster.sendAll(name, numbered(1000, { partition }));
  const offsets: number[][] = [[], [], [], []];
  const both = Promise.withResolvers<void>();
  let [calls, largest] = [0, 0];
  const options = { group, concurrency: 2, maxRecords: 70, retryDelayMs: 1, onError() {} };
  cluster.runBatches(name, options, async (records) => {
    const call = ++calls;
    if (call === 2) both.resolve();
    await both.promise;
    largest = Math.max(largest, records.length);
    if (call % 5 === 0) {
      records.length = 0;
      throw new Error('the database is busy');
    }
    for (const { partition, offset } of records) offsets[partition]?.push(offset);
  });
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 1000, 1: 1000, 2: 1000, 3: 1000 });
  expect(offsets).toEqual(Array(4).fill(Array.from({ length: 1000 }, (_, offset) => offset)));
  expect(largest).toBe(70);
});

it('waits for a batch to fill, and commits only what the handler has had', async () => {
  const clock = createSkippingClock();
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect({}, { clock })];
  const sizes: number[] = [];
  const consumer = cluster.runBatches(name, { group, maxRecords: 3, maxWaitMs: 3_600_000 }, ({ length }) =>
    sizes.push(length),
  );
  for (const record of numbered(4)) await cluster.send(name, record);
  await expect.poll(() => consumer.status().partitions).toMatchObject([{ offset: 3, lag: 1 }]);
  expect(sizes).toEqual([3]);
  // The skipped hour can end the membership, and the group would then read uncommitted records again.
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 3 });
  await expect.poll(clock.skipping(3_600_000, () => sizes)).toEqual([3, 1]);
  await cluster.send(name, { value: 'collected' });
  await expect.poll(() => consumer.status().lag).toBe(1);
  await cluster.close();
  expect([sizes, await real.committed(group, name)]).toEqual([[3, 1], { 0: 4 }]);
});

it('retries the whole batch when onError changes its array', async () => {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(3));
  const batches: number[][] = [];
  const onError = (_: unknown, records: readonly unknown[]): void => void (records as unknown[]).reverse().pop();
  cluster.runBatches(name, { group, maxRecords: 3, maxWaitMs: 3_600_000, retryDelayMs: 1, onError }, (records) => {
    if (batches.push(records.map(({ offset }) => offset)) === 1) throw new Error('the database is busy');
  });
  await expect.poll(() => real.committed(group, name)).toEqual({ 0: 3 });
  expect(batches).toEqual(Array(2).fill([0, 1, 2]));
});

it.each([1, 2])('delivers the collected records before a corrupt batch, with concurrency %i', async (concurrency) => {
  const broker = new Interceptor().on(apis.fetch, (response) => {
    for (const { records } of response.responses.flatMap(({ partitions }) => partitions)) {
      const at = records === null ? -1 : Buffer.from(records).indexOf('second');
      if (at >= 0) records?.fill(0, at, at + 1);
    }
    return response;
  });
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect({}, { dial: broker.dial })];
  for (const value of ['first', 'second']) await cluster.send(name, { value });
  const values: string[] = [];
  const consumer = cluster.runBatches(name, { group, concurrency, maxWaitMs: 3_600_000 }, (records) =>
    values.push(...records.map(({ value }) => String(value))),
  );
  await expect(consumer).rejects.toMatchObject({ code: 'CLIENT_CORRUPT' });
  expect([values, await real.committed(group, name)]).toEqual([['first'], { 0: 1 }]);
});
