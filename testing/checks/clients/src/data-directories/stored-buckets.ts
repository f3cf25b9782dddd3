import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { createTopic, produce } from '../wire-calls.ts';
import { withWireConnection } from '../wire-connection.ts';
import { type Contents, readContents } from './contents.ts';
import { fill, recordOf } from './fill.ts';
import { portsOf, settingsFor, tar } from './samples.ts';
import { untilSettled } from './settled.ts';

const bucketsDirectory = fileURLToPath(new URL('../../stored-buckets', import.meta.url));
const earliestLocal = -4;

/** A directory `bucket` to which an earlier version has saved, the data directory `broker-1` of its broker, and what is in both. */
export interface StoredBucket {
  /** Such as `version-1`. */
  readonly name: string;
  readonly contents: Contents;
}

export function listStoredBuckets(): readonly StoredBucket[] {
  const names = readdirSync(bucketsDirectory).filter((file) => file.endsWith('.json'));
  return names.sort().map((file) => {
    return {
      name: file.slice(0, -'.json'.length),
      contents: JSON.parse(readFileSync(join(bucketsDirectory, file), 'utf8')),
    };
  });
}

export function unpackBucket({ name }: StoredBucket, directory: string): Promise<void> {
  return tar('-xzf', join(bucketsDirectory, `${name}.tar.gz`), '-C', directory);
}

/** What the broker needs to read its old records from the bucket in a directory, on a slow machine too. */
export function bucketSettings(directory: string): readonly string[] {
  const remote = ['remote.log.storage.system.enable=true', 'remote.fetch.max.wait.ms=60000'];
  return [...settingsFor(directory), `backup.location=file:${directory}/bucket`, ...remote];
}

/** Writes the bucket of this version. */
export async function writeBucket(name: string): Promise<void> {
  await using directory = await makeTemporaryDirectory();
  mkdirSync(join(directory.path, 'bucket'));
  const settings = [
    ...bucketSettings(directory.path),
    'backup.max.delay.ms=1000',
    'log.retention.check.interval.ms=200',
  ];
  await using brokers = await startBrokerProcesses({ dataDir: directory.path, count: 1, settings });
  const ports = portsOf(brokers);
  await untilSettled(ports);
  await fill(ports);
  await fillRemote(brokers.of(1).port);
  const contents = await readContents(ports);
  // It saves what is left.
  await brokers.of(1).stop();
  await tar('-czf', join(bucketsDirectory, `${name}.tar.gz`), '-C', directory.path, '.');
  writeFileSync(join(bucketsDirectory, `${name}.json`), `${JSON.stringify(contents, undefined, 2)}\n`);
}

/** A topic whose old records are in the bucket only. */
async function fillRemote(port: number): Promise<void> {
  const disks = { 'segment.bytes': '2000', 'local.retention.bytes': '4000' };
  await createTopic(port, 'remote', 1, {
    configs: { 'remote.storage.enable': 'true', 'retention.ms': '-1', ...disks },
  });
  await withWireConnection(port, async (connection) => {
    for (let first = 0; first < 400; first += 10) {
      const records = Array.from({ length: 10 }, (_, index) => recordOf(first + index));
      await produce(connection, 'remote', 0, encodeRecordBatch(records));
    }
    const partitions = [{ partitionIndex: 0, timestamp: earliestLocal }];
    for (let onDisk = 0; onDisk < 200;) {
      const request = { replicaId: -1, topics: [{ name: 'remote', partitions }] };
      const { topics } = await connection.call(apis.listOffsets, 8, request);
      onDisk = topics[0]?.partitions[0]?.offset ?? 0;
    }
  });
}
