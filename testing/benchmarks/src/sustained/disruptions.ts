import { setTimeout as sleep } from 'node:timers/promises';
import { makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';
import { describeTopic } from '../broker/cluster-calls.ts';
import { createLoad } from '../cluster/load.ts';
import { becomesIdle } from '../machine.ts';
import { untilReady } from '../until-ready.ts';
import {
  compactedTopic,
  createTopics,
  partitions,
  type System,
  startTlsCluster,
  type TlsCluster,
  topic,
} from './cluster.ts';
import { type Second, startProducer } from './producer.ts';

export const disruptions = ['none', 'catch-up', 'restart'] as const;

export type Disruption = (typeof disruptions)[number];

export interface DisruptedRound {
  /** From the beginning of the disruption until shortly after its end. */
  readonly seconds: readonly Second[];
  readonly worstP99Ms: number;
  /** How long the disruption lasted. A system could buy a low latency with a long one. */
  readonly durationSeconds: number;
  readonly events: readonly { readonly second: number; readonly text: string }[];
}

/** Unmeasured load before a disruption, in which the producer's batches reach their usual size. */
const leadSeconds = 2;
/** The last broker has only just begun to lead when a rolling restart ends. */
const tailSeconds = { none: 0, 'catch-up': 0, restart: 3 };
const undisturbedMs = 10_000;
const maxRoundMs = 900_000;
const maxCatchUpMs = 120_000;

/** Starts a cluster with equal work: it syncs before it acknowledges, and writes no backup. */
export async function startSyncedCluster(
  stack: AsyncDisposableStack,
  system: System,
  binary?: string,
): Promise<TlsCluster> {
  const directory = stack.use(await makeTemporaryDirectory()).path;
  const cluster = await startTlsCluster(system, { directory, binary }, stack);
  await createTopics(cluster, 'acked');
  return cluster;
}

/** Returns the records per second without a rate limit, including the time to drain the client's queue. */
export async function measureMaximum(program: string, cluster: TlsCluster, durationMs: number): Promise<number> {
  await using producer = await startProducer(program, cluster, 0, durationMs);
  const startMs = performance.now();
  const records = (await producer.finish()).reduce((sum, second) => sum + second.records, 0);
  return (records * 1000) / (performance.now() - startMs);
}

/**
 * Measures the latency of a producer with a fixed rate during one disruption.
 *
 * @param restartedIds - the brokers of a restart; all by default
 */
export async function measureDisruption(
  program: string,
  cluster: TlsCluster,
  disruption: Disruption,
  rate: number,
  restartedIds: readonly number[] = cluster.pids.map((_, index) => index + 1),
): Promise<DisruptedRound> {
  await untilQuiet(cluster);
  await using producer = await startProducer(program, cluster, rate, maxRoundMs);
  await sleep(leadSeconds * 1000);
  const startMs = performance.now();
  const elapsedSeconds = (): number => (performance.now() - startMs) / 1000;
  const events: { second: number; text: string }[] = [];
  const note = (text: string): void => void events.push({ second: Math.floor(elapsedSeconds()), text });
  if (disruption === 'none') await sleep(undisturbedMs);
  else if (disruption === 'restart') await restartInTurn(cluster, restartedIds, note);
  else note(`caught up after ${Math.round((await catchUp(program, cluster)) / 1e6)} MB`);
  const durationSeconds = elapsedSeconds();
  await sleep(tailSeconds[disruption] * 1000);
  producer.stop();
  const seconds = (await producer.finish()).slice(leadSeconds);
  return { seconds, worstP99Ms: Math.max(...seconds.map(({ p99Ms }) => p99Ms)), durationSeconds, events };
}

async function restartInTurn(cluster: TlsCluster, ids: readonly number[], note: (text: string) => void): Promise<void> {
  for (const id of ids) {
    note(`${id} stops`);
    await cluster.restart(id);
    note(`${id} runs`);
    await untilBalanced(cluster);
    note(`${id} leads all its partitions`);
  }
}

/** Reads from the oldest record to the end of each partition, and returns the number of bytes. */
async function catchUp(program: string, cluster: TlsCluster): Promise<number> {
  // Retention can delete the records that the consumer is about to read.
  const properties = `${cluster.clients.properties}\nauto.offset.reset=earliest\nenable.partition.eof=true`;
  const contender = { ...cluster, clients: { ...cluster.clients, properties } };
  const startMs = performance.now();
  const task = { contender, topic, partitions, durationMs: maxCatchUpMs };
  const { bytes } = await createLoad(program).consume('consume', task, Number.MAX_SAFE_INTEGER);
  if (performance.now() - startMs >= maxCatchUpMs) throw new Error(`the consumer of ${cluster.name} did not catch up`);
  return bytes;
}

/**
 * Gives the previous round's writes and compaction a few seconds to end. The cluster that waits is not suspended,
 * because Kafka would then fence its brokers.
 */
export async function untilQuiet(cluster: TlsCluster): Promise<void> {
  await runProgram('sync', []);
  await becomesIdle(2);
  await untilBalanced(cluster);
}

/** Resolves when every broker reports that all replicas are in sync, and that the preferred ones lead. */
function untilBalanced({ name, bootstrap }: TlsCluster): Promise<void> {
  return untilReady(async () => {
    for (const address of bootstrap.split(',')) {
      for (const one of [topic, compactedTopic]) {
        const described = await describeTopic(address, one);
        const isBalanced = described.every(
          ({ leader, replicas, isr }) => leader === replicas[0] && isr.length === replicas.length,
        );
        if (described.length === 0 || !isBalanced)
          throw new Error(`${one} of ${name} is not balanced: ${JSON.stringify(described)}`);
      }
    }
  });
}
