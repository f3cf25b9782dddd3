import { makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { printTable } from '../table.ts';
import { createTopics, partitionsPerTopic, writeFirstRecord, writeToEach } from './many-topics.ts';
import { type IdleFigures, measureIdle, whenIdle } from './process-figures.ts';
import { restart, type StartFigures } from './restart.ts';

/** The cluster of {@link printPartitions}. */
export interface PartitionsOptions {
  readonly brokers: number;
  readonly replicas: number;
  /** How many partitions get a record. */
  readonly written: number;
}

/** Costs of a cluster with many partitions, each with a record. */
interface PartitionsFigures {
  /** Until the last topic is created. */
  readonly createdMs: number;
  /** Until each of them has a record. */
  readonly writtenMs: number;
  readonly idle: IdleFigures;
  readonly afterStop: StartFigures;
  readonly afterKill: StartFigures;
  /** After the last start. */
  readonly idleAfter: IdleFigures;
}

const mebibyte = 1024 * 1024;
const readyTimeoutMs = 300_000;
const settleWithinMs = 30_000;

/** Measures clusters by their number of partitions: the idle costs, and two starts of the whole cluster. */
export async function printPartitions(sizes: readonly number[], options: PartitionsOptions): Promise<void> {
  for (const partitions of sizes) {
    const { createdMs, writtenMs, idle, afterStop, afterKill, idleAfter } = await measurePartitions(
      partitions,
      options,
    );
    printTable(
      `${partitions} partitions on ${options.brokers} brokers with ${options.replicas} replicas`,
      [
        ...['created ms', 'written ms', 'MiB RSS', 'idle CPU %', 'files', 'stopped ms'],
        ...['ready ms', 'record ms', 'killed: ready ms', 'record ms', 'MiB RSS then'],
      ],
      [
        [
          ...[createdMs, writtenMs, idle.residentBytes / mebibyte, idle.processorShare * 100, idle.fileDescriptors],
          ...[afterStop.stoppedMs, afterStop.readyMs, afterStop.firstRecordMs],
          ...[afterKill.readyMs, afterKill.firstRecordMs, idleAfter.residentBytes / mebibyte],
        ],
      ],
    );
  }
}

/** Creates topics with partitions, writes a record to each, and starts the whole cluster again. */
async function measurePartitions(
  partitions: number,
  { brokers, replicas, written }: PartitionsOptions,
): Promise<PartitionsFigures> {
  await using directory = await makeTemporaryDirectory();
  await using cluster = await startBrokerProcesses({
    dataDir: directory.path,
    count: brokers,
    readyTimeoutMs,
  });
  const { port } = cluster.of(1);
  const startedMs = performance.now();
  const topics = await createTopics(port, partitions, replicas);
  const createdMs = performance.now() - startedMs;
  await writeToEach(port, topics.slice(0, Math.ceil(written / partitionsPerTopic)));
  const writtenMs = performance.now() - startedMs - createdMs;
  await whenIdle(cluster, settleWithinMs);
  const idle = await measureIdle(cluster);
  const first = (): Promise<void> =>
    writeFirstRecord(
      cluster.ids.map((id) => cluster.of(id).port),
      topics[0] ?? '',
    );
  const afterStop = await restart(cluster, 'stop', first);
  const afterKill = await restart(cluster, 'kill', first);
  await whenIdle(cluster, settleWithinMs);
  return { createdMs, writtenMs, idle, afterStop, afterKill, idleAfter: await measureIdle(cluster) };
}
