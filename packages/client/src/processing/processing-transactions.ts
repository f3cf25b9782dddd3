import { backoffMs, delay } from '@streambus/runtime';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { closedError } from '../cluster/connections.ts';
import { ClientError } from '../errors/client-error.ts';
import { GroupConsumer } from '../groups/group-consumer.ts';
import { isMembershipError } from '../groups/group-offsets.ts';
import { checkGroupOptions, type GroupReadOptions } from '../groups/group-options.ts';
import type { ReceivedRecord, RecordOf } from '../reading/received-record.ts';
import type { AnyCodec } from '../topics/codec.ts';
import { topic as describeTopic, type Topic } from '../topics/topic.ts';
import type { Transaction } from '../transactions/transactional-producer.ts';
import type { TransactionOptions, Transactions } from '../transactions/transactions.ts';
import { TransactionInputs } from './transaction-inputs.ts';
import { checkTransactionalRun, type TransactionalRunOptions } from './transactional-run.ts';

/** A transaction that can also read. */
export interface ProcessingTransaction extends Transaction {
  /**
   * Processes the available records of a group sequentially, waiting for at least one. They count as processed only if
   * the transaction commits, so each has its results written exactly once.
   *
   * @returns the number of records; 0 when the client is closed or `signal` is aborted
   */
  process<Key extends AnyCodec, Value extends AnyCodec>(
    topic: Topic<Key, Value>,
    options: GroupReadOptions,
    handler: (record: RecordOf<Key, Value>) => unknown,
  ): Promise<number>;
  process(topic: string, options: GroupReadOptions, handler: (record: ReceivedRecord) => unknown): Promise<number>;
}

/** Processes a record of a group in a transaction. */
export type TransactionalHandler = (record: RecordOf<AnyCodec, AnyCodec>, transaction: Transaction) => unknown;

/** As for `run`. */
const maxRetryDelayMs = 5 * 60_000;

type Process = (
  topic: string | Topic<AnyCodec, AnyCodec>,
  options: GroupReadOptions,
  handler: (record: RecordOf<AnyCodec, AnyCodec>) => unknown,
) => Promise<number>;

/** Runs transactions, and keeps the members of groups whose records they process. */
export class ProcessingTransactions {
  readonly #link: ClusterLink;
  readonly #transactions: Transactions;
  /**
   * Keyed by transactional id, group and topic, so that another transaction that commits earlier cannot skip the
   * records of this one.
   */
  readonly #consumers = new Map<string, Promise<GroupConsumer>>();
  #isClosed = false;

  constructor(link: ClusterLink, transactions: Transactions) {
    this.#link = link;
    this.#transactions = transactions;
  }

  async run<T>(
    id: string,
    work: (transaction: ProcessingTransaction) => Promise<T>,
    options?: TransactionOptions,
  ): Promise<T> {
    for (;;) {
      const inputs = new TransactionInputs(this.#link.ports.clock);
      try {
        const result = await this.#transactions.run(
          id,
          (transaction) => work(this.#extend(id, transaction, inputs)),
          options,
        );
        inputs.commit();
        return result;
      } catch (thrown) {
        inputs.abort();
        // A partition has moved to another member, which processes its records.
        if (!isMembershipError(thrown) || this.#isClosed) throw thrown;
      }
    }
  }

  /** Processes records in one transaction after the other. Resolves when the client is closed, or `signal` aborted. */
  async runAll(
    id: string,
    topic: string | Topic<AnyCodec, AnyCodec>,
    options: TransactionalRunOptions,
    handler: TransactionalHandler,
  ): Promise<void> {
    const { retryDelayMs = 1000, onError = warn, timeoutMs, ...groupOptions } = checkTransactionalRun(options);
    const { clock } = this.#link.ports;
    const { signal } = groupOptions;
    const work = (transaction: ProcessingTransaction): Promise<number> =>
      transaction.process(topic as Topic<AnyCodec, AnyCodec>, groupOptions, (record) => handler(record, transaction));
    for (let failures = 0; ; ) {
      try {
        const count = await this.run(id, work, timeoutMs === undefined ? {} : { timeoutMs });
        if (count === 0) return;
        failures = 0;
      } catch (thrown) {
        if (this.#isClosed || signal?.aborted) return;
        if (thrown instanceof ClientError && !thrown.retriable) throw thrown;
        onError(thrown);
        failures++;
        const waitMs = backoffMs(failures, { minMs: retryDelayMs, maxMs: Math.max(retryDelayMs, maxRetryDelayMs) });
        await delay(clock, waitMs, signal).catch(() => {});
      }
    }
  }

  async close(timeoutMs?: number): Promise<void> {
    this.#isClosed = true;
    const consumers = await Promise.allSettled(this.#consumers.values());
    await Promise.all(consumers.map((each) => (each.status === 'fulfilled' ? each.value.close(timeoutMs) : undefined)));
  }

  #extend(id: string, transaction: Transaction, inputs: TransactionInputs): ProcessingTransaction {
    const process: Process = async (topic, options, handler) => {
      checkGroupOptions(options);
      if (options.signal?.aborted) return 0;
      const name = JSON.stringify([id, options.group, typeof topic === 'string' ? topic : topic.name]);
      const consumer = await this.#consumerOf(name, topic, options);
      try {
        return await inputs.process(transaction, consumer, handler);
      } catch (thrown) {
        if (consumer.hasFailed) this.#consumers.delete(name);
        throw thrown;
      }
    };
    return { ...transaction, process };
  }

  #consumerOf(
    name: string,
    topic: string | Topic<AnyCodec, AnyCodec>,
    options: GroupReadOptions,
  ): Promise<GroupConsumer> {
    if (this.#isClosed) return Promise.reject(closedError());
    const known = this.#consumers.get(name);
    if (known !== undefined) return known;
    const consumer = new GroupConsumer(
      this.#link,
      typeof topic === 'string' ? describeTopic(topic) : topic,
      options,
      false,
    );
    const started = consumer.start().then(() => consumer);
    this.#consumers.set(name, started);
    const forget = (): void => {
      if (this.#consumers.get(name) === started) this.#consumers.delete(name);
    };
    started.catch(forget);
    const close = (): void => void consumer.close().then(forget);
    options.signal?.addEventListener('abort', close, { once: true });
    return started;
  }
}

function warn(error: unknown): void {
  process.emitWarning(error instanceof Error ? error : String(error));
}
