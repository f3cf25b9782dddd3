import { nextTurn } from '@streambus/runtime';
import { expect, it } from 'vitest';
import { type ReceivedRecord, RetryAfter } from '../../src/index.ts';
import { createSkippingClock, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

it.each(['run', 'runBatches', 'runInTransactions'] as const)(
  '%s continues with a healthy partition although a retry of another one is always due',
  async (method) => {
    const clock = createSkippingClock();
    const [name, group, cluster] = [await real.topic(4), unique('g'), real.connect({}, { clock })];
    for (const partition of [0, 1, 2]) await cluster.send(name, { value: 'limited', partition });
    const retrying = Promise.withResolvers<void>();
    let failures = 0;
    const handle = async (records: readonly ReceivedRecord[]): Promise<void> => {
      if (records.every(({ partition }) => partition === 3)) return;
      await nextTurn(clock);
      // The other retries become due while this one runs.
      clock.skip(1);
      if (++failures === 6) retrying.resolve();
      throw new RetryAfter(0);
    };
    const consumer = {
      run: () => cluster.run(name, { group }, (record) => handle([record])),
      runBatches: () => cluster.runBatches(name, { group }, handle),
      runInTransactions: () => cluster.runInTransactions(group, name, { group }, (record) => handle([record])),
    }[method]();
    await retrying.promise;
    for (const value of ['coffee', 'tea', 'milk']) await cluster.send(name, { value, partition: 3 });
    await expect.poll(() => consumer.status().partitions.find(({ partition }) => partition === 3)?.offset).toBe(3);
  },
);

it('completes a seek that waits for an aborted record while other partitions keep failing', async () => {
  const [name, group, cluster] = [await real.topic(4), unique('g'), real.connect()];
  const healthy = { topic: name, partition: 3 };
  const orders = ['coffee', 'spoiled', 'milk'].map((value) => ({ value, partition: 3 }));
  await cluster.sendAll(name, orders);
  const [failed, retrying] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  let failures = 0;
  const onError = (): void => {
    consumer.pause([healthy]);
    consumer.seek(healthy, 2);
    failed.resolve();
  };
  const consumer = cluster.runInTransactions(group, name, { group, onError }, async ({ value, partition }) => {
    if (`${value}` === 'spoiled') throw new Error('spoiled');
    if (partition === 3) return;
    // A slow handler: the other failing partitions are fetched again while it runs.
    await expect.poll(() => consumer.status().partitions.every(({ offset }) => offset !== undefined)).toBe(true);
    await cluster.send(name, { value: 'limited', partition });
    if (++failures === 6) retrying.resolve();
    throw new RetryAfter(0);
  });
  await failed.promise;
  for (const partition of [0, 1, 2]) await cluster.send(name, { value: 'limited', partition });
  await retrying.promise;
  consumer.resume([healthy]);
  await expect.poll(() => consumer.status().partitions.find(({ partition }) => partition === 3)?.offset).toBe(3);
});
