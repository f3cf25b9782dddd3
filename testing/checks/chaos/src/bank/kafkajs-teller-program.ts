import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { setTimeout as elapse } from 'node:timers/promises';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { machineNs, serveCalls } from '@streambus-testing/harness';
import type { Consumer, Kafka, Message, Producer } from 'kafkajs';
import { formatLine, type HistoryLine } from '../kafka/history-lines.ts';
import { connectKafkajs, retry } from '../kafka/kafkajs-connection.ts';
import { partitionName } from '../kafka/topics.ts';
import {
  accountPartition,
  accountsOf,
  accountsTopic,
  formatChange,
  formatEntry,
  formatMark,
  formatOrderId,
  isMark,
  journalPartition,
  journalTopic,
  type Order,
  openingBalance,
  ordersTopic,
  parseChange,
  parseOrder,
  tellerGroup,
} from './bank-records.ts';

/** Options of a teller's process. */
export interface TellerOptions {
  readonly bootstrap: string;
  /** The partition of its orders. */
  readonly teller: number;
  readonly seed: number;
  readonly historyPath: string;
  readonly transactionTimeoutMs: number;
  /** A planted mistake: records are written outside of the transaction that commits their offset. */
  readonly writesBesideTransaction: boolean;
}

/** What the parent calls. The process works until it is killed or fenced. */
export interface TellerFunctions {
  begin(options: TellerOptions): void;
}

/** One of so many transfers is first written with a wrong amount and aborted. */
const abortedOneIn = 8;
const restMs = 100;
/** A request to a broker that is cut off would wait for 30 s by default, which is too long for a short run. */
const requestTimeoutMs = 5000;
const fencedTypes = ['INVALID_PRODUCER_EPOCH', 'PRODUCER_FENCED', 'INVALID_PRODUCER_ID_MAPPING'];

interface TopicMessage {
  readonly topic: string;
  readonly message: Message;
}

/** One producer and one consumer, which fence the previous ones and work until their first failure. */
class Teller {
  readonly #options: TellerOptions;
  readonly #random: SeededRandom;
  readonly #record: (line: HistoryLine) => void;
  readonly #kafka: Kafka;
  readonly #producer: Producer;
  readonly #consumer: Consumer;
  readonly #balances: Map<number, number>;
  readonly #failure = Promise.withResolvers<never>();
  /** Partitions of accounts that are still to be read for the current balances. */
  readonly #unread = new Set(Array.from({ length: accountsTopic.partitions }, (_, partition) => partition));
  readonly #restored = Promise.withResolvers<void>();
  readonly #mark = formatMark(randomUUID());
  /** The offset of the next order; undefined until the balances are known. */
  #next: number | undefined;

