import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import { createSeededRandom } from '@streambus/runtime/testing';
import { serveCalls } from '@streambus-testing/harness';
import { formatLine, type HistoryLine } from './history-lines.ts';
import { connectKafkajs } from './kafkajs-connection.ts';
import { consumeWithKafkajs } from './kafkajs-consumer.ts';
import { type KafkajsParts, produceWithKafkajs } from './kafkajs-producer.ts';
import type { LoadTopic } from './topics.ts';

/** What a process with clients of kafkajs is. */
export interface KafkajsOptions {
  readonly bootstrap: string;
  readonly topics: readonly LoadTopic[];
  readonly seed: number;
  /** Where the history goes. */
  readonly historyPath: string;
  readonly producers: number;
  readonly group: string;
  readonly members: number;
}

/** What the parent asks of it. */
export interface KafkajsFunctions {
  begin(options: KafkajsOptions): void;
  /** Resolves when everything sent was acknowledged. */
  endProducers(): Promise<void>;
  /** Resolves when the consumers have left, and all that was seen is in the file. */
  end(): Promise<void>;
}

const producing = new AbortController();
const consuming = new AbortController();
let producers: readonly Promise<void>[] = [];
let consumers: readonly Promise<void>[] = [];
let close: () => Promise<void> = async () => {};

serveCalls<KafkajsFunctions>({
  begin(options) {
    const random = createSeededRandom(options.seed);
    const file = createWriteStream(options.historyPath);
    const record = (line: HistoryLine): void => void file.write(`${formatLine(line)}\n`);
    const partsOf = (name: string): KafkajsParts => {
      const kafka = connectKafkajs(options.bootstrap, name);
      return { kafka, name, topics: options.topics, random: random.fork(), record };
    };
    producers = Array.from({ length: options.producers }, (_, index) => {
      return produceWithKafkajs(partsOf(`kafkajs-producer-${index + 1}`), producing.signal);
    });
    consumers = Array.from({ length: options.members }, (_, index) => {
      return consumeWithKafkajs(partsOf(`kafkajs-member-${index + 1}`), options.group, consuming.signal);
    });
    close = async () => {
      file.end();
      await finished(file);
    };
  },
  async endProducers() {
    producing.abort();
    await Promise.all(producers);
  },
  async end() {
    consuming.abort();
    await Promise.all(consumers);
    await close();
  },
});
