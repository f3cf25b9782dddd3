import { describeDisks } from '@streambus/broker-api';
import { apis, errorCodes } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createMemoryDisk, type MemoryDisk } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { connectClient, createTopic, errorName, produce, produceValues, valuesFrom } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';
import { runBroker } from '../src/broker/start.ts';

const totalBytes = 64 * 1024 * 1024;

function start(disk: MemoryDisk) {
  const config = makeBrokerConfig({
    kafkaListen: { host: '127.0.0.1', port: 0 },
    adminListen: undefined,
    dataDir: '/data',
  });
  return runBroker(config, { logger: silentLogger, disk });
}

function createSizedDisk(): MemoryDisk {
  const disk = createMemoryDisk({ directories: ['/data'], capacityBytes: totalBytes });
  return Object.assign(disk, { totalBytes: async () => totalBytes });
}

it('below the floor a record is refused with the disk, its space, the floor and the largest topics', async () => {
  const disk = createSizedDisk();
  await using broker = await start(disk);
  await using client = await connectClient(broker.bootstrap);
  await createTopic(client, 'orders', 1);
  await produceValues(client, 'orders', ['x'.repeat(50_000)]);
  disk.setCapacity(disk.usedBytes + 500_000);
  expect((await client.call(describeDisks, 0, {})).disks).toMatchObject([{ isFull: true, floorBytes: 1024 * 1024 }]);
  const { errorCode, errorMessage } = await produce(client, { topic: 'orders' }, [{ value: 'refused' }]);
  expect(errorName(errorCode)).toBe('KAFKA_STORAGE_ERROR');
  expect(errorMessage).toMatch(
    /^the disk of broker 1 \(\/data\) is full: 500 kB of 67.1 MB are free, and the floor is 1.05 MB .* topics are orders \(50.1 kB\)/,
  );
  disk.setCapacity(totalBytes);
  await produceValues(client, 'orders', ['accepted at once']);
});

it('just above the floor, deleted records in the active segment are freed too', async () => {
  const disk = createSizedDisk();
  await using broker = await start(disk);
  await using client = await connectClient(broker.bootstrap);
  await createTopic(client, 'orders', 1);
  const values = Array.from({ length: 10 }, (_, index) => `${index}`.padEnd(50_000));
  for (const value of values) await produceValues(client, 'orders', [value]);
  disk.setCapacity(disk.usedBytes + 1_500_000);
  const readDisk = async () => (await client.call(describeDisks, 0, {})).disks[0];
  expect(await readDisk()).toMatchObject({ isFull: false, hasAmpleSpace: false });
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 9 }] }];
  await client.call(apis.deleteRecords, 2, { topics, timeoutMs: 60_000 });
  await vi.waitFor(async () => expect((await readDisk())?.freeBytes).toBeGreaterThan(1_800_000), {
    timeout: 30_000,
    interval: 200,
  });
});

it.each([
  [0, 1],
  [1, 0],
])('the space that partition %d frees lets the rest of partition %d be copied', async (emptied, shortened) => {
  const disk = createSizedDisk();
  await using broker = await start(disk);
  await using client = await connectClient(broker.bootstrap);
  await createTopic(client, 'orders', 2);
  for (const partition of [0, 1]) {
    for (let count = 0; count < 6; count++)
      await produce(client, { topic: 'orders', partition }, [{ value: 'x'.repeat(500_000) }]);
  }
  const readFreeBytes = async () => (await client.call(describeDisks, 0, {})).disks[0]?.freeBytes;
  const partitions = [
    { partitionIndex: emptied, offset: 5 },
    { partitionIndex: shortened, offset: 4 },
  ];
  await client.call(apis.deleteRecords, 2, { topics: [{ name: 'orders', partitions }], timeoutMs: 60_000 });
  // Lets the reserve reach its size.
  await readFreeBytes();
  disk.setCapacity(disk.usedBytes + 1_800_000);
  await vi.waitFor(async () => expect(await readFreeBytes()).toBeGreaterThan(5_500_000), {
    timeout: 30_000,
    interval: 200,
  });
});

it('a broker starts on a full disk after a power failure, with all acknowledged records', async () => {
  const disk = createSizedDisk();
  const values = Array.from({ length: 20 }, (_, index) => `${index}`.padEnd(1000));
  const first = await start(disk);
  {
    await using client = await connectClient(first.bootstrap);
    await createTopic(client, 'orders', 1);
    for (const value of values) await produceValues(client, 'orders', [value]);
  }
  disk.crash('unsynced');
  await first.close().catch(() => {});
  disk.setCapacity(disk.usedBytes);
  await using broker = await start(disk);
  await using client = await connectClient(broker.bootstrap);
  expect(await valuesFrom(client, 'orders')).toEqual(values);
});

it('new topics do not use up the reserve, which lets a topic be deleted', async () => {
  const disk = createSizedDisk();
  await using broker = await start(disk);
  await using client = await connectClient(broker.bootstrap);
  await createTopic(client, 'orders', 1);
  disk.setCapacity(disk.usedBytes);
  await createTopic(client, 'from-the-reserve', 1);
  await client.call(describeDisks, 0, {});
  const topics = [{ name: 'refused', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
  const [refused] = (await client.call(apis.createTopics, 5, { topics, timeoutMs: 5000 })).topics;
  expect(refused).toMatchObject({
    errorCode: errorCodes.REQUEST_TIMED_OUT,
    errorMessage: expect.stringContaining('is full'),
  });
  const { responses } = await client.call(apis.deleteTopics, 4, { topicNames: ['orders'], timeoutMs: 60_000 });
  expect(responses).toMatchObject([{ errorCode: 0 }]);
});
