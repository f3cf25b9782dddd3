import { type RunningCluster, type StartClusterOptions, startCluster } from 'streambus';
import { onTestFailed } from 'vitest';
import { createSeededRandom, seedOfThisRun } from '../../src/seeded-random.ts';
import { createTopic, leaderOf } from '../../src/wire-calls.ts';
import { startWriter } from './writers.ts';

export const topic = 'orders';

export function portOf(cluster: RunningCluster, id: number): number {
  const address = cluster.bootstrapOf(id);
  return Number(address.slice(address.lastIndexOf(':') + 1));
}

/** Starts broker processes, and a kafkajs producer that writes to {@link topic}. A failing test prints its seed and their log. */
export async function startLoadedCluster(partitionCount: number, options: StartClusterOptions = {}) {
  const seed = seedOfThisRun();
  const random = createSeededRandom(seed);
  const lines: string[] = [];
  onTestFailed(() => console.error(`TEST_SEED=${seed}; the brokers' last lines:\n${lines.slice(-150).join('\n')}`));
  await using stack = new AsyncDisposableStack();
  const cluster = stack.use(await startCluster({ ...options, onLine: (id, line) => lines.push(`${id} ${line}`) }));
  const port = portOf(cluster, 1);
  const leaderPort = async (partition: number): Promise<number> =>
    portOf(cluster, await leaderOf(port, topic, partition));
  const place = { port, portOf: leaderPort, topic, partitionCount };
  await createTopic(port, topic, partitionCount, { replicationFactor: 3, configs: { 'min.insync.replicas': '2' } });
  const writer = stack.use(startWriter('kafkajs', place, 'kafkajs', random.below(2 ** 31)));
  const owned = stack.move();
  return { cluster, port, place, writer, random, lines, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}
