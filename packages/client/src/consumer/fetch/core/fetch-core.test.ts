import { encodeRecordBatch, errorCodes, type MetadataResponse, stampBatch } from '@streambus/kafka';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { ClusterView } from '../../../cluster/cluster-view.ts';
import { type FetchAction, FetchCore, type FetchResult } from './fetch-core.ts';
import { FetchSession } from './fetch-session.ts';
import { PartitionFetch } from './partition-fetch.ts';

function describeTopic(view: ClusterView, leaderEpoch: number, topicId: string): void {
  view.apply({
    throttleTimeMs: 0,
    errorCode: 0,
    clusterId: 'test',
    controllerId: 1,
    clusterAuthorizedOperations: 0,
    brokers: [1, 2].map((nodeId) => ({ nodeId, host: `b${nodeId}`, port: 9092, rack: null })),
    topics: [
      {
        errorCode: 0,
        name: 'orders',
        topicId,
        isInternal: false,
        isQueue: false,
        hasJobFeatures: false,
        topicAuthorizedOperations: 0,
        partitions: [0, 1].map((partitionIndex) => ({
          errorCode: 0,
          partitionIndex,
          leaderId: 1,
          leaderEpoch,
          replicaNodes: [1, 2],
          isrNodes: [1, 2],
          offlineReplicas: [],
        })),
      },
    ],
  } as MetadataResponse);
}

function batchAt(offset: number, bytes = 10): Uint8Array {
  const batch = encodeRecordBatch([{ value: Buffer.alloc(bytes) }], { timestamp: 1 });
  stampBatch(batch, 0, offset, 3);
  return batch;
}

const makeResponse = (changes: Partial<FetchResult> = {}): FetchResult => ({
  errorCode: 0,
  highWatermark: 100,
  lastStableOffset: 100,
  abortedTransactions: null,
  preferredReadReplica: -1,
  currentLeader: { leaderId: -1, leaderEpoch: -1 },
  records: null,
  ...changes,
});

function start() {
  const view = new ClusterView();
  describeTopic(view, 3, 'first');
  const core = new FetchCore(view, createSeededRandom(1), { maxAheadBytes: 10_000, isCommittedOnly: true });
  const partitions = [0, 1].map((partition) => new PartitionFetch({ topic: 'orders', partition }, { offset: 5 }));
  for (const partition of partitions) core.add(partition);
  const [first, second] = partitions as [PartitionFetch, PartitionFetch];
  const fetch = (nowMs: number): FetchAction => core.plan(nowMs).fetches[0] as FetchAction;
  return { view, core, first, second, fetch };
}

it('hands out the batches of partitions in turn, and fetches no more than the application reads', () => {
  const { core, first, second, fetch } = start();
  const action = fetch(0);
  expect(action).toMatchObject({ broker: 1, partitions: [first, second], maxWaitMs: 500 });
  expect(core.plan(0).fetches).toEqual([]);
  const records = Buffer.concat([batchAt(5, 2000), batchAt(6, 2000)]);
  core.handleFetchResponse(
    action,
    new Map([
      [first, makeResponse({ records })],
      [second, makeResponse({ records: batchAt(5) })],
    ]),
    1,
  );
  // The second one alone, without a wait that would delay the first.
  const next = fetch(1);
  expect(next).toMatchObject({ partitions: [second], maxWaitMs: 0 });
  core.handleFetchResponse(next, new Map([[second, makeResponse({ highWatermark: 6, lastStableOffset: 6 })]]), 2);
  expect(core.plan(2)).toMatchObject({ fetches: [], wakeAtMs: 102 });
  expect([1, 2, 3, 4].map(() => core.take()).map((batch) => [batch?.source.partition, batch?.nextOffset])).toEqual([
    [0, 6],
    [1, 6],
    [0, 7],
    [undefined, undefined],
  ]);
  expect(fetch(3)).toMatchObject({ partitions: [first, second], maxWaitMs: 500 });
});

it('requests the partitions first that got nothing, because only the first may exceed the size limit', () => {
  const { core, first, second, fetch } = start();
  core.handleFetchResponse(fetch(0), new Map([[first, makeResponse({ records: batchAt(5) })]]), 1);
  expect(fetch(1).partitions).toEqual([second, first]);
});

