import { apis, encodeRecordBatch, errorCodes } from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { ShareConsumer } from '../src/index.ts';
import { topicId } from './support/fake-cluster.ts';
import { assignShares, describeWorkers } from './support/share-group.ts';
import { startFake } from './support/start-fake.ts';

const records = encodeRecordBatch([{ timestamp: 1, value: Buffer.from('job') }]);

const healthy = { throttleTimeMs: 0, errorCode: 0 };
const noNodes = { nodeEndpoints: [] };

it('reads on after a broker that has just started did not know the topic for a moment', async () => {
  const { clock, network, broker } = await startFake();
  describeWorkers(broker);
  assignShares(broker, [0]);
  // As Kafka's brokers: a partition that a request both adds and forgets is forgotten.
  const session = new Set<number>();
  let state: 'new' | 'forgetful' | 'ready' = 'new';
  broker.override(apis.metadata, () => {
    if (state !== 'forgetful') return undefined;
    state = 'ready';
    const errorCode = errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    return {
      ...healthy,
      brokers: [{ nodeId: 1, ...broker.address }],
      controllerId: 1,
      topics: [{ errorCode, name: 'orders', topicId: '00000000-0000-0000-0000-000000000000', partitions: [] }],
    };
  });
  const leader = { currentLeader: { leaderId: 1, leaderEpoch: 0 } };
  broker.override(apis.shareFetch, ({ topics, forgottenTopicsData }) => {
    for (const { partitions } of topics) for (const { partitionIndex } of partitions) session.add(partitionIndex);
    for (const { partitions } of forgottenTopicsData) for (const partition of partitions) session.delete(partition);
    const lock = { acquisitionLockTimeoutMs: 30_000, ...noNodes };
    const own = { partitionIndex: 0, acknowledgeErrorCode: 0, ...leader };
    if (state !== 'ready') {
      state = 'forgetful';
      const errorCode = errorCodes.NOT_LEADER_OR_FOLLOWER;
      const partitions = [{ ...own, errorCode, records: [], acquiredRecords: [] }];
      return { ...healthy, ...lock, responses: [{ topicId, partitions }] };
    }
    const acquiredRecords = [{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }];
    const partitions = session.has(0) ? [{ ...own, errorCode: 0, records, acquiredRecords }] : [];
    return { ...healthy, ...lock, responses: [{ topicId, partitions }] };
  });
  broker.override(apis.shareAcknowledge, ({ topics }) => ({
    ...healthy,
    acquisitionLockTimeoutMs: 30_000,
    ...noNodes,
    responses: topics.map((topic) => ({
      topicId: topic.topicId,
      partitions: topic.partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode: 0, ...leader })),
    })),
  }));
  const consumer = new ShareConsumer(
    { brokers: ['127.0.0.1:9092'], groupId: 'workers', topics: ['orders'], onError: () => {} },
    {
      clock,
      random: createSeededRandom(1),
      logger: silentLogger,
      dial: (address, timeoutMs) => network.connect(address, { timeoutMs }),
    },
  );
  const read: string[] = [];
  await clock.until(
    consumer.run((record) => {
      read.push(record.text());
      void consumer.stop();
    }),
  );
  expect(read).toEqual(['job']);
});

it('asks for its assignment again after a lost heartbeat response', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const { clock, broker, cluster } = await startFake();
  describeWorkers(broker);
  broker.override(apis.shareFetch, () => 'drop');
  const subscriptions: (readonly string[] | null)[] = [];
  broker.override(apis.shareGroupHeartbeat, ({ subscribedTopicNames }) => {
    const count = subscriptions.push(subscribedTopicNames);
    if (count === 2) return 'drop';
    // Apache Kafka repeats an unchanged assignment only for a request that has the subscription.
    const isShown = count > 2 && subscribedTopicNames !== null;
    const assignment = isShown ? { topicPartitions: [{ topicId, partitions: [0] }] } : null;
    return { ...healthy, memberId: 'worker', memberEpoch: 1, heartbeatIntervalMs: 5000, assignment };
  });
  const worker = cluster.work('orders', { group: 'workers', from: 'end', uncommitted: true }, () => {});
  await clock.advance(7000);
  expect(worker.status().partitions).toMatchObject([{ topic: 'orders', partition: 0 }]);
  expect(subscriptions).toEqual([['orders'], null, ['orders'], null]);
  await clock.until(cluster.close());
  expect(warn.mock.calls.join()).toContain('closed the connection');
});
