import { readdir } from 'node:fs/promises';
import { apis, encodeRecordBatch } from '@streambus/kafka';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it, vi } from 'vitest';
import { hasKcat } from '../src/index.ts';
import { produce } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';
import { kcatWriter } from './support/kcat-writer.ts';
import { startLoadedCluster, topic } from './support/loaded-cluster.ts';
import { type Acknowledged, expectAllStored } from './support/writers.ts';

const partitionCount = 50;
/** What lies in each partition before it moves: so many batches of 4 records of 10 kB. */
const filledBatches = 5;

/** The replicas of each partition, as a broker tells them. */
async function replicasOf(port: number): Promise<readonly (readonly number[])[]> {
  const { topics } = await withWireConnection(port, (connection) =>
    connection.call(apis.metadata, 9, { topics: [{ name: topic }] }),
  );
  const partitions = topics[0]?.partitions ?? [];
  return partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex).map(({ replicaNodes }) => replicaNodes);
}

/** Says how many bytes a second one broker may take of what is moved to it; null for what it was started with. */
async function throttle(port: number, id: number, bytesPerSecond: number | null): Promise<void> {
  const value = bytesPerSecond === null ? null : String(bytesPerSecond);
  const configs = [{ name: 'follower.replication.throttled.rate', configOperation: value === null ? 1 : 0, value }];
  const resources = [{ resourceType: 4, resourceName: String(id), configs }];
  const { responses } = await withWireConnection(port, (connection) =>
    connection.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false }),
  );
  expect(responses[0]).toMatchObject({ errorCode: 0 });
}

/** How many partitions are on their way. */
async function movingCount(port: number): Promise<number> {
  const { topics } = await withWireConnection(port, (connection) =>
    connection.call(apis.listPartitionReassignments, 0, { topics: null }),
  );
  return topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
}

it('50 partitions are moved while the controller and a target are killed: no acknowledged record is lost, and no old file is left', async () => {
  await using directory = await makeTemporaryDirectory();
  const options = { brokers: 4, storage: { dir: directory.path }, config: { offsetsTopicNumPartitions: 3 } };
  await using loaded = await startLoadedCluster(partitionCount, options);
  const { cluster, port, place, writer, random, lines } = loaded;
  const filled: Acknowledged[] = [];
  for (let partition = 0; partition < partitionCount; partition++) {
    const leader = await place.portOf(partition);
    for (let batch = 0; batch < filledBatches; batch++) {
      const first = batch * 4;
      const values = [0, 1, 2, 3].map((index) => ({ value: `filled:${first + index}:${'x'.repeat(10_000)}` }));
      const offset = await withWireConnection(leader, (connection) =>
        produce(connection, topic, partition, encodeRecordBatch(values, { timestamp: Date.now() })),
      );
      filled.push({ partition, first, count: 4, offset });
    }
  }
  await using fed = hasKcat ? kcatWriter(place, 'kcat', 0) : undefined;
  await writer.more(20);
  const controller = Number.parseInt(lines.findLast((line) => line.includes('"role":"leader"')) ?? '1', 10);

  // One target is so slow that it is in the middle until it is let go.
  const slow = 1 + (controller % 4);
  await throttle(port, slow, 10_000);
  // Each partition leaves the broker that leads it for the one that does not have it.
  const moved = (await replicasOf(port)).map((replicas) => [
    ...cluster.ids.filter((id) => !replicas.includes(id)),
    ...replicas.slice(1),
  ]);
  const partitions = moved.map((replicas, partitionIndex) => ({ partitionIndex, replicas }));
  const response = await withWireConnection(port, (connection) =>
    connection.call(apis.alterPartitionReassignments, 0, { topics: [{ name: topic, partitions }] }),
  );
  expect(response.responses[0]?.partitions.filter(({ errorCode }) => errorCode !== 0)).toEqual([]);
  const slowCount = moved.filter(([added]) => added === slow).length;
  for (const victim of [controller, slow]) {
    fed?.kcat.feed(random.between(20, 100));
    await cluster.kill(victim);
    await writer.more(10);
    await cluster.restart(victim);
    expect(await movingCount(port)).toBeGreaterThan(0);
  }
  // The others are there, whichever was the controller.
  await vi.waitFor(async () => expect(await movingCount(port)).toBeLessThanOrEqual(slowCount), { timeout: 120_000 });
  expect(await movingCount(port)).toBeGreaterThan(0);
  await throttle(port, slow, null);
  await vi.waitFor(async () => expect(await movingCount(port)).toBe(0), { timeout: 120_000, interval: 500 });
  expect(await replicasOf(port)).toEqual(moved);
  const acknowledged = new Map<string, readonly Acknowledged[]>([['filled', filled]]);
  for (const each of fed === undefined ? [writer] : [writer, fed]) acknowledged.set(each.name, await each.finish());
  const total = await expectAllStored(place, acknowledged);
  console.info(`${partitionCount} partitions moved, ${total} records acknowledged`);
  await vi.waitFor(
    async () => {
      for (const id of cluster.ids) {
        const [topicId = ''] = await readdir(`${directory.path}/broker-${id}/topics/${topic}`);
        const held = (await readdir(`${directory.path}/broker-${id}/topics/${topic}/${topicId}`)).map(Number);
        const expected = moved.flatMap((replicas, partition) => (replicas.includes(id) ? [partition] : []));
        expect(held.toSorted((a, b) => a - b)).toEqual(expected);
      }
    },
    { timeout: 120_000 },
  );
}, 600_000);
