import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { withWireConnection } from '../src/wire-connection.ts';
import {
  clusterIdOf,
  expectVersion7,
  keepEverything,
  restoreSample,
  tiered,
  unpackWithBackup,
  valuesOf,
} from './support/backup-samples.ts';
import { binary, startStoredBrokers, streambus } from './support/stored-brokers.ts';

const earliestLocal = -4;

async function start(dataDir: string, ...settings: readonly string[]) {
  const started = await startStoredBrokers([dataDir], [...keepEverything, ...settings]);
  const cluster = connect(started.bootstrap);
  return {
    cluster,
    clusterId: clusterIdOf(dataDir),
    localStart: () =>
      withWireConnection(started.ports.get(1) ?? 0, async (connection) => {
        const wanted = [{ name: 'tiered', partitions: [{ partitionIndex: 0, timestamp: earliestLocal }] }];
        const { topics } = await connection.call(apis.listOffsets, 8, { replicaId: -1, topics: wanted });
        return topics[0]?.partitions[0]?.offset ?? -1;
      }),
    async [Symbol.asyncDispose]() {
      await cluster.close();
      await started[Symbol.asyncDispose]();
    },
  };
}

it('a backup of metadata level 12, without an identity, restores whole', async () => {
  await using directory = await makeTemporaryDirectory();
  await using restored = await restoreSample('version-7', directory.path);
  await expectVersion7(restored);
});

it('restored clusters keep their remote topics in one bucket, beside the cluster that they came from', async () => {
  await using directory = await makeTemporaryDirectory();
  const location = await unpackWithBackup('version-7', directory.path);
  const settings = [
    `backup.location=${location}`,
    'backup.max.delay.ms=1000',
    'remote.log.storage.system.enable=true',
    'remote.fetch.max.wait.ms=60000',
    'log.retention.check.interval.ms=100',
  ];
  const verify = (clusterId: string) =>
    runProgram(process.execPath, [binary, 'backup', 'verify', '--from', location, '--cluster', clusterId]);
  await streambus('restore', '--from', location, '--data-dir', `${directory.path}/first`);
  await using first = await start(`${directory.path}/first`, ...settings);
  await expect.poll(first.localStart, { timeout: 60_000 }).toBeGreaterThan(0);
  await expect.poll(() => verify(first.clusterId), { timeout: 60_000 }).toMatchObject({ code: 0 });

  await streambus(
    'restore',
    '--from',
    location,
    '--cluster',
    first.clusterId,
    '--data-dir',
    `${directory.path}/second`,
  );
  await using second = await start(`${directory.path}/second`, ...settings);
  for (const { cluster, clusterId, localStart } of [first, second]) {
    const own = tiered.slice(0, 3000).map((value) => `${clusterId} ${value}`);
    await cluster.sendAll(
      'tiered',
      own.map((value) => ({ value })),
    );
    await expect.poll(localStart, { timeout: 60_000 }).toBeGreaterThan(tiered.length);
    expect(await valuesOf(cluster, 'tiered')).toEqual([...tiered, ...own]);
    await expect.poll(() => verify(clusterId), { timeout: 60_000 }).toMatchObject({ code: 0 });
  }
});