it('asks a new leader whether it has what was read, and tells of what it has not', () => {
  const { view, core, first, fetch } = start();
  const action = fetch(0);
  core.handleFetchResponse(action, new Map([[first, makeResponse({ records: batchAt(5) })]]), 1);
  view.learnLeader('orders', 0, { leaderId: 2, leaderEpoch: 4 });
  const { positions } = core.plan(1);
  expect(positions).toEqual([{ broker: 2, step: 'validate', partitions: [first] }]);
  first.isBusy = false;
  core.validate(first, 4, 2);
  expect([core.take()?.nextOffset, core.take()]).toMatchObject([
    6,
    { bytes: undefined, nextOffset: 4, missing: { reason: 'replaced', from: 4, to: 6 } },
  ]);
  expect(core.plan(2).fetches).toMatchObject([{ broker: 2, partitions: [{ offset: 4 }] }]);
});

it('uses the probed end of a new leader as soon as that leader has validated the position', () => {
  const { view, core, first, fetch } = start();
  core.handleFetchResponse(fetch(0), new Map([[first, makeResponse({ records: batchAt(5) })]]), 1);
  view.learnLeader('orders', 0, { leaderId: 2, leaderEpoch: 4 });
  const end = { offset: 6, atMs: 1, leaderEpoch: 4 };
  first.probed = { end, topicId: 'first' };
  const reached = () => {
    first.noteProbedEnd();
    return first.ends.reached;
  };
  expect(reached()).toBeUndefined();
  core.plan(1);
  expect(reached()).toBeUndefined();
  core.validate(first, 6, 3);
  expect(reached()).toBe(end);
});

it('tells of records that were deleted before it continues behind them', () => {
  const { core, first, second, fetch } = start();
  const outOfRange = makeResponse({ errorCode: errorCodes.OFFSET_OUT_OF_RANGE });
  core.handleFetchResponse(fetch(0), new Map([[first, outOfRange]]), 1);
  expect(core.plan(1).positions).toEqual([{ broker: 1, step: 'range', partitions: [first] }]);
  first.isBusy = false;
  core.limit(first, 50, 100, 1);
  expect(core.take()).toMatchObject({ missing: { reason: 'deleted', from: 5, to: 50 }, nextOffset: 50 });
  expect([first.offset, second.offset]).toEqual([50, 5]);
});

it('reports no missing records of a partition that was dropped while its position was being checked', () => {
  const { core, first, second } = start();
  for (const partition of [first, second]) core.delete(partition);
  core.limit(first, 50, 100, 1);
  core.validate(second, 4, 2);
  expect(core.take()).toBeUndefined();
});

it('does not take the end of a deposed leader as a truncation, unless no newer leader appears', () => {
  const { core, first } = start();
  core.plan(0);
  first.offsetEpoch = first.leaderEpoch + 1;
  core.limit(first, 0, 3, 1);
  expect([core.take(), first.offset]).toEqual([undefined, 5]);
  core.limit(first, 0, 3, 30_001);
  expect(core.take()).toMatchObject({ missing: { reason: 'replaced', from: 3, to: 5 } });
});

it('reads from the replica that the leader names, and from the leader again when that fails', () => {
  const { core, first, second, fetch } = start();
  const near = makeResponse({ preferredReadReplica: 2 });
  core.handleFetchResponse(
    fetch(0),
    new Map([
      [first, near],
      [second, near],
    ]),
    1,
  );
  const action = fetch(1);
  expect(action.broker).toBe(2);
  const outOfRange = makeResponse({ errorCode: errorCodes.OFFSET_OUT_OF_RANGE });
  core.handleFetchResponse(
    action,
    new Map([
      [first, outOfRange],
      [second, outOfRange],
    ]),
    2,
  );
  expect(core.plan(2)).toMatchObject({ fetches: [{ broker: 1, partitions: [first, second] }], positions: [] });
});

it('tells a broker only what has changed, and begins again after an error of the session', () => {
  const session = new FetchSession();
  const item = (partition: number, fetchOffset: number) => ({
    topic: 'orders',
    partition,
    fetchOffset,
    currentLeaderEpoch: 1,
    partitionMaxBytes: 1000,
  });
  expect(session.request([item(0, 0), item(1, 0)])).toMatchObject({ sessionId: 0, sessionEpoch: 0, forgotten: [] });
  session.accept(0, 17);
  expect(session.request([item(0, 5)])).toEqual({
    sessionId: 17,
    sessionEpoch: 1,
    changed: [item(0, 5)],
    forgotten: [item(1, 0)],
  });
  session.accept(0, 17);
  expect(session.request([item(0, 5)])).toEqual({ sessionId: 17, sessionEpoch: 2, changed: [], forgotten: [] });
  expect(session.accept(errorCodes.FETCH_SESSION_ID_NOT_FOUND, 0)).toBe(false);
  expect(session.request([item(0, 5)])).toMatchObject({ sessionId: 0, sessionEpoch: 0, changed: [item(0, 5)] });
});

