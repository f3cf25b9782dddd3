import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { monotonicMs, type StreamedRecord } from './stream.ts';

/** What an application saw from its first record to its last. */
export interface ApplicationReport {
  /** Every record that it gave to its producer. */
  readonly records: readonly StreamedRecord[];
  /** What its consumer gave up and told it. */
  readonly crashes: readonly string[];
  /** Records that were sent and acknowledged, and that its own consumer has not had. */
  readonly unread: number;
}

/** An application that produces and consumes through kafkajs with its default settings. */
export interface KafkajsApplication {
  end(): Promise<ApplicationReport>;
}

/** Between two records. */
const intervalMs = 10;
const readTimeoutMs = 30_000;

/** Starts the application; resolves when both its halves are at work. */
export async function startKafkajsApplication(bootstrap: string, topic: string): Promise<KafkajsApplication> {
  const kafka = new Kafka({ clientId: 'application', brokers: bootstrap.split(','), logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  const consumer = kafka.consumer({ groupId: `readers-of-${topic}` });
  const records: StreamedRecord[] = [];
  const crashes: string[] = [];
  const unread = new Set<string>();
  const read = new Set<string>();
  consumer.on(consumer.events.CRASH, ({ payload }) => crashes.push(payload.error.message));
  await Promise.all([producer.connect(), consumer.connect()]);
  await consumer.subscribe({ topic, fromBeginning: true });
  const joined = new Promise((resolve) => consumer.on(consumer.events.GROUP_JOIN, resolve));
  await consumer.run({
    eachMessage: async ({ message }) => {
      const value = message.value?.toString() ?? '';
      read.add(value);
      unread.delete(value);
    },
  });
  await joined;
  const sends = new Set<Promise<void>>();
  let next = 0;
  const send = async (): Promise<void> => {
    const value = `kafkajs ${next++}`;
    const sentMs = monotonicMs();
    const onOutcome = (partition: number, error?: string): void => {
      records.push({ partition, sentMs, respondedMs: monotonicMs(), error });
    };
    try {
      const [metadata] = await producer.send({ topic, messages: [{ value }] });
      onOutcome(metadata?.partition ?? -1);
      if (!read.has(value)) unread.add(value);
    } catch (thrown) {
      onOutcome(-1, thrown instanceof Error ? thrown.message : String(thrown));
    }
  };
  const timer = setInterval(() => {
    const sending = send();
    sends.add(sending);
    void sending.finally(() => sends.delete(sending));
  }, intervalMs);
  return {
    async end() {
      clearInterval(timer);
      await Promise.all(sends);
      const deadlineMs = performance.now() + readTimeoutMs;
      while (unread.size > 0 && performance.now() < deadlineMs) await new Promise((resolve) => setTimeout(resolve, 20));
      await Promise.all([producer.disconnect(), consumer.disconnect()]);
      return { records, crashes, unread: unread.size };
    },
  };
}
