import { type BrokerConfig, startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, onTestFinished, vi } from 'vitest';
import {
  type Admin,
  type Consumer,
  type ConsumerConfig,
  Kafka,
  type KafkaConfig,
  logLevel,
  type Producer,
  type ProducerConfig,
} from '../../src/index.ts';

/** Clients of one in-process broker. They disconnect when their test ends. */
export interface Clients {
  readonly broker: TestBroker;
  kafka(config?: Partial<KafkaConfig>): Kafka;
  admin(): Admin;
  /** A connected producer. */
  producer(config?: ProducerConfig, kafka?: Kafka): Promise<Producer>;
  /** A consumer that subscribes to a topic from its beginning, in a group with the name of the topic. */
  consumer(topic: string, config?: Partial<ConsumerConfig>, kafka?: Kafka): Promise<Consumer>;
}

/** Starts a broker for the tests of the calling file. */
export function useBroker(config: Partial<BrokerConfig> = {}): Clients {
  let broker: TestBroker;
  beforeAll(async () => {
    broker = await startBroker({ config });
  });
  afterAll(() => broker?.close());
  const kafka = (own: Partial<KafkaConfig> = {}): Kafka =>
    new Kafka({ brokers: [broker.bootstrap], logLevel: logLevel.NOTHING, ...own });
  return {
    get broker() {
      return broker;
    },
    kafka,
    admin: () => disconnectLater(kafka().admin()),
    async producer(own, from = kafka()) {
      const producer = disconnectLater(from.producer(own));
      await producer.connect();
      return producer;
    },
    async consumer(topic, own, from = kafka()) {
      const consumer = disconnectLater(from.consumer({ groupId: topic, ...own }));
      await consumer.subscribe({ topic, fromBeginning: true });
      return consumer;
    },
  };
}

export function disconnectLater<Client extends { disconnect(): Promise<void> }>(client: Client): Client {
  onTestFinished(() => client.disconnect());
  return client;
}

/** Collects the payloads of a consumer's event. */
export function payloadsOf(consumer: Consumer, event: keyof Consumer['events']): unknown[] {
  const payloads: unknown[] = [];
  consumer.on(consumer.events[event], ({ payload }) => payloads.push(payload));
  return payloads;
}

/** Collects the messages of process warnings during a test, by default with upgrade notices. */
export function collectWarnings({ notices = true }: { notices?: boolean } = {}): string[] {
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', notices ? '1' : undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const messages: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void messages.push(String(warning)));
  onTestFinished(() => spy.mockRestore());
  return messages;
}
