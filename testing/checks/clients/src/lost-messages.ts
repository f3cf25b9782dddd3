import { setTimeout as wait } from 'node:timers/promises';
import { connect } from '@streambus/client';
import type kafkajs from 'kafkajs';
import type { RunningCluster } from 'streambus';

type Kafkajs = Omit<typeof kafkajs, 'default'>;

/** What became of the messages of one client while brokers were killed. */
export interface Outcome {
  readonly client: string;
  /** `send` has resolved. */
  readonly sent: number;
  /** Of these, not in the topic. */
  readonly missing: number;
  /** More than once in the topic. */
  readonly doubled: number;
  /** Behind a later one of their partition. */
  readonly reordered: number;
  /** `send` has rejected. */
  readonly failed: number;
  /** Sent, and never given to the consumer. */
  readonly unread: number;
  readonly longestSendMs: number;
}

const partitionCount = 6;
const batchSize = 10;

/** A client at work on a topic of its own. */
class Application {
  readonly name: string;
  readonly topic: string;
  readonly #kafka: kafkajs.Kafka;
  readonly #library: Kafkajs;
  readonly #sent = new Set<string>();
  readonly #read = new Set<string>();
  #failed = 0;
  #longestSendMs = 0;
  #isOver = false;
  #work: Promise<void> | undefined;
  #consumer: kafkajs.Consumer | undefined;

  constructor(name: string, library: Kafkajs, bootstrap: string) {
    this.name = name;
    this.topic = name.replaceAll(/\W/g, '');
    this.#library = library;
    this.#kafka = new library.Kafka({
      clientId: this.topic,
      brokers: bootstrap.split(','),
      logLevel: library.logLevel.NOTHING,
    });
  }

  async start(): Promise<void> {
    const admin = this.#kafka.admin();
    await admin.connect();
    const configEntries = [{ name: 'min.insync.replicas', value: '2' }];
    const topic = { topic: this.topic, numPartitions: partitionCount, replicationFactor: 3, configEntries };
    await admin.createTopics({ topics: [topic] });
    await admin.disconnect();
    this.#consumer = this.#kafka.consumer({ groupId: `readers of ${this.topic}` });
    await this.#consumer.connect();
    await this.#consumer.subscribe({ topic: this.topic, fromBeginning: true });
    await this.#consumer.run({ eachMessage: async ({ message }) => void this.#read.add(String(message.value)) });
    this.#work = this.#produce();
  }

  async #produce(): Promise<void> {
    const producer = this.#kafka.producer({ createPartitioner: this.#library.Partitioners.DefaultPartitioner });
    await producer.connect();
    for (let batch = 0; !this.#isOver; batch++) {
      const values = Array.from({ length: batchSize }, (_, index) => String(batch * batchSize + index));
      const beganMs = performance.now();
      try {
        await producer.send({ topic: this.topic, acks: -1, messages: values.map((value) => ({ value })) });
        for (const value of values) this.#sent.add(value);
      } catch (thrown) {
        const { failedMessages } = thrown as { readonly failedMessages?: readonly unknown[] };
        this.#failed += failedMessages?.length ?? values.length;
      }
      this.#longestSendMs = Math.max(this.#longestSendMs, performance.now() - beganMs);
    }
    await producer.disconnect();
  }

  /** Looks at what is in the topic, with a client that is none of the two. */
  async finish(bootstrap: string): Promise<Outcome> {
    this.#isOver = true;
    await this.#work;
    const seen = new Map<string, number>();
    const last: number[] = [];
    let reordered = 0;
    await using cluster = connect(bootstrap.split(','));
    for await (const { partition, value } of cluster.read(this.topic, { until: 'end' })) {
      const text = String(value);
      seen.set(text, (seen.get(text) ?? 0) + 1);
      if (Number(text) < (last[partition] ?? -1)) reordered++;
      last[partition] = Math.max(last[partition] ?? -1, Number(text));
    }
    const unread = (): number => [...this.#sent].filter((value) => seen.has(value) && !this.#read.has(value)).length;
    // kafkajs restarts after a backoff when its retries have run out.
    for (let attempt = 0; attempt < 60 && unread() > 0; attempt++) await wait(1000);
    await this.#consumer?.disconnect();
    return {
      client: this.name,
      sent: this.#sent.size,
      failed: this.#failed,
      reordered,
      unread: unread(),
      missing: [...this.#sent].filter((value) => !seen.has(value)).length,
      doubled: [...seen.values()].filter((count) => count > 1).length,
      longestSendMs: Math.round(this.#longestSendMs),
    };
  }
}

/** Kills one broker of three after the other while applications send and read, and says what became of their messages. */
export async function countLostMessages(
  cluster: RunningCluster,
  libraries: Readonly<Record<string, Kafkajs>>,
  { kills, pauseMs }: { readonly kills: number; readonly pauseMs: number },
): Promise<readonly Outcome[]> {
  const applications = Object.entries(libraries).map(
    ([name, library]) => new Application(name, library, cluster.bootstrap),
  );
  await Promise.all(applications.map((application) => application.start()));
  for (let kill = 0; kill < kills; kill++) {
    await wait(pauseMs);
    const id = cluster.ids[kill % cluster.ids.length] as number;
    await cluster.kill(id);
    await wait(pauseMs);
    await cluster.restart(id);
  }
  await wait(pauseMs);
  return Promise.all(applications.map((application) => application.finish(cluster.bootstrap)));
}
