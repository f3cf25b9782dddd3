import { apis } from '@streambus/kafka';
import type { KafkaClient, KnownPartition } from '../kafka/kafka-client.ts';

/** Partitions as the group protocols name them. */
export interface TopicPartitions {
  readonly topicId: string;
  readonly partitions: readonly number[];
}

/** The first version that has topic ids and may leave out names is 10. */
const metadataVersion = 12;

/** The ids of topics, as a client learns them. */
export class TopicIds {
  readonly #client: KafkaClient;
  readonly #names = new Map<string, string>();
  readonly #ids = new Map<string, string>();

  constructor(client: KafkaClient) {
    this.#client = client;
  }

  /** Without internal topics. */
  get names(): readonly string[] {
    return [...this.#ids.keys()].sort();
  }

  /** Learns of all topics from any broker; harmless when that does not respond. */
  async refresh(): Promise<void> {
    const client = this.#client;
    const request = { topics: null, allowAutoTopicCreation: false };
    const response = await client.attempt(() =>
      client.call(client.anyBroker(), apis.metadata, metadataVersion, request),
    );
    for (const { name, topicId, isInternal } of response?.topics ?? []) {
      if (name === null || isInternal) continue;
      this.#names.set(topicId, name);
      this.#ids.set(name, topicId);
    }
  }

  /** The partitions whose topics are known. */
  resolve(topics: readonly TopicPartitions[]): readonly KnownPartition[] {
    return topics.flatMap(({ topicId, partitions }) => {
      const topic = this.#names.get(topicId);
      if (topic === undefined) return [];
      return partitions.map((partition) => ({ topic, partition, leader: undefined, leaderEpoch: -1, isr: [] }));
    });
  }

  /** The same partitions by the ids of their topics. */
  group(partitions: readonly KnownPartition[]): readonly TopicPartitions[] {
    const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
    return Array.from(byTopic, ([topic, of]) => ({
      topicId: this.#ids.get(topic) ?? '',
      partitions: of.map(({ partition }) => partition),
    }));
  }
}
