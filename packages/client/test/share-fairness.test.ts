import { apis, encodeRecordBatch } from '@streambus/kafka';
import { delay, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ShareConsumer } from '../src/index.ts';
import { FakeCluster, topicId } from './support/fake-cluster.ts';

const partitions = [0, 1, 2];
const healthy = { throttleTimeMs: 0, errorCode: 0, acquisitionLockTimeoutMs: 30_000, nodeEndpoints: [] };

/** The leader of one of three partitions, which always has another job. */
function createLeader(partitionIndex: number): FakeCluster {
  const broker = new FakeCluster('jobs', partitions.length);
  broker.override(apis.metadata, () => ({
    ...healthy,
    controllerId: 0,
    brokers: partitions.map((nodeId) => ({ nodeId, host: '127.0.0.1', port: 9092 + nodeId })),
    topics: [
      {
        errorCode: 0,
        name: 'jobs',
        topicId,
        partitions: partitions.map((id) => ({
          errorCode: 0,
          partitionIndex: id,
          leaderId: id,
          replicaNodes: [id],
          isrNodes: [id],
        })),
      },
    ],
  }));
  broker.override(apis.describeConfigs, () => ({ ...healthy, results: [] }));
  broker.override(apis.shareGroupHeartbeat, () => ({
    ...healthy,
    memberId: 'worker',
    memberEpoch: 1,
    heartbeatIntervalMs: 5000,
    assignment: { topicPartitions: [{ topicId, partitions }] },
  }));
  const partition = { partitionIndex, errorCode: 0, currentLeader: { leaderId: partitionIndex, leaderEpoch: 0 } };
  let nextOffset = 0;
  broker.override(apis.shareFetch, () => {
    const baseOffset = nextOffset++;
    const records = encodeRecordBatch([{ value: 'job' }], { baseOffset });
    const acquiredRecords = [{ firstOffset: baseOffset, lastOffset: baseOffset, deliveryCount: 1 }];
    const fetched = { ...partition, acknowledgeErrorCode: 0, records, acquiredRecords };
    return { ...healthy, responses: [{ topicId, partitions: [fetched] }] };
  });
  broker.override(apis.shareAcknowledge, () => ({ ...healthy, responses: [{ topicId, partitions: [partition] }] }));
  return broker;
}

it('a single slow worker takes jobs from all brokers in turn', async () => {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  for (const partition of partitions) await createLeader(partition).listen(network, 9092 + partition);
  const consumer = new ShareConsumer(
    { brokers: ['127.0.0.1:9092'], groupId: 'workers', topics: ['jobs'] },
    {
      clock,
      random: createSeededRandom(1),
      logger: silentLogger,
      dial: (address, timeoutMs) => network.connect(address, { timeoutMs }),
    },
  );
  const taken: number[] = [];
  await clock.until(
    consumer.run(async ({ partition }) => {
      if (taken.push(partition) === 9) void consumer.stop();
      await delay(clock, 1000);
    }),
  );
  expect(taken.sort()).toEqual([0, 0, 0, 1, 1, 1, 2, 2, 2]);
});
