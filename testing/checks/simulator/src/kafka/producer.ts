import { apis, encodeRecordBatch, type RecordInput } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import { isCompacted, keyOf } from '../records/keyed-records.ts';
import { errorName, type KafkaClient, type KnownPartition } from './kafka-client.ts';
import type { KafkaObserver, ProducerSession, SentBatch } from './kafka-observer.ts';

/** What a producer is made with. */
export interface ProducerParts {
  readonly client: KafkaClient;
  readonly name: string;
  readonly isIdempotent: boolean;
  readonly acks: 'all' | 'leader';
  readonly observer: Pick<KafkaObserver, 'onProduce' | 'onAcknowledged'>;
  /** Its records are due within this time. Default: at once. */
  readonly maxDelayMs?: number;
  /** Whether its records may be lost, so that a producer cannot go on there in its order. */
  readonly isAbandoned: (partition: string) => boolean;
  /** Nothing new is begun. */
  readonly isStopped: () => boolean;
  readonly note: (text: () => string) => void;
}

interface ProducerId {
  readonly producerId: number;
  readonly producerEpoch: number;
}

const produceVersion = 9;
const maxRounds = 10;
const acksOf = { all: -1, leader: 1 } as const;

/**
 * Sends records to one partition after the other. An idempotent producer repeats what was not acknowledged, in its order, until it is; one without an id
 * gives up now and then.
 */
export class Producer {
  readonly #parts: ProducerParts;
  #sessions = 0;

  constructor(parts: ProducerParts) {
    this.#parts = parts;
  }

  /** Resolves when it was stopped and all that had to be acknowledged is. */
  async run(): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { random } = client.parts.process;
    while (!isStopped()) {
      const { partitions } = client;
      const target = partitions[random.below(Math.max(1, partitions.length))];
      if (target === undefined) {
        await client.backOff();
        await client.refresh();
      } else {
        await this.#serve(target);
      }
    }
  }

  /** Sends some rounds of batches to one partition. */
  async #serve({ topic, partition }: KnownPartition): Promise<void> {
    const { client, name, isIdempotent, acks, isStopped } = this.#parts;
    const { process, traits } = client.parts;
    const producerId = isIdempotent ? await this.#initialize() : undefined;
    const session: ProducerSession = { name: `${name}.${++this.#sessions}`, isIdempotent, acks };
    let next = 0;
    for (let left = 1 + process.random.below(maxRounds); left > 0 && !isStopped(); left--) {
      await delay(process.clock, process.random.below(traits.thinkMs) + 1);
      // Only who is known is held to its order, so the first batch goes alone.
      const count = next === 0 ? 1 : 1 + process.random.below(traits.maxInflight);
      const batches: SentBatch[] = [];
      for (let at = 0; at < count; at++) {
        const batch = this.#batch(`${topic}-${partition}`, session, next);
        next += batch.values.length;
        batches.push(batch);
      }
      await this.#deliver(topic, partition, batches, producerId);
    }
  }

  /** Sends one record, and does not repeat it. @returns why it was not acknowledged within this time */
  async sendOnce({ topic, partition, leader }: KnownPartition, withinMs: number): Promise<string | undefined> {
    const { name, isIdempotent, acks } = this.#parts;
    const session: ProducerSession = { name: `${name}.${++this.#sessions}`, isIdempotent, acks };
    const batch = this.#batch(`${topic}-${partition}`, session, 0);
    if (leader === undefined) return `${batch.partition} has no leader`;
    const isAcknowledged = await this.#send(leader, topic, partition, batch, undefined, withinMs);
    return isAcknowledged ? undefined : `broker ${leader} does not acknowledge a record to ${batch.partition}`;
  }

  async #initialize(): Promise<ProducerId> {
    const { client } = this.#parts;
    for (;;) {
      const request = { transactionalId: null, transactionTimeoutMs: 60_000 };
      const response = await client.attempt(() => client.call(client.anyBroker(), apis.initProducerId, 2, request));
      if (response?.errorCode === 0) return response;
      await client.backOff();
    }
  }

  #batch(partition: string, producer: ProducerSession, firstNumber: number): SentBatch {
    const { client, observer } = this.#parts;
    const { process, traits } = client.parts;
    const { random } = process;
    const values = Array.from({ length: 1 + random.below(traits.maxRecords) }, (_, at) => {
      return `${producer.name}:${firstNumber + at}:`.padEnd(random.below(traits.maxValueBytes), '.');
    });
    const batch: SentBatch = { partition, producer, firstNumber, values };
    observer.onProduce(batch);
    return batch;
  }

  async #deliver(
    topic: string,
    partition: number,
    batches: readonly SentBatch[],
    producerId: ProducerId | undefined,
  ): Promise<void> {
    const { client, isIdempotent } = this.#parts;
    for (let rest = batches; ;) {
      const leader = client.partition(topic, partition)?.leader;
      if (leader !== undefined) {
        const sent = rest.map((batch) => this.#send(leader, topic, partition, batch, producerId));
        const acknowledged = await Promise.all(sent);
        rest = rest.filter((_, at) => acknowledged[at] !== true);
        if (rest.length === 0) return;
      }
      if (this.#parts.isAbandoned(`${topic}-${partition}`)) return;
      if (!isIdempotent && (this.#parts.isStopped() || client.parts.process.random.below(3) === 0)) return;
      await client.backOff();
      await client.refresh();
    }
  }

  /** Headers for a record that may be due later, the same each time that it is sent. */
  #delayOf(value: string): Pick<RecordInput, 'headers'> {
    const { maxDelayMs } = this.#parts;
    const number = Number(value.split(':')[1]);
    if (maxDelayMs === undefined || number % 4 === 0) return {};
    return { headers: [{ key: 'streambus.delay-ms', value: String((7919 * number) % maxDelayMs) }] };
  }

  /** @returns whether it was acknowledged */
  async #send(
    leader: number,
    topic: string,
    index: number,
    batch: SentBatch,
    producerId: ProducerId | undefined,
    timeoutMs = Math.floor(this.#parts.client.parts.traits.requestTimeoutMs / 2),
  ): Promise<boolean> {
    const { client, acks, observer, note } = this.#parts;
    const { process } = client.parts;
    const identity = producerId && { ...producerId, baseSequence: batch.firstNumber };
    const records = encodeRecordBatch(
      batch.values.map((value) => ({
        value,
        ...(isCompacted(topic) && { key: keyOf(value) }),
        ...this.#delayOf(value),
      })),
      { timestamp: process.clock.wallTimeMs(), ...identity },
    );
    const request = {
      acks: acksOf[acks],
      timeoutMs,
      topicData: [{ name: topic, partitionData: [{ index, records }] }],
    };
    const what = `${batch.values.length} records from ${batch.producer.name}:${batch.firstNumber} to ${batch.partition}`;
    const response = await client.attempt(() =>
      client.call(leader, apis.produce, produceVersion, request, 2 * timeoutMs),
    );
    const appended = response?.responses[0]?.partitionResponses[0];
    const error = appended === undefined ? 'no response' : errorName(appended.errorCode);
    note(() => `${what} by broker ${leader}: ${error}${appended ? ` at ${appended.baseOffset}` : ''}`);
    if (appended === undefined || (error !== 'NONE' && error !== 'DUPLICATE_SEQUENCE_NUMBER')) return false;
    const baseOffset = appended.baseOffset < 0 ? undefined : appended.baseOffset;
    observer.onAcknowledged(batch, { broker: leader, baseOffset });
    return true;
  }
}
