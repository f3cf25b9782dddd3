import * as adapter from '@streambus/kafkajs';
import { type Admin, type Consumer, type Kafka, logLevel, type Producer, type Transaction } from '@streambus/kafkajs';
import { startBroker } from 'streambus/testing';
import { afterAll } from 'vitest';
import { misuse, reasons, type Trial } from '../src/misuse.ts';

const broker = await startBroker({
  config: {
    authorizerClassName: 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    superUsers: 'User:ANONYMOUS',
  },
});
afterAll(() => broker.close());
const orders = await broker.topic();
await orders.send('first');
const topic = orders.name;

const disconnect = (client: Admin | Consumer | Producer): Promise<void> => client.disconnect();
const connect = (client: Admin | Consumer | Producer): Promise<void> => client.connect();
const newTopic = async (): Promise<string> => (await broker.topic()).name;
const record = () => ({ topic, messages: [{ key: 'a', value: 'b', headers: { from: 'ann' } }] });
const batch = () => ({ topicMessages: [record()] });
const offsets = () => [{ partition: 0, offset: '0' }];

const config = (t: Trial) => ({
  brokers: [broker.bootstrap],
  retry: { retries: 1, initialRetryTime: 1 },
  logLevel: logLevel.WARN,
  logCreator: () => t.report,
});

async function subscribed(consumer: Consumer): Promise<Consumer> {
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  return consumer;
}

/** Resolves when a batch has been handled, or the consumer has crashed. */
function handled(consumer: Consumer): Promise<unknown> {
  return new Promise((resolve) => {
    consumer.on(consumer.events.END_BATCH_PROCESS, resolve);
    consumer.on(consumer.events.CRASH, resolve);
  });
}

async function consume(consumer: Consumer): Promise<void> {
  await Promise.all([handled(await subscribed(consumer)), consumer.run({ eachMessage: async () => {} })]);
}

const started = new WeakSet<Consumer>();

/** The arguments of a method of a running consumer. */
const running =
  (...args: readonly unknown[]) =>
  async (_: Trial, consumer: Consumer) => {
    if (!started.has(consumer)) await (await subscribed(consumer)).run({ eachMessage: async () => {} });
    started.add(consumer);
    return args;
  };

const ends = new WeakMap<Consumer, Promise<unknown>>();
const acl = {
  resourceType: 2,
  resourceName: 'a',
  resourcePatternType: 3,
  principal: 'User:a',
  host: '*',
  operation: 3,
  permissionType: 3,
};

/** The patterns for some mistakes in the fields of these names. */
function each(fields: string, ...mistakes: readonly string[]): string[] {
  return fields.split(/\s+/).flatMap((field) => mistakes.map((mistake) => `*.${field}: ${mistake})`));
}

