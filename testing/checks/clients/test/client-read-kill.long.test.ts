import { type Cluster, connect } from '@streambus/client';
import { startCluster } from 'streambus';
import { expect, it } from 'vitest';
import { createSeededRandom, seedOfThisRun } from '../src/seeded-random.ts';

const kills = 8;
const config = { numPartitions: 6, defaultReplicationFactor: 3, minInsyncReplicas: 2, autoCreateTopicsEnable: true };

/** Sends numbers until it is stopped. @returns how many */
async function sendNumbers(cluster: Cluster, isStopped: () => boolean): Promise<number> {
  let count = 0;
  while (!isStopped()) {
    const values = Array.from({ length: 20 }, () => `${count++}`);
    await Promise.all(values.map((value) => cluster.send('orders', { key: value, value })));
  }
  return count;
}

/** Reads each partition, which must have neither gaps nor repetitions. */
async function readInOrder(cluster: Cluster, seen: Set<string>): Promise<void> {
  const next = new Map<number, number>();
  for await (const { partition, offset, value } of cluster.read('orders')) {
    expect(offset, `partition ${partition}`).toBe(next.get(partition) ?? 0);
    next.set(partition, offset + 1);
    seen.add(String(value));
  }
}

async function work(cluster: Cluster, seen: Map<string, number>): Promise<void> {
  for await (const { value } of cluster.read('orders', { group: 'kitchen' }))
    seen.set(String(value), (seen.get(String(value)) ?? 0) + 1);
}

async function ship(cluster: Cluster, id: string): Promise<void> {
  const options = { group: 'shipping' };
  for (let count = 1; count > 0;) {
    count = await cluster.transaction(id, (transaction) =>
      transaction.process('orders', options, ({ value }) => void transaction.send('parcels', { value })),
    );
  }
}

it('readers, groups and transactions miss nothing while brokers are killed', async () => {
  const seed = seedOfThisRun();
  const random = createSeededRandom(seed);
  await using brokers = await startCluster({ brokers: 3, config });
  const open = () =>
    connect(
      brokers.ids.map((id) => brokers.bootstrapOf(id)),
      { requestTimeoutMs: 10_000 },
    );
  await using sender = open();
  const readers = Array.from({ length: 5 }, open);
  const [first, second, third, fourth, fifth] = readers as [Cluster, Cluster, Cluster, Cluster, Cluster];
  const read = new Set<string>();
  const cooked = new Map<string, number>();
  let isStopped = false;
  await sender.send('orders', { key: 'first', value: 'first' });
  await sender.send('parcels', { value: 'first' });
  const sending = sendNumbers(sender, () => isStopped);
  const reading = Promise.all([
    readInOrder(first, read),
    ...[second, third].map((cluster) => work(cluster, cooked)),
    ...[fourth, fifth].map((cluster, at) => ship(cluster, `shipping-${at}`)),
  ]);
  reading.catch(() => {});
  for (let round = 0; round < kills; round++) {
    const before = read.size;
    const victim = random.between(1, 3);
    await brokers.kill(victim);
    await expect.poll(() => read.size, { message: `TEST_SEED=${seed}` }).toBeGreaterThan(before + 100);
    await brokers.restart(victim);
  }
  isStopped = true;
  const count = (await sending) + 1;
  await expect.poll(() => read.size).toBe(count);
  await expect.poll(() => cooked.size).toBe(count);
  const parcels = new Map<string, number>();
  for await (const { value } of sender.read('parcels')) {
    parcels.set(String(value), (parcels.get(String(value)) ?? 0) + 1);
    if (parcels.size === count) break;
  }
  await Promise.all(readers.map((cluster) => cluster.close()));
  await reading;
  let total = 0;
  for await (const _parcel of sender.read('parcels', { until: 'end' })) total++;
  // One was sent to create the topic.
  expect(total).toBe(count + 1);
  const repeated = [...cooked.values()].reduce((sum, times) => sum + times - 1, 0);
  console.info(`${kills} kills, ${count} records, ${repeated} of them came to the group more than once`);
}, 900_000);
