import kafkajs from 'kafkajs';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, it } from 'vitest';
import { type Client, type ClientCommand, ClientProgram, clients } from '../src/index.ts';
import { ClientRuns } from './support/client-runs.ts';
import { Story } from './support/story.ts';

const runs = new ClientRuns();
let cluster: RunningCluster;
let isLost = false;

beforeAll(async () => {
  // Before any test needs the cluster: packages may have to be fetched.
  const commands = await Promise.allSettled(clients.map((client) => client.prepare()));
  cluster = await startCluster({
    // One coordinator for all groups, so that it is lost to each of them.
    // It must not move back while clients close: Sarama does not repeat its request to leave.
    config: { offsetsTopicNumPartitions: 1, autoLeaderRebalanceEnable: false },
    onLine: (id, line) => runs.brokerLines.push(`${id} ${line}`),
  });
  void runs.begin(commands, runThrough).then(loseCoordinator);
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

it.for(clients)('$name goes on when its coordinator and a leader are killed', (client, context) =>
  runs.expectSuccess(client, context),
);
