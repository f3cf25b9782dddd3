import { connect } from '../clients/streambus-package.ts';
import { type Contender, createMeasuredTopic, deleteMeasuredTopic } from '../cluster/contender.ts';
import { startKafka as startBrokers } from '../cluster/start.ts';
import { joinCalls } from '../join-calls.ts';
import { pickInTurn } from '../pick-in-turn.ts';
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
 * Callers with their own clients can do neither.
 */
async function createTopic(
  cluster: Contender,
  name: string,
  partitions: number,
  { isKept = false, flush = 'acked', clients = 1 }: TopicOptions = {},
): Promise<Topic> {
  await createMeasuredTopic(cluster, name, partitions, flush);
  const stack = new AsyncDisposableStack();
  if (!isKept) stack.defer(() => deleteMeasuredTopic(cluster, name));
  const isShared = clients === 1;
  const producers = Array.from({ length: isShared ? partitions : clients }, () =>
    stack.use(connect(cluster.bootstrap)),
  );
  let sent = 0;
  const send = (value: Uint8Array, caller: number): Promise<unknown> => {
    const partition = sent++ % partitions;
    return pickInTurn(producers, isShared ? partition : caller).send(name, { partition, value });
  };
  return {
    send: isShared && partitions > 1 ? joinCalls((values) => Promise.all(values.map(send))) : send,
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}
