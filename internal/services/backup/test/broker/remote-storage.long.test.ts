import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describeBackup } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { s3Failure, startFakeS3 } from '@streambus/object-store/testing';
import { createRecordingLogger } from '@streambus/runtime/testing';
import {
  connectClient,
  createTopic,
  errorName,
  fetchFrom,
  makeDirectory,
  type ProtocolClient,
  produce,
  produceValues,
  recordsIn,
  runCommand,
  startCommand,
  startWithClient,
} from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it, onTestFinished, vi } from 'vitest';

const remote = {
  'remote.storage.enable': 'true',
  'segment.bytes': '2000',
  'retention.ms': '-1',
  'local.retention.bytes': '4000',
};

function startWithRemoteStorage(directory: string, changes: Parameters<typeof startBroker>[0] = {}) {
  const config = {
    backupLocation: `file:${join(directory, 'bucket')}`,
    backupMaxDelayMs: 1000,
    offsetsTopicNumPartitions: 1,
    remoteLogStorageSystemEnable: true,
    logRetentionCheckIntervalMs: 100,
    ...changes.config,
  };
  return startWithClient({ storage: { dir: join(directory, 'data') }, ...changes, config });
}

const offsetTypes = { earliest: -2, maxTimestamp: -3, earliestLocal: -4, latestTiered: -5, pendingUpload: -6 } as const;

async function offsetOf(client: ProtocolClient, topic: string, what: keyof typeof offsetTypes | number) {
  const timestamp = typeof what === 'number' ? what : offsetTypes[what];
  const partitions = [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp }];
  const { topics } = await client.call(apis.listOffsets, 11, { replicaId: -1, topics: [{ name: topic, partitions }] });
  return topics[0]?.partitions[0]?.offset ?? -1;
}

const named = (prefix: string, count: number) => Array.from({ length: count }, (_, index) => `${prefix} ${index}`);

/** Writes so much that most of it leaves the disk. */
async function fill(client: ProtocolClient, topic: string, prefix: string) {
  const values = named(prefix, 200).map((value) => value.padEnd(100, '.'));
  for (let at = 0; at < values.length; at += 5) await produceValues(client, topic, values.slice(at, at + 5));
  await expect
    .poll(() => offsetOf(client, topic, 'earliestLocal'))
    .toBeGreaterThan((await offsetOf(client, topic, 'earliest')) + 100);
  return values;
}

async function readFrom(client: ProtocolClient, topic: string, fromOffset: number) {
  const values: (string | null)[] = [];
  const { offset: end = 0 } = { offset: await offsetOf(client, topic, -1) };
  for (let offset = fromOffset; offset < end;) {
    const { errorCode, records } = await fetchFrom(client, { topic, offset, partitionMaxBytes: 1500, maxWaitMs: 500 });
    expect(errorName(errorCode)).toBe('NONE');
    const found = recordsIn(records).filter((record) => record.offset >= offset);
    values.push(...found.map(({ value }) => value));
    offset = (found.at(-1)?.offset ?? offset - 1) + 1;
  }
  return values;
}

it('a topic keeps its old records in the bucket: they are read, found, deleted, and gone with the topic', async () => {
  using directory = makeDirectory();
  mkdirSync(join(directory.path, 'bucket'));
  const first = await startWithRemoteStorage(directory.path);
  await createTopic(first.client, 'orders', 1, remote);
  const values = await fill(first.client, 'orders', 'order');
  expect(await offsetOf(first.client, 'orders', 'earliest')).toBe(0);
  expect(await offsetOf(first.client, 'orders', 'latestTiered')).toBeGreaterThan(100);
  expect(await offsetOf(first.client, 'orders', 0)).toBe(0);
  expect(await readFrom(first.client, 'orders', 0)).toEqual(values);
  await first.close();

  const { client, close } = await startWithRemoteStorage(directory.path);
  expect(await readFrom(client, 'orders', 0)).toEqual(values);
  // An operator frees disk space.
  rmSync(join(directory.path, 'data', 'remote-cache'), { recursive: true });
  expect(await readFrom(client, 'orders', 0)).toEqual(values);
  const partitions = [{ partitionIndex: 0, offset: 42 }];
  const deleted = await client.call(apis.deleteRecords, 2, {
    topics: [{ name: 'orders', partitions }],
    timeoutMs: 10_000,
  });
  expect(deleted.topics).toMatchObject([{ partitions: [{ errorCode: 0, lowWatermark: 42 }] }]);
  expect(await offsetOf(client, 'orders', 'earliest')).toBe(42);
  expect(errorName((await fetchFrom(client, { topic: 'orders', offset: 41 })).errorCode)).toBe('OFFSET_OUT_OF_RANGE');
  expect(await readFrom(client, 'orders', 42)).toEqual(values.slice(42));

  await client.call(apis.deleteTopics, 6, { topics: [{ name: 'orders' }], timeoutMs: 30_000 });
  await createTopic(client, 'orders', 1, remote);
  expect(await offsetOf(client, 'orders', 'earliest')).toBe(0);
  const others = await fill(client, 'orders', 'other');
  expect(await readFrom(client, 'orders', 0)).toEqual(others);
  await close();

  const from = ['--from', `file:${join(directory.path, 'bucket')}`];
  const dir = join(directory.path, 'restored');
  expect(await runCommand(['restore', ...from, '--data-dir', dir])).toMatchObject({ code: 0 });
  const restored = await startBroker({ storage: { dir }, config: { offsetsTopicNumPartitions: 1 } });
  const reader = await connectClient(restored.bootstrap);
  expect(await readFrom(reader, 'orders', 0)).toEqual(others);
  const copy = await runCommand([
    'restore',
    ...from,
    '--bootstrap',
    restored.bootstrap,
    '--topic',
    'orders',
    '--as',
    'copy',
  ]);
  expect(copy).toMatchObject({ code: 0 });
  expect(await readFrom(reader, 'copy', 0)).toEqual(others);
  await reader[Symbol.asyncDispose]();
  await restored.close();
});

