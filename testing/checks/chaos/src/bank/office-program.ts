import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import { setTimeout as elapse } from 'node:timers/promises';
import { createSeededRandom } from '@streambus/runtime/testing';
import { serveCalls } from '@streambus-testing/harness';
import kafkajs, { type Kafka, type Producer } from 'kafkajs';
import { formatLine, type HistoryLine } from '../kafka/history-lines.ts';
import { connectKafkajs } from '../kafka/kafkajs-connection.ts';
import { joinWithKafkajs } from '../kafka/kafkajs-consumer.ts';
import {
  accountsOf,
  accountsTopic,
  formatMark,
  formatOrder,
  journalTopic,
  type Order,
  ordersTopic,
  tellerCount,
  tellerGroup,
} from './bank-records.ts';

/** Options of the process that writes orders and reads the transfers. */
export interface OfficeOptions {
  readonly bootstrap: string;
  readonly seed: number;
  readonly historyPath: string;
  /** The group of its consumer. */
  readonly group: string;
}

/** What the parent calls. */
export interface OfficeFunctions {
  begin(options: OfficeOptions): void;
  /** Resolves when no more orders are written. */
  endOrders(): Promise<void>;
  /** Writes a mark to the end of every partition of accounts and journal. */
  closeBooks(): Promise<void>;
  /** Resolves when the consumer has left its group, and its file is complete. */
  end(): Promise<void>;
}

/** Orders that wait for each teller: enough to keep it busy, and soon done in the end. */
const backlog = 15;
const aWhileMs = 300;
const maxAmount = 50;

const ordering = new AbortController();
const reading = Promise.withResolvers<void>();
let kafka: Kafka;
let orders: Promise<void> = Promise.resolve();
let reader: Promise<void> = Promise.resolve();

/** Repeats `work` with a new producer until it succeeds. */
async function withProducer(work: (producer: Producer) => Promise<void>): Promise<void> {
  for (;;) {
    const createPartitioner = kafkajs.Partitioners.DefaultPartitioner;
    const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1, createPartitioner });
    try {
      await producer.connect();
      await work(producer);
      return;
    } catch {
      await elapse(aWhileMs);
    } finally {
      await producer.disconnect().catch(() => {});
    }
  }
}

/** How many orders to write for each teller. */
async function countMissing(): Promise<readonly number[]> {
  const admin = kafka.admin();
  await admin.connect();
  try {
    const ends = await admin.fetchTopicOffsets(ordersTopic.name);
    const [done] = await admin.fetchOffsets({ groupId: tellerGroup, topics: [ordersTopic.name] });
    return Array.from({ length: tellerCount }, (_, teller) => {
      const end = Number(ends.find(({ partition }) => partition === teller)?.high ?? 0);
      const position = Number(done?.partitions.find(({ partition }) => partition === teller)?.offset ?? 0);
      return Math.max(0, Math.max(0, position) + backlog - end);
    });
  } finally {
    await admin.disconnect().catch(() => {});
  }
}

async function giveOrders(seed: number): Promise<void> {
  const random = createSeededRandom(seed);
  const drawOrder = (teller: number): Order => {
    const accounts = accountsOf(teller);
    const from = random.below(accounts.length);
    const to = (from + 1 + random.below(accounts.length - 1)) % accounts.length;
    return { from: accounts[from] ?? 0, to: accounts[to] ?? 0, amount: 1 + random.below(maxAmount) };
  };
  await withProducer(async (producer) => {
    while (!ordering.signal.aborted) {
      for (const [partition, count] of (await countMissing()).entries()) {
        const messages = Array.from({ length: count }, () => ({ partition, value: formatOrder(drawOrder(partition)) }));
        if (count > 0) await producer.send({ topic: ordersTopic.name, messages });
      }
      await elapse(aWhileMs, undefined, { signal: ordering.signal }).catch(() => {});
    }
  });
}

/** Aborts what killed tellers have left open. Readers do not commit past a marker, so none may follow the closing marks. */
async function fenceTellers(): Promise<void> {
  for (let teller = 0; teller < tellerCount; teller++) {
    const producer = kafka.producer({ transactionalId: `teller-${teller}`, idempotent: true, maxInFlightRequests: 1 });
    try {
      await producer.connect();
      await producer.transaction();
    } finally {
      await producer.disconnect();
    }
  }
}

async function readBooks({ historyPath, group }: OfficeOptions): Promise<void> {
  const file = createWriteStream(historyPath);
  const record = (line: HistoryLine): void => void file.write(`${formatLine(line)}\n`);
  let isOver = false;
  void reading.promise.then(() => {
    isOver = true;
  });
  const parts = { kafka, name: group, topics: [accountsTopic, journalTopic], record };
  while (!isOver) await joinWithKafkajs(parts, group, reading.promise);
  file.end();
  await finished(file);
}

serveCalls<OfficeFunctions>({
  begin(options) {
    kafka = connectKafkajs(options.bootstrap, 'office');
    orders = giveOrders(options.seed);
    reader = readBooks(options);
  },
  async endOrders() {
    ordering.abort();
    await orders;
  },
  closeBooks: () =>
    withProducer(async (producer) => {
      await fenceTellers();
      for (const { name, partitions } of [accountsTopic, journalTopic]) {
        for (let partition = 0; partition < partitions; partition++) {
          await producer.send({ topic: name, messages: [{ partition, value: formatMark('closed') }] });
        }
      }
    }),
  async end() {
    reading.resolve();
    await reader;
  },
});
