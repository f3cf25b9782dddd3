import { mkdir } from 'node:fs/promises';
import { connect } from '@streambus/client';
import {
  type BrokerProcess,
  buildRelease,
  makeTemporaryDirectory,
  skipMissing,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { expect, it } from 'vitest';

const waitOptions = { timeout: 120_000, interval: 200 };
const config = {
  'remote.storage.enable': 'true',
  'segment.bytes': '50000',
  'retention.ms': '-1',
  'local.retention.bytes': '100000',
  'min.insync.replicas': '2',
};

/** What a broker says to a topic with remote storage. */
async function create(broker: BrokerProcess, topic: string): Promise<string> {
  await using cluster = connect(broker.bootstrap);
  const created = cluster.admin.createTopic(topic, { partitions: 1, replicas: 3, config });
  return await created.then(() => 'created', String);
}

it('topics keep old records in the bucket once the last broker is upgraded, and are refused until then', async (context) => {
  // The last release without remote storage.
  const previous = await buildRelease('8f72f70e').catch((thrown: unknown) => skipMissing(context, thrown));
  await using directory = await makeTemporaryDirectory();
  await mkdir(`${directory.path}/bucket`);
  const upgraded = new Set<number>();
  const settings = [
    ...[`backup.location=file:${directory.path}/bucket`, 'backup.max.delay.ms=1000'],
    ...['remote.log.storage.system.enable=true', 'log.retention.check.interval.ms=200'],
  ];
  await using brokers = await startBrokerProcesses({
    dataDir: directory.path,
    settings: ['shutdown.timeout.ms=120000'],
    binary: (id) => (upgraded.has(id) ? undefined : previous),
    ownSettings: (id) => (upgraded.has(id) ? settings : []),
  });
  await using cluster = connect(brokers.bootstrap);
  await cluster.admin.createTopic('orders', { partitions: 1, replicas: 3, config: { 'min.insync.replicas': '2' } });
  const sent: Record<string, string[]> = { orders: [], events: [] };
  const send = async (topic: string, count: number): Promise<void> => {
    const values = Array.from({ length: count }, (_, index) => `${upgraded.size} ${index}`.padEnd(500, '.'));
    await Promise.all(values.map((value) => cluster.send(topic, { value })));
    sent[topic]?.push(...values);
  };
  for (const id of brokers.ids) {
    for (const other of brokers.ids) {
      const expected = upgraded.has(other)
        ? /when every broker of the cluster runs this version/
        : /remote\.storage\.enable|"local\.retention\.bytes" is unknown/;
      expect(await create(brokers.of(other), 'early')).toMatch(expected);
    }
    expect(await brokers.of(id).stop()).toBe(0);
    upgraded.add(id);
    await brokers.start(id);
    await send('orders', 100);
  }
  await expect.poll(() => create(brokers.of(1), 'events'), waitOptions).toBe('created');
  // A batch is never divided, and the newest segment stays.
  for (let part = 0; part < 40; part++) await send('events', 50);
  const onDisks = async (): Promise<number> => {
    const metrics = await (await fetch(`${brokers.of(1).adminUrl}/metrics`)).text();
    return Number(/^streambus_partition_size_bytes\{topic="events",partition="0"\} (\S+)$/m.exec(metrics)?.[1]);
  };
  await expect.poll(onDisks, waitOptions).toBeLessThan(300_000);
  for (const [topic, values] of Object.entries(sent)) {
    const found: string[] = [];
    for await (const { value } of cluster.read(topic, { until: 'end' })) found.push(`${value}`);
    expect(found).toEqual(values);
  }
}, 600_000);
