import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Cluster, connect } from '@streambus/client';
import { freePort, makeTemporaryFolder, runProgram } from '@streambus-testing/harness';
import { assignmentsLayer, type RunningBroker, resolveConfig, runBroker, silentLogger } from 'streambus/internal';
import { expect, it, vi } from 'vitest';
import { readContents } from '../src/data-folders/contents.ts';
import { tar } from '../src/data-folders/samples.ts';

const archive = fileURLToPath(new URL('../data-folders/version-7/with-backup.tar.xz', import.meta.url));
const binary = fileURLToPath(new URL('../../../../apps/broker/bin/streambus.js', import.meta.url));
const ids = [1, 2, 3];
const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

async function startBrokers(folder: string): Promise<readonly RunningBroker[]> {
  const peers: string[] = [];
  for (const id of ids) peers.push(`${id}@127.0.0.1:${await freePort()}`);
  const common = [
    `peers=${peers}`,
    `cluster.id=${JSON.parse(readFileSync(`${folder}/1/broker.json`, 'utf8')).clusterId}`,
    'kafka.listen=127.0.0.1:0',
    'admin.listen=none',
    `backup.location=file:${folder}/backup`,
    'remote.log.storage.system.enable=true',
    'remote.fetch.max.wait.ms=60000',
    // The sample is older than the default retention.
    'offsets.retention.minutes=100000000',
    'log.retention.ms=-1',
  ];
  const start = (id: number): Promise<RunningBroker> => {
    const { config } = resolveConfig([assignmentsLayer([...common, `node.id=${id}`, `data.dir=${folder}/${id}`])]);
    return runBroker(config, { logger: silentLogger });
  };
  return Promise.all(ids.map(start));
}

async function valuesOf(cluster: Cluster, topic: string): Promise<string[]> {
  const values: string[] = [];
  for await (const { value } of cluster.read(topic, { until: 'end' })) values.push(String(value));
  return values;
}

it('three killed brokers with journals, remote storage, schemas and delayed records open whole', async () => {
  await using folder = await makeTemporaryFolder();
  await tar('-xJf', archive, '-C', folder.path);
  const brokers = await startBrokers(`${folder.path}/three`);
  await using stack = new AsyncDisposableStack();
  stack.defer(() => Promise.all(brokers.map((broker) => broker.close())).then(() => {}));
  const ports = new Map(brokers.map(({ kafkaAddress }, index) => [index + 1, kafkaAddress.port]));
  const address = `127.0.0.1:${ports.get(1)}`;
  const cluster = connect(address);
  stack.defer(() => cluster.close());
  const streambus = async (...words: string[]): Promise<unknown> =>
    JSON.parse(
      (await runProgram(process.execPath, [binary, ...words, '--json', '--bootstrap', address])).stdout.toString(),
    );
  const registry = async (path: string): Promise<unknown> => (await fetch(`http://${address}${path}`)).json();

  // Partitions have no leader at first.
  const { topics, groups } = await vi.waitFor(() => readContents(ports), { timeout: 120_000, interval: 200 });
  const ends = (topic: string) =>
    topics[topic]?.partitions.map(({ startOffset, endOffset }) => [startOffset, endOffset]);
  expect([ends('notes'), ends('tiered')]).toEqual([[[0, 500]], [[0, 4000]]]);
  expect(groups).toEqual({ 'classic-readers': { 'notes-0': '300 ()' }, 'new-readers': { 'notes-0': '300 ()' } });
  expect(await valuesOf(cluster, 'notes')).toHaveLength(500);
  expect(await valuesOf(cluster, 'last')).toEqual(expect.arrayContaining(range(30).map((key) => `4 of ${key}`)));
  // Offsets below 3007 are only in the backup.
  expect(await valuesOf(cluster, 'tiered')).toEqual(range(4000).map((index) => `${index + 1}`.padStart(1000, '0')));

  // Of 200 transfers with two records each, every fifth was aborted. One more transaction is open.
  const committed = await valuesOf(cluster, 'bank');
  expect(committed).toHaveLength(320);
  expect(committed.reduce((sum, value) => sum + Number(value.split(':')[1]), 0)).toBe(0);

  expect(await registry('/subjects/orders-value/versions')).toEqual([1, 2]);
  expect(await registry('/subjects/users-value/versions/1')).toMatchObject({ id: 3, schemaType: 'PROTOBUF' });
  expect(await streambus('delayed', 'list', 'later', '--limit', '100')).toMatchObject(
    range(25).map(() => ({ due: '2040-01-01T00:00:00.000Z' })),
  );
  expect(await streambus('schedules', 'list')).toMatchObject([{ name: 'yearly', topic: 'later', value: 'leap' }]);
}, 300_000);
