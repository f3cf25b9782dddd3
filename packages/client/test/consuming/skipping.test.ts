import { expect, it } from 'vitest';
import { RetryAfter } from '../../src/index.ts';
import { unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const keep = { keepFinished: true };
const later = () => new RetryAfter(3_600_000);

/** Ten records, of which 2 and 6 have the same key. */
async function fill() {
  const [topic, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(
    topic,
    Array.from({ length: 10 }, (_, at) => ({ key: `${at === 6 ? 2 : at}`, value: 'order' })),
  );
  const partition = { topic, partition: 0 };
  /** The offsets that a new member gets. */
  const drain = async (skipTo?: number): Promise<number[]> => {
    const seen: number[] = [];
    const onAssigned = (): void => {
      if (skipTo !== undefined) consumer.seek(partition, skipTo, keep);
    };
    const consumer = cluster.run(topic, { group, onAssigned }, ({ offset }) => seen.push(offset));
    await expect.poll(() => consumer.status().partitions[0]?.offset).toBe(10);
    await consumer.close();
    return seen;
  };
  return { topic, group, cluster, partition, drain };
}

/** Leaves only the records 2 and 6 unfinished. */
async function getStuck(stall: () => unknown = () => Promise.reject(later())) {
  const filled = await fill();
  const { topic, group, cluster } = filled;
  const seen: number[] = [];
  const consumer = cluster.run(
    topic,
    { group, concurrency: 2 },
    ({ offset }) => seen.push(offset) && offset === 2 && stall(),
  );
  await expect.poll(() => seen.length).toBe(9);
  return { ...filled, consumer, seen };
}

it('previews what a reset repeats, and skips a record without repeating finished ones', async () => {
  const {
    group,
    cluster: { admin },
    consumer,
    drain,
  } = await getStuck();
  await consumer.close();
  expect((await admin.lag(group)).partitions).toMatchObject([{ lag: 8, finished: 6 }]);
  for (const [by, skipped, repeated] of [
    [-1, 0, 7],
    [0, 0, 6],
    [1, 1, 6],
    [5, 2, 3],
    [8, 2, 0],
  ] as const)
    expect(await admin.resetGroupOffsets(group, { by }, { dryRun: true })).toMatchObject([
      { effect: { skipped, repeated, kept: 0 } },
    ]);
  await expect(admin.resetGroupOffsets(group, { by: -1 }, keep)).rejects.toThrow('would go back from offset 2 to 1');
  for (const [by, skipped, kept] of [
    [0, 0, 6],
    [1, 1, 6],
    [1, 0, 5],
  ] as const)
    expect(await admin.resetGroupOffsets(group, { by }, keep)).toMatchObject([
      { effect: { skipped, repeated: 0, kept } },
    ]);
  expect(await drain()).toEqual([6]);
});

it('skips a record that waits for its retry, and continues with its key', async () => {
  const { consumer, partition, seen, group, topic } = await getStuck();
  expect(() => consumer.seek(partition, 11, keep)).toThrow('which ended at 10');
  expect(() => consumer.seek(partition, 'end', keep)).toThrow('must be an offset');
  for (const wrong of [true, null, { keepFinished: 1 }, { keepfinished: true }])
    expect(() => consumer.seek(partition, 3, wrong as never)).toThrow('options of seek');
  for (const offset of [3, 0]) consumer.seek(partition, offset, keep);
  await expect.poll(() => seen.slice(9)).toEqual([6]);
  consumer.seek(partition, 2);
  await expect.poll(() => seen[10]).toBe(2);
  await consumer.close();
  expect(await real.committed(group, topic)).toEqual({ 0: 2 });
});

it('moves past a running handler at once, and does not retry it', async () => {
  const running = Promise.withResolvers<void>();
  const { consumer, partition, seen } = await getStuck(() => running.promise);
  consumer.seek(partition, 3, keep);
  expect(consumer.status().partitions).toMatchObject([{ offset: 6 }]);
  running.reject(later());
  await expect.poll(() => seen.slice(9)).toEqual([6]);
});

it('commits a skip in a paused partition', async () => {
  const { consumer, partition, drain } = await getStuck();
  consumer.pause();
  consumer.seek(partition, 3, keep);
  await consumer.close();
  expect(await drain()).toEqual([6]);
});

it('skips before the first fetch, but never beyond the end', async () => {
  const { consumer, drain, cluster, topic, group, partition } = await getStuck();
  await consumer.close();
  const onAssigned = (): void => wrong.seek(partition, 11, keep);
  const wrong = cluster.run(topic, { group, onAssigned }, () => {});
  await expect(wrong).rejects.toThrow('which ended at 10');
  expect(await drain(3)).toEqual([6]);
});

it('skips the first records of a failed batch, from onError', async () => {
  const { cluster, topic, group, partition } = await fill();
  const firsts: unknown[] = [];
  const onError = (): void => consumer.seek(partition, 3, keep);
  const consumer = cluster.runBatches(topic, { group, onError }, (records) => {
    if (firsts.push([records[0]?.offset, records.length]) === 1) throw new Error('invalid');
  });
  await expect.poll(() => consumer.status().partitions[0]?.offset).toBe(10);
  expect(firsts).toEqual([
    [0, 10],
    [3, 7],
  ]);
});

it('neither skips nor counts transaction markers and aborted records', async () => {
  const [topic, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  for (const value of ['a', 'aborted', 'stuck', 'b']) {
    const sent = cluster.transaction(group, async (transaction) => {
      await transaction.send(topic, { key: value, value });
      if (value === 'aborted') throw new Error(value);
    });
    await (value === 'aborted' ? expect(sent).rejects.toThrow(value) : sent);
  }
  const seen: number[] = [];
  const consumer = cluster.run(topic, { group }, ({ offset }) => {
    if (seen.push(offset) === 2) throw later();
  });
  await expect.poll(() => seen).toEqual([0, 4, 6]);
  await consumer.close();
  const { admin } = cluster;
  expect(await admin.resetGroupOffsets(group, { by: 1 }, keep)).toMatchObject([
    { to: 5, effect: { skipped: 1, repeated: 0, kept: 1 } },
  ]);
  await admin.resetGroupOffsets(group, 'end');
  expect(await admin.resetGroupOffsets(group, { by: -4 }, { dryRun: true })).toMatchObject([
    { to: 4, effect: { repeated: 2 } },
  ]);
});
