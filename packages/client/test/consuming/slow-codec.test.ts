import { nextTurn } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import { type Attempt, text, topic } from '../../src/index.ts';
import { numbered, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

/** Resolves while the first of three records is being decoded. */
async function startDecoding(method: 'run' | 'runBatches' | 'runInTransactions') {
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect()];
  await cluster.sendAll(name, numbered(3, { key: 'ann' }));
  const [started, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const decode = async (): Promise<string> => {
    started.resolve();
    await released.promise;
    return 'coffee';
  };
  const orders = topic(name, { value: { encode: text.encode, decode } });
  const calls: { offset: number; attempt: number }[] = [];
  const handle = (records: readonly { offset: number }[], { attempt }: Attempt): void => {
    for (const { offset } of records) calls.push({ offset, attempt });
  };
  const consumer = {
    run: () => cluster.run(orders, { group }, (record, attempt) => handle([record], attempt)),
    runBatches: () => cluster.runBatches(orders, { group }, handle),
    runInTransactions: () =>
      cluster.runInTransactions(group, orders, { group }, (record, _, attempt) => handle([record], attempt)),
  }[method]();
  await started.promise;
  const finishDecoding = (): Promise<void> => {
    released.resolve();
    return nextTurn(nodeClock);
  };
  return { name, consumer, calls, finishDecoding };
}

it.each(['run', 'runBatches'] as const)('%s starts no handler after a pause during decoding', async (method) => {
  const { consumer, calls, finishDecoding } = await startDecoding(method);
  consumer.pause();
  await finishDecoding();
  expect(calls).toEqual([]);
  consumer.resume();
  await expect.poll(() => calls).toEqual([0, 1, 2].map((offset) => ({ offset, attempt: 1 })));
});

it.each(['run', 'runBatches'] as const)('%s skips the records that a seek passes during decoding', async (method) => {
  const { name, consumer, calls, finishDecoding } = await startDecoding(method);
  consumer.seek({ topic: name, partition: 0 }, 2);
  await finishDecoding();
  await expect.poll(() => consumer.status().partitions[0]?.offset).toBe(3);
  expect(calls).toEqual([{ offset: 2, attempt: 1 }]);
});

it.each(['run', 'runBatches', 'runInTransactions'] as const)(
  '%s starts no handler for a record that was abandoned during decoding',
  async (method) => {
    const { consumer, calls, finishDecoding } = await startDecoding(method);
    await consumer.close({ timeoutMs: 100 }).catch(() => {});
    await finishDecoding();
    expect(calls).toEqual([]);
  },
);
