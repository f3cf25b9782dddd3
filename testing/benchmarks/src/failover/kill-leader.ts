import type { BrokerProcesses } from '@streambus-testing/harness';
import { createClusterTopic, describeTopic, whenInSync } from '../broker/cluster-calls.ts';
import { monotonicMs, type Stream, startStream } from './stream.ts';

/** What one kill cost. */
export interface KillRound {
  readonly killed: number;
  /** Before the kill: until each of the partitions has taken one record more, all given to the client at once. */
  readonly calmBurstMs: number;
  /** From the signal to the next acknowledgement of a record that was given to the client after it. */
  readonly nextAcknowledgedMs: number;
  /** From the signal until each partition that the killed broker led has taken a record. */
  readonly allAcknowledgedMs: number;
}

/** What is killed, and how often. */
export interface KillOptions {
  readonly cluster: BrokerProcesses;
  /** The compiled `librdkafka-stream`. */
  readonly program: string;
  /** How many partitions the killed broker leads. */
  readonly partitions: number;
  readonly rounds: number;
  readonly onRound?: (round: KillRound) => void;
}

/** Partitions that are under load; the others are written to when there is a new leader. */
const loadedPartitions = 10;

const intervalMs = 5;

/** The load goes on so long before the kill. */
const steadyMs = 500;

/** Kills the leader of a topic's partitions again and again, under a client that produces to it. @throws Error when a record has failed */
export async function killLeaders(options: KillOptions): Promise<KillRound[]> {
  const { cluster, partitions, rounds, onRound } = options;
  const topic = `killed-${partitions}`;
  const portOf = (id: number): number => cluster.of(id).port;
  const [first = 1] = cluster.ids;
  await createClusterTopic(portOf(first), { name: topic, partitions, replicas: cluster.ids });
  await whenInSync(portOf(first), topic);
  const results: KillRound[] = [];
  for (let round = 0; round < rounds; round++) {
    const killed = (await describeTopic(portOf(first), topic))[0]?.leader ?? first;
    const result = await killOnce(options, topic, killed);
    results.push(result);
    onRound?.(result);
    await cluster.start(killed);
    await whenInSync(portOf(killed), topic);
  }
  return results;
}

/** With a client of its own: one that has lost the same broker a moment ago waits for up to ten seconds until it connects to it again. */
async function killOnce(
  { cluster, program, partitions }: KillOptions,
  topic: string,
  killed: number,
): Promise<KillRound> {
  const loaded = Math.min(partitions, loadedPartitions);
  await using stream = startStream({ program, bootstrap: cluster.bootstrap, topic, partitions: loaded, intervalMs });
  await stream.first('a record of each loaded partition', ({ partition }) => partition === loaded - 1);
  await new Promise((resolve) => setTimeout(resolve, steadyMs));
  const calmMs = monotonicMs();
  const calmBurstMs = (await burst(stream, partitions)) - calmMs;
  const killedMs = monotonicMs();
  await cluster.of(killed).kill();
  const next = await stream.first('a record after the kill', ({ sentMs, error }) => sentMs > killedMs && !error);
  const allMs = await burst(stream, partitions);
  await stream.end();
  const lost = stream.records.find(({ error }) => error !== undefined);
  if (lost !== undefined) throw new Error(`the client gave up a record of partition ${lost.partition}: ${lost.error}`);
  return {
    killed,
    calmBurstMs,
    nextAcknowledgedMs: next.respondedMs - killedMs,
    allAcknowledgedMs: allMs - killedMs,
  };
}

/** Gives the client a record for each partition, and resolves with when the last of them had taken one. */
async function burst(stream: Stream, partitions: number): Promise<number> {
  const burstMs = monotonicMs();
  stream.burst(partitions);
  const missing = new Set(Array.from({ length: partitions }, (_, partition) => partition));
  const last = await stream.first('a record of each partition', ({ partition, sentMs, error }) => {
    if (sentMs > burstMs && !error) missing.delete(partition);
    return missing.size === 0;
  });
  return last.respondedMs;
}
