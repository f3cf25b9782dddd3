import { apis, encodeRecordBatch, errorCodes, type ShareFetchRequest } from '@streambus/kafka';
import { delay, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ShareConsumer } from '../src/index.ts';
import { FakeCluster, topicId } from './support/fake-cluster.ts';
import { assignShares, describeWorkers } from './support/share-group.ts';

const ids = [0, 1, 2];
const healthy = { throttleTimeMs: 0, errorCode: 0, acquisitionLockTimeoutMs: 30_000, nodeEndpoints: [] };
const firstJobs = 20;

function resultOf(partitionIndex: number, errorCode = 0) {
  const currentLeader = { leaderId: -1, leaderEpoch: -1 };
  const records = new Uint8Array();
  return { partitionIndex, errorCode, acknowledgeErrorCode: 0, currentLeader, records, acquiredRecords: [] };
}

function jobOf(partition: number, baseOffset: number) {
  const records = encodeRecordBatch([{ value: 'job' }], { baseOffset });
  const acquiredRecords = [{ firstOffset: baseOffset, lastOffset: baseOffset, deliveryCount: 1 }];
  return { ...resultOf(partition), records, acquiredRecords };
}

type Result = ReturnType<typeof jobOf> | ReturnType<typeof resultOf>;

/** @param fetch - gets the number of requested records; returns the results of the partitions */
function createBroker(leaders: readonly number[], attemptLimit: number, fetch: (count: number) => Result[]) {
  const broker = new FakeCluster('jobs', leaders.length);
  broker.override(apis.metadata, () => ({
    ...healthy,
    controllerId: 0,
    brokers: ids.map((nodeId) => ({ nodeId, host: '127.0.0.1', port: 9092 + nodeId })),
    topics: [
      {
        errorCode: 0,
        name: 'jobs',
        topicId,
        partitions: leaders.map((leaderId, partitionIndex) => ({
          errorCode: 0,
          partitionIndex,
          leaderId,
          replicaNodes: ids,
          isrNodes: ids,
        })),
      },
    ],
  }));
  describeWorkers(broker);
  assignShares(broker, [...leaders.keys()]);
  const responseOf = (partitions: Result[]) => ({ ...healthy, attemptLimit, responses: [{ topicId, partitions }] });
  broker.override(apis.shareFetch, ({ maxRecords }) => responseOf(fetch(maxRecords)));
  broker.override(apis.shareAcknowledge, () => responseOf(leaders.map((_, partition) => resultOf(partition))));
  return broker;
}

/**
 * Partition 0 has a few quick jobs, so the worker prefetches. Then its fetch waits at broker 0, while partition 1 moves
 * from broker 1 to broker 2, which has led nothing.
 *
 * @param attemptLimit - what broker 2 announces; 0 if it takes no prefetched records back
 * @returns the first events after the move
 */
async function moveToNewLeader(attemptLimit: number): Promise<readonly string[]> {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const leaders = [0, 1];
  const events: string[] = [];
  const fetches = { first: 0, former: 0 };
  const first = createBroker(leaders, 2, () => (fetches.first < firstJobs ? [jobOf(0, fetches.first++)] : []));
  const former = createBroker(leaders, 2, () =>
    ++fetches.former === 1 ? [] : [resultOf(1, errorCodes.NOT_LEADER_OR_FOLLOWER)],
  );
  const successor = createBroker(leaders, attemptLimit, (count) => {
    events.push(`broker 2 is asked for ${count > 1 ? 'several' : count}`);
    return count === 0 ? [] : [jobOf(1, events.length)];
  });
  const waiting = Promise.withResolvers<void>();
  const endWait = first.hold((request) => {
    const waits = fetches.first === firstJobs && (request as ShareFetchRequest).maxWaitMs === 500;
    if (waits) waiting.resolve();
    return waits;
  });
  const refuse = former.hold(() => fetches.former > 1);
  for (const [id, broker] of [first, former, successor].entries()) await broker.listen(network, 9092 + id);

  const consumer = new ShareConsumer(
    { brokers: ['127.0.0.1:9092'], groupId: 'workers', topics: ['jobs'] },
    {
      clock,
      random: createSeededRandom(1),
      logger: silentLogger,
      dial: (address, timeoutMs) => network.connect(address, { timeoutMs }),
    },
  );
  const running = consumer.run(async ({ partition }) => {
    if (partition === 1) void consumer.stop();
    await delay(clock, 1);
  });
  await clock.until(waiting.promise);
  leaders[1] = 2;
  refuse();
  await clock.advance(500);
  events.push('the wait at broker 0 ends');
  endWait();
  await clock.until(running);
  return events.slice(0, 3);
}

it('a worker that prefetches asks a new leader without waiting for its open fetches', async () => {
  const [probe, fetch] = await moveToNewLeader(2);
  expect([probe, fetch]).toEqual(['broker 2 is asked for 0', 'broker 2 is asked for several']);
});

it('a worker prefetches nothing from a new leader that takes no records back', async () => {
  expect(await moveToNewLeader(0)).toEqual([
    'broker 2 is asked for 0',
    'the wait at broker 0 ends',
    'broker 2 is asked for 1',
  ]);
});
