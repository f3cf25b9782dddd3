import { apis } from '@streambus/kafka';
import { connectKafka, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { fetchVersion } from '../broker/kafka-call.ts';
import { printTable } from '../table.ts';
import { writeLargeLog } from './large-log.ts';
import { createTopics, writeFirstRecord } from './many-topics.ts';
import { type IdleFigures, measureIdle } from './process-figures.ts';
import { restart, type StartFigures } from './restart.ts';

/** Costs of a topic by its size on disk. */
interface BytesFigures {
  readonly afterStop: StartFigures;
  readonly afterKill: StartFigures;
  readonly idle: IdleFigures;
  /** Until a consumer has the first record, and one from the middle of the log. */
  readonly readFirstMs: number;
  readonly readMiddleMs: number;
  /** Until the offset of a timestamp is found. */
  readonly findTimestampMs: number;
}

const readyTimeoutMs = 600_000;
const timeoutMs = 60_000;

/** Measures one partition by its size on disk. */
export async function printGigabytes(sizes: readonly number[]): Promise<void> {
  const rows: number[][] = [];
  for (const gigabytes of sizes) {
    const { afterStop, afterKill, idle, ...reads } = await measureBytes(gigabytes * 1024 ** 3);
    rows.push([
      ...[gigabytes, afterStop.readyMs, afterStop.firstRecordMs, afterKill.readyMs, afterKill.firstRecordMs],
      ...[idle.residentBytes / 1024 ** 2, reads.readFirstMs, reads.readMiddleMs, reads.findTimestampMs],
    ]);
  }
  printTable(
    'One partition of sparse files',
    [
      ...['GiB', 'stopped: ready ms', 'record ms', 'killed: ready ms', 'record ms'],
      ...['MiB RSS', 'first read ms', 'middle read ms', 'timestamp ms'],
    ],
    rows,
  );
}

/** Fills a partition with sparse files, and starts the broker on it. */
async function measureBytes(sizeBytes: number): Promise<BytesFigures> {
  await using directory = await makeTemporaryDirectory();
  await using cluster = await startBrokerProcesses({ dataDir: directory.path, count: 1, readyTimeoutMs });
  const { port } = cluster.of(1);
  const [topic = ''] = await createTopics(port, 1, 1);
  using client = await connectKafka(port, { timeoutMs });
  const { topics } = await client.call(apis.metadata, 10, { topics: [{ name: topic }] });
  const topicId = topics[0]?.topicId ?? '';
  await cluster.of(1).stop();
  const records = await writeLargeLog(`${directory.path}/broker-1/topics/${topic}/${topicId}/0`, sizeBytes);
  await cluster.start(1);
  const first = (): Promise<void> => writeFirstRecord([cluster.of(1).port], topic);
  const afterStop = await restart(cluster, 'stop', first);
  const afterKill = await restart(cluster, 'kill', first);
  const idle = await measureIdle(cluster);
  return { afterStop, afterKill, idle, ...(await measureReads(cluster.of(1).port, topic, records)) };
}

async function measureReads(
  port: number,
  topic: string,
  records: number,
): Promise<Pick<BytesFigures, 'readFirstMs' | 'readMiddleMs' | 'findTimestampMs'>> {
  using client = await connectKafka(port, { timeoutMs });
  const read = async (fetchOffset: number): Promise<number> => {
    const startedMs = performance.now();
    const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 }];
    const request = { maxWaitMs: 1000, minBytes: 1, maxBytes: 1, topics: [{ topic, partitions }] };
    const { responses } = await client.call(apis.fetch, fetchVersion, request);
    if (!responses[0]?.partitions[0]?.records?.length) throw new Error(`there is no record at offset ${fetchOffset}`);
    return performance.now() - startedMs;
  };
  const readFirstMs = await read(0);
  const readMiddleMs = await read(Math.floor(records / 2));
  const startedMs = performance.now();
  const partitions = [{ partitionIndex: 0, timestamp: Date.now() - 1000 }];
  await client.call(apis.listOffsets, 5, { replicaId: -1, topics: [{ name: topic, partitions }] });
  return { readFirstMs, readMiddleMs, findTimestampMs: performance.now() - startedMs };
}
