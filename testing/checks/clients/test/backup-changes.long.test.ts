import { mkdir, rm } from 'node:fs/promises';
import { type Cluster, connect } from '@streambus/client';
import {
  type BrokerProcesses,
  makeTemporaryDirectory,
  runStreambus,
  startBrokerProcess,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { expect, it } from 'vitest';

const streambus = (...args: readonly string[]): Promise<string> => runStreambus(args);
const partitions = 3;

async function untilSaved(brokers: BrokerProcesses): Promise<void> {
  for (const id of brokers.ids) {
    const lag = async (): Promise<string | undefined> => {
      const metrics = await (await fetch(`${brokers.of(id).adminUrl}/metrics`)).text();
      return /^streambus_backup_lag_seconds (\S+)$/m.exec(metrics)?.[1];
    };
    await expect.poll(lag).toBe('0');
  }
}

async function valuesOf(cluster: Cluster, topic: string): Promise<string[]> {
  const found: string[] = [];
  for await (const { partition, value } of cluster.read(topic, { until: 'end' })) found.push(`${partition} ${value}`);
  return found.sort();
}

/** What a restored broker has of the topics. */
async function restored(dataDir: string, ...options: readonly string[]): Promise<Record<string, string[]>> {
  await streambus('restore', '--data-dir', dataDir, ...options);
  await using broker = await startBrokerProcess({ dataDir });
  await using cluster = connect(broker.bootstrap);
  return { orders: await valuesOf(cluster, 'orders'), reborn: await valuesOf(cluster, 'reborn') };
}

it('a lost disk, a pause of the backup and another bucket lose nothing', async () => {
  await using directory = await makeTemporaryDirectory();
  const [first, second] = ['first', 'second'].map((name) => `${directory.path}/${name}`) as [string, string];
  for (const path of [first, second]) await mkdir(path);
  const dataDir = `${directory.path}/cluster`;
  const extra = new Map<number, readonly string[]>();
  let location: string | undefined = first;
  await using brokers = await startBrokerProcesses({
    dataDir,
    settings: ['backup.max.delay.ms=1000', 'offsets.topic.num.partitions=3'],
    ownSettings: (id) => [
      ...(location === undefined ? [] : [`backup.location=file:${location}`]),
      ...(extra.get(id) ?? []),
    ],
  });
  const saveTo = async (next: string | undefined): Promise<void> => {
    location = next;
    for (const id of brokers.ids) {
      await brokers.of(id).stop();
      await brokers.start(id);
    }
  };
  await using cluster = connect(brokers.bootstrap);
  const orders: string[] = [];
  const send = async (what: string): Promise<void> => {
    for (let partition = 0; partition < partitions; partition++) {
      await cluster.send('orders', { partition, value: what });
      orders.push(`${partition} ${what}`);
    }
  };
  const create = (topic: string) => cluster.admin.createTopic(topic, { partitions, replicas: 3 });
  await create('orders');
  await create('reborn');
  await cluster.send('reborn', { partition: 0, value: 'of the first' });
  await send('at first');

  await brokers.of(2).kill();
  await rm(`${dataDir}/broker-2`, { recursive: true });
  await streambus('cluster', 'add', '2', '--bootstrap', brokers.bootstrap);
  extra.set(2, ['peers=none', `join=${brokers.peerAddress(3)}`]);
  await send('without a disk');
  await brokers.start(2);
  await send('with a new disk');
  await untilSaved(brokers);
  const untilMs = Date.now();
  const before = orders.toSorted();

  await saveTo(undefined);
  await send('without a backup');
  await cluster.admin.deleteTopic('reborn');
  await create('reborn');
  await cluster.send('reborn', { partition: 1, value: 'of the second' });
  await saveTo(first);
  await send('with the backup again');
  await untilSaved(brokers);
  const pausedMs = Date.now();
  const between = orders.toSorted();

  await saveTo(second);
  await streambus('backup', 'reset', '--bootstrap', brokers.bootstrap);
  await send('in another bucket');
  await untilSaved(brokers);
  await Promise.all(brokers.ids.map((id) => brokers.of(id).kill()));

  const [earlier, later] = [['0 of the first'], ['1 of the second']];
  const from = (path: string, ms?: number) => ['--from', `file:${path}`, ...(ms ? ['--until', String(ms)] : [])];
  expect(await restored(`${directory.path}/1`, ...from(first, untilMs))).toEqual({ orders: before, reborn: earlier });
  expect(await restored(`${directory.path}/2`, ...from(first, pausedMs))).toEqual({ orders: between, reborn: later });
  expect(await restored(`${directory.path}/3`, ...from(second))).toEqual({ orders: orders.toSorted(), reborn: later });
});