it('old records move to another location, and a broker without them says so', async () => {
  using directory = makeDirectory();
  const [bucket, other, empty] = ['bucket', 'other', 'empty'].map((name) => join(directory.path, name)) as [
    string,
    string,
    string,
  ];
  for (const path of [bucket, other, empty]) mkdirSync(path);
  const backup = ({ bootstrap }: { bootstrap: string }, command: string) =>
    runCommand(['backup', command, '--bootstrap', bootstrap]);
  const first = await startWithRemoteStorage(directory.path);
  await createTopic(first.client, 'orders', 1, remote);
  await produce(first.client, { topic: 'orders' }, [{ value: 'latest', timestamp: Date.now() + 1_800_000 }]);
  const values = ['latest', ...(await fill(first.client, 'orders', 'order'))];
  expect(await offsetOf(first.client, 'orders', 'maxTimestamp')).toBe(0);
  const moved = await runCommand(['backup', 'move', '--from', `file:${bucket}`, '--to', `file:${other}`]);
  expect(moved).toMatchObject({ code: 0, stdout: expect.stringContaining('is read-only now') });
  expect(moved.stdout).toMatch(/you can delete [\w-]+\/ in the old location/);
  await first.close();
  renameSync(bucket, `${bucket}.gone`);

  const logger = createRecordingLogger();
  const off = await startBroker({ storage: { dir: join(directory.path, 'data') }, logger });
  const warnings = () => logger.lines.filter(({ level }) => level === 'warn').map(({ message }) => message);
  await expect.poll(warnings).toContainEqual(expect.stringContaining('consumers cannot read old records'));
  await off.close();

  const wrong = await startWithRemoteStorage(directory.path, { config: { backupLocation: `file:${empty}` } });
  expect(await backup(wrong, 'reset')).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(
      /^the backup is incomplete.*lacks records that are only in the remote storage: offsets 0 to \d+ of orders-0/s,
    ),
    stderr: expect.stringContaining('the backup fails on broker 1'),
  });
  await wrong.close();

  const last = await startWithRemoteStorage(directory.path, { config: { backupLocation: `file:${other}` } });
  expect(await backup(last, 'status')).toMatchObject({ code: 0, stdout: expect.stringContaining('works') });
  expect(await readFrom(last.client, 'orders', 0)).toEqual(values);
  await last.close();
});

it('clients neither see nor replace the identity of the backup location', async () => {
  using directory = makeDirectory();
  mkdirSync(join(directory.path, 'bucket'));
  const logger = createRecordingLogger();
  const { client, close } = await startWithRemoteStorage(directory.path, { logger });
  const claims = () => logger.lines.filter(({ message }) => message.startsWith('claimed the backup location'));
  await expect.poll(claims).toHaveLength(1);
  const cluster = { resourceType: 4, resourceName: '' };
  const replace = async (name: string, value: string) => {
    const { responses } = await client.call(apis.alterConfigs, 2, {
      resources: [{ ...cluster, configs: [{ name, value }] }],
      validateOnly: false,
    });
    return errorName(responses[0]?.errorCode ?? -1);
  };
  expect([await replace('log.retention.ms', '-1'), await replace('streambus.backup.identity', 'x')]).toEqual([
    'NONE',
    'INVALID_REQUEST',
  ]);
  const { results } = await client.call(apis.describeConfigs, 4, {
    resources: [{ ...cluster, configurationKeys: null }],
  });
  expect(results[0]?.configs.map(({ name }) => name)).not.toContain('streambus.backup.identity');
  // The last pass would claim the location again if the identity were gone.
  await close();
  expect(claims()).toHaveLength(1);
});

