import { setTimeout as elapse } from 'node:timers/promises';
import type { SeededRandom } from '@streambus/runtime/testing';
import { machineNs } from '@streambus-testing/harness';
import kafkajs, { type Kafka, type Producer } from 'kafkajs';
import type { HistoryLine } from './history-lines.ts';
import { refusalIn } from './kafkajs-failure.ts';
import { type LoadTopic, partitionName } from './topics.ts';

/** What a client of kafkajs is made with. */
export interface KafkajsParts {
  readonly kafka: Kafka;
  /** Another one for each client. */
  readonly name: string;
  readonly topics: readonly LoadTopic[];
  readonly random: SeededRandom;
  readonly record: (line: HistoryLine) => void;
}

const maxRecords = 10;
const thinkMs = 40;
const restMs = 100;

/** Some records for one partition. */
interface Batch {
  readonly topic: string;
  readonly partition: number;
  readonly values: readonly string[];
}

/** Sends with idempotent producers, one batch after the other, until its signal. The outcome of a batch whose producer has ended is unknown. */
export async function produceWithKafkajs(parts: KafkajsParts, ending: AbortSignal): Promise<void> {
  const { kafka, name, record } = parts;
  const createPartitioner = kafkajs.Partitioners.DefaultPartitioner;
  let number = 0;
  const nextBatch = (): Batch => {
    const { random, topics } = parts;
    const { name: topic, partitions } = topics[random.below(topics.length)] ?? { name: '', partitions: 0 };
    const values = Array.from({ length: 1 + random.below(maxRecords) }, () => `${name}:${number++}`);
    return { topic, partition: random.below(partitions), values };
  };
  while (!ending.aborted) {
    const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1, createPartitioner });
    try {
      await producer.connect();
      while (!ending.aborted) {
        await send(producer, nextBatch(), record);
        await elapse(parts.random.below(thinkMs));
      }
    } catch (thrown) {
      const refusal = refusalIn(thrown);
      if (refusal !== undefined)
        record({ type: 'problem', atNs: machineNs(), what: `${name} cannot go on: ${refusal}` });
      await elapse(restMs);
    }
    await producer.disconnect().catch(() => {});
  }
}

async function send(producer: Producer, batch: Batch, record: KafkajsParts['record']): Promise<void> {
  const { topic, partition, values } = batch;
  const place = partitionName(topic, partition);
  const note = (outcomeOf: (index: number) => { outcome: 'acknowledged'; offset: number } | { outcome: 'unknown' }) => {
    for (const [index, value] of values.entries()) {
      record({ type: 'sent', atNs: machineNs(), partition: place, value, ...outcomeOf(index) });
    }
  };
  try {
    const [response] = await producer.send({
      topic,
      acks: -1,
      messages: values.map((value) => ({ partition, value })),
    });
    const baseOffset = Number(response?.baseOffset);
    note((index) => ({ outcome: 'acknowledged', offset: baseOffset + index }));
  } catch (thrown) {
    note(() => ({ outcome: 'unknown' }));
    throw thrown;
  }
}
