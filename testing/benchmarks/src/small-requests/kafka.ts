import { connect } from '../clients/streambus-package.ts';
import { type Contender, createMeasuredTopic, deleteMeasuredTopic } from '../cluster/contender.ts';
import { startKafka as startBrokers } from '../cluster/start.ts';
import { joinCalls } from '../join-calls.ts';
import type { ReplicatedSystem, Topic, TopicOptions } from './replicated-system.ts';

/** A fetcher syncs its partitions one after the other. Kafka assigns them by index, so each of 12 gets its own. */
const settings = { 'num.replica.fetchers': 12 };

/** Starts three brokers of Apache Kafka. Their topics have `flush.messages=1`. @throws MissingError */
export async function startKafka(directory: string): Promise<ReplicatedSystem> {
  const stack = new AsyncDisposableStack();
  const cluster = await startBrokers(stack, { directory, settings });
  return {
    pids: cluster.pids,
    createTopic: (name, partitions, options) => createTopic(cluster, name, partitions, options),
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}

/**
 * Kafka handles one request of a connection at a time, and syncs its partitions one after the other. So each partition
 * has its own producer, and concurrent sends are joined into larger batches. Together, these about double its rate.
 */
async function createTopic(
  cluster: Contender,
  name: string,
  partitions: number,
  { isKept = false, flush = 'acked' }: TopicOptions = {},
): Promise<Topic> {
  await createMeasuredTopic(cluster, name, partitions, flush);
  const stack = new AsyncDisposableStack();
  if (!isKept) stack.defer(() => deleteMeasuredTopic(cluster, name));
  const producers = Array.from({ length: partitions }, () => stack.use(connect(cluster.bootstrap)));
  let sent = 0;
  const send = async (value: Uint8Array): Promise<unknown> => {
    const partition = sent++ % partitions;
    return producers[partition]?.send(name, { partition, value });
  };
  return {
    send: partitions === 1 ? send : joinCalls((values) => Promise.all(values.map(send))),
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}
