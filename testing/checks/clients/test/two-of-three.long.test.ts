import { apis } from '@streambus/kafka';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { startCluster } from 'streambus';
import { expect, it } from 'vitest';
import { commitOffset, committedOffset, createTopic, leaderOf, readPartition } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';
import { portOf } from './support/loaded-cluster.ts';

const topics = ['one', 'two'] as const;
const partitionCount = 4;
const recordsPerRound = 20;

/** Where the coordinator of a group is. */
async function coordinatorPort(port: number, key: string): Promise<number> {
  const found = await withWireConnection(port, (connection) =>
    connection.call(apis.findCoordinator, 2, { key, keyType: 0 }),
  );
  if (found.errorCode !== 0) throw new Error(`group ${key} has no coordinator: error ${found.errorCode}`);
  return found.port;
}

/** Repeats what a client does while the cluster is not ready for it. */
async function untilDone(work: () => Promise<unknown>): Promise<void> {
  await expect.poll(() => work().then(() => 'done', String), { timeout: 120_000 }).toBe('done');
}

it('all three brokers are killed at once, and any two that come back serve every topic and group with all acknowledged records', async () => {
  const lines: string[] = [];
  await using cluster = await startCluster({
    config: { offsetsTopicNumPartitions: 4, brokerSessionTimeoutMs: 2000 },
    onLine: (id, line) => lines.push(`${id} ${line}`),
  });
  const port = portOf(cluster, 1);
  for (const [index, topic] of topics.entries()) {
    const configs = { 'min.insync.replicas': String(index + 1) };
    await createTopic(port, topic, partitionCount, { replicationFactor: 3, configs });
  }
  const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING });
  const acknowledged = new Map(topics.map((topic) => [topic, new Set<string>()]));

  const produce = async (round: string): Promise<void> => {
    for (const topic of topics) {
      for (let partition = 0; partition < partitionCount; partition += 1) {
        await untilDone(async () => {
          const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
          await producer.connect();
          try {
            const values = Array.from({ length: recordsPerRound }, (_, index) => `${round} ${partition} ${index}`);
            await producer.send({ topic, acks: -1, messages: values.map((value) => ({ partition, value })) });
            for (const value of values) acknowledged.get(topic)?.add(value);
          } finally {
            await producer.disconnect();
          }
        });
      }
    }
  };

  /** Each group may be kept by another partition of the offsets topic. */
  const commit = async (broker: number, offset: number): Promise<void> => {
    const anyPort = portOf(cluster, broker);
    for (const group of ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h']) {
      await untilDone(async () => {
        const coordinator = await coordinatorPort(anyPort, group);
        await withWireConnection(coordinator, (connection) => commitOffset(connection, group, 'one', offset));
        expect(await committedOffset(coordinator, group, 'one')).toBe(offset);
      });
    }
  };

  try {
    for (const absent of cluster.ids) {
      await produce(`before ${absent}`);
      await commit(absent, absent);
      await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
      const back = cluster.ids.filter((id) => id !== absent);
      await Promise.all(back.map((id) => cluster.restart(id)));
      await produce(`without ${absent}`);
      await commit(back[0] ?? 0, 10 + absent);
      const reachable = portOf(cluster, back[0] ?? 0);
      for (const topic of topics) {
        const stored = new Set<string>();
        for (let partition = 0; partition < partitionCount; partition += 1) {
          const leader = await leaderOf(reachable, topic, partition);
          const { records } = await readPartition(portOf(cluster, leader), topic, partition);
          for (const { value } of records) stored.add(value);
        }
        expect([...(acknowledged.get(topic) ?? [])].filter((value) => !stored.has(value))).toEqual([]);
      }
      await cluster.restart(absent);
    }
  } catch (thrown) {
    throw new Error(`the brokers' last lines:\n${lines.slice(-80).join('\n')}`, { cause: thrown });
  }
});
