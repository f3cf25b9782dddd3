import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createSeededRandom, type MemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { foundCluster } from './found-cluster.ts';
import { openDurableStorage } from './open-durable-storage.ts';

const options = { directory: '/srv/data/raft', clusterId: 'c', nodeId: 1 };
const identityPath = `${options.directory}/identity`;

const portsOf = (disk: MemoryDisk) => ({
  disk,
  clock: createManualClock(),
  random: createSeededRandom(1),
  logger: silentLogger,
});

async function bootstrap(disk: MemoryDisk): Promise<void> {
  const ports = { ...portsOf(disk), observer: { onFull: () => {}, onFailed: () => {} } };
  const opening = openDurableStorage({ ...options, whenEmpty: 'bootstrap', members: [1] }, ports);
  const { storage } = await ports.clock.until(opening);
  await ports.clock.until(storage.close());
}

async function found(disk: MemoryDisk): Promise<void> {
  const ports = portsOf(disk);
  await ports.clock.until(foundCluster({ ...options, state: new Uint8Array(1) }, ports));
}

describe.each([
  ['a new node', bootstrap],
  ['a founded cluster', found],
])('%s', (_name, create) => {
  it.each(['/srv', '/srv/data', options.directory])('survives a power failure if %s was not synced', async (path) => {
    const disk = createMemoryDisk();
    await disk.makeDirectory(path);
    await create(disk);
    disk.crash('unsynced');
    expect(await disk.stat(identityPath)).toBeDefined();
  });

  it.each(['DISK_DENIED', 'DISK_IO'] as const)('tolerates %s from a directory above it', async (code) => {
    const disk = createMemoryDisk({ directories: [options.directory] });
    const syncDirectory = disk.syncDirectory.bind(disk);
    disk.syncDirectory = (path) => {
      if (path === '/srv') disk.failNext({ operation: 'syncDirectory', code });
      return syncDirectory(path);
    };
    await create(disk);
    expect(await disk.stat(identityPath)).toBeDefined();
  });
});
