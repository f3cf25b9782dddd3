import type { ClientError, Cluster, ProcessingTransaction, ReceivedRecord } from '@streambus/client';
import { delay } from '@streambus/runtime';
import type { KnownPartition } from '../kafka/kafka-client.ts';
import type { ProducerSession, SentBatch, Transaction } from '../kafka/kafka-observer.ts';
import { isCompacted } from '../records/keyed-records.ts';
import { transactionNamed } from '../records/seen-records.ts';
import { isInput, resultOf } from '../records/transformed-records.ts';
import { ProducerEnded } from '../transactions/transaction-errors.ts';
import type { TransactionalParts } from '../transactions/transactional-producer.ts';
import { allowOutage, closeProgram, connectProgram, drawTopic } from './client-program.ts';

const abortPercent = 10;
const lookEveryMs = 50;

/** A program that writes a record for each that it reads, with `transaction.process` of `@streambus/client`. Its group is called as its transactional id. */
export class Shipper {
  readonly #parts: TransactionalParts;
  readonly #cluster: Cluster;
  #transactions = 0;

  constructor(parts: TransactionalParts) {
    this.#parts = parts;
    this.#cluster = connectProgram(parts);
  }

  /** Resolves when it was stopped. @throws ProducerEnded when another process has its transactional id */
  async run(): Promise<void> {
    const { client, isStopped, observer, transactionalId, note } = this.#parts;
    const { random, clock } = client.parts.process;
    observer.onInitialized({ transactionalId, producerId: -1, producerEpoch: -1 });
    void this.#closeWhenStopped();
    while (!isStopped()) {
      const source = await drawTopic(client);
      try {
        if (source !== undefined) await this.#ship(source);
      } catch (thrown) {
        const { code, message } = thrown as ClientError;
        if (code === 'CLIENT_FENCED') {
          await closeProgram(this.#cluster, this.#parts);
          throw new ProducerEnded('PRODUCER_FENCED');
        }
        if (thrown instanceof Refusal || code === 'CLIENT_ABORTED' || code === 'CLIENT_CLOSED') note(() => message);
        else allowOutage(thrown, note);
      }
      await delay(clock, random.below(client.parts.traits.thinkMs) + 1);
    }
    await closeProgram(this.#cluster, this.#parts);
  }

  async #closeWhenStopped(): Promise<void> {
    const { clock } = this.#parts.client.parts.process;
    while (!this.#parts.isStopped()) await delay(clock, lookEveryMs);
    await closeProgram(this.#cluster, this.#parts);
  }

  async #ship(source: string): Promise<void> {
    const { transactionalId: group, observer, timeoutMs, note } = this.#parts;
    let transaction: Transaction | undefined;
    const positions = new Map<string, number>();
    const tell = (step: 'asked' | 'stored'): void => {
      for (const [partition, offset] of positions)
        observer.onCommit(step, { group, partition, offset, passesGaps: true });
    };
    const work = async (open: ProcessingTransaction): Promise<number> => {
      const identity = { transactionalId: group, producerId: -1, producerEpoch: -1 };
      const own: Transaction = { name: `${this.#parts.name}.${++this.#transactions}`, identity };
      transaction = own;
      observer.onTransaction('begun', own);
      positions.clear();
      const sessions = new Map<string, ProducerSession & { next: number }>();
      try {
        const count = await open.process(source, { group }, (record) => {
          positions.set(labelOf(record), record.offset + 1);
          this.#transform(record, open, own, sessions);
        });
        observer.onTransaction('commit asked', own);
        tell('asked');
        return count;
      } catch (thrown) {
        observer.onTransaction('aborted', own);
        throw thrown;
      }
    };
    const count = await this.#cluster.transaction(group, work, { timeoutMs });
    if (transaction !== undefined) observer.onTransaction('committed', transaction);
    tell('stored');
    note(() => `has processed ${count} records of ${source}`);
  }

  #transform(
    record: ReceivedRecord,
    open: ProcessingTransaction,
    transaction: Transaction,
    sessions: Map<string, ProducerSession & { next: number }>,
  ): void {
    const { client, transactionalId: group, observer } = this.#parts;
    const { random } = client.parts.process;
    const value = String(record.value ?? '');
    this.#see(record, value);
    const targets = client.partitions.filter(({ topic }) => !isCompacted(topic));
    const target = targets[random.below(Math.max(1, targets.length))];
    if (!isInput({ value })) return;
    // Its metadata may be older than the first topic that is not compacted. Returning would commit the input.
    if (target === undefined) throw new Refusal('there is no topic for results yet');
    if (random.below(100) < abortPercent) throw new Refusal('there are no stamps');
    const partition = labelOf(target);
    const name = `${transaction.name}/${partition}`;
    const session = sessions.get(partition) ?? { name, isIdempotent: true, acks: 'all', transaction, next: 0 };
    sessions.set(partition, session);
    const firstNumber = session.next++;
    const text = resultOf({ group, partition: labelOf(record), offset: record.offset });
    const batch: SentBatch = { partition, producer: session, firstNumber, values: [`${name}:${firstNumber}:${text}`] };
    observer.onProduce(batch);
    open.send(target.topic, { value: batch.values[0] ?? '', partition: target.partition }).then(
      ({ offset }) => observer.onAcknowledged(batch, { broker: 0, baseOffset: offset < 0 ? undefined : offset }),
      // The transaction fails with it.
      () => {},
    );
  }

  #see(record: ReceivedRecord, value: string): void {
    const { offset, key } = record;
    const transactionalProducer = transactionNamed(value) === '' ? undefined : 0;
    const seen = { offset, key: String(key ?? ''), value, leaderEpoch: -1, transactionalProducer, marker: undefined };
    this.#parts.observer.onRead({
      reader: this.#parts.name,
      partition: labelOf(record),
      broker: 0,
      leaderEpoch: -1,
      // The client tells neither which replica it has asked nor how far that one was.
      isOfFollower: true,
      highWatermark: offset + 1,
      lastStableOffset: offset + 1,
      isolation: 'committed',
      fromOffset: offset,
      records: [seen],
      hidden: new Set(),
    });
  }
}

/** Why the program itself aborts a transaction. */
class Refusal extends Error {}

function labelOf({ topic, partition }: Pick<KnownPartition, 'topic' | 'partition'>): string {
  return `${topic}-${partition}`;
}
