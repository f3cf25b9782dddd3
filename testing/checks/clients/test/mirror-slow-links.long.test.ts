import { connect } from '@streambus/client';
import {
  freePort,
  makeTemporaryDirectory,
  startBrokerProcess,
  startBrokerProcesses,
  startTcpProxy,
  streambusOutput,
} from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { waitOptions } from './support/mirrored-clusters.ts';

const delayMs = 150;

async function committedValues(bootstrap: string, topic: string): Promise<readonly string[]> {
  await using client = connect(bootstrap);
  return await Array.fromAsync(client.read(topic, { until: 'end' }), ({ value }) => String(value));
}

it('a mirror stops with round trips of 300 ms, and a new leader commits what the lost source committed', async () => {
  await using directory = await makeTemporaryDirectory();
  const kafkaPort = await freePort();
  using link = await startTcpProxy(kafkaPort, { delayMs });
  const from = `127.0.0.1:${link.port}`;
  await using source = await startBrokerProcess({
    dataDir: `${directory.path}/source`,
    kafkaPort,
    settings: [`kafka.advertise=${from}`],
  });
  await using target = await startBrokerProcesses({
    dataDir: directory.path,
    linkDelayMs: delayMs,
    settings: ['default.replication.factor=3', 'offsets.topic.num.partitions=3'],
  });
  const mirror = (...args: readonly string[]): Promise<string> => streambusOutput(target.bootstrap, 'mirror', ...args);
  const there = connect(from);
  await using here = connect(target.bootstrap);
  for (const topic of ['orders', 'payments']) await there.admin.createTopic(topic, { partitions: 1 });
  await there.send('orders', { value: 'coffee' });
  await there.admin.setGroupOffsets('kitchen', [{ topic: 'orders', partition: 0, offset: 1 }]);
  // The marker of the first transaction lies behind the record of the second, which stays open.
  const begun = Promise.withResolvers<void>();
  await there.transaction('first', async (first) => {
    await first.send('payments', { value: 'committed' });
    const open = there.transaction(
      'second',
      async (second) => {
        await second.send('payments', { value: 'open' });
        begun.resolve();
        await new Promise(() => {});
      },
      { timeoutMs: 600_000 },
    );
    open.catch(begun.reject);
    await begun.promise;
  });

  expect(await mirror('create', 'far', '--from', from, '--topics', '*', '--groups', '*')).toContain('created');
  await expect.poll(() => mirror('status'), waitOptions).toMatch(/payments-0: offsets 1 to \d+ are not copied/);
  expect(await mirror('stop', 'far', '--topics', 'orders')).toContain('all records were copied');
  expect(await here.admin.groupOffsets('kitchen')).toMatchObject([{ offset: 2 }]);

  const payments = (await here.admin.topics()).find(({ name }) => name === 'payments');
  await source.kill();
  await target.of(payments?.partitions[0]?.leader ?? -1).kill();
  await expect.poll(() => mirror('stop', 'far', '--accept-loss'), waitOptions).toContain('stopped 1 of 1 partitions');
  expect(await committedValues(target.bootstrap, 'payments')).toEqual(['committed']);
  void there.close({ timeoutMs: 1 }).catch(() => {});
}, 600_000);