await misuse('@streambus/kafkajs', {
  opaque: ['ConnectionOptions'],
  examples: {
    Kafka: {
      args: (t) => [config(t)],
      async complete(kafka: Kafka) {
        const admin = kafka.admin();
        await admin.connect().finally(() => admin.disconnect());
      },
    },
    'Kafka().producer': {
      args: (t) => [{ transactionalId: t.unique() }],
      complete: connect,
      use: (producer: Producer) => producer.send(record()),
      close: disconnect,
    },
    'Kafka().producer().send': () => [record()],
    'Kafka().producer().sendBatch': () => [batch()],
    'Kafka().producer().on': {
      args: (_, producer: Producer) => [producer.events.CONNECT, () => {}],
      use: (_, __, producer: Producer) => producer.connect(),
    },
    'Kafka().producer().transaction().sendOffsets': {
      args: (t) => [{ consumerGroupId: t.unique(), topics: [{ topic, partitions: offsets() }] }],
      use: (_, __, transaction: Transaction) => transaction.commit(),
    },
    'Kafka().consumer': {
      args: (t) => [{ groupId: t.unique(), maxWaitTimeInMs: 10 }],
      complete: connect,
      use: consume,
      close: disconnect,
    },
    'Kafka().consumer().subscribe': () => [{ topics: [topic] }],
    'Kafka().consumer().run': {
      async args(_, consumer: Consumer) {
        ends.set(consumer, handled(await subscribed(consumer)));
        return [{ eachMessage: async () => {} }];
      },
      use: (_, __, consumer: Consumer) => ends.get(consumer),
    },
    'Kafka().consumer().commitOffsets': running([{ topic, partition: 0, offset: '0' }]),
    'Kafka().consumer().seek': running({ topic, partition: 0, offset: '0' }),
    'Kafka().consumer().pause': running([{ topic, partitions: [0] }]),
    'Kafka().consumer().resume': running([{ topic, partitions: [0] }]),
    'Kafka().admin': { args: () => [{}], complete: connect, close: disconnect },
    'Kafka().admin().createTopics': (t) => [{ topics: [{ topic: t.unique() }] }],
    'Kafka().admin().deleteTopics': async () => [{ topics: [await newTopic()] }],
    'Kafka().admin().createPartitions': async () => [{ topicPartitions: [{ topic: await newTopic(), count: 2 }] }],
    'Kafka().admin().fetchTopicMetadata': () => [{ topics: [topic] }],
    'Kafka().admin().fetchTopicOffsets': () => [topic],
    'Kafka().admin().fetchTopicOffsetsByTimestamp': () => [topic, 1],
    'Kafka().admin().deleteTopicRecords': async () => [{ topic: await newTopic(), partitions: offsets() }],
    'Kafka().admin().fetchOffsets': (t) => [{ groupId: t.unique(), topics: [topic] }],
    'Kafka().admin().setOffsets': (t) => [{ groupId: t.unique(), topic, partitions: offsets() }],
    'Kafka().admin().resetOffsets': (t) => [{ groupId: t.unique(), topic, earliest: true }],
    'Kafka().admin().describeGroups': (t) => [[t.unique()]],
    async 'Kafka().admin().deleteGroups'(t, admin: Admin) {
      const groupId = t.unique();
      await admin.setOffsets({ groupId, topic, partitions: offsets() });
      return [[groupId]];
    },
    'Kafka().admin().describeConfigs': () => [{ resources: [{ type: 2, name: topic }], includeSynonyms: false }],
    'Kafka().admin().alterConfigs': async () => {
      const configEntries = [{ name: 'retention.ms', value: '1000' }];
      return [{ validateOnly: false, resources: [{ type: 2, name: await newTopic(), configEntries }] }];
    },
    'Kafka().admin().createAcls': () => [{ acl: [acl] }],
    'Kafka().admin().describeAcls': () => [acl],
    'Kafka().admin().deleteAcls': () => [{ filters: [acl] }],
    'Kafka().admin().listPartitionReassignments': () => [{ topics: [{ topic, partitions: [0] }] }],
    'Kafka().admin().alterPartitionReassignments': () => [
      { topics: [{ topic, partitionAssignment: [{ partition: 0, replicas: [1] }] }] },
    ],
  },
  // The package accepts what kafkajs accepts, which checks few of its arguments.
  documented: {
    'null and NaN select the default': each(
      `ssl sasl clientId socketFactory createPartitioner transactionalId partitionAssigners rackId eachBatch eachMessage
      compression replicaAssignment configEntries assignments configNames topics partition headers.from timestamp
      resourceName principal host`,
      'null',
    ).concat(each('requestTimeout sessionTimeout', 'null', 'NaN')),
    'kafkajs checks no range': each(
      `connectionTimeout maxRetryTime initialRetryTime multiplier retries rebalanceTimeout heartbeatInterval minBytes maxBytes
      maxBytesPerPartition maxWaitTimeInMs`,
      'null',
      'NaN',
      '-1',
    ).concat(
      each('autoCommitInterval autoCommitThreshold', 'NaN', '-1'),
      each('partitionsConsumedConcurrently', 'null', '-1'),
    ),
    'any value counts as true or false': each(
      `ssl enforceRequestTimeout allowAutoTopicCreation idempotent readUncommitted checkCrcs fromBeginning autoCommit
      eachBatchAutoResolve waitForLeaders resolveOffsets earliest validateOnly includeSynonyms`,
      '*',
    ),
    'the option has no effect, or none in this example': each(
      `authenticationTimeout reauthenticationThreshold maxInFlightRequests factor timeout metadataMaxAge transactionTimeout
      restartOnFailure acks logLevel`,
      '*',
    ).concat(each('eachBatch', 'throws', 'rejects'), each('transactionalId rackId assignments', '-1')),
    '-1 has a meaning in Kafka': each('timestamp numPartitions replicationFactor offset', '-1'),
    'kafkajs ignores unknown options': ['*: misspelled)'],
    'as in kafkajs, a value that is not an object counts as one without fields, or causes a TypeError': [
      ...'config options configs request record batch subscription offsets topicPartitionOffset'
        .split(' ')
        .map((name) => `*(${name}: *)`),
      ...each('retry sasl headers', 'a string', 'null', '-1'),
      '*[0]: *)',
    ],
    'as in kafkajs, a factory is called unchecked, and must be synchronous': [
      ...each('socketFactory logCreator createPartitioner', 'a string', '-1', 're*'),
      ...each('partitionAssigners', 'a string', '-1'),
      ...each('logCreator', 'null'),
    ],
    'a failed sendOffsets fails its transaction': [
      '*.sendOffsets(offsets.topics[0].topic: *)',
      '*.sendOffsets(offsets.topics[0].partitions: *)',
    ],
    'the failure of a listener is logged at each event': ['*.on(listener: *)'],
    'the argument may be omitted': [
      '*.commitOffsets(topicPartitions: undefined)',
      '*(topics: undefined)',
      '*.fetchTopicMetadata(options.topics: undefined)',
    ],
    'the error has other words for the argument': [
      '*.on(eventName: *)',
      '*.commitOffsets(topicPartitions: *)',
      '*.fetchTopicOffsetsByTimestamp(timestamp: *)',
      ...each('consumerGroupId count', '-1'),
    ],
  },
  exempt: {
    [reasons.pure]: 'AssignerProtocol.MemberMetadata.encode AssignerProtocol.MemberMetadata.decode',
    'the package calls these, with values that it has checked':
      'Partitioners.DefaultPartitioner() PartitionAssigners.roundRobin',
    "the logger passes its arguments to the application's logCreator": 'Kafka().logger()',

    [reasons.errorClass]: Object.keys(adapter)
      .filter((name) => name.startsWith('KafkaJS'))
      .join(' '),
  },
});
