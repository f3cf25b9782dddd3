import { globSync } from 'node:fs';
import { cp, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { errorCodes, errorTable } from '@streambus/kafka';
import { makeTemporaryDirectory, runProgram, startBrokerProcess } from '@streambus-testing/harness';
import { mayMount, mountSmallDisk, takeAllSpace, testedFileSystem } from '@streambus-testing/harness/small-disk';
import { expect, it, vi } from 'vitest';
import {
  createTopic,
  encodeSequenced,
  initProducerId,
  ProtocolError,
  produce,
  readPartition,
} from '../src/wire-calls.ts';
import { openWireConnection } from '../src/wire-connection.ts';

const diskBytes = 8 * 1024 * 1024;
/** No write to a segment is delayed on btrfs. */
const delayingFileSystem = testedFileSystem === 'btrfs' ? 'tmpfs' : testedFileSystem;
const batchValues = Array.from({ length: 64 }, () => 'z'.repeat(1000));

it.skipIf(!mayMount)(
  `a full disk${mayMount ? '' : ' (skipped: file systems cannot be mounted here)'}: writes are refused with a retriable error, reads go on, health says so, and with space again nothing that was acknowledged is missing`,
  async () => {
    await using directory = await makeTemporaryDirectory();
    await using mounted = await mountSmallDisk(join(directory.path, 'disk'), diskBytes);
    const disk = mounted.path;
    await using stack = new AsyncDisposableStack();
    const ballast = join(disk, 'ballast');
    await writeFile(ballast, Buffer.alloc(diskBytes / 2));

    const dataDir = join(disk, 'data');
    const start = () => startBrokerProcess({ dataDir, settings: ['offsets.topic.num.partitions=1'] });
    let broker = await start();
    stack.defer(() => broker.kill());
    const ready = async (): Promise<number> => (await fetch(`${broker.adminUrl}/health/ready`)).status;
    await createTopic(broker.port, 'full', 1);
    await createTopic(broker.port, 'empty', 1);
    using connection = await openWireConnection(broker.port);
    const producerId = await initProducerId(connection);
    let acknowledged = 0;
    const write = (): Promise<number> =>
      produce(connection, 'full', 0, encodeSequenced(producerId, acknowledged, batchValues));
    const refusal = async (work: Promise<unknown>): Promise<string> => {
      try {
        await work;
        return 'none';
      } catch (thrown) {
        if (thrown instanceof ProtocolError) return thrown.code;
        throw thrown;
      }
    };
    const expectAllReadable = async (): Promise<void> => {
      const { records, highWatermark } = await readPartition(broker.port, 'full', 0);
      expect(highWatermark).toBe(acknowledged);
      expect(records.map(({ offset }) => offset)).toEqual(Array.from({ length: acknowledged }, (_, index) => index));
    };

    let code = 'none';
    for (;;) {
      code = await refusal(write());
      if (code !== 'none') break;
      acknowledged += batchValues.length;
    }
    expect(acknowledged).toBeGreaterThan(0);
    expect(code).toBe('KAFKA_STORAGE_ERROR');
    expect(errorTable.find((error) => error.code === errorCodes.KAFKA_STORAGE_ERROR)?.retriable).toBe(true);
    await takeAllSpace(join(disk, 'rest'));
    for (let count = 0; count < 3; count++) expect(await refusal(write())).toBe('KAFKA_STORAGE_ERROR');
    expect(await refusal(produce(connection, 'empty', 0, encodeSequenced(-1, -1, ['x'.repeat(5000)])))).toBe(
      'KAFKA_STORAGE_ERROR',
    );
    await expectAllReadable();
    expect(await ready()).toBe(503);
    expect((await fetch(`${broker.adminUrl}/health/live`)).status).toBe(200);

    // Some topics fit into pages that are there; what the metadata has no room for is refused.
    const created: string[] = [];
    for (code = 'none'; code === 'none';) {
      const name = `late-${created.length}`;
      code = await refusal(createTopic(broker.port, name, 1, { timeoutMs: 500 }));
      if (code === 'none') created.push(name);
    }
    expect(code).toBe('REQUEST_TIMED_OUT');
    expect(await (await fetch(`${broker.adminUrl}/health/ready`)).text()).toContain('full');

    await rm(ballast);
    // btrfs and XFS free the blocks of a removed file in the background.
    await runProgram('sync', ['-f', disk]);
    // The batch that was refused, with the same sequence: nothing of it had been kept.
    expect(await write()).toBe(acknowledged);
    acknowledged += batchValues.length;
    await produce(connection, 'empty', 0, encodeSequenced(-1, -1, ['there is room']));
    for (const name of created) await produce(connection, name, 0, encodeSequenced(-1, -1, [`in ${name}`]));
    await vi.waitFor(() => createTopic(broker.port, 'afterwards', 1), { timeout: 120_000 });
    expect(await ready()).toBe(200);
    await expectAllReadable();

    await broker.kill();
    broker = await start();
    await expectAllReadable();
    expect((await readPartition(broker.port, 'empty', 0)).records).toMatchObject([
      { offset: 0, value: 'there is room' },
    ]);
  },
);

it.skipIf(!mayMount).each(['runs', 'is killed'])(
  'records that only the journal has reach their segments when another program takes all space and the broker %s',
  async (fate) => {
    await using directory = await makeTemporaryDirectory();
    await using mounted = await mountSmallDisk(join(directory.path, 'disk'), 8 * diskBytes, delayingFileSystem);
    await using stack = new AsyncDisposableStack();
    const dataDir = join(mounted.path, 'data');
    let broker = await startBrokerProcess({ dataDir });
    stack.defer(() => broker.kill());
    await createTopic(broker.port, 'held', 4);
    using connection = await openWireConnection(broker.port);
    const partitions = [0, 1, 2, 3].map((index) => ({ index, records: 0, bytes: 0 }));
    const write = async (partition: (typeof partitions)[number], count: number): Promise<void> => {
      const batch = encodeSequenced(-1, -1, batchValues.slice(0, count));
      await produce(connection, 'held', partition.index, batch);
      partition.records += count;
      partition.bytes += batch.length;
    };
    const missingBytes = async ({ index, bytes }: (typeof partitions)[number]): Promise<number> => {
      const [segment = ''] = globSync(`${dataDir}/topics/held/*/${index}/*.log`);
      return bytes - (await stat(segment)).size;
    };

    // The reserve for such records grows with the broker's data, at the next measurement of the disk.
    for (const partition of partitions) for (let batch = 0; batch < 5; batch++) await write(partition, 64);
    const fillPartitions = async (): Promise<void> => {
      for (const partition of partitions) if ((await missingBytes(partition)) < 32_768) await write(partition, 8);
      expect(Math.min(...(await Promise.all(partitions.map(missingBytes))))).toBeGreaterThanOrEqual(32_768);
    };
    await vi.waitFor(fillPartitions, { timeout: 60_000 });

    if (fate === 'is killed') await broker.kill();
    await takeAllSpace(join(mounted.path, 'rest'));
    if (fate === 'is killed') broker = await startBrokerProcess({ dataDir });
    const allWritten = async (): Promise<void> =>
      expect(await Promise.all(partitions.map(missingBytes))).toEqual([0, 0, 0, 0]);
    await vi.waitFor(allWritten, { timeout: 60_000 });

    await rm(join(mounted.path, 'rest'));
    for (const { index, records } of partitions) {
      expect((await readPartition(broker.port, 'held', index)).records).toHaveLength(records);
      using again = await openWireConnection(broker.port);
      expect(await produce(again, 'held', index, encodeSequenced(-1, -1, ['next']))).toBe(records);
    }
  },
);

it.skipIf(!mayMount)('a topic on another disk of the same size delays no write for the reserve', async () => {
  await using directory = await makeTemporaryDirectory();
  await using first = await mountSmallDisk(join(directory.path, 'first'), 8 * diskBytes, delayingFileSystem);
  await using second = await mountSmallDisk(join(directory.path, 'second'), 8 * diskBytes);
  await using stack = new AsyncDisposableStack();
  const dataDir = join(first.path, 'data');
  let broker = await startBrokerProcess({ dataDir });
  stack.defer(() => broker.kill());
  for (const topic of ['near', 'far']) await createTopic(broker.port, topic, 1);
  await broker.stop();
  await cp(join(dataDir, 'topics/far'), join(second.path, 'far'), { recursive: true });
  await rm(join(dataDir, 'topics/far'), { recursive: true });
  await symlink(join(second.path, 'far'), join(dataDir, 'topics/far'));

  broker = await startBrokerProcess({ dataDir });
  using connection = await openWireConnection(broker.port);
  const sentBytes = { near: 0, far: 0 };
  /** @returns how many bytes the topic's segment lacks afterwards */
  const write = async (topic: 'near' | 'far', count: number): Promise<number> => {
    const batch = encodeSequenced(-1, -1, batchValues.slice(0, count));
    await produce(connection, topic, 0, batch);
    sentBytes[topic] += batch.length;
    const [segment = ''] = globSync(`${topic === 'far' ? second.path : `${dataDir}/topics`}/${topic}/*/0/*.log`);
    return sentBytes[topic] - (await stat(segment)).size;
  };
  // Enough data for a reserve with a share for each of them.
  for (let batch = 0; batch < 20; batch++) await write('near', 64);
  await vi.waitFor(async () => expect(await write('near', 8)).toBeGreaterThan(8000), { timeout: 60_000 });
  for (let batch = 0; batch < 20; batch++) expect(await write('far', 8)).toBe(0);
});
