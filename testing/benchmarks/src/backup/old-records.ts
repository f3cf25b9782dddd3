import { mkdir } from 'node:fs/promises';
import { apis } from '@streambus/kafka';
import { type BrokerProcess, makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { createClusterTopic } from '../broker/cluster-calls.ts';
import { type FetchedTopic, runFetchLoad } from '../broker/fetch-load.ts';
import { batchOf, callBroker, createTopic, produceFrame } from '../broker/kafka-call.ts';
import { produceBeside } from '../broker/produce-beside.ts';
import { runProduceLoad } from '../broker/produce-load.ts';
import { median } from '../statistics.ts';
import { printTable } from '../table.ts';

const shape = { name: 'old', recordBytes: 1024, recordsPerBatch: 64, depth: 1 };
const batchBytes = batchOf(shape).length;
const rounds = 3;
const windowMs = 20_000;
const earliestLocal = -4;

/** What a producer notices of a consumer that reads old records, from the disk or from a bucket. */
export async function printOldRecords(gigabytes: number): Promise<void> {
  await using directory = await makeTemporaryDirectory();
  await mkdir(`${directory.path}/backup`);
  const settings = [
    ...[`backup.location=file:${directory.path}/backup`, 'backup.max.bytes.per.second=1000000000'],
    ...['remote.log.storage.system.enable=true', 'remote.fetch.max.wait.ms=60000'],
    // Everything is fetched from the bucket each time.
    ...['remote.log.index.file.cache.total.size.bytes=100000000', 'log.retention.check.interval.ms=1000'],
  ];
  await using broker = await startBrokerProcess({ dataDir: `${directory.path}/data`, settings });
  const keep = { 'retention.ms': '-1', 'segment.bytes': '33554432' };
  const remote = { ...keep, 'remote.storage.enable': 'true', 'local.retention.bytes': '67108864' };
  const [onDisk, inBucket] = [
    await fill(broker, 'on-disk', keep, gigabytes * 1e9),
    await fill(broker, 'in-bucket', remote, gigabytes * 1e9),
  ];
  await createTopic(broker.port, 'beside');
  const old = { ...inBucket, endOffset: await untilInBucket(broker.port, inBucket) };
  const readers: readonly (readonly [string, FetchedTopic | undefined])[] = [
    ['nobody reads', undefined],
    ['old records on the disk', onDisk],
    ['old records in the bucket', old],
  ];
  const found = readers.map(([name]) => ({ name, p50Ms: [] as number[], p99Ms: [] as number[], read: [] as number[] }));
  for (let round = 0; round < rounds; round++) {
    for (const [index, [, topic]] of readers.entries()) {
      const reading = topic === undefined ? 0 : runFetchLoad(broker.port, topic, 1, windowMs);
      const { p50Ms, p99Ms } = await produceBeside(broker, windowMs - 1000);
      found[index]?.p50Ms.push(p50Ms);
      found[index]?.p99Ms.push(p99Ms);
      found[index]?.read.push((await reading) / 1e6);
    }
  }
  printTable(
    `One record of 1 KiB after the other, while a consumer reads ${gigabytes} GB again and again`,
    ['', 'p50 ms', 'p99 ms', 'MB/s read'],
    found.map(({ name, p50Ms, p99Ms, read }) => [name, median(p50Ms), median(p99Ms), median(read)]),
  );
}

async function fill(
  broker: BrokerProcess,
  name: string,
  configs: Readonly<Record<string, string>>,
  bytes: number,
): Promise<FetchedTopic> {
  await createClusterTopic(broker.port, { name, partitions: 1, configs, replicas: [1] });
  const load = { port: broker.port, pid: broker.pid, connections: 4, depth: 4, frames: [produceFrame(name, shape)] };
  let batches = 0;
  while (batches * batchBytes < bytes)
    batches += (await runProduceLoad({ ...load, warmUpMs: 0, windowMs: 500 })).requests;
  const { recordsPerBatch } = shape;
  return { topic: name, startOffset: 0, endOffset: batches * recordsPerBatch, recordsPerBatch, batchBytes };
}

/** @returns the first offset on the disk, when nearly all records are in the bucket only */
async function untilInBucket(port: number, { topic, endOffset }: FetchedTopic): Promise<number> {
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0, timestamp: earliestLocal }] }];
  for (;;) {
    const response = await callBroker(port, apis.listOffsets, 8, { replicaId: -1, topics });
    const offset = response.topics[0]?.partitions[0]?.offset ?? 0;
    if ((endOffset - offset) * shape.recordBytes < 150_000_000) return offset;
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
}
