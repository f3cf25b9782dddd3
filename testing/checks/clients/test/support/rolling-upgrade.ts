import {
  type BrokerProcesses,
  buildRelease,
  makeTemporaryDirectory,
  type Release,
  releases,
  skipMissing,
  startBrokerProcesses,
} from '@streambus-testing/harness';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { expect, type TestContext, vi } from 'vitest';
import { leaderOf, readPartition } from '../../src/wire-calls.ts';
import { consumeOnce, joinOnce } from './consumer-protocol.ts';

const topic = 'orders';
const partitionCount = 6;
/** Sent in each state of the cluster, at least. */
const recordsPerState = 200;

/** The order of changes: an upgrade can be undone until the last broker is upgraded. */
const changes = [
  { id: 1, to: 'new' },
  { id: 2, to: 'new' },
  { id: 1, to: 'previous' },
  { id: 2, to: 'previous' },
  { id: 3, to: 'new' },
  { id: 1, to: 'new' },
  { id: 2, to: 'new' },
] as const;

/** Moves three brokers under load between a release and this version, and checks that every acknowledged record is there in order. */
export async function expectRollingUpgrade(release: Release, context: TestContext): Promise<void> {
  const previous = await buildRelease(release).catch((thrown: unknown) => skipMissing(context, thrown));
  await using directory = await makeTemporaryDirectory();
  const upgraded = new Set<number>();
  await using cluster = await startBrokerProcesses({
    dataDir: directory.path,
    // A broker that exceeds this exits with 1, and the default is too short for a busy machine.
    settings: ['shutdown.timeout.ms=120000'],
    binary: (id) => (upgraded.has(id) ? undefined : previous),
  });
  const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING });
  const admin = kafka.admin();
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, idempotent: true });
  const consumer = kafka.consumer({ groupId: 'readers' });
  await Promise.all([admin.connect(), producer.connect(), consumer.connect()]);
  const configEntries = [{ name: 'min.insync.replicas', value: '2' }];
  await admin.createTopics({
    topics: [{ topic, numPartitions: partitionCount, replicationFactor: 3, configEntries }, { topic: 'payments' }],
  });
  const read = new Set<string>();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void read.add(`${message.value}`) });
  const sent: string[][] = Array.from({ length: partitionCount }, () => []);
  let count = 0;
  const produce = async (isOver: () => boolean): Promise<void> => {
    for (let each = 0; each < recordsPerState || !isOver(); each++) {
      const partition = count % partitionCount;
      const value = `${count++}`;
      await producer.send({ topic, acks: -1, messages: [{ partition, value }] });
      sent[partition]?.push(value);
    }
  };
  const whenInSync = (): Promise<void> =>
    expect
      .poll(
        async () => {
          const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
          return topics[0]?.partitions.map(({ isr }) => isr.length);
        },
        { timeout: 120_000 },
      )
      .toEqual(Array.from({ length: partitionCount }, () => 3));
  await Promise.all([produce(() => true), whenInSync()]);
  // The first version knows no transactions and no groups whose partitions the coordinator assigns.
  const isFirst = release === releases[0];
  for (const { id, to } of changes) {
    let isOver = false;
    const changed = replace(cluster, id, () => (to === 'new' ? upgraded.add(id) : upgraded.delete(id)))
      // All three replicate from each other in every mixture of versions.
      .then(whenInSync)
      .finally(() => {
        isOver = true;
      });
    await Promise.all([produce(() => isOver), changed]);
    if (!isFirst) {
      await expect.poll(() => transact(kafka).then(() => 'committed', String), { timeout: 60_000 }).toBe('committed');
      const { port } = cluster.of(id);
      await expect.poll(() => consumeOnce(port, topic, partitionCount), { timeout: 60_000 }).toBe('committed');
      continue;
    }
    // Newer brokers wait for the older ones.
    if (upgraded.size < 3) await expect(transact(kafka)).rejects.toThrow(/coordinator/);
    // An older coordinator would not respond at all.
    const [anyNew] = upgraded;
    if (upgraded.size < 3 && anyNew !== undefined)
      expect(await joinOnce(cluster.of(anyNew).port, topic)).toBe('UNSUPPORTED_VERSION');
  }
  await expect.poll(() => transact(kafka).then(() => 'committed', String), { timeout: 120_000 }).toBe('committed');
  const port = cluster.of(1).port;
  await expect.poll(() => consumeOnce(port, topic, partitionCount), { timeout: 120_000 }).toBe('committed');
  for (const [partition, values] of sent.entries()) {
    // The broker that started last gets its leaderships back at any time.
    const readFromLeader = async () =>
      readPartition(cluster.of(await leaderOf(port, topic, partition)).port, topic, partition);
    const { records } = await vi.waitFor(readFromLeader, { timeout: 60_000 });
    expect(records.map(({ value }) => value)).toEqual(values);
  }
  await expect.poll(() => sent.flat().filter((value) => !read.has(value)), { timeout: 120_000 }).toEqual([]);
  await Promise.all([admin.disconnect(), producer.disconnect(), consumer.disconnect()]);
}

/** Commits a record in a transaction, to a topic of its own. */
async function transact(kafka: Kafka): Promise<void> {
  const createPartitioner = Partitioners.DefaultPartitioner;
  const producer = kafka.producer({ createPartitioner, transactionalId: 'upgrade', idempotent: true });
  try {
    await producer.connect();
    const transaction = await producer.transaction();
    await transaction.send({ topic: 'payments', messages: [{ value: 'paid' }] });
    await transaction.commit();
  } finally {
    await producer.disconnect();
  }
}

/** Stops a broker in order and starts another version on its data. */
async function replace(cluster: BrokerProcesses, id: number, change: () => void): Promise<void> {
  const broker = cluster.of(id);
  expect(await broker.stop(), broker.stderr().slice(-2000)).toBe(0);
  change();
  await cluster.start(id);
}
