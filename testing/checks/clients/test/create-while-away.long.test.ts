import { type Api, apis, type RequestInputOf, type ResponseOf } from '@streambus/kafka';
import { startCluster } from 'streambus';
import { expect, it } from 'vitest';
import { createTopic } from '../src/wire-calls.ts';
import { withWireConnection } from '../src/wire-connection.ts';
import { portOf } from './support/loaded-cluster.ts';

const timeoutMs = 300_000;

it('while one of three brokers is away, topics, partitions and moves that need it are accepted; its replicas come with it', async () => {
  await using cluster = await startCluster({ config: { offsetsTopicNumPartitions: 2 } });
  const port = portOf(cluster, 1);
  const call = <A extends Api>(api: A, version: number, request: RequestInputOf<A>): Promise<ResponseOf<A>> =>
    withWireConnection(port, (connection) => connection.call(api, version, request));
  const partitionsOf = async (name: string) => {
    const { topics } = await call(apis.metadata, 9, { topics: [{ name }], allowAutoTopicCreation: true });
    return topics[0]?.partitions ?? [];
  };
  await createTopic(port, 'moved', 1, { replicationFactor: 2 });
  await cluster.stop(3);

  await createTopic(port, 'created', 2, { replicationFactor: 3 });
  const topics = [{ name: 'created', count: 4, assignments: null }];
  const grown = await call(apis.createPartitions, 1, { topics, timeoutMs, validateOnly: false });
  expect(grown.results.map(({ errorCode }) => errorCode)).toEqual([0]);
  await expect.poll(async () => (await partitionsOf('automatic')).length, { timeout: timeoutMs }).toBeGreaterThan(0);
  const partitions = [{ partitionIndex: 0, replicas: [1, 2, 3] }];
  const moved = await call(apis.alterPartitionReassignments, 0, { topics: [{ name: 'moved', partitions }], timeoutMs });
  expect([moved.errorCode, moved.responses[0]?.partitions[0]?.errorCode]).toEqual([0, 0]);

  for (const name of ['created', 'automatic']) {
    for (const { replicaNodes, isrNodes, leaderId } of await partitionsOf(name)) {
      expect(replicaNodes.toSorted()).toEqual([1, 2, 3]);
      expect(isrNodes.toSorted()).toEqual([1, 2]);
      expect([1, 2]).toContain(leaderId);
    }
  }
  await cluster.restart(3);
  for (const name of ['created', 'automatic', 'moved']) {
    await expect
      .poll(async () => (await partitionsOf(name)).map(({ isrNodes }) => isrNodes.length), { timeout: timeoutMs })
      .toEqual((await partitionsOf(name)).map(() => 3));
  }
});
