import { apis, createProtocolClient, encodeRecordBatch } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createMemoryNetwork } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { connectClient, errorName, given, type ProtocolClient } from '@streambus-testing/broker';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runBroker } from '../src/broker/start.ts';
import { Machines, toldOf } from './machines.ts';
import { waitOptions } from './wait-options.ts';

const topic = 'slow';

async function produceWithin(client: Pick<ProtocolClient, 'call'>, timeoutMs: number, acks: number): Promise<string> {
  const partitionData = [{ index: 0, records: encodeRecordBatch([{ value: 'v' }], { timestamp: 1 }) }];
  const { responses } = await client.call(apis.produce, 9, {
    acks,
    timeoutMs,
    topicData: [{ name: topic, partitionData }],
  });
  return errorName(given(responses[0]?.partitionResponses[0]).errorCode);
}

it.each([1, -1])('acks=%i waits for the disk, however short the time that the client gives', async (acks) => {
  const clock = createManualClock();
  const [network, disk] = [createMemoryNetwork({ clock }), createMemoryDisk({ directories: ['/data'] })];
  const kafkaListen = { host: '127.0.0.1', port: 9092 };
  const config = makeBrokerConfig({ dataDir: '/data', kafkaListen, adminListen: undefined });
  const broker = await clock.until(runBroker(config, { logger: silentLogger, clock, network, disk }));
  onTestFinished(() => clock.until(broker.close()));
  const connection = await clock.until(network.connect(kafkaListen, { timeoutMs: 1000 }));
  const client = createProtocolClient(connection, { clientId: 'test', clock });
  onTestFinished(() => client.close());
  const topics = [{ name: topic, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
  await clock.until(client.call(apis.createTopics, 7, { topics }));
  expect(await clock.until(produceWithin(client, 0, acks))).toBe('NONE');
  const release = disk.hang();
  const response = produceWithin(client, 5, acks);
  await clock.advance(1000);
  release();
  expect(await clock.until(response)).toBe('NONE');
});

it('acks=all does not wait longer than that for the other replicas', async () => {
  await using machines = new Machines();
  await Promise.all([1, 2, 3].map((id) => machines.start(id)));
  await using client = await connectClient(machines.bootstrapOf(1));
  const placement = {
    numPartitions: -1,
    replicationFactor: -1,
    assignments: [{ partitionIndex: 0, brokerIds: [1, 2, 3] }],
  };
  await client.call(apis.createTopics, 7, { topics: [{ name: topic, ...placement, configs: [] }], timeoutMs: 10_000 });
  await vi.waitFor(async () => expect((await toldOf(machines, topic, 1)).isr).toHaveLength(3), waitOptions);
  expect(await produceWithin(client, 10_000, -1)).toBe('NONE');
  const release = machines.diskOf(3).hang();
  expect(await produceWithin(client, 50, -1)).toBe('REQUEST_TIMED_OUT');
  expect(await produceWithin(client, 50, 1)).toBe('NONE');
  release();
});
