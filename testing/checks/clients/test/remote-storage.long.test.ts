import { mkdir } from 'node:fs/promises';
import { connect } from '@streambus/client';
import { type BrokerProcesses, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import {
  hasKcat,
  idempotentKafkajsClient,
  kafkajsClient,
  kcatClient,
  platformaticClient,
  type TestRecord,
} from '../src/index.ts';

const waitOptions = { timeout: 120_000, interval: 200 };
const readers = [kafkajsClient, platformaticClient, ...(hasKcat ? [kcatClient] : [])];
const count = 10_000;

/** Where a server for tests listens, such as `moto_server` or `gofakes3`, with the empty bucket `bucket`. */
const endpoint = process.env['TEST_S3_ENDPOINT'];
const places = ['a directory', ...(endpoint === undefined ? [] : [`the S3 server ${endpoint}`])];

function recordsOf(name: string): TestRecord[] {
  const value = (index: number) => `${name} ${index} ${'x'.repeat(index % 300)}`;
  return Array.from({ length: count }, (_, index) => {
    return { key: `key-${index % 50}`, value: value(index), headers: [], timestamp: 1_767_225_600_000 + index };
  });
}

/** What the replicas of the topic have on the disks of all brokers together. */
async function sizeOnDisks(brokers: BrokerProcesses): Promise<number> {
  const sizes = brokers.ids.map(async (id) => {
    const metrics = await (await fetch(`${brokers.of(id).adminUrl}/metrics`)).text();
    return Number(/^streambus_partition_size_bytes\{topic="events",partition="0"\} (\S+)$/m.exec(metrics)?.[1]);
  });
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}

it.each(places)(
  'a topic that is larger than the disks is read from %s by every client, and while brokers are killed',
  async (place) => {
    await using directory = await makeTemporaryDirectory();
    await mkdir(`${directory.path}/bucket`);
    const location =
      place === 'a directory' ? `file:${directory.path}/bucket` : `s3://bucket/${Date.now()}?endpoint=${endpoint}`;
    const settings = [
      ...[`backup.location=${location}`, 'backup.max.delay.ms=1000'],
      ...['remote.log.storage.system.enable=true', 'log.retention.check.interval.ms=200'],
    ];
    const environment = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };
    await using brokers = await startBrokerProcesses({ dataDir: directory.path, settings, environment });
    const cluster = connect(brokers.bootstrap);
    const config = {
      'remote.storage.enable': 'true',
      'segment.bytes': '50000',
      'retention.ms': '-1',
      'local.retention.bytes': '100000',
      'min.insync.replicas': '2',
    };
    for (const name of ['first', 'second']) {
      await cluster.admin.createTopic('events', { partitions: 1, replicas: 3, config });
      const written = recordsOf(name);
      await idempotentKafkajsClient.write(brokers.of(1).bootstrap, 'events', 'none', written);
      // 2 MB for each replica were written.
      await expect.poll(() => sizeOnDisks(brokers), waitOptions).toBeLessThan(600_000);
      for (const reader of readers) {
        expect(await reader.read(brokers.of(1).bootstrap, 'events', count), reader.name).toEqual(written);
      }
      for (const id of brokers.ids) {
        const values: string[] = [];
        let killed: Promise<void> | undefined;
        for await (const { value } of cluster.read('events', { until: 'end' })) {
          values.push(`${value}`);
          if (values.length === count / 10) killed = brokers.of(id).kill();
        }
        expect(values).toEqual(written.map(({ value }) => value));
        await killed;
        await brokers.start(id);
      }
      await cluster.admin.deleteTopic('events');
    }
    await cluster.close();
  },
  600_000,
);
