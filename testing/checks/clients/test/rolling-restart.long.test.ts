import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { startCluster } from 'streambus';
import { expect, it } from 'vitest';
import { hasKcat } from '../src/index.ts';
import { startKcatWriter } from '../src/kcat-writer.ts';
import { createTopic } from '../src/wire-calls.ts';
import { portOf } from './support/loaded-cluster.ts';

const topic = 'orders';
const partitionCount = 6;
const recordsPerRestart = 50;

it(`three brokers are restarted in turn, and no application with a client's default settings hears of it${hasKcat ? '' : ' (without kcat, which is not on this machine)'}`, async () => {
  await using cluster = await startCluster({ brokers: 3, config: { offsetsTopicNumPartitions: 3 } });
  const port = portOf(cluster, 1);
  await createTopic(port, topic, partitionCount, { replicationFactor: 3, configs: { 'min.insync.replicas': '2' } });
  const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  const consumer = kafka.consumer({ groupId: 'readers' });
  const read = new Set<string>();
  const crashes: string[] = [];
  // kafkajs gives up fetching from a broker that has left the metadata, and then restarts its consumer without the application.
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) crashes.push(payload.error.message);
  });
  await Promise.all([producer.connect(), consumer.connect()]);
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void read.add(String(message.value)) });
  await using kcat = hasKcat ? startKcatWriter(port, topic, 0, 'kcat', []) : undefined;
  const sent: string[] = [];
  const produce = async (isOver: () => boolean): Promise<void> => {
    for (let count = 0; count < recordsPerRestart || !isOver(); count++) {
      const value = `kafkajs:${sent.length}`;
      kcat?.feed(1);
      // What it throws is what an application hears.
      await producer.send({ topic, messages: [{ value }] });
      sent.push(value);
    }
  };
  for (const id of cluster.ids) {
    let isOver = false;
    const restarted = cluster
      .stop(id)
      .then(() => cluster.restart(id))
      .finally(() => {
        isOver = true;
      });
    await Promise.all([produce(() => isOver), restarted]);
  }
  await expect.poll(() => sent.filter((value) => !read.has(value)), { timeout: 120_000 }).toEqual([]);
  await Promise.all([producer.disconnect(), consumer.disconnect()]);
  expect(crashes).toEqual([]);
  if (kcat === undefined) return;
  const { code, fed, stderr } = await kcat.finish();
  expect(code, stderr).toBe(0);
  expect(kcat.delivered).toHaveLength(fed);
});
