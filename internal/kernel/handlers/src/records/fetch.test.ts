import { encodeEmptyBatch, encodeRecordBatch, errorName, type FetchRequest } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { createManualClock } from '@streambus/runtime/testing';
import { openAuthorizer } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import { describe, expect, it } from 'vitest';
import type { BrokerServices } from '../services/services.ts';
import { BacklogPacer } from './backlog-pacer.ts';
import { fetchHandler } from './fetch.ts';

/** A leader without records, whose reads are counted. */
function createReads(onRead: (count: number) => void) {
  const listeners = new Set<() => void>();
  let count = 0;
  const partition = {
    highWatermark: 0,
    logStartOffset: 0,
    fetch() {
      onRead(++count);
      return Promise.resolve({ kind: 'records', chunks: [], sizeBytes: 0, highWatermark: 0, logStartOffset: 0 });
    },
    onHighWatermark(listener: () => void) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  } as unknown as Partition;
  return { partition, listeners, count: () => count };
}

function fetchOf(
  partition: Partition,
  partitionCount: number,
  client: AbortSignal,
  services: Partial<BrokerServices> = {},
  wanted: Partial<Pick<FetchRequest, 'minBytes' | 'maxBytes' | 'maxWaitMs'>> = {},
  pacer?: BacklogPacer,
) {
  const handler = fetchHandler(
    {
      clock: createManualClock(),
      authorizer: openAuthorizer,
      config: { fetchMaxBytes: 1000, replicaSelectorClass: 'LeaderSelector' },
      store: { state: { topics: new Map(), topicNamesById: new Map() } },
      partitions: { lookup: () => ({ kind: 'leading', partition }) },
      stopping: new AbortController().signal,
      ...services,
    } as unknown as BrokerServices,
    pacer,
  );
  const asked = { fetchOffset: 0, currentLeaderEpoch: -1, lastFetchedEpoch: -1, partitionMaxBytes: 100_000_000 };
  const partitions = Array.from({ length: partitionCount }, (_, index) => ({ ...asked, partition: index }));
  const request = {
    isolationLevel: 0,
    replicaId: -1,
    replicaState: { replicaId: -1 },
    rackId: '',
    sessionId: 0,
    sessionEpoch: -1,
    maxWaitMs: 60_000,
    minBytes: 1,
    maxBytes: 1000,
    forgottenTopicsData: [],
    topics: [{ topic: 'orders', topicId: '', partitions }],
    ...wanted,
  } as unknown as FetchRequest;
  const answerMemory = { reserve: (bytes: number) => bytes, release: () => {} };
  const context = {
    apiVersion: 12,
    signal: client,
    answerMemory,
    onHurry: () => {},
    onSent: () => {},
  } as unknown as RequestContext;
  return handler.handle(request, context);
}

describe('Fetch of a client that has closed its connection', () => {
  it('reads no further partition', async () => {
    const client = new AbortController();
    const { partition, count } = createReads((read) => void (read === 3 && client.abort()));
    expect(await fetchOf(partition, 400, client.signal)).toEqual({ responses: [] });
    expect(count()).toBe(3);
  });

  it('reads nothing again after it has waited for records', async () => {
    const client = new AbortController();
    const { partition, listeners, count } = createReads(() => {});
    const response = fetchOf(partition, 4, client.signal);
    await expect.poll(() => listeners.size).toBeGreaterThan(0);
    client.abort();
    expect(await response).toEqual({ responses: [] });
    expect(count()).toBe(4);
    expect(listeners.size).toBe(0);
  });
});

it('reads 8 MiB at a time, and more for a client that waits for more', async () => {
  const mebibyte = 1024 * 1024;
  const services = { config: { fetchMaxBytes: 55 * mebibyte, replicaSelectorClass: 'LeaderSelector' } };
  const offered = async (minBytes: number): Promise<number> => {
    let maxBytes = 0;
    const { partition } = createReads(() => {});
    const fetch = (request: { readonly maxBytes: number }) => {
      maxBytes = request.maxBytes;
      return { kind: 'records', chunks: [], sizeBytes: 0, highWatermark: 0, logStartOffset: 0 };
    };
    const wanted = { minBytes, maxBytes: 50 * mebibyte, maxWaitMs: 0 };
    const reading = { ...partition, fetch } as unknown as Partition;
    await fetchOf(reading, 1, new AbortController().signal, services as Partial<BrokerServices>, wanted);
    return maxBytes / mebibyte;
  };
  expect([await offered(1), await offered(20 * mebibyte)]).toEqual([8, 20]);
});

it('reads a backlog in small portions only while producers are delayed', async () => {
  const mebibyte = 1024 * 1024;
  const producers = { isCongested: false };
  const pacer = new BacklogPacer(createManualClock(), producers);
  const offered: number[] = [];
  const fetch = ({ maxBytes }: { readonly maxBytes: number }) => {
    offered.push(maxBytes / mebibyte);
    return { kind: 'records', chunks: [], sizeBytes: maxBytes, highWatermark: 9, logStartOffset: 0 };
  };
  const partition = { sizeBytes: 100 * mebibyte, fetch } as unknown as Partition;
  const services = { config: { fetchMaxBytes: 55 * mebibyte, replicaSelectorClass: 'LeaderSelector' } };
  const { signal } = new AbortController();
  for (const isCongested of [false, false, true, false]) {
    producers.isCongested = isCongested;
    await fetchOf(partition, 1, signal, services as never, { maxBytes: 50 * mebibyte, maxWaitMs: 0 }, pacer);
  }
  expect(offered).toEqual([8, 8, 1, 8]);
});

