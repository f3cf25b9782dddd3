import { readFile, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { apis } from '@streambus/kafka';
import { makeTemporaryDirectory, runProgram, startBrokerProcess } from '@streambus-testing/harness';
import {
  canMount,
  type FileSystem,
  mountSmallDisk,
  takeAllInodes,
  takeAllSpace,
} from '@streambus-testing/harness/small-disk';
import { describe, expect, it, onTestFailed, vi } from 'vitest';
import { createTopic, encodeSequenced, ProtocolError, produce, readPartition } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';

const mebibyte = 1024 * 1024;
const waiting = { timeout: 30_000, interval: 200 };
const partitions = Array.from({ length: 12 }, (_, partition) => partition);
const isMountable = { ext4: await canMount('ext4'), xfs: await canMount('xfs'), btrfs: await canMount('btrfs') };

/** Starts a broker with the topic `orders` on an image. */
async function startOn(fileSystem: FileSystem, sizeBytes: number, configs: Readonly<Record<string, string>> = {}) {
  await using cleanup = new AsyncDisposableStack();
  const directory = cleanup.use(await makeTemporaryDirectory());
  const { path } = cleanup.use(await mountSmallDisk(join(directory.path, 'disk'), sizeBytes, fileSystem));
  const dataDir = join(path, 'data');
  if (fileSystem === 'btrfs') await btrfs('subvolume', 'create', dataDir);
  let broker = await startBrokerProcess({ dataDir });
  cleanup.defer(() => broker.kill());
  onTestFailed(() => void process.stderr.write(broker.stderr().slice(-30_000)));
  await createTopic(broker.port, 'orders', partitions.length, { configs });
  const acknowledged = partitions.map((): number[] => []);
  let sent = 0;
  const writeTo = async (partition: number, bytes: number): Promise<boolean> => {
    const number = sent++;
    const batch = encodeSequenced(-1, -1, [`${number}`.padEnd(bytes)]);
    try {
      await withWireConnection(broker.port, (connection) => produce(connection, 'orders', partition, batch));
    } catch (thrown) {
      if (thrown instanceof ProtocolError && thrown.code === 'KAFKA_STORAGE_ERROR') return false;
      throw thrown;
    }
    acknowledged[partition]?.push(number);
    return true;
  };
  /** Writes a record to each partition. @returns how many were refused */
  const write = async (bytes: number): Promise<number> =>
    (await Promise.all(partitions.map((partition) => writeTo(partition, bytes)))).filter((isDone) => !isDone).length;
  const owned = cleanup.move();
  return {
    path,
    dataDir,
    write,
    broker: () => broker,
    async start(): Promise<void> {
      broker = await startBrokerProcess({ dataDir });
    },
    untilAccepted: () => vi.waitFor(async () => expect(await write(100_000)).toBe(0), waiting),
    async expectOnlyAcknowledged(): Promise<void> {
      for (const partition of partitions) {
        const { records } = await readPartition(broker.port, 'orders', partition);
        expect(records.map(({ value }) => Number(value))).toEqual(acknowledged[partition]);
      }
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

async function btrfs(...parameters: string[]): Promise<void> {
  expect(await runProgram('btrfs', parameters)).toMatchObject({ code: 0 });
}

async function deleteTopic(port: number, name: string): Promise<void> {
  const request = { topicNames: [name], timeoutMs: waiting.timeout };
  const { responses } = await withWireConnection(port, (connection) => connection.call(apis.deleteTopics, 4, request));
  expect(responses).toMatchObject([{ errorCode: 0 }]);
}

describe.each(['ext4', 'xfs', 'btrfs'] as const)('with root, loop devices and mkfs.%s', (fileSystem) => {
  it.skipIf(!isMountable[fileSystem]).each(['stop', 'kill'] as const)(
    'after a %s, a broker starts on a full disk, and deleting a topic frees it',
    async (end) => {
      await using disk = await startOn(fileSystem, 48 * mebibyte);
      for (let round = 0; round < 20; round++) expect(await disk.write(100_000)).toBe(0);
      await disk.broker()[end]();
      await takeAllSpace(join(disk.path, 'other'));
      await disk.start();
      // Recovery writes the end of each log again, for which btrfs needs space (docs/reference/known-limitations.md).
      if (fileSystem === 'btrfs' && end === 'kill') {
        await rm(join(disk.path, 'other'));
        await disk.untilAccepted();
      }
      await disk.expectOnlyAcknowledged();
      await deleteTopic(disk.broker().port, 'orders');
      await vi.waitFor(() => createTopic(disk.broker().port, 'orders', partitions.length), waiting);
      await disk.untilAccepted();
    },
  );
});

// btrfs has no limit of inodes.
describe.each(['ext4', 'xfs'] as const)('with root, loop devices and mkfs.%s, without free inodes', (fileSystem) => {
  it.skipIf(!isMountable[fileSystem])('new segments are refused until there are inodes again', async () => {
    await using disk = await startOn(fileSystem, 64 * mebibyte, { 'segment.bytes': `${mebibyte}` });
    const other = join(disk.path, 'other');
    await disk.untilAccepted();
    await takeAllInodes(other);
    await vi.waitFor(async () => expect(await disk.write(300_000)).toBe(partitions.length), waiting);
    await disk.expectOnlyAcknowledged();
    await rm(other, { recursive: true });
    await disk.untilAccepted();

    await disk.broker().kill();
    await takeAllInodes(other);
    await disk.start();
    await disk.expectOnlyAcknowledged();

    // That start has used the spare inodes.
    await disk.broker().kill();
    await takeAllInodes(other);
    await expect(disk.start()).rejects.toThrow('the disk is full');
    await rm(other, { recursive: true });
    await disk.start();
    await disk.untilAccepted();
    await disk.expectOnlyAcknowledged();
  });
});

it.skipIf(!isMountable.xfs)(
  'with root, loop devices and mkfs.xfs, a reflink copy leaves the reserve usable',
  async () => {
    await using disk = await startOn('xfs', 64 * mebibyte);
    for (let round = 0; round < 20; round++) expect(await disk.write(100_000)).toBe(0);
    await disk.broker().stop();
    const copy = join(disk.path, 'copy');
    expect(await runProgram('cp', ['-a', '--reflink=always', disk.dataDir, copy])).toMatchObject({ code: 0 });
    await disk.start();
    // The beginning of the reserve is rewritten last.
    const headOf = async (directory: string) => (await readFile(join(directory, 'reserve'))).subarray(0, 16);
    await vi.waitFor(async () => expect(await headOf(disk.dataDir)).not.toEqual(await headOf(copy)), waiting);
    await disk.broker().kill();
    await takeAllSpace(join(disk.path, 'other'));
    await disk.start();
    await disk.expectOnlyAcknowledged();
    await deleteTopic(disk.broker().port, 'orders');
  },
);

it.skipIf(!isMountable.xfs)('with root, loop devices and mkfs.xfs, preallocated space counts as free', async () => {
  const [sizeBytes, recordBytes] = [200 * mebibyte, 250_000];
  await using disk = await startOn('xfs', sizeBytes);
  let [writtenBytes, maxPreallocatedBytes] = [0, 0];
  while ((await disk.write(recordBytes)) === 0) {
    writtenBytes += partitions.length * recordBytes;
    const { results } = await withWireConnection(disk.broker().port, (connection) =>
      connection.call(apis.describeLogDirs, 4, { topics: [] }),
    );
    const freeBytes = results[0]?.usableBytes ?? 0;
    expect(freeBytes + writtenBytes).toBeLessThan(sizeBytes);
    // The journal and the reserve take the rest.
    expect(freeBytes + writtenBytes).toBeGreaterThan(0.8 * sizeBytes);
    const { bavail, bsize } = await statfs(disk.path);
    maxPreallocatedBytes = Math.max(maxPreallocatedBytes, freeBytes - bavail * bsize);
  }
  expect(maxPreallocatedBytes).toBeGreaterThan(0.2 * sizeBytes);
  expect(writtenBytes).toBeGreaterThan(0.75 * sizeBytes);
  expect(disk.broker().stderr()).not.toMatch(/ENOSPC|using the reserve/);
});

it.skipIf(!isMountable.btrfs).each([10_000, 100_000, 500_000])(
  'with root, loop devices and mkfs.btrfs, records of %i bytes are accepted whenever a quota is raised',
  async (bytes) => {
    await using disk = await startOn('btrfs', 90 * mebibyte);
    await btrfs('quota', 'enable', disk.path);
    await btrfs('quota', 'rescan', '-w', disk.path);
    for (const limit of ['8M', '16M', '24M', '32M']) {
      await btrfs('qgroup', 'limit', limit, disk.dataDir);
      for (let refused = 0; refused < 3 * partitions.length;) refused += await disk.write(bytes);
      await btrfs('qgroup', 'limit', 'none', disk.dataDir);
      await disk.untilAccepted();
    }
    expect(disk.broker().stderr()).toContain('EDQUOT');
    await disk.broker().kill();
    await disk.start();
    await disk.expectOnlyAcknowledged();
  },
);
