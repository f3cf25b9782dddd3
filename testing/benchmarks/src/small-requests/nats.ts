import { type ClusterInfo, type JetStreamClient, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { joinCalls } from '../join-calls.ts';
import { pickInTurn } from '../pick-in-turn.ts';
import { untilReady } from '../until-ready.ts';
import { type NatsServers, startNatsServers } from './nats-servers.ts';
import type { ReplicatedSystem, Topic, TopicOptions } from './replicated-system.ts';

/** Starts three servers of NATS JetStream. A topic has a stream for each partition. */
export async function startNats(binary: string, directory: string, { syncs = true } = {}): Promise<ReplicatedSystem> {
  const servers = await startNatsServers(binary, directory, syncs);
  return {
    pids: servers.pids,
    createTopic: (name, partitions, options) => createStreams(servers, name, partitions, options),
    [Symbol.asyncDispose]: () => servers[Symbol.asyncDispose](),
  };
}

async function createStreams(
  { addresses }: NatsServers,
  topic: string,
  count: number,
  { isKept = false, isBatched = false, clients = 1 }: TopicOptions = {},
): Promise<Topic> {
  const stack = new AsyncDisposableStack();
  const open = async (servers: string[]): Promise<NatsConnection> =>
    stack.adopt(await connect({ servers, reconnect: false }), (connection) => connection.close());
  // A client of any other server would pay for one more hop.
  const openLeader = (cluster: ClusterInfo | undefined): Promise<NatsConnection> => {
    const address = addresses.get(cluster?.leader ?? '');
    if (address === undefined) throw new Error(`NATS reports no leader for ${topic}`);
    return open([address]);
  };
  const admin = await untilReady(() => open([...addresses.values()]));
  const { streams } = await jetstreamManager(admin, { checkAPI: false, timeout: 15_000 });
  const producersByLeader = new Map<string | undefined, JetStreamClient[]>();
  const targets: Topic['send'][] = [];
  for (let index = 0; index < count; index++) {
    const name = `${topic}-${index}`;
    await untilReady(async () => {
      const config = { name, subjects: [name], num_replicas: 3, ...(isBatched && { allow_atomic: true }) };
      const { cluster } = await streams.add(config);
      const producers = producersByLeader.get(cluster?.leader) ?? [];
      while (producers.length < clients) producers.push(jetstream(await openLeader(cluster)));
      producersByLeader.set(cluster?.leader, producers);
      const sends = producers.map((producer) =>
        isBatched
          ? joinCalls((values: Uint8Array[]) => publishBatch(producer, name, values))
          : (value: Uint8Array) => producer.publish(name, value),
      );
      targets.push((value, caller) => pickInTurn(sends, caller)(value));
    });
    if (!isKept) stack.defer(async () => void (await streams.delete(name)));
  }
  let sent = 0;
  return {
    send: (value, caller) => pickInTurn(targets, sent++)(value, caller),
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}

/** The client rejects unless the server has stored every record of the batch. */
async function publishBatch(producer: JetStreamClient, subject: string, values: Uint8Array[]): Promise<unknown> {
  if (values.length === 1) return await producer.publish(subject, values[0]);
  const batch = await producer.startBatch(subject, values[0]);
  for (const value of values.slice(1, -1)) batch.add(subject, value);
  return await batch.commit(subject, values.at(-1));
}
