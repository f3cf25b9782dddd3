import { apis, encodeRecordBatch } from '@streambus/kafka';
import { delay, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ShareConsumer } from '../src/index.ts';
import { FakeCluster, topicId } from './support/fake-cluster.ts';
import { assignShares, describeWorkers } from './support/share-group.ts';

const partitions = [0, 1, 2];
const healthy = { throttleTimeMs: 0, errorCode: 0, acquisitionLockTimeoutMs: 30_000, nodeEndpoints: [] };

interface Scenario {
  /** What each broker announces. */
  readonly attemptLimits?: readonly number[];
  readonly prefetch?: boolean;
}

/** The leader of one of three partitions, which always has another job. */
function createLeader(partitionIndex: number, options: Scenario, requested: number[]): FakeCluster {
  const { attemptLimits } = options;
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
  describeWorkers(broker);
  assignShares(broker, partitions);
  const partition = { partitionIndex, errorCode: 0, currentLeader: { leaderId: partitionIndex, leaderEpoch: 0 } };
  let nextOffset = 0;
  broker.override(apis.shareFetch, ({ maxRecords }) => {
    requested.push(maxRecords);
    const baseOffset = nextOffset++;
    const records = encodeRecordBatch([{ value: 'job' }], { baseOffset });
    const acquiredRecords = [{ firstOffset: baseOffset, lastOffset: baseOffset, deliveryCount: 1 }];
    const fetched = { ...partition, acknowledgeErrorCode: 0, records, acquiredRecords };
    const attemptLimit = attemptLimits?.[partitionIndex] ?? 0;
    return { ...healthy, attemptLimit, responses: [{ topicId, partitions: [fetched] }] };
  });
  broker.override(apis.shareAcknowledge, () => ({ ...healthy, responses: [{ topicId, partitions: [partition] }] }));
  return broker;
}

/** Runs nine jobs. @returns their partitions, and the number of records that each fetch asked for */
async function runJobs(durationMs: number, { prefetch, ...options }: Scenario = {}) {
  const requested: number[] = [];
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  for (const partition of partitions)
    await createLeader(partition, options, requested).listen(network, 9092 + partition);
  const consumer = new ShareConsumer(
    {
      brokers: ['127.0.0.1:9092'],
      groupId: 'workers',
      topics: ['jobs'],
      ...(prefetch === undefined ? {} : { prefetch }),
    },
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
      await delay(clock, durationMs);
    }),
  );
  return { taken, requested };
}

it('a single slow worker takes jobs from all brokers in turn', async () => {
  const { taken } = await runJobs(1000);
  expect(taken.sort()).toEqual([0, 0, 0, 1, 1, 1, 2, 2, 2]);
});

it.each<[string, boolean, Scenario]>([
  ['all brokers take records back', true, { attemptLimits: [2, 2, 2] }],
  ['no broker does', false, {}],
  ['one broker is not upgraded yet', false, { attemptLimits: [2, 0, 2] }],
  ['it is switched on', true, { prefetch: true }],
  ['it is switched off', false, { attemptLimits: [2, 2, 2], prefetch: false }],
])('prefetching when %s: %s', async (_, isPrefetching, scenario) => {
  const { requested } = await runJobs(1, scenario);
  expect(Math.max(...requested) > 1).toBe(isPrefetching);
});
