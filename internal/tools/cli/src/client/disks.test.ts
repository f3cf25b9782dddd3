import { expect, it } from 'vitest';
import { CliError } from '../base/errors.ts';
import { requireHealthy } from '../commands/cluster/check-health.ts';
import { findTightBudgets } from './budgets.ts';
import { type DiskDescription, formatDiskProblems, readDisks, requireDiskSpace } from './disks.ts';

const brokers = [{ id: 1, status: 'active' }] as const;

async function check(call: () => Promise<object>): Promise<void> {
  const { disks, unknown: unknownDisks } = await readDisks({ call } as never, brokers);
  const { budgets, unknown: unknownBudgets } = await findTightBudgets({ call } as never, brokers);
  const cluster = {
    brokers,
    brokerProblems: [],
    offline: 0,
    underReplicated: 0,
    lostReplicas: [],
    listenerProblem: null,
  };
  requireHealthy({ ...cluster, disks, budgets, unknownDisks, unknownBudgets } as never);
}

it('--check fails when disks or budgets are unknown', async () => {
  await expect(check(() => Promise.reject(new CliError('CLI_FAILED', 'no response')))).rejects.toThrow(
    'broker 1 has not reported its disk; broker 1 has not reported its budgets',
  );
  await expect(check(async () => ({ isMeasured: true, disks: [], budgets: [] }))).rejects.toThrow(/its disk$/);
});

it('--check passes for a broker without a disk', async () => {
  await expect(check(async () => ({ isMeasured: false, disks: [], budgets: [] }))).resolves.toBeUndefined();
});

const fullDisk = (freeBytes: number, topicBytes: number): DiskDescription => ({
  broker: 1,
  path: '/data',
  totalBytes: 400_000_000,
  freeBytes,
  floorBytes: 20_000_000,
  isFull: true,
  fullInMs: 0,
  largestTopics: [{ name: 'orders', sizeBytes: topicBytes }],
  problem: 'full',
});

it('says how little of a partition must be kept on a disk that records have filled', () => {
  expect(() => requireDiskSpace([fullDisk(16_000_000, 380_000_000)])).toThrow('keep less than 8 MB of one partition');
});

it.each([
  ['other files have filled the disk', fullDisk(0, 40_000_000)],
  ['writes fail far above the floor', fullDisk(100_000_000, 290_000_000)],
])('does not say so if %s', (_, disk) => {
  expect(() => requireDiskSpace([disk])).toThrow('or delete records; see');
});

it.each([
  [361e6, /broker 1 keeps 361 MB .* in \/data\/orphans.*SB_DISK_ORPHANS/],
  [0, /^$/],
])('reports %d bytes of orphans on a healthy disk, which passes --check', async (orphanBytes, text) => {
  const call = async () => ({ disks: [{ brokerId: 1, path: '/data', fullInMs: -1, orphanBytes }], budgets: [] });
  expect(formatDiskProblems((await readDisks({ call } as never, brokers)).disks)).toMatch(text);
  await check(call);
});