  constructor(options: TellerOptions, random: SeededRandom, record: (line: HistoryLine) => void) {
    this.#options = options;
    this.#random = random;
    this.#record = record;
    const { teller, transactionTimeoutMs } = options;
    this.#balances = new Map(accountsOf(teller).map((account) => [account, openingBalance]));
    this.#kafka = connectKafkajs(options.bootstrap, `teller-${teller}`, { requestTimeout: requestTimeoutMs });
    this.#producer = this.#kafka.producer({
      transactionalId: `teller-${teller}`,
      transactionTimeout: transactionTimeoutMs,
      idempotent: true,
      maxInFlightRequests: 1,
    });
    // The transactional id fences the previous teller, so that the consumer needs no shared group.
    const restartOnFailure = async (): Promise<boolean> => false;
    this.#consumer = this.#kafka.consumer({
      groupId: `teller-${teller}-${randomUUID()}`,
      maxWaitTimeInMs: 200,
      retry: { ...retry, restartOnFailure },
    });
    this.#consumer.on(this.#consumer.events.CRASH, ({ payload }) => this.#failure.reject(payload.error));
    this.#failure.promise.catch(() => {});
  }

  /** @throws Error the first failure */
  async work(): Promise<never> {
    try {
      await Promise.race([this.#begin(), this.#failure.promise]);
      return await this.#failure.promise;
    } finally {
      await Promise.allSettled([this.#consumer.disconnect(), this.#producer.disconnect()]);
    }
  }

  async #begin(): Promise<void> {
    const { teller } = this.#options;
    await this.#producer.connect();
    // This fences the previous teller. Everything that it has committed is before the marks.
    const taken = await this.#producer.transaction();
    for (const partition of [...this.#unread]) {
      await taken.send({ topic: accountsTopic.name, messages: [{ partition, value: this.#mark }] });
    }
    await taken.commit();
    const position = await this.#fetchPosition();
    await this.#consumer.connect();
    await this.#consumer.subscribe({ topics: [accountsTopic.name, ordersTopic.name], fromBeginning: true });
    await this.#consumer.run({
      autoCommit: false,
      eachBatch: async ({ batch, heartbeat }) => {
        for (const { offset, value } of batch.messages) {
          const text = value?.toString() ?? '';
          if (batch.topic === accountsTopic.name) this.#restore(batch.partition, text);
          else if (batch.partition === teller) await this.#take(Number(offset), text);
          await heartbeat();
        }
      },
    });
    this.#consumer.pause([{ topic: ordersTopic.name }]);
    await this.#restored.promise;
    this.#checkSum();
    this.#next = position;
    this.#consumer.pause([{ topic: accountsTopic.name }]);
    this.#consumer.seek({ topic: ordersTopic.name, partition: teller, offset: String(position) });
    this.#consumer.resume([{ topic: ordersTopic.name, partitions: [teller] }]);
  }

  async #fetchPosition(): Promise<number> {
    const admin = this.#kafka.admin();
    await admin.connect();
    try {
      const [orders] = await admin.fetchOffsets({ groupId: tellerGroup, topics: [ordersTopic.name] });
      const own = orders?.partitions.find(({ partition }) => partition === this.#options.teller);
      return Math.max(0, Number(own?.offset ?? 0));
    } finally {
      await admin.disconnect();
    }
  }

  #restore(partition: number, value: string): void {
    if (!this.#unread.has(partition)) return;
    if (value === this.#mark) this.#unread.delete(partition);
    else if (!isMark(value)) {
      const { account, balance } = parseChange(value);
      if (this.#balances.has(account)) this.#balances.set(account, balance);
    }
    if (this.#unread.size === 0) this.#restored.resolve();
  }

  /** The sum is exact: there is no other writer of these accounts, and no open transfer. */
  #checkSum(): void {
    const sum = [...this.#balances.values()].reduce((one, other) => one + other, 0);
    const right = this.#balances.size * openingBalance;
    if (sum === right) return;
    const what = `teller ${this.#options.teller} finds ${sum} and not ${right} in its accounts`;
    this.#record({ type: 'problem', atNs: machineNs(), what });
  }

  async #take(offset: number, value: string): Promise<void> {
    if (this.#next === undefined || offset < this.#next) return;
    try {
      const order = parseOrder(value);
      if (this.#random.below(abortedOneIn) === 0)
        await this.#transfer(offset, { ...order, amount: order.amount + 1000 }, false);
      await this.#transfer(offset, order, true);
      this.#next = offset + 1;
    } catch (thrown) {
      this.#failure.reject(thrown);
      throw thrown;
    }
  }

  async #transfer(offset: number, order: Order, isMade: boolean): Promise<void> {
    const { teller, writesBesideTransaction } = this.#options;
    const id = formatOrderId({ teller, offset });
    const note = (outcome: 'unknown' | 'rejected'): void => {
      this.#record({
        type: 'sent',
        atNs: machineNs(),
        partition: partitionName(ordersTopic.name, teller),
        value: id,
        outcome,
      });
    };
    const balances = this.#balancesAfter(order);
    const transaction = await this.#producer.transaction();
    try {
      const writer = writesBesideTransaction ? this.#producer : transaction;
      // One partition at a time: if a leader changes during a larger send, kafkajs 2.2 may repeat or drop records.
      for (const { topic, message } of this.#recordsOf(offset, order, balances)) {
        await writer.send({ topic, messages: [message] });
      }
      const partitions = [{ partition: teller, offset: String(offset + 1) }];
      await transaction.sendOffsets({
        consumerGroupId: tellerGroup,
        topics: [{ topic: ordersTopic.name, partitions }],
      });
      if (isMade) await transaction.commit();
      else await transaction.abort();
    } catch (thrown) {
      note('unknown');
      throw thrown;
    }
    if (!isMade) {
      note('rejected');
      return;
    }
    const partition = partitionName(ordersTopic.name, teller);
    this.#record({ type: 'sent', atNs: machineNs(), partition, value: id, outcome: 'acknowledged', offset });
    for (const [account, balance] of balances) this.#balances.set(account, balance);
  }

  #balancesAfter({ from, to, amount }: Order): ReadonlyMap<number, number> {
    return new Map([
      [from, (this.#balances.get(from) ?? Number.NaN) - amount],
      [to, (this.#balances.get(to) ?? Number.NaN) + amount],
    ]);
  }

  #recordsOf(offset: number, transfer: Order, balances: ReadonlyMap<number, number>): readonly TopicMessage[] {
    const { teller } = this.#options;
    const order = { teller, offset };
    const changes = [...balances].map(([account, balance]) => {
      const delta = account === transfer.from ? -transfer.amount : transfer.amount;
      const value = formatChange({ order, account, delta, balance });
      return { topic: accountsTopic.name, message: { partition: accountPartition(account), value } };
    });
    const value = formatEntry({ order, transfer });
    return [...changes, { topic: journalTopic.name, message: { partition: journalPartition(teller), value } }];
  }
}

function isFenced(thrown: unknown): boolean {
  for (let error = thrown; error instanceof Error; error = error.cause) {
    if ('type' in error && fencedTypes.includes(String(error.type))) return true;
  }
  return false;
}

serveCalls<TellerFunctions>({
  begin(options) {
    const random = createSeededRandom(options.seed);
    // Synchronous, because the process may be killed at any time.
    const record = (line: HistoryLine): void => appendFileSync(options.historyPath, `${formatLine(line)}\n`);
    void (async () => {
      for (;;) {
        const ending = await new Teller(options, random, record).work().catch((thrown: unknown) => thrown);
        if (process.env['CHAOS_VERBOSE'] !== undefined) console.error(`teller ${options.teller}:`, ending);
        if (isFenced(ending)) process.exit(0);
        await elapse(restMs);
      }
    })();
  },
});
