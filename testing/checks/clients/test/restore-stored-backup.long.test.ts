import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Cluster, connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { makeTemporaryFolder, runProgram } from '@streambus-testing/harness';
import { assignmentsLayer, resolveConfig, runBroker, silentLogger } from 'streambus/internal';
import { expect, it } from 'vitest';
import { tar } from '../src/data-folders/samples.ts';
import { withWireConnection } from '../src/wire-connection.ts';

const archive = fileURLToPath(new URL('../data-folders/version-7/with-backup.tar.xz', import.meta.url));
const binary = fileURLToPath(new URL('../../../../apps/broker/bin/streambus.js', import.meta.url));
const tiered = Array.from({ length: 4000 }, (_, index) => `${index + 1}`.padStart(1000, '0'));
const earliestLocal = -4;

async function streambus(...words: readonly string[]): Promise<unknown> {
  const { code, stdout, stderr } = await runProgram(process.execPath, [binary, ...words, '--json']);
  expect(code, `${stdout}${stderr}`).toBe(0);
  return JSON.parse(stdout.toString());
}

async function start(dataDir: string, ...settings: readonly string[]) {
  // The sample is older than the default retention of offsets.
  const common = ['kafka.listen=127.0.0.1:0', 'admin.listen=none', 'offsets.retention.minutes=100000000'];
  const { config } = resolveConfig([assignmentsLayer([...common, `data.dir=${dataDir}`, ...settings])]);
  const broker = await runBroker(config, { logger: silentLogger });
  const cluster = connect(broker.bootstrap);
  return {
    cluster,
    bootstrap: broker.bootstrap,
    clusterId: String(JSON.parse(readFileSync(`${dataDir}/broker.json`, 'utf8')).clusterId),
    localStart: () =>
      withWireConnection(broker.kafkaAddress.port, async (connection) => {
        const wanted = [{ name: 'tiered', partitions: [{ partitionIndex: 0, timestamp: earliestLocal }] }];
        const { topics } = await connection.call(apis.listOffsets, 8, { replicaId: -1, topics: wanted });
        return topics[0]?.partitions[0]?.offset ?? -1;
      }),
    async [Symbol.asyncDispose]() {
      await cluster.close();
      await broker.close();
    },
  };
}

async function valuesOf(cluster: Cluster, topic: string, field: 'key' | 'value' = 'value'): Promise<string[]> {
  const values: string[] = [];
  for await (const record of cluster.read(topic, { until: 'end' })) values.push(String(record[field]));
  return values;
}

it('a backup of metadata level 12, without an identity, restores whole', async () => {
  await using folder = await makeTemporaryFolder();
  await tar('-xJf', archive, '-C', folder.path);
  const [from, dataDir] = [['--from', `file:${folder.path}/three/backup`], `${folder.path}/restored`];
  expect(await streambus('backup', 'verify', ...from)).toMatchObject({ problems: [] });
  expect(await streambus('restore', ...from, '--data-dir', dataDir)).toMatchObject({ problems: [], damaged: [] });
  await using broker = await start(dataDir, 'schema.registry=true');
  const { cluster, bootstrap } = broker;
  expect(await valuesOf(cluster, 'tiered')).toEqual(tiered);
  // Of 200 transfers with two records each, every fifth was aborted.
  expect(await valuesOf(cluster, 'bank')).toHaveLength(320);
  expect(await valuesOf(cluster, 'notes')).toHaveLength(500);
  expect(new Set(await valuesOf(cluster, 'last', 'key')).size).toBe(30);
  for (const group of ['classic-readers', 'new-readers']) {
    expect(await cluster.admin.groupOffsets(group)).toMatchObject([{ topic: 'notes', offset: 300 }]);
  }
  const registry = async (path: string): Promise<unknown> => (await fetch(`http://${bootstrap}${path}`)).json();
  expect(await registry('/subjects/orders-value/versions')).toEqual([1, 2]);
  expect(await registry('/subjects/users-value/versions/latest')).toMatchObject({ id: 3 });
  const delayed = JSON.stringify(
    await streambus('delayed', 'list', 'later', '--limit', '100', '--bootstrap', bootstrap),
  );
  expect(delayed.match(/2040-01-01/g)).toHaveLength(25);
  expect(JSON.stringify(await streambus('schedules', 'list', '--bootstrap', bootstrap))).toContain('yearly');
});

it('restored clusters keep their remote topics in one bucket, beside the cluster that they came from', async () => {
  await using folder = await makeTemporaryFolder();
  await tar('-xJf', archive, '-C', folder.path);
  const location = `file:${folder.path}/three/backup`;
  const settings = [
    `backup.location=${location}`,
    'backup.max.delay.ms=1000',
    'remote.log.storage.system.enable=true',
    'remote.fetch.max.wait.ms=60000',
    'log.retention.check.interval.ms=100',
  ];
  const verify = (clusterId: string) =>
    runProgram(process.execPath, [binary, 'backup', 'verify', '--from', location, '--cluster', clusterId]);
  await streambus('restore', '--from', location, '--data-dir', `${folder.path}/first`);
  await using first = await start(`${folder.path}/first`, ...settings);
  await expect.poll(first.localStart, { timeout: 60_000 }).toBeGreaterThan(0);
  await expect.poll(() => verify(first.clusterId), { timeout: 60_000 }).toMatchObject({ code: 0 });

  await streambus('restore', '--from', location, '--cluster', first.clusterId, '--data-dir', `${folder.path}/second`);
  await using second = await start(`${folder.path}/second`, ...settings);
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