it('describes and counts the records of thousands of partitions in several turns', async () => {
  const batch = encodeRecordBatch([{ value: 'a record' }], { timestamp: 0 });
  const result = { kind: 'records', chunks: [batch], sizeBytes: 1, highWatermark: 1, logStartOffset: 0 };
  const partition = { highWatermark: 1, logStartOffset: 0, fetch: () => result } as unknown as Partition;
  // Each partition that is counted takes a millisecond.
  let counted = 0;
  const countedInTurns = [0];
  const services = {
    clock: Object.assign(createManualClock(), {
      monotonicMs: () => counted,
      nextTurn(callback: () => void) {
        setImmediate(() => {
          countedInTurns.push(counted);
          callback();
        });
      },
    }),
    meters: {
      of() {
        counted++;
        return { fetchedBytes: { add() {} }, fetchedRecords: { add() {} } };
      },
    },
  } as unknown as Partial<BrokerServices>;
  const response = await fetchOf(partition, 1000, new AbortController().signal, services);
  expect(response).toHaveProperty('responses.0.partitions.length', 1000);
  expect(counted).toBe(1000);
  const steps = [...countedInTurns, counted].map((total, index, all) => total - (all[index - 1] ?? 0));
  expect(Math.max(...steps)).toBeLessThanOrEqual(8);
});

it('waits for a slow remote storage once, and still reads the partitions whose records are local', async () => {
  const read: number[] = [];
  const partitionAt = (index: number) => {
    const isRemote = index < 3;
    const ends = { highWatermark: 9, lastStableOffset: 9, logStartOffset: 0 };
    const fetch = () => {
      read.push(index);
      return { kind: 'records', chunks: [], sizeBytes: 0, ...ends, isLate: isRemote };
    };
    return { ...ends, earliestOffset: 0, logStartOffset: isRemote ? 5 : 0, fetch };
  };
  const partitions = { lookup: (_: string, index: number) => ({ kind: 'leading', partition: partitionAt(index) }) };
  const services = { partitions } as unknown as Partial<BrokerServices>;
  const response = await fetchOf(createReads(() => {}).partition, 4, new AbortController().signal, services);
  expect(read).toEqual([0, 3]);
  const empty = { errorCode: 0, highWatermark: 9, logStartOffset: 0, records: [] };
  expect(response).toMatchObject({ responses: [{ partitions: [empty, empty, empty, empty] }] });
});

it('sends the empty batch of a gap only when the long poll ends', async () => {
  const clock = createManualClock();
  const batch = encodeEmptyBatch({ firstOffset: 0, lastOffset: 8, partitionLeaderEpoch: 0 });
  const { partition, listeners } = createReads(() => {});
  const fetch = () => ({ kind: 'records', chunks: [batch], sizeBytes: batch.length, isGap: true, highWatermark: 9 });
  const ending = { ...partition, highWatermark: 9, fetch } as unknown as Partition;
  const meters = { of: () => ({ fetchedBytes: { add() {} }, fetchedRecords: { add() {} } }) };
  const response = fetchOf(ending, 1, new AbortController().signal, { clock, meters } as never, { maxWaitMs: 500 });
  await expect.poll(() => listeners.size).toBe(1);
  await clock.advance(500);
  expect(await response).toMatchObject({ responses: [{ partitions: [{ records: [batch] }] }] });
});

it.each([true, false])('reports isUnconfirmed: %s', async (isUnconfirmed) => {
  const { partition } = createReads(() => {});
  const isolation = { state: 'unconfirmed', isUnconfirmed } as const;
  const response = await fetchOf(partition, 1, new AbortController().signal, { isolation }, { maxWaitMs: 0 });
  expect(response).toMatchObject({ isUnconfirmed });
});

it.each([
  ['in sync', 'NONE', [1, 2], 0, undefined],
  ['out of sync, with records to read', 'NONE', [2], 5, undefined],
  ['out of sync, at its end', 'NOT_LEADER_OR_FOLLOWER', [2], 0, undefined],
  ['demoted', 'NOT_LEADER_OR_FOLLOWER', [1, 2], 5, { stage: 'demoted' }],
])('a follower that is %s responds with %s', async (_, error, isr, highWatermark, demotion) => {
  const partition = { ...createReads(() => {}).partition, highWatermark };
  const topics = new Map([['orders', { partitions: [{ leader: 2, isr }] }]]);
  const services = {
    config: { nodeId: 1, fetchMaxBytes: 1000, replicaSelectorClass: 'LeaderSelector' },
    store: { state: { topics, brokers: new Map([[1, { demotion }]]) } },
    partitions: { lookup: () => ({ kind: 'following', partition }) },
  };
  const response = await fetchOf(partition as Partition, 1, new AbortController().signal, services as never, {
    maxWaitMs: 0,
  });
  expect(errorName(response?.responses[0]?.partitions[0]?.errorCode ?? -1)).toBe(error);
});
