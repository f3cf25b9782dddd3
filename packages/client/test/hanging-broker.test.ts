import { apis, encodeRecordBatch } from '@streambus/kafka';
import { type Clock, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryNetwork, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { createCluster } from '../src/index.ts';
import { FakeCluster, topicId } from './support/fake-cluster.ts';
import { forever } from './support/real-cluster.ts';
import { assignShares, describeWorkers } from './support/share-group.ts';

/** Two brokers. The first one leads a partition until it hangs, which the other one notices half a second later. */
async function startTwo() {
  const clock = createManualClock();
  const network = createMemoryNetwork({ clock });
  const brokers = [new FakeCluster('orders', 1), new FakeCluster('orders', 1)] as const;
  let leader = 1;
  for (const broker of brokers) {
    await broker.listen(network);
    broker.override(apis.metadata, (request) => {
      const partition = { errorCode: 0, partitionIndex: 0, leaderId: leader, leaderEpoch: leader };
      return {
        throttleTimeMs: 0,
        errorCode: 0,
        controllerId: 2,
        // A cluster names those that are alive.
        brokers: brokers.map(({ address }, at) => ({ nodeId: at + 1, ...address })).slice(leader - 1),
        topics: (request.topics ?? []).map(({ name }) => ({
          errorCode: 0,
          name,
          topicId: '11111111-2222-3333-4444-555555555555',
          partitions: [{ ...partition, replicaNodes: [1, 2], isrNodes: [1, 2], offlineReplicas: [] }],
        })),
      };
    });
  }
  const addresses = brokers.map(({ address }) => `${address.host}:${address.port}`);
  let skippedMs = 0;
  const skipping: Clock = {
    monotonicMs: () => clock.monotonicMs() + skippedMs,
    wallTimeMs: () => clock.wallTimeMs(),
    nextTurn: (callback) => clock.nextTurn(callback),
    setTimer: (delayMs, callback) => clock.setTimer(delayMs, callback),
  };
  const ports = { clock: skipping, random: createSeededRandom(1), logger: silentLogger };
  const cluster = createCluster(
    addresses,
    {},
    { ...ports, dial: (to, timeoutMs) => network.connect(to, { timeoutMs }) },
  );
  const moveMs = async (): Promise<number> => {
    await clock.advance(500);
    leader = 2;
    return clock.monotonicMs();
  };
  /** The first broker was cut off from its cluster and replaced, but still responds to fetches, without records. */
  const recordsOf = (own: number): Uint8Array => {
    leader = 2;
    if (own === 1) return encodeRecordBatch([{ value: 'found' }]);
    skippedMs += 60_000;
    return skippedMs < 3_600_000 ? new Uint8Array() : encodeRecordBatch([{ value: 'an hour has passed' }]);
  };
  return { clock, brokers, cluster, moveMs, recordsOf };
}

it('sends to the next leader within seconds when a broker hangs', async () => {
  const { clock, brokers, cluster, moveMs } = await startTwo();
  await clock.until(cluster.send('orders', { value: 'a' }));
  brokers[0].hang();
  const sent = cluster.send('orders', { value: 'b' });
  const movedMs = await moveMs();
  await clock.until(sent);
  expect(clock.monotonicMs() - movedMs).toBeLessThan(5000);
  expect(brokers[1].partitions[0]).toEqual(['b']);
});

it('reads from the next leader within seconds when a broker hangs', async () => {
  const { clock, brokers, cluster, moveMs } = await startTwo();
  for (const [own, broker] of brokers.entries())
    broker.override(apis.fetch, ({ topics }) => {
      const [topic] = topics;
      const [asked] = topic?.partitions ?? [];
      // Each has one record, and hangs when it is asked for the next one.
      if (topic === undefined || asked?.fetchOffset !== own) broker.hang();
      const records = encodeRecordBatch([{ value: `${own}` }], { baseOffset: own });
      const found = { partitionIndex: 0, errorCode: 0, highWatermark: 2, lastStableOffset: 2, records };
      return { responses: [{ ...topic, partitions: [found] }] };
    });
  const records = cluster.read('orders', { from: { 0: 0 } })[Symbol.asyncIterator]();
  expect(`${(await clock.until(records.next())).value?.value}`).toBe('0');
  const next = records.next();
  const movedMs = await moveMs();
  expect(`${(await clock.until(next)).value?.value}`).toBe('1');
  expect(clock.monotonicMs() - movedMs).toBeLessThan(5000);
});

it('reads from the next leader although the replaced one keeps responding', async () => {
  const { clock, brokers, cluster, recordsOf } = await startTwo();
  for (const [own, broker] of brokers.entries())
    broker.override(apis.fetch, ({ topics }) => {
      // It has no further record, and would respond without a wait.
      if (topics[0]?.partitions[0]?.fetchOffset === 1) broker.hang();
      const found = { partitionIndex: 0, errorCode: 0, highWatermark: own, records: recordsOf(own) };
      return { responses: [{ topicId, partitions: [found] }] };
    });
  const records = cluster.read('orders', { from: { 0: 0 } })[Symbol.asyncIterator]();
  expect(`${(await clock.until(records.next())).value?.value}`).toBe('found');
});

it('works on the records of the next leader although the replaced one keeps responding', async () => {
  const { clock, brokers, cluster, recordsOf } = await startTwo();
  const healthy = { throttleTimeMs: 0, errorCode: 0 };
  for (const [own, broker] of brokers.entries()) {
    describeWorkers(broker);
    assignShares(broker, [0]);
    broker.override(apis.shareFetch, () => {
      const records = recordsOf(own);
      const acquiredRecords = records.length === 0 ? [] : [{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }];
      const currentLeader = { leaderId: own + 1, leaderEpoch: own + 1 };
      const found = { partitionIndex: 0, errorCode: 0, acknowledgeErrorCode: 0, currentLeader, records };
      const responses = [{ topicId, partitions: [{ ...found, acquiredRecords }] }];
      return { ...healthy, acquisitionLockTimeoutMs: 30_000, nodeEndpoints: [], responses };
    });
  }
  const first = new Promise<string>((resolve) => {
    cluster.work('orders', { group: 'workers', from: 'end', uncommitted: true }, ({ value }) => {
      resolve(`${value}`);
      return forever();
    });
  });
  expect(await clock.until(first)).toBe('found');
});
