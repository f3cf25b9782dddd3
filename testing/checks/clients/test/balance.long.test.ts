import { apis } from '@streambus/kafka';
import { expect, it, vi } from 'vitest';
import { withWireConnection } from '../src/wire-connection.ts';
import { startLoadedCluster, topic } from './support/loaded-cluster.ts';
import { expectAllStored } from './support/writers.ts';

const partitionCount = 12;
const waitOptions = { timeout: 120_000, interval: 200 };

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
  await using loaded = await startLoadedCluster(partitionCount, {
    config: { balanceEnable: true, balanceCheckIntervalSeconds: 1, balanceAbsenceSeconds: 10, balanceDiskPercent: 100 },
  });
  const { cluster, port, place, writer } = loaded;
  await writer.more(20);
  expect((await sharesOf(port))?.map(([replicas]) => replicas)).toEqual([12, 12, 12, 0]);

  const hasShare = async (): Promise<void> => {
    const shares = await sharesOf(port);
    expect(shares?.map(([replicas]) => replicas)).toEqual([9, 9, 9, 9]);
    for (const [, leads] of shares ?? []) expect(leads).toBeGreaterThanOrEqual(2);
  };
  const fourth = await cluster.add();
  await vi.waitFor(hasShare, waitOptions);
  await writer.more(20);

  await cluster.kill(fourth);
  await vi.waitFor(
    async () => expect((await sharesOf(port))?.map(([replicas]) => replicas)).toEqual([12, 12, 12, 0]),
    waitOptions,
  );
  await writer.more(20);
  await cluster.restart(fourth);
  await vi.waitFor(hasShare, waitOptions);
  await writer.more(20);
  await expectAllStored(place, new Map([['kafkajs', await writer.finish()]]));
});
