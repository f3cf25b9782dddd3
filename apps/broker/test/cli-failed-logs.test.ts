import { silentLogger } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { connectClient, createTopic, produce, produceValues, runAgainst } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { runBroker } from '../src/broker/start.ts';

it('cluster status names a failed log that has no other replica, and fails only with --check', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const config = makeBrokerConfig({
    kafkaListen: { host: '127.0.0.1', port: 0 },
    adminListen: undefined,
    dataDir: '/data',
  });
  await using broker = await runBroker(config, { logger: silentLogger, disk });
  await using client = await connectClient(broker.bootstrap);
  const run = runAgainst(() => broker.bootstrap);
  await createTopic(client, 'orders', 2);
  await produceValues(client, 'orders', ['stored']);
  await expect.poll(() => run('cluster status --check')).toMatchObject({ code: 0 });

  disk.failNext({ operation: 'write', code: 'DISK_IO', pathIncludes: '/topics/orders' });
  await produce(client, { topic: 'orders' }, [{ value: 'x'.repeat(500_000) }]);
  const named = expect.stringContaining('broker 1 cannot read or write the logs of 1 partition: orders-0');
  await expect.poll(() => run('cluster status --check')).toEqual({ code: 1, stdout: named, stderr: named });
  const { code, stdout } = await run('cluster status --json');
  expect([code, JSON.parse(stdout).brokerProblems]).toMatchObject([
    0,
    [{ kind: 'failed_logs', partitions: ['orders-0'] }],
  ]);
  expect(await run('cluster demote 1')).toMatchObject({ code: 1, stderr: expect.stringContaining('no other machine') });
});
