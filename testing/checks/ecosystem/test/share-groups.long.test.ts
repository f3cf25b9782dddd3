import { type LineProcess, skipMissing, startLineProcess } from '@streambus-testing/harness';
import kafkajs, { type Admin, type Producer } from 'kafkajs';
import { type RunningCluster, startCluster } from 'streambus';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type ClientCommand, javaCommand, pythonCommand } from '../src/index.ts';

const clients: readonly { readonly name: string; prepare(): Promise<ClientCommand> }[] = [
  {
    name: "Apache Kafka's KafkaShareConsumer",
    prepare: () => javaCommand('ShareWorker', 'clients.xml', '-Dkafka.version=4.4.0'),
  },
  { name: "librdkafka's share consumer", prepare: () => pythonCommand('share_worker.py', 'newest.txt') },
];

/** Default of `group.share.delivery.count.limit`. */
const maxDeliveries = 5;
const partitions = 6;
// Another cluster may be given, to compare with. No broker of it is killed.
const otherBootstrap = process.env['TEST_BOOTSTRAP'];
const brokerLines: string[] = [];
const stack = new AsyncDisposableStack();
let cluster: RunningCluster | undefined;
let bootstrap = '';
let admin: Admin;
let producer: Producer;

beforeAll(async () => {
  if (otherBootstrap === undefined) {
    cluster = await startCluster({ onLine: (id, line) => brokerLines.push(`${id} ${line}`) });
    stack.defer(() => cluster?.close());
  }
  bootstrap = otherBootstrap ?? cluster?.bootstrap ?? '';
  const kafka = new kafkajs.Kafka({ brokers: bootstrap.split(','), logLevel: 0, retry: { retries: 20 } });
  admin = kafka.admin();
  producer = kafka.producer({ idempotent: true });
  await Promise.all([admin.connect(), producer.connect()]);
  stack.defer(async () => void (await Promise.all([admin.disconnect(), producer.disconnect()])));
});

afterAll(() => stack.disposeAsync());

/** Sends numbers from `first` on, in many small batches. */
async function send(topic: string, first: number, count: number): Promise<void> {
  for (let value = first; value < first + count; value += 10) {
    const messages = Array.from({ length: 10 }, (_, index) => ({
      value: String(value + index),
      partition: (value / 10) % partitions,
    }));
    await producer.send({ topic, messages });
  }
}

/** Resolves when the workers have accepted each number below `count`. */
async function untilAccepted(workers: readonly LineProcess[], count: number): Promise<void> {
  const missing = (): number =>
    count - new Set(workers.flatMap(({ lines }) => lines.map((line) => line.split(' ')[0]))).size;
  while (missing() > 0) {
    const before = workers.map(({ lines }) => lines.length);
    await Promise.race(
      workers.map((worker, index) =>
        worker.until(`${missing()} more of ${count} records`, ({ length }) => length > (before[index] ?? 0), 90_000),
      ),
    );
  }
}

/** Kills the leader of the topic's first partition. */
async function killLeader(topic: string): Promise<number> {
  const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
  const leader = topics[0]?.partitions[0]?.leader ?? 0;
  await cluster?.kill(leader);
  return leader;
}

it.for(clients)(
  '$name processes every record although a broker is killed',
  { timeout: 400_000 },
  async (client, context) => {
    const { command, parameters, environment } = await client
      .prepare()
      .catch((thrown: unknown) => skipMissing(context, thrown));
    const topic = `work-${Date.now()}`;
    await admin.createTopics({ topics: [{ topic, numPartitions: partitions }], waitForLeaders: true });
    await send(topic, 0, 1000);
    await using first = startLineProcess(command, [...parameters, bootstrap, topic], environment);
    await using second = startLineProcess(command, [...parameters, bootstrap, topic], environment);
    const workers = [first, second];
    let killed: Promise<number> | undefined;
    try {
      await untilAccepted(workers, 500);
      if (cluster !== undefined) killed = killLeader(topic);
      await send(topic, 1000, 1000);
      await untilAccepted(workers, 2000);
    } catch (thrown) {
      throw new Error(`the brokers' last lines:\n${brokerLines.slice(-30).join('\n')}`, { cause: thrown });
    } finally {
      if (killed !== undefined) await cluster?.restart(await killed);
    }
    const deliveries = workers.flatMap(({ lines }) => lines.map((line) => Number(line.split(' ')[1])));
    expect(Math.max(...deliveries)).toBeLessThanOrEqual(maxDeliveries);
    // Both have worked.
    expect(Math.min(...workers.map(({ lines }) => lines.length))).toBeGreaterThan(0);
  },
);
