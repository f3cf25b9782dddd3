import { apis, batchBytes, batchRecordCount } from '@streambus/kafka';
import {
  type BrokerProcess,
  type BrokerProcesses,
  makeTemporaryDirectory,
  startBrokerProcess,
  startBrokerProcesses,
  streambusOutput,
} from '@streambus-testing/harness';
import { expect } from 'vitest';
import { leaderOf, requireNone } from '../../src/wire-calls.ts';
import { withWireConnection } from '../../src/wire-connection.ts';

/** For conditions that take long on a busy machine. */
export const waitOptions = { timeout: 120_000, interval: 300 };

/** A broker, and a cluster of three that mirrors it. */
export interface MirroredClusters extends AsyncDisposable {
  readonly directory: string;
  readonly source: BrokerProcess;
  readonly target: BrokerProcesses;
  there(...args: readonly string[]): Promise<string>;
  here(...args: readonly string[]): Promise<string>;
  /** Does something while a broker of the three is killed, and starts it again. */
  withoutBroker(id: number, work: () => Promise<void>): Promise<void>;
}

export async function startMirroredClusters(): Promise<MirroredClusters> {
  await using resources = new AsyncDisposableStack();
  const { path: directory } = resources.use(await makeTemporaryDirectory());
  const source = resources.use(await startBrokerProcess({ dataDir: `${directory}/source` }));
  const target = resources.use(
    await startBrokerProcesses({ dataDir: directory, settings: ['default.replication.factor=3'] }),
  );
  const owned = resources.move();
  return {
    directory,
    source,
    target,
    there: (...args) => streambusOutput(source.bootstrap, ...args),
    here: (...args) => streambusOutput(target.bootstrap, ...args),
    async withoutBroker(id, work) {
      await target.of(id).kill();
      await work();
      await target.start(id);
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** The bytes that a partition's consumers get, without what each cluster sets itself: the leader epoch. */
export async function batchesOf(bootstrap: string, topic: string, partition = 0): Promise<readonly string[]> {
  const ports = bootstrap.split(',').map((address) => Number(address.split(':')[1]));
  const [first = 0] = ports;
  const leader = await Promise.any(ports.map((port) => leaderOf(port, topic, partition)));
  // Brokers of a cluster have the ids 1, 2 and 3.
  const port = ports.length === 1 ? first : (ports[leader - 1] ?? first);
  const batches: string[] = [];
  for (let fetchOffset = 0; ;) {
    const partitions = [{ partition, fetchOffset, partitionMaxBytes: 10_000_000 }];
    const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic, partitions }] };
    const { responses } = await withWireConnection(port, (connection) => connection.call(apis.fetch, 11, request));
    const response = responses[0]?.partitions[0];
    requireNone(`${topic}-${partition} cannot be read`, response?.errorCode);
    const records = Buffer.from(response?.records ?? []);
    if (records.length === 0) return batches;
    for (let at = 0; at < records.length; at += batchBytes(records, at)) {
      const batch = records.subarray(at, at + batchBytes(records, at));
      fetchOffset = Number(batch.readBigInt64BE(0)) + batch.readInt32BE(23) + 1;
      // Gaps that compaction leaves are empty batches here, and nothing in Apache Kafka.
      if (batchRecordCount(batch) > 0) batches.push(`${batch.toString('hex', 0, 12)} ${batch.toString('hex', 16)}`);
    }
  }
}

/** Waits until a partition has the same batches in both clusters, and some. */
export async function expectSameBatches(
  from: string,
  to: string,
  topic: string,
  partitions: readonly number[],
): Promise<void> {
  for (const partition of partitions) {
    const there = await batchesOf(from, topic, partition);
    expect(there.length).toBeGreaterThan(0);
    await expect.poll(() => batchesOf(to, topic, partition).catch(String), waitOptions).toEqual(there);
  }
}
