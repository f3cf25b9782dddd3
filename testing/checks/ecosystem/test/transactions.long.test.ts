import { skipMissing } from '@streambus-testing/harness';
import kafkajs, { type Admin } from 'kafkajs';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type Client, type ClientCommand, clients, MissingError } from '../src/index.ts';
import { TransactionStory } from './support/transaction-story.ts';

const brokerLines: string[] = [];
let cluster: RunningCluster;
let admin: Admin;
let isLost = false;
/** How each client fares. */
const runs = new Map<Client, Promise<void>>();

// All clients go through the loss of one broker together, as three brokers and a failover take longer than they do.
beforeAll(async () => {
  const commands = await Promise.allSettled(clients.map((client) => client.prepareTransactions()));
  cluster = await startCluster({
    // One coordinator for all transactions and one for all groups.
    config: { offsetsTopicNumPartitions: 1, transactionStateLogNumPartitions: 1 },
    onLine: (id, line) => brokerLines.push(`${id} ${line}`),
  });
  admin = new kafkajs.Kafka({ brokers: cluster.bootstrap.split(',') }).admin();
  await admin.connect();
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

afterAll(async () => {
  await admin?.disconnect();
  await cluster?.close();
});

async function runThrough({ name }: Client, command: ClientCommand, onBegun: () => void): Promise<void> {
  const topic = name.replace('@', '').replaceAll(/[^\w.]+/g, '-');
  const topics = [topic, `${topic}-output`].map((one) => ({ topic: one, numPartitions: 3, replicationFactor: 3 }));
  await admin.createTopics({ topics });
  await using story = new TransactionStory(command, cluster.bootstrap, topic);
  await story.begin();
  // Its producer has stopped sending for good when a broker was lost, so it ends before.
  if (name !== 'kafka-python') {
    onBegun();
    await story.goOnUntil(() => isLost);
  }
  await story.end();
  await story.fence();
}

/** Kills the coordinator of all transactions, which is the leader of partitions too. It is lost when clients are no longer told of it. */
async function loseCoordinator(): Promise<void> {
  const { topics } = await admin.fetchTopicMetadata({ topics: ['__transaction_state'] });
  const coordinator = topics[0]?.partitions[0]?.leader ?? 0;
  await cluster.kill(coordinator);
  await vi.waitFor(
    async () => {
      const { brokers } = await admin.describeCluster();
      expect(brokers.map(({ nodeId }) => nodeId)).not.toContain(coordinator);
    },
    { timeout: 120_000, interval: 200 },
  );
  isLost = true;
}

it.for(clients)(
  '$name moves each record once when the coordinator of its transactions is killed',
  { timeout: 300_000 },
  async (client, context) => {
    try {
      await runs.get(client);
    } catch (thrown) {
      if (thrown instanceof MissingError) skipMissing(context, thrown);
      throw new Error(`the brokers' last lines:\n${brokerLines.slice(-30).join('\n')}`, { cause: thrown });
    }
  },
);
