import { manageMirrors, mirrorActions, writeMirrorSettings } from '@streambus/broker-api';
import { silentLogger } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import {
  connectClient,
  createTopic,
  type ProtocolClient,
  produceValues,
  useBroker,
  valuesFrom,
} from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { runBroker } from '../src/broker/start.ts';

const standby = useBroker();

async function mirror(client: ProtocolClient, action: (typeof mirrorActions)[number], settings = {}) {
  const { errorMessage, mirrors } = await client.call(manageMirrors, 1, {
    action: mirrorActions.indexOf(action),
    name: 'copy',
    settings: writeMirrorSettings(Object.entries(settings)),
    topics: [],
  });
  expect(errorMessage).toBeNull();
  return mirrors[0];
}

it('a failback waits for a log that has failed, and truncates it after the restart', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const kafkaListen = { host: '127.0.0.1', port: 0 };
  const config = makeBrokerConfig({ dataDir: '/data', kafkaListen, adminListen: undefined });
  {
    await using broker = await runBroker(config, { logger: silentLogger, disk });
    await using client = await connectClient(broker.bootstrap);
    await createTopic(client, 'orders', 1, {}, 1);
    await produceValues(client, 'orders', ['copied']);
    await mirror(standby.client, 'create', { 'bootstrap.servers': broker.bootstrap, topics: 'orders' });
    expect(await mirror(standby.client, 'stop')).toMatchObject({ isStopped: true });
    await produceValues(standby.client, 'orders', ['new']);
    await produceValues(client, 'orders', ['uncopied']);
    disk.failNext({ operation: 'write', code: 'DISK_IO', pathIncludes: '/topics/orders' });
    await expect(produceValues(client, 'orders', ['x'.repeat(20_000)])).rejects.toThrow();
    const back = { 'bootstrap.servers': standby.broker.bootstrap, topics: 'orders', truncate: 'true' };
    await mirror(client, 'create', back);
    await expect
      .poll(async () => (await mirror(client, 'list'))?.problem)
      .toBe('some partitions have no leader that responds');
  }
  await using broker = await runBroker(config, { logger: silentLogger, disk });
  await using client = await connectClient(broker.bootstrap);
  // The stop has left a control batch.
  await expect.poll(() => valuesFrom(client, 'orders')).toEqual(['copied', null, 'new']);
});
