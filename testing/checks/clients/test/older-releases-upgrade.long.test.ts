import { mkdir } from 'node:fs/promises';
import {
  type BrokerProcesses,
  buildRelease,
  ignoreKafkajsTimerWarning,
  makeTemporaryDirectory,
  ownBinary,
  releases,
  runProgram,
  skipMissing,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { beforeAll, expect, it } from 'vitest';
import { leaderOf, readPartition } from '../src/wire-calls.ts';
import { expectRollingUpgrade } from './support/rolling-upgrade.ts';
import { UpgradeLoad } from './support/upgrade-load.ts';

const waitOptions = { timeout: 120_000, interval: 500 };

beforeAll(ignoreKafkajsTimerWarning);

it.for(releases.slice(0, -1))(
  'brokers are upgraded from %s and downgraded one at a time',
  { timeout: 900_000 },
  expectRollingUpgrade,
);

it('an upgrade that holds the metadata level is rolled back under load and after a crash, and then finalized', {
  timeout: 900_000,
}, async (context) => {
  // It has remote storage, and a lower metadata level than this version.
  const previous = await buildRelease('caf1b635').catch((thrown: unknown) => skipMissing(context, thrown));
  await using directory = await makeTemporaryDirectory();
  const location = `file:${directory.path}/bucket`;
  const remote = 'remote.log.storage.system.enable=true';
  await mkdir(`${directory.path}/bucket`);
  const upgraded = new Set<number>();
  await using cluster = await startBrokerProcesses({
    dataDir: directory.path,
    settings: [
      remote,
      `backup.location=${location}`,
      'backup.max.delay.ms=1000',
      'log.retention.check.interval.ms=500',
    ],
    binary: (id) => (upgraded.has(id) ? undefined : previous),
    ownSettings: (id) => (upgraded.has(id) ? ['upgrade.auto.finalize=false'] : []),
  });
  await using load = new UpgradeLoad(cluster.bootstrap);
  // Broker 3 is upgraded last, so the command has to find another broker that knows the request.
  const upgrade = (action: string) =>
    run(ownBinary, 'cluster', 'upgrade', action, '--json', '--bootstrap', cluster.of(3).bootstrap);
  const status = async (): Promise<unknown> => JSON.parse(`${(await upgrade('status')).stdout}`);
  const change = async (id: number, to: 'new' | 'previous', how: 'stop' | 'kill' = 'stop'): Promise<void> => {
    await cluster.of(id)[how]();
    upgraded[to === 'new' ? 'add' : 'delete'](id);
    await cluster.start(id);
    await expect
      .poll(async () => (await fetch(`${cluster.of(id).adminUrl}/health/cluster`)).status, waitOptions)
      .toBe(200);
    await load.progress();
  };
  await load.createTopics();
  load.start();
  await load.progress();

  await change(1, 'new');
  expect(await status()).toMatchObject({ state: 'waiting', isHeld: true });
  expect(await upgrade('finalize')).toMatchObject({ code: 1, stderr: expect.stringContaining('broker 2 supports') });
  for (const id of [2, 3]) await change(id, 'new');
  expect(await status()).toMatchObject({ state: 'ready', isHeld: true });
  await expect.poll(() => localBytes(cluster), waitOptions).toBeLessThan(100_000);

  // The previous version recovers what the crash of this one has left.
  await change(2, 'previous', 'kill');
  for (const id of [3, 1]) await change(id, 'previous');
  await load.verify();
  await expectBackup(previous, cluster, location);

  load.start();
  for (const id of cluster.ids) await change(id, 'new');
  expect(JSON.parse(`${(await upgrade('finalize')).stdout}`)).toMatchObject({ state: 'finalized' });
  await load.progress();
  await load.verify();
  await expectBackup(ownBinary, cluster, location);
  await expect(change(1, 'previous')).rejects.toThrow(/level/);
});

function run(binary: string, ...args: readonly string[]): ReturnType<typeof runProgram> {
  return runProgram(process.execPath, [binary, ...args]);
}

/** The size on disk of a partition with remote storage; NaN until it has more than 150 kB of records. */
async function localBytes(cluster: BrokerProcesses): Promise<number> {
  const { port } = cluster.of(await leaderOf(cluster.of(1).port, 'remote', 0));
  const { records } = await readPartition(port, 'remote', 0);
  if (records.length < 150) return Number.NaN;
  const metrics = await (await fetch(`${cluster.of(1).adminUrl}/metrics`)).text();
  return Number(/^streambus_partition_size_bytes\{topic="remote",partition="0"\} (\S+)$/m.exec(metrics)?.[1]);
}

/** Waits until the brokers report a working backup, and a version finds its objects intact. */
async function expectBackup(binary: string, cluster: BrokerProcesses, location: string): Promise<void> {
  for (const args of [
    ['status', '--bootstrap', cluster.bootstrap],
    ['verify', '--from', location],
  ]) {
    const outcome = async (): Promise<string> => {
      const { code, stdout, stderr } = await run(binary, 'backup', ...args);
      return code === 0 ? 'succeeded' : `${stdout}${stderr}`;
    };
    await expect.poll(outcome, waitOptions).toBe('succeeded');
  }
}
