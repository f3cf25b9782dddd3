import kafkajs from 'kafkajs';
import { Arrivals, bootstrap, login, partitions, serveCommands, topic } from './serve-commands.ts';

const kafka = new kafkajs.Kafka({
  clientId: 'ecosystem',
  brokers: bootstrap.split(','),
  logLevel: kafkajs.logLevel.NOTHING,
  ...(login && {
    ssl: { ca: login.authorities },
    sasl:
      login.mechanism === 'OAUTHBEARER'
        ? { mechanism: 'oauthbearer', oauthBearerProvider: async () => ({ value: login.password }) }
        : {
            mechanism: login.mechanism.toLowerCase() as 'scram-sha-256',
            username: login.user,
            password: login.password,
          },
  }),
});
const admin = kafka.admin();
const producer = kafka.producer({
  idempotent: true,
  maxInFlightRequests: 1,
  createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
});
// It looks for a new coordinator only when its retries are used up, and then joins as a new member: the group waits until the
// session of the old one has ended.
const consumer = kafka.consumer({
  groupId: topic,
  sessionTimeout: 6000,
  heartbeatInterval: 500,
  maxWaitTimeInMs: 500,
  retry: { retries: 1 },
});
const arrivals = new Arrivals();
let isConsuming = false;
await admin.connect();
await producer.connect();

const resource = { type: kafkajs.ConfigResourceTypes.TOPIC, name: topic };
const inOrder = (all: readonly { readonly partition: number; readonly offset: string }[]): string[] =>
  all.toSorted((one, other) => one.partition - other.partition).map(({ offset }) => offset);

await serveCommands({
  async create(retentionMs) {
    const configEntries = [{ name: 'retention.ms', value: retentionMs }];
    await admin.createTopics({
      topics: [{ topic, numPartitions: partitions.length, replicationFactor: 3, configEntries }],
    });
  },
  async describe() {
    const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
    const found = topics[0]?.partitions ?? [];
    const { resources } = await admin.describeConfigs({
      includeSynonyms: false,
      resources: [{ ...resource, configNames: ['retention.ms'] }],
    });
    return [found.length, found[0]?.replicas.length, resources[0]?.configEntries[0]?.configValue];
  },
  async alter(retentionMs) {
    const configEntries = [{ name: 'retention.ms', value: retentionMs }];
    await admin.alterConfigs({ validateOnly: false, resources: [{ ...resource, configEntries }] });
  },
  async produce(first, count) {
    // A partition at a time: when a leader is lost, kafkajs tries again by broker, and sends partitions that have moved twice.
    for (const partition of partitions) {
      const messages = Array.from({ length: count }, (_, index) => ({ partition, value: String(first + index) }));
      await producer.send({ topic, messages, compression: kafkajs.CompressionTypes.GZIP });
    }
  },
  async consume(count) {
    if (!isConsuming) {
      isConsuming = true;
      await consumer.connect();
      await consumer.subscribe({ topic, fromBeginning: true });
      await consumer.run({
        eachMessage: async ({ partition, message }) => arrivals.add(partition, message.offset, String(message.value)),
      });
    }
    return arrivals.take(count);
  },
  async committed() {
    const [found] = await admin.fetchOffsets({ groupId: topic, topics: [topic] });
    return inOrder(found?.partitions ?? []);
  },
  async search(timeMs) {
    return inOrder(await admin.fetchTopicOffsetsByTimestamp(topic, timeMs));
  },
  async delete() {
    await consumer.disconnect();
    await admin.deleteGroups([topic]);
    await admin.deleteTopics({ topics: [topic] });
  },
  topics: () => admin.listTopics(),
});
