import { apis } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createMemoryDisk, type DiskLoss } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { connectClient, createTopic, given, produceValues, valuesFrom } from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { runBroker } from '../src/broker/start.ts';
import { Machines, toldOf } from './machines.ts';
import { waitOptions } from './wait-options.ts';

const topic = 'orders';
const values = ['a', 'b', 'c'];

/**
 * Two copies of a topic have all that was acknowledged; one after the other they are lost, and the one that was lost first is back alone.
 *
 * @returns who led, who is back, and the broker without a copy
 */
async function comeBackAlone(
  machines: Machines,
  loss: DiskLoss,
): Promise<{ first: number; back: number; otherBroker: number }> {
  await Promise.all([1, 2, 3].map((id) => machines.start(id)));
  {
    await using client = await connectClient(machines.bootstrapOf(1));
    await createTopic(client, topic, 1, { 'min.insync.replicas': '2' }, 2);
  }
  const { leader: first, isr } = await toldOf(machines, topic, 1);
  const back = given(isr.find((id) => id !== first));
  const otherBroker = given([1, 2, 3].find((id) => !isr.includes(id)));
  {
    await using client = await connectClient(machines.bootstrapOf(first));
    await vi.waitFor(() => produceValues(client, topic, values), waitOptions);
  }
  // Below min.insync.replicas nothing more is acknowledged: a replica that leaves now has everything, as far as it keeps it.
  await machines.lose(back, loss);
  const alone = { leader: first, isr: [first] };
  await vi.waitFor(async () => expect(await toldOf(machines, topic, otherBroker)).toEqual(alone), waitOptions);
  await machines.lose(first, 'none');
  await machines.start(back);
  return { first, back, otherBroker };
}

async function expectBothInSync(machines: Machines, leader: number, otherBroker: number): Promise<void> {
  await vi.waitFor(async () => {
    const told = await toldOf(machines, topic, otherBroker);
    expect([told.leader, told.isr.length]).toEqual([leader, 2]);
    await using client = await connectClient(machines.bootstrapOf(leader));
    expect(await valuesFrom(client, topic)).toEqual(values);
  }, waitOptions);
}

describe('a copy that was in sync and comes back alone', () => {
  it('leads when only its process had ended: it has everything', async () => {
    await using machines = new Machines({ flushPolicy: 'os' });
    const { first, back, otherBroker } = await comeBackAlone(machines, 'none');
    await vi.waitFor(async () => expect((await toldOf(machines, topic, otherBroker)).leader).toBe(back), waitOptions);
    await machines.start(first);
    await expectBothInSync(machines, back, otherBroker);
  });

  it('does not after a loss of power under flush.policy=os: the replica with more records leads when it is back (KIP-966)', async () => {
    await using machines = new Machines({ flushPolicy: 'os' });
    const { first, otherBroker } = await comeBackAlone(machines, 'unsynced');
    const nobody = { leader: -1, isr: [] };
    await vi.waitFor(async () => expect(await toldOf(machines, topic, otherBroker)).toEqual(nobody), waitOptions);
    await machines.start(first);
    await expectBothInSync(machines, first, otherBroker);
  });
});

it('does not lead without the files whose records the journal keeps, even without saved high watermarks', async () => {
  await using machines = new Machines();
  await Promise.all([1, 2, 3].map((id) => machines.start(id)));
  {
    await using client = await connectClient(machines.bootstrapOf(1));
    await createTopic(client, topic, 1, {}, 1);
  }
  const { leader } = await toldOf(machines, topic, 1);
  {
    await using client = await connectClient(machines.bootstrapOf(leader));
    await vi.waitFor(() => produceValues(client, topic, values), waitOptions);
  }
  const disk = machines.diskOf(leader);
  const topicDirectory = `/data/topics/${topic}`;
  const directory = `${topicDirectory}/${given((await disk.list(topicDirectory))[0]).name}/0`;
  await machines.lose(leader, 'none');
  await disk.rename(directory, '/data/unmounted');
  await disk.remove('/data/high-watermarks');
  for (let start = 0; start < 2; start++) {
    await machines.start(leader);
    expect((await toldOf(machines, topic, leader)).leader).toBe(-1);
    await machines.lose(leader, 'none');
  }
  await disk.rename('/data/unmounted', directory);
  await machines.start(leader);
  await using client = await connectClient(machines.bootstrapOf(leader));
  await vi.waitFor(async () => expect(await valuesFrom(client, topic)).toEqual(values), waitOptions);
});

it('notices missing files after a loss of power, and accepts the unsynced records that it has cost', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const kafkaListen = { host: '127.0.0.1', port: 0 };
  const config = makeBrokerConfig({ dataDir: '/data', kafkaListen, adminListen: undefined });
  const policies = { unsynced: 'os', 'unsynced-missing': 'os', 'synced-missing': 'acked' };
  const first = await runBroker(config, { logger: silentLogger, disk });
  {
    await using client = await connectClient(first.bootstrap);
    for (const [name, policy] of Object.entries(policies)) {
      await createTopic(client, name, 1, { 'streambus.flush': policy }, 1);
      // Too large for the journal.
      await produceValues(client, name, ['x'.repeat(20_000)]);
    }
  }
  disk.crash('unsynced');
  await first.close().catch(() => {});
  for (const name of ['unsynced-missing', 'synced-missing']) await disk.remove(`/data/topics/${name}`);
  disk.failNext({ operation: 'read', code: 'DISK_IO', pathIncludes: 'high-watermarks' });
  await expect(runBroker(config, { logger: silentLogger, disk })).rejects.toThrow('high-watermarks');
  await using broker = await runBroker(config, { logger: silentLogger, disk });
  await using client = await connectClient(broker.bootstrap);
  const { topics } = await client.call(apis.metadata, 9, { topics: Object.keys(policies).map((name) => ({ name })) });
  expect(topics.map(({ partitions }) => partitions[0]?.leaderId)).toEqual([1, -1, -1]);
  expect(await valuesFrom(client, 'unsynced')).toEqual([]);
});