it('begins again with a topic that was created again, and says so', () => {
  const { view, core, first, fetch } = start();
  core.handleFetchResponse(fetch(0), new Map([[first, makeResponse({ records: batchAt(5) })]]), 1);
  describeTopic(view, 0, 'second');
  expect(core.plan(1).positions).toMatchObject([
    { step: 'locate', partitions: [{ timestamp: -2 }, { timestamp: -2 }] },
  ]);
  expect([core.take(), core.take(), core.take()]).toMatchObject([
    { nextOffset: 6 },
    { missing: { reason: 'replaced', from: 0, to: 5 } },
    { missing: { reason: 'replaced', from: 0, to: 6 } },
  ]);
});

it('holds no more than its limit, however far behind and however slow the application is', () => {
  const random = createSeededRandom(3);
  const { core, first, second } = start();
  let most = 0;
  for (let nowMs = 0; nowMs < 20_000; nowMs += 20) {
    for (const action of core.plan(nowMs).fetches) {
      const responses = action.partitions.map((partition) => {
        const batches: Uint8Array[] = [];
        for (let [size, offset] = [0, partition.offset]; ; offset++) {
          const batch = batchAt(offset, random.below(500));
          size += batch.length;
          if (size > action.partitionMaxBytes) break;
          batches.push(batch);
        }
        const records = Buffer.concat(batches);
        return [partition, makeResponse({ records, highWatermark: 1_000_000, lastStableOffset: 1_000_000 })] as const;
      });
      core.handleFetchResponse(action, new Map(responses), nowMs);
    }
    for (let left = random.below(3); left > 0; left--) core.take();
    most = Math.max(most, first.bufferedBytes + second.bufferedBytes);
  }
  expect(most).toBeLessThanOrEqual(10_000);
  expect(Math.min(first.offset, second.offset)).toBeGreaterThan(300);
});

it('does not keep the responses of which one partition is read slowly', () => {
  const { core, first, second, fetch } = start();
  fetch(0);
  // Each response is large, and has a small batch of the second partition, which the application does not take.
  let [most, offset] = [0, 5];
  const kept = new Set<ArrayBufferLike>();
  for (; offset < 50; offset++) {
    const frame = new Uint8Array(Buffer.concat([batchAt(offset, 2500), batchAt(offset)]));
    const large = frame.length - batchAt(offset).length;
    const records = [frame.subarray(0, large), frame.subarray(large)] as const;
    const responses = new Map([
      [first, makeResponse({ records: records[0] })],
      [second, makeResponse({ records: records[1] })],
    ]);
    core.handleFetchResponse(
      { broker: 1, partitions: [first, second], partitionMaxBytes: 3000, maxWaitMs: 0 },
      responses,
      1,
    );
    expect(core.take((partition) => partition === first)?.nextOffset).toBe(offset + 1);
    kept.add(frame.buffer);
  }
  for (offset = 5; offset < 50; offset++) {
    const { bytes, nextOffset } = core.take() ?? {};
    expect([nextOffset, Buffer.compare(bytes ?? new Uint8Array(), batchAt(offset))]).toEqual([offset + 1, 0]);
    if (bytes !== undefined && kept.delete(bytes.buffer)) most += bytes.buffer.byteLength;
  }
  expect(most).toBeLessThanOrEqual(10_000 + 3000);
});

it('fetches nothing more after a corrupt batch, so that other partitions cannot hide the failure', () => {
  const { core, first, fetch } = start();
  const records = Buffer.from(batchAt(5));
  records.write('X', records.length - 2);
  core.handleFetchResponse(fetch(0), new Map([[first, makeResponse({ records })]]), 1);
  expect([core.failure?.code, first.offset, core.plan(1000).fetches]).toEqual(['CLIENT_CORRUPT', 5, []]);
});

it('refreshes the metadata and backs off when the preferred replica is a broker that it does not know', () => {
  const { core, first, second, fetch } = start();
  const near = makeResponse({ preferredReadReplica: 3 });
  core.handleFetchResponse(fetch(0), new Map([[first, near]]), 1);
  expect(core.plan(1)).toMatchObject({ needsMetadata: true, fetches: [{ broker: 1, partitions: [second] }] });
});

it('gives each batch of a response its own leader epoch', () => {
  const { core, first, fetch } = start();
  const older = batchAt(5);
  stampBatch(older, 0, 5, 2);
  core.handleFetchResponse(
    fetch(0),
    new Map([[first, makeResponse({ records: Buffer.concat([older, batchAt(6)]) })]]),
    1,
  );
  expect([core.take()?.leaderEpoch, core.take()?.leaderEpoch]).toEqual([2, 3]);
});
