import { AckPolicy, type ClusterInfo, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { untilReady } from '../until-ready.ts';
import { type NatsServers, startNatsServers } from './nats-servers.ts';
import type { ReplicatedSystem, Topic } from './replicated-system.ts';

/** Starts three servers of NATS JetStream. A stream has no partitions. */
export async function startNats(binary: string, directory: string): Promise<ReplicatedSystem> {
  const servers = await startNatsServers(binary, directory);
  return {
    pids: servers.pids,
    createTopic: (name) => createStream(servers, name),
    [Symbol.asyncDispose]: () => servers[Symbol.asyncDispose](),
  };
}

async function createStream({ addresses }: NatsServers, name: string): Promise<Topic> {
  const stack = new AsyncDisposableStack();
  const open = async (servers: string[]): Promise<NatsConnection> =>
    stack.adopt(await connect({ servers, reconnect: false }), (connection) => connection.close());
  // A client of any other server would pay for one more hop.
  const openLeader = (cluster: ClusterInfo | undefined): Promise<NatsConnection> => {
    const address = addresses.get(cluster?.leader ?? '');
    if (address === undefined) throw new Error(`NATS reports no leader for ${name}`);
    return open([address]);
  };
  const admin = await untilReady(() => open([...addresses.values()]));
  const { streams, consumers } = await jetstreamManager(admin, { checkAPI: false });
  const stream = await untilReady(() => streams.add({ name, subjects: [name], num_replicas: 3 }));
  const producer = jetstream(await openLeader(stream.cluster));
  stack.defer(async () => void (await streams.delete(name)));
  return {
    send: (value) => producer.publish(name, value),
    async consume(handler) {
      const { cluster } = await consumers.add(name, { durable_name: name, ack_policy: AckPolicy.Explicit });
      const consumer = await jetstream(await openLeader(cluster)).consumers.get(name, name);
      const messages = await consumer.consume({
        callback(message) {
          handler(message.data);
          message.ack();
        },
      });
      stack.defer(async () => void (await messages.close()));
    },
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}
