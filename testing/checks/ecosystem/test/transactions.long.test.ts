import kafkajs, { type Admin } from 'kafkajs';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type Client, type ClientCommand, clients } from '../src/index.ts';
import { ClientRuns } from './support/client-runs.ts';
import { TransactionStory } from './support/transaction-story.ts';

const runs = new ClientRuns();
let cluster: RunningCluster;
let admin: Admin;
let isLost = false;

beforeAll(async () => {
  const commands = await Promise.allSettled(clients.map((client) => client.prepareTransactions()));
  cluster = await startCluster({
    // One coordinator for all transactions and one for all groups.
    config: { offsetsTopicNumPartitions: 1, transactionStateLogNumPartitions: 1 },
    onLine: (id, line) => runs.brokerLines.push(`${id} ${line}`),
  });
  admin = new kafkajs.Kafka({ brokers: cluster.bootstrap.split(',') }).admin();
  await admin.connect();
  void runs.begin(commands, runThrough).then(loseCoordinator);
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
  (client, context) => runs.expectSuccess(client, context),
);
