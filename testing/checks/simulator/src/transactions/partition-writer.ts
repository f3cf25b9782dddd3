import { apis, encodeRecordBatch } from '@streambus/kafka';
import { errorName, type KnownPartition } from '../kafka/kafka-client.ts';
import type { ProducerSession, SentBatch, Transaction } from '../kafka/kafka-observer.ts';
import { isCompacted, keyOf } from '../records/keyed-records.ts';
import type { SessionParts } from './session-parts.ts';
import { failureOf, TransactionFailed } from './transaction-errors.ts';

/** A batch with the sequence number that it keeps however often it is sent. */
interface SequencedBatch extends SentBatch {
  readonly baseSequence: number;
}

/** What was written to one partition. */
interface Written {
  /** Of the next batch in this epoch. */
  sequence: number;
  /** Of the present transaction. */
  session: ProducerSession | undefined;
  next: number;
}

const produceVersions = { explicit: 9, implicit: 12 } as const;
/** After so many attempts a client gives a batch up, and its transaction. */
const maxAttempts = 12;

/** Writes transactional records, several batches at a time, and repeats what was not acknowledged. */
export class PartitionWriter {
  readonly #parts: SessionParts;
  readonly #written = new Map<string, Written>();
  /** Whether a batch of this epoch was abandoned, and may still arrive. */
  isUncertain = false;

  constructor(parts: SessionParts) {
    this.#parts = parts;
  }

  /** Nothing was written in this epoch. */
  beginEpoch(): void {
    this.#written.clear();
    this.isUncertain = false;
  }

  /** Writes texts as one record each. @throws TransactionFailed, ProducerEnded */
  async write(target: KnownPartition, transaction: Transaction, texts: readonly string[]): Promise<void> {
    let rest = this.#batches(target, transaction, texts);
    for (let attempts = 1; ; attempts++) {
      const errors = await this.#send(target, transaction, rest);
      rest = rest.filter((_, at) => errors[at] !== 'NONE' && errors[at] !== 'DUPLICATE_SEQUENCE_NUMBER');
      if (rest.length === 0) return;
      this.#assertHope(errors, attempts);
      const { client } = this.#parts;
      await client.backOff();
      await client.refresh();
    }
  }

  /** @throws TransactionFailed, ProducerEnded when repeating the batches is of no use */
  #assertHope(errors: readonly string[], attempts: number): void {
    const [failure] = errors.flatMap((error) => failureOf(error, 'other') ?? []);
    // A later batch waits for the one before it, but nothing is missing before the first.
    const isOutOfOrder = errors[0] === 'OUT_OF_ORDER_SEQUENCE_NUMBER';
    if (failure === undefined && !isOutOfOrder && attempts < maxAttempts) return;
    this.isUncertain = true;
    throw failure ?? new TransactionFailed(`failed after ${attempts} attempts: ${errors}`);
  }

  #batches(target: KnownPartition, transaction: Transaction, texts: readonly string[]): readonly SequencedBatch[] {
    const { client, observer } = this.#parts;
    const { process, traits } = client.parts;
    const partition = `${target.topic}-${target.partition}`;
    const written = this.#written.get(partition) ?? { sequence: 0, session: undefined, next: 0 };
    this.#written.set(partition, written);
    if (written.session?.transaction !== transaction) {
      const name = `${transaction.name}/${partition}`;
      written.session = { name, isIdempotent: true, acks: 'all', transaction };
      written.next = 0;
    }
    // Only a known producer is held to its order, so the first batch goes alone.
    const count = written.sequence === 0 ? 1 : Math.min(texts.length, 1 + process.random.below(traits.maxInflight));
    const perBatch = Math.ceil(texts.length / count);
    const batches: SequencedBatch[] = [];
    for (let at = 0; at < texts.length; at += perBatch) {
      const firstNumber = written.next;
      const producer = written.session;
      const values = texts
        .slice(at, at + perBatch)
        .map((text, index) => `${producer.name}:${firstNumber + index}:${text}`);
      const batch = { partition, producer, firstNumber, values, baseSequence: written.sequence };
      written.next += values.length;
      written.sequence += values.length;
      observer.onProduce(batch);
      batches.push(batch);
    }
    return batches;
  }

  /** @returns an error for each */
  async #send(
    { topic, partition }: KnownPartition,
    { identity }: Transaction,
    batches: readonly SequencedBatch[],
  ): Promise<readonly string[]> {
    const { client } = this.#parts;
    const leader = client.partition(topic, partition)?.leader;
    if (leader === undefined) return ['no leader'];
    return await Promise.all(batches.map((batch) => this.#sendOne(leader, topic, partition, identity, batch)));
  }

  async #sendOne(
    leader: number,
    topic: string,
    index: number,
    identity: Transaction['identity'],
    batch: SequencedBatch,
  ): Promise<string> {
    const { client, generation, observer, note } = this.#parts;
    const { process, traits } = client.parts;
    const { transactionalId, producerId, producerEpoch } = identity;
    const { baseSequence, values } = batch;
    const records = encodeRecordBatch(
      values.map((value) => (isCompacted(topic) ? { key: keyOf(value), value } : { value })),
      { timestamp: process.clock.wallTimeMs(), producerId, producerEpoch, baseSequence, isTransactional: true },
    );
    const request = {
      transactionalId,
      acks: -1,
      timeoutMs: Math.floor(traits.requestTimeoutMs / 2),
      topicData: [{ name: topic, partitionData: [{ index, records }] }],
    };
    const version = produceVersions[generation];
    const response = await client.attempt(() => client.call(leader, apis.produce, version, request));
    const appended = response?.responses[0]?.partitionResponses[0];
    const error = appended === undefined ? 'no response' : errorName(appended.errorCode);
    const what = `${values.length} records from ${batch.producer.name}:${batch.firstNumber} in epoch ${producerEpoch}`;
    note(() => `${what} by broker ${leader}: ${error}${appended && ` at ${appended.baseOffset}`}`);
    if (error === 'NONE' || error === 'DUPLICATE_SEQUENCE_NUMBER') {
      const baseOffset = appended === undefined || appended.baseOffset < 0 ? undefined : appended.baseOffset;
      observer.onAcknowledged(batch, { broker: leader, baseOffset });
    }
    return error;
  }
}
