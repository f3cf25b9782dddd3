import { apis } from '@streambus/kafka';
import { type RunningCluster, startCluster } from 'streambus';
import { expect, it, vi } from 'vitest';
import { createSeededRandom, seedOfThisRun } from '../src/seeded-random.ts';
import { createTopic, leaderOf } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';
import { expectAllStored, startWriter } from './support/writers.ts';

const topic = 'orders';
const partitionCount = 12;
const patience = { timeout: 120_000, interval: 200 };

function portOf(cluster: RunningCluster, id: number): number {
  const address = cluster.bootstrapOf(id);
  return Number(address.slice(address.lastIndexOf(':') + 1));
}

/** The numbers of in-sync replicas and of leaderships of each broker; undefined while partitions are on their way. */
function sharesOf(port: number): Promise<readonly (readonly [replicas: number, leads: number])[] | undefined> {
  return withWireConnection(port, async (connection) => {
    const { topics } = await connection.call(apis.metadata, 9, { topics: [{ name: topic }] });
    const partitions = topics[0]?.partitions ?? [];
    if (partitions.some(({ replicaNodes, isrNodes }) => replicaNodes.length !== 3 || isrNodes.length !== 3))
      return undefined;
    return [1, 2, 3, 4].map((id) => [
      partitions.filter(({ isrNodes }) => isrNodes.includes(id)).length,
      partitions.filter(({ leaderId }) => leaderId === id).length,
    ]);
  });
}

it('a fourth broker gets its share, gives it to others when it is away, and gets it again, while a producer loses nothing', async () => {
  const random = createSeededRandom(seedOfThisRun());
  const lines: string[] = [];
  await using cluster = await startCluster({
    brokers: 3,
    onLine: (id, line) => lines.push(`${id} ${line}`),
    config: { balanceEnable: true, balanceCheckIntervalSeconds: 1, balanceAbsenceSeconds: 10, balanceDiskPercent: 100 },
  });
  const port = portOf(cluster, 1);
  const place = {
    port,
    topic,
    partitionCount,
    portOf: async (partition: number) => portOf(cluster, await leaderOf(port, topic, partition)),
  };
  try {
    await createTopic(port, topic, partitionCount, { replicationFactor: 3, configs: { 'min.insync.replicas': '2' } });
    await using writer = startWriter('kafkajs', place, 'kafkajs', random.below(2 ** 31));
    await writer.more(20);
    expect((await sharesOf(port))?.map(([replicas]) => replicas)).toEqual([12, 12, 12, 0]);

    const hasShare = async (): Promise<void> => {
      const shares = await sharesOf(port);
      expect(shares?.map(([replicas]) => replicas)).toEqual([9, 9, 9, 9]);
      for (const [, leads] of shares ?? []) expect(leads).toBeGreaterThanOrEqual(2);
    };
    const fourth = await cluster.add();
    await vi.waitFor(hasShare, patience);
    await writer.more(20);

    await cluster.kill(fourth);
    await vi.waitFor(
      async () => expect((await sharesOf(port))?.map(([replicas]) => replicas)).toEqual([12, 12, 12, 0]),
      patience,
    );
    await writer.more(20);
    await cluster.restart(fourth);
    await vi.waitFor(hasShare, patience);
    await writer.more(20);
    await expectAllStored(place, new Map([['kafkajs', await writer.finish()]]));
  } catch (thrown) {
    throw new Error(`the brokers' last lines:\n${lines.slice(-40).join('\n')}`, { cause: thrown });
  }
}, 300_000);
