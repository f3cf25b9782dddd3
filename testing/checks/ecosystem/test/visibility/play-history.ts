import { apis, encodeRecordBatch, errorByCode, errorName } from '@streambus/kafka';
import { connectKafka, type KafkaClient } from '@streambus-testing/harness';
import { expect, vi } from 'vitest';
import { type History, partitions, type Step } from './history.ts';
import { PartitionModel } from './model.ts';

const retries = { timeout: 60_000, interval: 5 };

interface Producer {
  readonly transactionalId: string;
  readonly producerId: number;
  producerEpoch: number;
  readonly version: 0 | 2;
  /** The next sequence number in each partition. */
  readonly sequences: Map<number, number>;
}

/** Sends a request again while it fails with a retriable error. */
async function succeed<Result extends { readonly errorCode: number }>(
  send: () => Promise<Result | undefined>,
): Promise<Result> {
  const result = await vi.waitFor(async () => {
    const found = await send();
    if (found === undefined) throw new Error('the response lacks the result');
    const name = errorName(found.errorCode);
    if (errorByCode(found.errorCode)?.retriable || name === 'CONCURRENT_TRANSACTIONS') throw new Error(name);
    return found;
  }, retries);
  expect(errorName(result.errorCode)).toBe('NONE');
  return result;
}

/** The offset that ListOffsets returns for a special timestamp. */
export async function listOffset(
  broker: KafkaClient,
  topic: string,
  partitionIndex: number,
  timestamp: number,
): Promise<number> {
  const topics = [{ name: topic, partitions: [{ partitionIndex, timestamp }] }];
  const list = async () => (await broker.call(apis.listOffsets, 8, { replicaId: -1, topics })).topics[0]?.partitions[0];
  return (await succeed(list)).offset;
}

/** Plays a history to an existing topic of a single broker, by raw requests, so that each record gets the offset of the model. */
export async function playHistory(bootstrap: string, topic: string, { versions, steps }: History): Promise<void> {
  using broker = await connectKafka(bootstrap);
  const player = new Player(broker, topic);
  for (const version of versions) await player.register(version);
  for (const [index, step] of steps.entries()) {
    await player.play(step);
    if (step.kind !== 'end') continue;
    // Markers are written after the response.
    const played = { steps: steps.slice(0, index + 1) };
    const ends = () => Promise.all(partitions.map((partition) => listOffset(broker, topic, partition, -1)));
    await expect
      .poll(ends, retries)
      .toEqual(partitions.map((partition) => new PartitionModel(played, partition).endOffset));
  }
}

class Player {
  readonly #broker: KafkaClient;
  readonly #topic: string;
  readonly #producers: Producer[] = [];

  constructor(broker: KafkaClient, topic: string) {
    this.#broker = broker;
    this.#topic = topic;
  }

  async register(version: 0 | 2): Promise<void> {
    const transactionalId = `${this.#topic}-${this.#producers.length}`;
    await succeed(() => this.#broker.call(apis.findCoordinator, 3, { keyType: 1, key: transactionalId }));
    const request = { transactionalId, transactionTimeoutMs: 900_000 };
    const { producerId, producerEpoch } = await succeed(() => this.#broker.call(apis.initProducerId, 4, request));
    this.#producers.push({ transactionalId, producerId, producerEpoch, version, sequences: new Map() });
  }

  async play(step: Step): Promise<void> {
    if (step.kind === 'plain') return this.#produce(step.partition, step.values, undefined);
    const producer = this.#producers[step.producer] as Producer;
    if (step.kind === 'end') return this.#end(producer, step.committed);
    if (step.kind === 'repeat') return this.#repeat(producer, step.partition, step.committed);
    if (producer.version === 0) await this.#add(producer, step.partition);
    if (step.kind === 'write') await this.#produce(step.partition, step.values, producer);
  }

  async #add({ transactionalId, producerId, producerEpoch }: Producer, partition: number): Promise<void> {
    await succeed(async () => {
      const response = await this.#broker.call(apis.addPartitionsToTxn, 3, {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: [{ name: this.#topic, partitions: [partition] }],
      });
      const result = response.resultsByTopicV3AndBelow[0]?.resultsByPartition[0];
      return result && { errorCode: result.partitionErrorCode };
    });
  }

  async #produce(index: number, values: readonly string[], producer: Producer | undefined): Promise<void> {
    const baseSequence = producer?.sequences.get(index) ?? 0;
    const { producerId = -1, producerEpoch = -1, transactionalId = null } = producer ?? {};
    const records = encodeRecordBatch(
      values.map((value) => ({ value })),
      { timestamp: Date.now(), ...(producer && { producerId, producerEpoch, baseSequence, isTransactional: true }) },
    );
    const topicData = [{ name: this.#topic, partitionData: [{ index, records }] }];
    const request = { transactionalId, acks: -1, timeoutMs: 30_000, topicData };
    await succeed(async () => {
      const { responses } = await this.#broker.call(apis.produce, producer?.version === 2 ? 12 : 11, request);
      return responses[0]?.partitionResponses[0];
    });
    producer?.sequences.set(index, baseSequence + values.length);
  }

  async #end(producer: Producer, committed: boolean): Promise<void> {
    const { transactionalId, producerId, producerEpoch, version } = producer;
    const request = { transactionalId, producerId, producerEpoch, committed };
    const response = await succeed(() => this.#broker.call(apis.endTxn, version === 2 ? 5 : 3, request));
    if (version === 0) return;
    producer.producerEpoch = response.producerEpoch;
    producer.sequences.clear();
  }

  async #repeat({ producerId }: Producer, partition: number, transactionResult: boolean): Promise<void> {
    const topics = [{ name: this.#topic, partitionIndexes: [partition] }];
    const { activeProducers } = await succeed(
      async () => (await this.#broker.call(apis.describeProducers, 0, { topics })).topics[0]?.partitions[0],
    );
    const { producerEpoch, coordinatorEpoch } =
      activeProducers.find((active) => active.producerId === producerId) ?? expect.unreachable();
    const markers = [{ producerId, producerEpoch, coordinatorEpoch, transactionResult, topics }];
    await succeed(
      async () => (await this.#broker.call(apis.writeTxnMarkers, 1, { markers })).markers[0]?.topics[0]?.partitions[0],
    );
  }
}