it('the settings for remote storage are checked together, as in Kafka', async () => {
  using directory = makeDirectory();
  mkdirSync(join(directory.path, 'bucket'));
  const { client, close } = await startWithRemoteStorage(directory.path);
  const refusal = (configs: Readonly<Record<string, string>>) =>
    createTopic(client, 'refused', 1, { 'remote.storage.enable': 'true', ...configs }).then(
      () => 'created',
      (thrown: Error) => thrown.message,
    );
  expect(await refusal({ 'cleanup.policy': 'compact' })).toMatch(/INVALID_CONFIG cleanup.policy is compact/);
  expect(await refusal({ 'retention.ms': '10', 'local.retention.ms': '11' })).toMatch(
    /local.retention.ms is 11; .* is 10/,
  );
  expect(await refusal({ 'retention.bytes': '10', 'local.retention.bytes': '-1' })).toMatch(
    /local.retention.bytes is -1/,
  );
  await createTopic(client, 'orders', 1, remote);
  const alter = async (changes: Readonly<Record<string, string>>) => {
    const configs = Object.entries(changes).map(([name, value]) => ({ name, configOperation: 0, value }));
    const resources = [{ resourceType: 2, resourceName: 'orders', configs }];
    const { responses } = await client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    return errorName(responses[0]?.errorCode ?? -1);
  };
  const compactAll = [{ name: 'log.cleanup.policy', configOperation: 0, value: 'compact' }];
  const ofCluster = { resources: [{ resourceType: 4, resourceName: '', configs: compactAll }], validateOnly: false };
  expect((await client.call(apis.incrementalAlterConfigs, 1, ofCluster)).responses[0]?.errorMessage).toContain(
    'would apply to topic orders',
  );
  expect(await alter({ 'remote.storage.enable': 'false' })).toBe('INVALID_CONFIG');
  expect(await alter({ 'remote.log.copy.disable': 'true' })).toBe('INVALID_CONFIG');
  expect(await alter({ 'remote.log.copy.disable': 'true', 'local.retention.bytes': '-2' })).toBe('NONE');
  expect(await alter({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' })).toBe('NONE');
  await close();
});

async function startWithBucket(directory: string) {
  const bucket = await startFakeS3();
  onTestFinished(() => bucket.close());
  vi.stubEnv('AWS_ACCESS_KEY_ID', 'id');
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'secret');
  onTestFinished(() => void vi.unstubAllEnvs());
  const backupLocation = `s3://bucket/main?endpoint=${bucket.endpoint}`;
  const { client, broker, close } = await startWithRemoteStorage(directory, { config: { backupLocation } });
  onTestFinished(close);
  return { client, bootstrap: broker.bootstrap, bucket, backupLocation };
}

it('reports its location with the endpoint, since two services can have the same bucket', async () => {
  using directory = makeDirectory();
  const { client, backupLocation } = await startWithBucket(directory.path);
  await expect.poll(() => client.call(describeBackup, 0, {})).toMatchObject({ location: backupLocation });
});

it('lets commands name the remote storage, not the broker, while the bucket fails', async () => {
  using directory = makeDirectory();
  const { client, bootstrap, bucket } = await startWithBucket(directory.path);
  await createTopic(client, 'orders', 1, remote);
  await fill(client, 'orders', 'old');
  bucket.fault = () => s3Failure(403, 'AccessDenied');
  const reset = ['groups', 'reset', 'billing', 'orders', '--to-time', '1h', '--dry-run'];
  const { stderr } = await runCommand([...reset, '--bootstrap', bootstrap]);
  expect(stderr).toContain('orders-0: KAFKA_STORAGE_ERROR: the leader cannot read its disk or the remote storage');
  const consumer = startCommand(['consume', 'orders', '--from-beginning', '--exit-on-end', '--bootstrap', bootstrap]);
  await expect.poll(() => consumer.stderr()).toContain('orders-0 waits for the remote storage at offset 0');
  bucket.fault = () => undefined;
  expect(await consumer.ended).toMatchObject({ code: 0 });
});

it('applies the retention of other topics while the bucket does not respond', async () => {
  using directory = makeDirectory();
  const { client, bucket } = await startWithBucket(directory.path);
  let isWaiting = false;
  bucket.fault = ({ url = '' }) => {
    if (!url.includes('%2Fsegments%2F')) return undefined;
    isWaiting = true;
    return 'hang';
  };
  const write = async (topic: string): Promise<void> => {
    for (const value of named('x'.repeat(1500), 8)) await produceValues(client, topic, [value]);
  };
  await createTopic(client, 'orders', 1, remote);
  await write('orders');
  await expect.poll(() => offsetOf(client, 'orders', 'latestTiered')).toBeGreaterThan(0);
  // The leader lists the uploaded segments once more before it removes them from its disk.
  await vi.waitUntil(() => isWaiting, { timeout: 60_000 });

  await createTopic(client, 'clicks', 1, { 'segment.bytes': '2000', 'retention.bytes': '4000' });
  await write('clicks');
  await expect.poll(() => offsetOf(client, 'clicks', 'earliest')).toBeGreaterThan(0);
  expect(await offsetOf(client, 'orders', 'earliestLocal')).toBe(0);
});
