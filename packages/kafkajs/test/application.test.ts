import { freePort } from '@streambus/runtime/node';
import original, { type EachMessagePayload, type KafkaMessage, type PartitionAssigner } from 'kafkajs';
import { startBroker, type TestBroker } from 'streambus/testing';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import * as alias from '../src/index.ts';

type Kafkajs = Omit<typeof original, 'default'>;

let broker: TestBroker;

// kafkajs passes a negative delay to setTimeout, and Node warns of that once per process.
beforeAll(() => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  return () => {
    const others = warn.mock.calls.filter(([, type]) => String(type) !== 'TimeoutNegativeWarning');
    warn.mockRestore();
    expect(others).toEqual([]);
  };
});

beforeAll(async () => {
  broker = await startBroker({ config: { numPartitions: 3 } });
});

afterAll(() => broker?.close());

/** An application knows nothing of the difference: the same code runs with both. */
describe.for<[name: string, library: Kafkajs]>([
  ['kafkajs', original],
  ['@streambus/kafkajs', alias],
])('an application written for %s', ([name, library]) => {
  const { Kafka, logLevel, Partitioners, CompressionTypes, ConfigResourceTypes, AssignerProtocol } = library;
  const prefix = name.replaceAll(/\W/g, '');
  const connect = () =>
    new Kafka({ clientId: 'bakery', brokers: [broker.bootstrap], logLevel: logLevel.NOTHING, retry: { retries: 8 } });
  const textOf = ({ key, value }: KafkaMessage): string => `${key}: ${value}`;

  it('creates topics, asks for them, changes their settings, and deletes them', async () => {
    const admin = connect().admin();
    await admin.connect();
    const topic = `${prefix}-managed`;
    expect(await admin.createTopics({ topics: [{ topic, numPartitions: 2 }] })).toBe(true);
    expect(await admin.createTopics({ topics: [{ topic, numPartitions: 2 }] })).toBe(false);
    expect(await admin.listTopics()).toContain(topic);
    await admin.createPartitions({ topicPartitions: [{ topic, count: 4 }] });
    await expect
      .poll(async () => (await admin.fetchTopicMetadata({ topics: [topic] })).topics[0]?.partitions)
      .toHaveLength(4);
    const resource = { type: ConfigResourceTypes.TOPIC, name: topic };
    await admin.alterConfigs({
      validateOnly: false,
      resources: [{ ...resource, configEntries: [{ name: 'retention.ms', value: '86400000' }] }],
    });
    const { resources } = await admin.describeConfigs({
      includeSynonyms: false,
      resources: [{ ...resource, configNames: ['retention.ms'] }],
    });
    expect(resources[0]?.configEntries[0]).toMatchObject({ configName: 'retention.ms', configValue: '86400000' });
    expect((await admin.describeCluster()).brokers).toHaveLength(1);
    await admin.deleteTopics({ topics: [topic] });
    expect(await admin.listTopics()).not.toContain(topic);
    await admin.disconnect();
  });

  it('sends orders in a transaction with the offsets of what it has read, and reads them in a group', async () => {
    const kafka = connect();
    const [orders, parcels] = [`${prefix}-orders`, `${prefix}-parcels`];
    const admin = kafka.admin();
    await admin.createTopics({ topics: [{ topic: orders }, { topic: parcels }] });
    const sender = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await sender.connect();
    const keys = Array.from({ length: 20 }, (_, index) => `customer-${index}`);
    await sender.send({
      topic: orders,
      compression: CompressionTypes.GZIP,
      messages: keys.map((key) => ({ key, value: 'coffee', headers: { source: 'web' } })),
    });
    await sender.disconnect();

    const shipper = kafka.producer({
      transactionalId: `${prefix}-shipper`,
      maxInFlightRequests: 1,
      idempotent: true,
      createPartitioner: Partitioners.DefaultPartitioner,
    });
    await shipper.connect();
    const reader = kafka.consumer({ groupId: `${prefix}-shipping`, maxWaitTimeInMs: 100 });
    await reader.connect();
    await reader.subscribe({ topics: [orders], fromBeginning: true });
    let aborted = 0;
    await reader.run({
      autoCommit: false,
      eachBatch: async ({ batch }) => {
        const messages = batch.messages.map(({ key }) => ({ key, value: 'parcel' }));
        const first = await shipper.transaction();
        await first.send({ topic: parcels, messages });
        await first.abort();
        aborted++;
        const transaction = await shipper.transaction();
        await transaction.send({ topic: parcels, messages });
        await transaction.sendOffsets({
          consumerGroupId: `${prefix}-shipping`,
          topics: [
            {
              topic: orders,
              partitions: [{ partition: batch.partition, offset: `${Number(batch.lastOffset()) + 1}` }],
            },
          ],
        });
        await transaction.commit();
        expect(transaction.isActive()).toBe(false);
      },
    });

    const found: string[] = [];
    const auditor = kafka.consumer({ groupId: `${prefix}-audit`, maxWaitTimeInMs: 100 });
    await auditor.connect();
    await auditor.subscribe({ topic: new RegExp(`^${parcels}$`), fromBeginning: true });
    await auditor.run({ eachMessage: async ({ message }) => void found.push(textOf(message)) });
    await expect.poll(() => found.toSorted()).toEqual(keys.map((key) => `${key}: parcel`).toSorted());
    expect(aborted).toBeGreaterThan(0);
    await expect
      .poll(async () => {
        const [topic] = await admin.fetchOffsets({ groupId: `${prefix}-shipping`, topics: [orders] });
        return topic?.partitions.reduce((sum, { offset }) => sum + Math.max(0, Number(offset)), 0);
      })
      .toBe(20);
    await Promise.all([reader, auditor, shipper, admin].map((one) => one.disconnect()));
    expect((await admin.describeGroups([`${prefix}-audit`])).groups[0]?.state).toBe('Empty');
    await admin.disconnect();
  });

  it('pauses, resumes, seeks, and tries again when its handler fails', async () => {
    const kafka = connect();
    const topic = `${prefix}-letters`;
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
    const send = (...values: string[]) =>
      producer.send({ topic, messages: values.map((value) => ({ partition: 0, value })) });
    await send('a', 'b', 'c');
    const consumer = kafka.consumer({
      groupId: `${prefix}-letters`,
      maxWaitTimeInMs: 100,
      retry: { initialRetryTime: 20 },
    });
    await consumer.connect();
    await consumer.subscribe({ topics: [topic], fromBeginning: true });
    const found: string[] = [];
    let failures = 1;
    const eachMessage = async ({ message, pause }: EachMessagePayload) => {
      const value = String(message.value);
      if (value === 'b' && failures-- > 0) throw new Error('the oven is cold');
      found.push(value);
      if (value === 'c' && found.length === 3) pause();
    };
    await consumer.run({ eachMessage });
    await expect.poll(() => found.join('')).toBe('abc');
    expect(consumer.paused()).toEqual([{ topic, partitions: [0] }]);
    await send('d');
    consumer.resume([{ topic }]);
    await expect.poll(() => found.join('')).toBe('abcd');
    consumer.seek({ topic, partition: 0, offset: '1' });
    await expect.poll(() => found.join('')).toBe('abcdbcd');
    await consumer.stop();
    await send('e');
    await consumer.run({ eachMessage });
    await expect.poll(() => found.join('')).toBe('abcdbcde');
    await Promise.all([consumer.disconnect(), producer.disconnect()]);
  });

  it('assigns partitions by a function of its own, and hears of joins and requests', async () => {
    const kafka = connect();
    const topic = `${prefix}-assigned`;
    const firstTakesAll: PartitionAssigner = ({ cluster }) => ({
      name: 'FirstTakesAll',
      version: 1,
      async assign({ members, topics }) {
        const all = Object.fromEntries(
          topics.map((each) => [each, cluster.findTopicPartitionMetadata(each).map(({ partitionId }) => partitionId)]),
        );
        return members
          .toSorted((one, other) => String(one.memberMetadata).localeCompare(String(other.memberMetadata)))
          .map(({ memberId }, at) => {
            const assignment = at === 0 ? all : {};
            const userData = Buffer.alloc(0);
            return {
              memberId,
              memberAssignment: AssignerProtocol.MemberAssignment.encode({ version: 1, assignment, userData }),
            };
          });
      },
      protocol: ({ topics }) => ({
        name: 'FirstTakesAll',
        metadata: AssignerProtocol.MemberMetadata.encode({ version: 1, topics, userData: Buffer.from('bakery') }),
      }),
    });
    const consumer = kafka.consumer({
      groupId: `${prefix}-assigned`,
      partitionAssigners: [firstTakesAll],
      maxWaitTimeInMs: 100,
    });
    const joined: object[] = [];
    const requests = new Set<string>();
    consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => joined.push(payload.memberAssignment));
    const removeListener = consumer.on(consumer.events.REQUEST, ({ payload }) => requests.add(payload.apiName));
    await consumer.connect();
    await consumer.subscribe({ topics: [topic] });
    await consumer.run({ eachMessage: async () => {} });
    await expect.poll(() => joined).toEqual([{ [topic]: [0, 1, 2] }]);
    expect([...requests]).toEqual(expect.arrayContaining(['Metadata', 'JoinGroup', 'SyncGroup']));
    removeListener();
    const [member] = (await consumer.describeGroup()).members;
    const decoded = member && AssignerProtocol.MemberAssignment.decode(member.memberAssignment);
    expect(decoded?.assignment).toEqual({ [topic]: [0, 1, 2] });
    await consumer.disconnect();
  });

  it('learns from errors what went wrong', async () => {
    const nobody = new Kafka({
      brokers: [`127.0.0.1:${await freePort()}`],
      logLevel: logLevel.NOTHING,
      retry: { retries: 1, initialRetryTime: 10 },
    });
    await expect(nobody.producer().connect()).rejects.toMatchObject({
      name: 'KafkaJSNumberOfRetriesExceeded',
      retriable: false,
      cause: { name: 'KafkaJSConnectionError', retriable: true },
    });
    const producer = connect().producer();
    await expect(producer.send({ topic: 'x', messages: [{ value: 'x' }] })).rejects.toBeInstanceOf(
      library.KafkaJSError,
    );
    await producer.connect();
    const withoutValue = [{ key: 'x' }] as never;
    await expect(producer.send({ topic: 'x', messages: withoutValue })).rejects.toBeInstanceOf(
      library.KafkaJSNonRetriableError,
    );
    const tooLarge = { topic: `${prefix}-large`, messages: [{ value: 'x'.repeat(3_000_000) }] };
    await expect(producer.send(tooLarge)).rejects.toMatchObject({
      type: 'MESSAGE_TOO_LARGE',
      code: 10,
      retriable: false,
    });
    await producer.disconnect();
    const admin = connect().admin();
    await expect(admin.fetchTopicMetadata({ topics: ['missing'] })).rejects.toMatchObject({
      type: 'UNKNOWN_TOPIC_OR_PARTITION',
      retriable: true,
    });
    await admin.disconnect();
  });
});

it('both choose the same partitions', () => {
  const partitionMetadata = Array.from({ length: 7 }, (_, partitionId) => ({
    partitionId,
    partitionErrorCode: 0,
    leader: 1,
    replicas: [1],
    isr: [1],
  }));
  for (const kind of ['DefaultPartitioner', 'LegacyPartitioner', 'JavaCompatiblePartitioner'] as const) {
    const [one, other] = [original.Partitioners[kind](), alias.Partitioners[kind]()];
    for (let length = 0; length < 200; length++) {
      const message = { key: 'añ€𝄞x'.repeat(length).slice(0, length), value: '' };
      const request = { topic: 'orders', partitionMetadata, message };
      expect(other(request)).toBe(one(request));
    }
  }
});
