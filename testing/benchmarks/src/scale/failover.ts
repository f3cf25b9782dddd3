import { type BrokerProcesses, makeTemporaryDirectory, startBrokerProcesses } from '@streambus-testing/harness';
import { createClusterTopic, describeTopic, whenInSync } from '../broker/cluster-calls.ts';
import { cpuTimeMs, residentBytes } from '../broker/process-usage.ts';
import { compileWithLibrdkafka } from '../compile-librdkafka.ts';
import { monotonicMs, startStream } from '../failover/stream.ts';
import { printTable } from '../table.ts';

/** Costs of a topic with thousands of partitions. */
interface ScaleFigures {
  readonly partitions: number;
  /** From the one command to its response: every partition can be used then. */
  readonly createdMs: number;
  /** For each idle partition, of the broker that grew most. */
  readonly residentBytesPerPartition: number;
  /** Of one processor, of the broker that uses most while there are no requests. */
  readonly idleProcessorShare: number;
  /** How many the killed broker led. */
  readonly ledByKilled: number;
  /** From its end until every other broker tells other leaders for all of them. */
  readonly movedMs: number;
  /** From its end until a record that was sent after it to one of them is acknowledged. */
  readonly nextAcknowledgedMs: number;
}

const topic = 'many';
const loadedPartitions = 30;
const restMs = 5000;
/** Until V8 has given back what the creation took. */
const settleMs = 90_000;

const rest = (ms = restMs): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Measures a topic with three replicas on three brokers: its creation, its idle costs, and the loss of a broker that leads a third of it. */
export async function printFailover(sizes: readonly number[]): Promise<void> {
  const program = await compileWithLibrdkafka('librdkafka-stream');
  if (typeof program === 'string') throw new Error(program);
  await using _program = program;
  const rows: number[][] = [];
  for (const partitions of sizes) {
    await using directory = await makeTemporaryDirectory();
    await using cluster = await startBrokerProcesses({ dataDir: directory.path, readyTimeoutMs: 300_000 });
    const figures = await measureFailover(cluster, program.path, partitions);
    const { createdMs, residentBytesPerPartition, idleProcessorShare, ledByKilled, movedMs } = figures;
    const idle = [residentBytesPerPartition / 1024, idleProcessorShare * 100];
    rows.push([partitions, createdMs, ...idle, ledByKilled, movedMs, figures.nextAcknowledgedMs]);
  }
  const headings = ['partitions', 'created in ms', 'KiB RSS each', 'idle CPU %', 'led by the killed', 'moved in ms'];
  printTable('One topic on three brokers', [...headings, 'next record after ms'], rows);
}

/** Creates a topic in one command, leaves it alone, and kills a broker that leads a third of it. */
async function measureFailover(cluster: BrokerProcesses, program: string, partitions: number): Promise<ScaleFigures> {
  const pids = cluster.ids.map((id) => cluster.of(id).pid);
  const [killed = 1, ...others] = cluster.ids;
  const { port } = cluster.of(killed);
  await rest();
  const residentBefore = pids.map(residentBytes);
  const startedMs = performance.now();
  await createClusterTopic(port, { name: topic, partitions });
  const createdMs = performance.now() - startedMs;
  await whenInSync(port, topic);
  await rest(settleMs);
  const usedBefore = pids.map(cpuTimeMs);
  await rest();
  const idleShares = pids.map((pid, index) => (cpuTimeMs(pid) - (usedBefore[index] ?? Number.NaN)) / restMs);
  const grown = pids.map((pid, index) => residentBytes(pid) - (residentBefore[index] ?? Number.NaN));
  const { ledByKilled, ...failover } = await killOne(cluster, program, killed, others, partitions);
  return {
    partitions,
    createdMs,
    ledByKilled,
    ...failover,
    residentBytesPerPartition: Math.max(...grown) / partitions,
    idleProcessorShare: Math.max(...idleShares),
  };
}

async function killOne(
  cluster: BrokerProcesses,
  program: string,
  killed: number,
  others: readonly number[],
  partitions: number,
): Promise<Pick<ScaleFigures, 'ledByKilled' | 'movedMs' | 'nextAcknowledgedMs'>> {
  const loaded = Math.min(loadedPartitions, partitions);
  await using stream = startStream({ program, bootstrap: cluster.bootstrap, topic, partitions: loaded, intervalMs: 5 });
  await stream.first('a record of each loaded partition', ({ partition }) => partition === loaded - 1);
  const leaders = (await describeTopic(cluster.of(killed).port, topic)).map(({ leader }) => leader);
  const killedMs = monotonicMs();
  await cluster.of(killed).kill();
  const next = stream.first(
    'a record of a partition that the killed broker led',
    ({ partition, sentMs, error }) => leaders[partition] === killed && sentMs > killedMs && error === undefined,
  );
  for (const id of others) {
    while ((await describeTopic(cluster.of(id).port, topic)).some(({ leader }) => leader === killed || leader < 0));
  }
  const movedMs = monotonicMs() - killedMs;
  const nextAcknowledgedMs = (await next).respondedMs - killedMs;
  return { ledByKilled: leaders.filter((leader) => leader === killed).length, movedMs, nextAcknowledgedMs };
}
