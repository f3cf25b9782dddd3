import { runStreambus, streambusOutput } from '@streambus-testing/harness';
import kafkajs from 'kafkajs';
import { type RunningCluster, startCluster } from 'streambus';
import { expect, it } from 'vitest';
import { runScript, type ScriptProcess } from '../src/index.ts';
import { createSeededRandom, seedOfThisRun } from '../src/seeded-random.ts';

const topic = 'work';
const group = 'workers';
/** Gets the records that were delivered as often as allowed, and of which no worker has survived long enough to process them. */
const queue = 'dlq.work';
const partitions = 6;
const workerCount = 4;
/** So many numbers go to one partition, the next ones to the next. */
const batchSize = 20;
/** Default of `group.share.delivery.count.limit`. */
const maxDeliveries = 5;

/** Workers that were killed leave the group after this time, and not after 45 s: until then their partitions are not read. */
const soon = {
  groupShareMinHeartbeatIntervalMs: 1000,
  groupShareHeartbeatIntervalMs: 1000,
  groupShareMinSessionTimeoutMs: 6000,
  groupShareSessionTimeoutMs: 6000,
};

/** Sends numbers, with increasing values, until it is stopped. */
class NumberSource {
  readonly #producer: kafkajs.Producer;
  #sending: Promise<void> | undefined;
  #isStopped = false;
  /** Numbers below this one are acknowledged. */
  sent = 0;

  constructor(kafka: kafkajs.Kafka) {
    this.#producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1 });
  }

  async start(): Promise<void> {
    await this.#producer.connect();
    this.#sending = this.#send();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#sending;
    await this.#producer.disconnect();
  }

  async #send(): Promise<void> {
    while (!this.#isStopped) {
      const messages = Array.from({ length: batchSize }, (_, index) => ({ value: String(this.sent + index) }));
      await this.#producer.send({
        topic,
        messages: messages.map((one) => ({ ...one, partition: (this.sent / batchSize) % partitions })),
      });
      this.sent += batchSize;
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
}

/** Reads the numbers that the group has archived. */
async function followQueue(kafka: kafkajs.Kafka, bootstrap: string, abandoned: Set<number>): Promise<AsyncDisposable> {
  const settings = [`errors.deadletterqueue.topic.name=${queue}`, 'errors.deadletterqueue.copy.record.enable=true'];
  const options = ['--bootstrap', bootstrap, ...settings.flatMap((setting) => ['--config', setting])];
  await runStreambus(['groups', 'alter', group, ...options]);
  const consumer = kafka.consumer({ groupId: 'given-up' });
  await consumer.connect();
  await consumer.subscribe({ topic: queue, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void abandoned.add(Number(message.value)) });
  return { [Symbol.asyncDispose]: () => consumer.disconnect() };
}

/** The numbers of all lines that begin with `kind`, with how often there is one. */
function countLines(workers: readonly ScriptProcess[], kind: string): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const line of workers.flatMap(({ lines }) => lines)) {
    const [first, value] = line.split(' ');
    if (first === kind) counts.set(Number(value), (counts.get(Number(value)) ?? 0) + 1);
  }
  return counts;
}

/** How many of the numbers each partition has, and what the cluster says of the group: shows who stands still. */
async function describeMissing(missing: readonly number[], bootstrap: string): Promise<string> {
  const counts = new Map<number, number>();
  for (const value of missing) {
    const partition = Math.floor(value / batchSize) % partitions;
    counts.set(partition, (counts.get(partition) ?? 0) + 1);
  }
  const byPartition = [...counts].map(([partition, count]) => `${count} of partition ${partition}`).join(', ');
  return `missing: ${byPartition || 'none'}\n${await streambusOutput(bootstrap, 'groups', 'describe', group)}`;
}

const kills = 60;

it('workers and brokers are killed: every record is processed or dead-lettered, and none is delivered too often', async () => {
  const seed = seedOfThisRun();
  const random = createSeededRandom(seed);
  const brokerLines: string[] = [];
  await using stack = new AsyncDisposableStack();
  const cluster: RunningCluster = stack.use(
    await startCluster({ config: soon, onLine: (id, line) => brokerLines.push(`${id} ${line}`) }),
  );
  const kafka = new kafkajs.Kafka({ brokers: cluster.bootstrap.split(','), logLevel: 0, retry: { retries: 30 } });
  const admin = kafka.admin();
  await admin.connect();
  const isQueue = [{ name: 'errors.deadletterqueue.group.enable', value: 'true' }];
  await admin.createTopics({
    topics: [
      { topic, numPartitions: partitions },
      { topic: queue, numPartitions: 1, configEntries: isQueue },
    ],
    waitForLeaders: true,
  });
  await admin.disconnect();
  const abandoned = new Set<number>();
  stack.use(await followQueue(kafka, cluster.bootstrap, abandoned));
  const startWorker = (): ScriptProcess =>
    stack.use(runScript(new URL('../src/share-worker.ts', import.meta.url), [cluster.bootstrap, topic, group]));
  const source = new NumberSource(kafka);
  await source.start();
  const running = Array.from({ length: workerCount }, startWorker);
  const all = [...running];
  const missing = (): readonly number[] => {
    const processed = countLines(all, 'processed');
    return Array.from({ length: source.sent }, (_, value) => value).filter(
      (value) => !processed.has(value) && !abandoned.has(value),
    );
  };
  try {
    for (let kill = 0; kill < kills; kill++) {
      // Each killed process has done something since the last time.
      const index = random.below(workerCount);
      const worker = running[index];
      const lines = worker?.lines.length ?? 0;
      await worker?.until('more work', (now) => now.length > lines + random.below(200), 60_000);
      if (random.below(3) === 0) {
        await cluster.restart(random.between(1, 3));
      } else {
        await worker?.kill('SIGKILL');
        running[index] = startWorker();
        all.push(...running.slice(index, index + 1));
      }
    }
    await source.stop();
    await expect.poll(() => missing().length, { timeout: 90_000, interval: 500 }).toBe(0);
    const began = all.flatMap(({ lines }) => lines.filter((line) => line.startsWith('began')));
    expect(began.filter((line) => Number(line.split(' ')[2]) > maxDeliveries)).toEqual([]);
    await Promise.all(running.map((worker) => worker.until('a start', (lines) => lines.includes('started'), 60_000)));
    expect(await Promise.all(running.map((worker) => worker.kill('SIGTERM')))).toEqual(running.map(() => 0));
  } catch (thrown) {
    const errors = all.flatMap(({ lines }) => lines.filter((line) => line.startsWith('error')));
    const said = [
      `TEST_SEED=${seed}; ${await describeMissing(missing(), cluster.bootstrap)}`,
      `errors of workers:\n${errors.slice(-10).join('\n')}`,
      `the brokers' last lines:\n${brokerLines.slice(-20).join('\n')}`,
    ];
    throw new Error(said.join('\n'), { cause: thrown });
  }
  const repeated = [...countLines(all, 'processed').values()].filter((count) => count > 1).length;
  console.info(
    `${kills} kills, ${source.sent} records, ${repeated} of them processed more than once, ${abandoned.size} archived`,
  );
}, 900_000);
