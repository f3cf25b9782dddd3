import { DiskError, type DiskErrorCode } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import { expect, it, vi } from 'vitest';
import { checkDisk } from './check-disk.ts';
import { checkLimits } from './check-limits.ts';
import { checkNames } from './check-names.ts';
import type { Finding } from './finding.ts';
import type { MachineFacts } from './machine-facts.ts';

const facts: MachineFacts = {
  maxOpenFiles: 65_536,
  maxAddressSpaceKiB: Number.POSITIVE_INFINITY,
  fileSystem: 'xfs',
  freeFiles: 1_000_000,
  totalFiles: 1_000_000,
};

function summary(findings: readonly Finding[]): readonly string[] {
  return findings.map(({ check, status }) => `${check}: ${status}`);
}

it.each([
  ['xfs', 'ok'],
  ['tmpfs', 'problem'],
  ['overlayfs', 'warning'],
  ['nfs', 'warning'],
])('checks the file system %s', async (fileSystem, status) => {
  const disk = createMemoryDisk();
  await disk.makeDirectory('/data');
  const config = { dataDir: '/data/streambus', diskFreeWarningPercent: 10 };
  const findings = await checkDisk(config, { ...facts, fileSystem }, { disk, clock: nodeClock });
  expect(findings.find(({ check }) => check === 'file system')?.status).toBe(status);
  expect(await disk.list('/data')).toEqual([]);
});

it.each([0, 25e9])('warns of blocks that are reserved for root: %d bytes', async (reservedBytes) => {
  const ports = { disk: createMemoryDisk({ directories: ['/data'] }), clock: nodeClock };
  const findings = await checkDisk(
    { dataDir: '/data', diskFreeWarningPercent: 10 },
    { ...facts, reservedBytes },
    ports,
  );
  expect(findings.some(({ advice }) => advice?.includes('tune2fs -m 0'))).toBe(reservedBytes > 0);
});

it('says what is wrong with a directory', async () => {
  const disk = createMemoryDisk();
  await disk.makeDirectory('/data');
  const found = async (code: DiskErrorCode): Promise<string> => {
    vi.spyOn(disk, 'open').mockRejectedValue(new DiskError(code, 'open /data/x: failed'));
    const config = { dataDir: '/data', diskFreeWarningPercent: 10 };
    return (await checkDisk(config, facts, { disk, clock: nodeClock })).map(({ message }) => message).join();
  };
  expect(await found('DISK_DENIED')).toBe('/data, and this user cannot write there');
  expect(await found('DISK_FULL')).toBe('the disk of /data is full');
  expect(await found('DISK_IO')).toBe('/data, but a test failed: open /data/x: failed');
});

it("counts what is preallocated for a broker's files as free, and searches no other directory", async () => {
  const memory = createMemoryDisk({ directories: ['/data'], capacityBytes: 90_000_000 });
  const disk = Object.assign(memory, { trackPreallocation: async () => memory.setCapacity(900_000_000) });
  const check = async (dataDir: string) =>
    summary(await checkDisk({ dataDir, diskFreeWarningPercent: 10 }, facts, { disk, clock: nodeClock }));
  expect(await check('/new')).toContain('disk space: problem');
  expect(await check('/data')).toContain('disk space: ok');
});

it('warns of a link in place of the journal', async () => {
  const disk = createMemoryDisk({ directories: ['/data/journal'] });
  const config = { dataDir: '/data', diskFreeWarningPercent: 10 };
  const check = async () => summary(await checkDisk(config, facts, { disk, clock: nodeClock }));
  expect(await check()).not.toContain('data folder: warning');
  vi.spyOn(disk, 'list').mockResolvedValue([{ name: 'journal', kind: 'other' }]);
  expect(await check()).toContain('data folder: warning');
});

it('compares limits with what the settings allow', () => {
  const config = makeBrokerConfig({ maxConnections: 10_000 });
  expect(summary(checkLimits(config, facts, 8e9))).toEqual(['open files: ok', 'memory: ok']);
  const small = { ...facts, maxOpenFiles: 4096, maxAddressSpaceKiB: 4_000_000 };
  const findings = checkLimits(config, small, 0.5e9);
  expect(summary(findings)).toEqual(['open files: warning', 'memory: warning', 'memory: warning']);
  expect(findings[0]?.message).toBe('up to 4096, and max.connections with the files of partitions can take 12200');
});

it('resolves the names that clients and other brokers are given', async () => {
  const peer = (id: number, host: string) => ({ id, address: { host, port: 9093 } });
  const config = makeBrokerConfig({
    nodeId: 1,
    listenInsecure: true,
    kafkaAdvertise: { host: 'localhost', port: 9092 },
    peers: [peer(1, 'one.example'), peer(2, 'two.example')],
  });
  const resolve = async (host: string): Promise<readonly string[]> => {
    if (host === 'two.example') throw new Error('getaddrinfo ENOTFOUND two.example');
    return ['10.0.0.1'];
  };
  const findings = await checkNames(config, nodeClock, resolve);
  expect(findings.filter(({ status }) => status !== 'ok').map(({ message }) => message)).toEqual([
    'two.example of peers does not resolve, so the brokers cannot find each other',
    'kafka.advertise is localhost, which other machines cannot reach',
  ]);
});
