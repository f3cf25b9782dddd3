import { skipMissing } from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, it } from 'vitest';
import { type Client, type ClientCommand, ClientProgram, clients, MissingError } from '../src/index.ts';
import { Story } from './support/story.ts';

const brokerLines: string[] = [];
let cluster: RunningCluster;
let isLost = false;
/** How each client fares. */
const runs = new Map<Client, Promise<void>>();

// All clients go through the loss of one broker together, as three brokers and a failover take longer than they do.
beforeAll(async () => {
  // Before any test needs the cluster: packages may have to be fetched.
  const commands = await Promise.allSettled(clients.map((client) => client.prepare()));
  cluster = await startCluster({
    // One coordinator for all groups, so that it is lost to each of them.
    config: { offsetsTopicNumPartitions: 1 },
    onLine: (id, line) => brokerLines.push(`${id} ${line}`),
  });
  const begun = clients.map((client, index) => {
    const command = commands[index];
    const { promise, resolve } = Promise.withResolvers<void>();
    const run =
      command?.status === 'fulfilled' ? runThrough(client, command.value, resolve) : Promise.reject(command?.reason);
    run.catch(() => {}).finally(resolve);
    runs.set(client, run);
    return promise;
  });
  void Promise.all(begun).then(loseCoordinator);
}, 900_000);

afterAll(() => cluster?.close());

async function runThrough({ name }: Client, command: ClientCommand, onBegun: () => void): Promise<void> {
  const topic = name.replace('@', '').replaceAll(/[^\w.]+/g, '-');
  await using story = new Story(new ClientProgram(command, cluster.bootstrap, topic), topic);
  await story.begin();
  onBegun();
  await story.produceUntil(() => isLost);
  await story.end();
}

/** Kills the coordinator, which is the leader of partitions too. */
async function loseCoordinator(): Promise<void> {
  const admin = new kafkajs.Kafka({ brokers: cluster.bootstrap.split(',') }).admin();
  await admin.connect();
  const { topics } = await admin.fetchTopicMetadata({ topics: ['__consumer_offsets'] });
  await admin.disconnect();
  await cluster.kill(topics[0]?.partitions[0]?.leader ?? 0);
  isLost = true;
}

it.for(clients)('$name goes on when its coordinator and a leader are killed', async (client, context) => {
  try {
    await runs.get(client);
  } catch (thrown) {
    if (thrown instanceof MissingError) skipMissing(context, thrown);
    throw new Error(
      `${client.name}: ${String(thrown).slice(0, 500)}\nthe brokers' last lines:\n${brokerLines.slice(-30).join('\n')}`,
      { cause: thrown },
    );
  }
});
