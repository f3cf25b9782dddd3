import { apis, createCompression, encodeRecordBatch, errorCodes, type ShareFetchRequest } from '@streambus/kafka';
import { type Clock, delay } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import type { Delivery } from './delivery.ts';
import { LeasedPartition } from './leased-partition.ts';
import { ShareSession } from './share-session.ts';

const topicId = '11111111-2222-3333-4444-555555555555';
const healthy = { throttleTimeMs: 0, errorCode: 0, errorMessage: null };

/** Starts a session on a fake connection. @returns the records that it passes on */
function openSession(clock: Clock, connection: object, unreserve = (_count: number) => {}): readonly Delivery[] {
  const deliveries: Delivery[] = [];
  const session = new ShareSession({
    groupId: 'workers',
    memberId: 'worker',
    isQueue: false,
    maxCrashes: 3,
    requestTimeoutMs: 30_000,
    clock,
    random: createSeededRandom(1),
    connection: connection as unknown as BrokerConnection,
    compression: createCompression(),
    taker: {
      reserve: () => ({ count: 10, isScarce: false }),
      unreserve,
      needsEmptyFetch: () => false,
      beginWatch: () => undefined,
      onFetched() {},
      onDeliveries: (added) => deliveries.push(...added.filter(({ isLocked }) => isLocked)),
      onLimit() {},
      onRemoved() {},
      onFailure() {},
    },
  });
  const host = { clock, isQueue: false, leaving: new AbortController().signal, onResult() {}, onOverdue() {} };
  session.assign(new Set([0, 1].map((partition) => new LeasedPartition(topicId, 'orders', partition, host))));
  return deliveries;
}

it.each([
  [999, 1],
  [1000, 0],
])('starts no job whose lock may have expired before it arrived: after %i ms, %i', async (lateMs, started) => {
  const clock = createManualClock();
  const acquiredRecords = [{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }];
  const fetched = { partitionIndex: 0, errorCode: 0, records: encodeRecordBatch([{ value: '1' }]), acquiredRecords };
  const late = Promise.withResolvers<object>();
  const responses = [late.promise];
  const call = (): Promise<object> => responses.pop() ?? new Promise(() => {});
  const deliveries = openSession(clock, { isClosed: false, closed: new Promise(() => {}), call });
  await clock.advance(0);
  await clock.advance(lateMs);
  late.resolve({ ...healthy, acquisitionLockTimeoutMs: 1000, responses: [{ topicId, partitions: [fetched] }] });
  await clock.advance(0);
  expect(deliveries).toHaveLength(started);
});

/** Fetches jobs with locks of 30 s from a broker that fills each response. */
async function fetchFullResponses(bytesPerMs: number, fetches: number) {
  const clock = createManualClock();
  const limits: number[] = [];
  const done = Promise.withResolvers<void>();
  const call = async (api: object, { maxBytes }: ShareFetchRequest): Promise<object> => {
    if (api !== apis.shareFetch) return responseWith([{ partitionIndex: 0, errorCode: 0 }]);
    if (limits.length === fetches) {
      done.resolve();
      return new Promise(() => {});
    }
    const offset = limits.push(maxBytes);
    await delay(clock, maxBytes / bytesPerMs);
    const records = encodeRecordBatch([{ value: new Uint8Array(maxBytes) }], { baseOffset: offset });
    const acquiredRecords = [{ firstOffset: offset, lastOffset: offset, deliveryCount: 1 }];
    return { ...responseWith([{ ...oneRecord, records, acquiredRecords }]), acquisitionLockTimeoutMs: 30_000 };
  };
  const deliveries = openSession(clock, { isClosed: false, closed: new Promise(() => {}), call });
  await clock.until(done.promise);
  return { limits, started: deliveries.map(({ offset }) => offset) };
}

it.each([
  [150, [1, 2, 3]],
  [10, [2, 3]],
])('requests no more than a link of %i KB/s transfers while the locks last', async (bytesPerMs, offsets) => {
  expect((await fetchFullResponses(bytesPerMs, 3)).started).toEqual(offsets);
});

it('raises the size of responses to 8 MiB on a fast link', async () => {
  const { limits } = await fetchFullResponses(100_000, 5);
  expect(limits.map((bytes) => Math.round(bytes / 2 ** 20))).toEqual([1, 2, 4, 8, 8]);
});

const oneRecord = {
  partitionIndex: 0,
  errorCode: 0,
  records: encodeRecordBatch([{ value: '1' }]),
  acquiredRecords: [{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }],
};

function responseWith(partitions: readonly object[]): object {
  return { ...healthy, acquisitionLockTimeoutMs: 1000, responses: [{ topicId, partitions }] };
}

it('passes on no record whose connection has closed while the response was decoded', async () => {
  const clock = createManualClock();
  const [response, closed] = [Promise.withResolvers<object>(), Promise.withResolvers<void>()];
  const connection = { isClosed: false, closed: closed.promise, call: () => response.promise };
  const deliveries = openSession(clock, connection);
  await clock.advance(0);
  response.resolve(responseWith([oneRecord]));
  connection.isClosed = true;
  closed.resolve();
  await clock.advance(0);
  expect(deliveries).toEqual([]);
});

it.each([
  { records: 'with', others: [oneRecord], fetches: 2 },
  { records: 'without', others: [], fetches: 1 },
])('backs off after the error of a partition only if no other has records: $records', async ({ others, fetches }) => {
  const clock = createManualClock();
  const failed = { partitionIndex: 1, errorCode: errorCodes.OFFSET_NOT_AVAILABLE, acquiredRecords: [] };
  let calls = 0;
  const call = (): object => (++calls === 1 ? responseWith([...others, failed]) : new Promise(() => {}));
  openSession(clock, { isClosed: false, closed: new Promise(() => {}), call });
  await clock.advance(1);
  expect(calls).toBe(fetches);
});

const moved = { partitionIndex: 1, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER, acquiredRecords: [] };

it('leaves its demand to the next leader during the backoff', async () => {
  const clock = createManualClock();
  const returned: number[] = [];
  const connection = { isClosed: false, closed: new Promise(() => {}), call: () => responseWith([moved]) };
  openSession(clock, connection, (count) => void returned.push(count));
  await clock.advance(1);
  expect(returned).toEqual([10]);
});

it('waits only briefly at a broker that has just refused a partition', async () => {
  const clock = createManualClock();
  const waitsMs: number[] = [];
  const call = (_api: object, { maxWaitMs }: ShareFetchRequest): object =>
    waitsMs.push(maxWaitMs) < 4 ? responseWith([moved]) : new Promise(() => {});
  openSession(clock, { isClosed: false, closed: new Promise(() => {}), call });
  await clock.advance(1000);
  expect(waitsMs).toEqual([500, 10, 20, 40]);
});
