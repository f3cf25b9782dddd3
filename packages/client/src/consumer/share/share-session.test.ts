import {
  apis,
  createCompression,
  encodeRecordBatch,
  errorCodes,
  type ShareAcknowledgeRequest,
  type ShareAcknowledgeResponse,
  type ShareFetchRequest,
} from '@streambus/kafka';
import { type Clock, defer, delay } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import { acknowledgeTypes } from './acknowledgements.ts';
import type { Delivery } from './delivery.ts';
import { ShareSession } from './share-session.ts';

const topicId = '11111111-2222-3333-4444-555555555555';
const healthy = { throttleTimeMs: 0, errorCode: 0, errorMessage: null };

/** Starts a session on a fake connection. @returns the records that it passes on */
function openSession(clock: Clock, connection: object, maxAttempts?: number): readonly Delivery[] {
  const deliveries: Delivery[] = [];
  const session = new ShareSession({
    groupId: 'workers',
    memberId: 'worker',
    maxAttempts,
    clock,
    random: createSeededRandom(1),
    connection: connection as unknown as BrokerConnection,
    compression: createCompression(),
    taker: {
      maxReleaseDelayMs: 0,
      reserve: () => ({ count: 10, isScarce: false }),
      unreserve() {},
      needsEmptyFetch: () => false,
      onFetched() {},
      onDeliveries: (added) => deliveries.push(...added),
      onLimits() {},
      onLost() {},
      onUnacknowledged() {},
      onRemoved() {},
      onFailure() {},
    },
  });
  session.assign(new Set([0, 1].map((partition) => ({ topicId, topic: 'orders', partition }))));
  return deliveries;
}

it('renews each lock once while the broker does not answer', async () => {
  const clock = createManualClock();
  const records = encodeRecordBatch([{ value: 'first' }, { value: 'second' }], { timestamp: 1 });
  const acquiredRecords = [{ firstOffset: 0, lastOffset: 1, deliveryCount: 1 }];
  const fetched = { partitionIndex: 0, errorCode: 0, acknowledgeErrorCode: 0, records, acquiredRecords };
  let fetches = 0;
  const sent: unknown[] = [];
  const firstResponse = defer<ShareAcknowledgeResponse>();
  const connection = {
    address: '127.0.0.1:9092',
    isClosed: false,
    closed: new Promise(() => {}),
    call(api: object, request: { topics: readonly { partitions: readonly { acknowledgementBatches: unknown }[] }[] }) {
      if (api === apis.shareFetch && fetches++ === 0)
        return { ...healthy, acquisitionLockTimeoutMs: 1000, responses: [{ topicId, partitions: [fetched] }] };
      if (api === apis.shareAcknowledge) {
        sent.push(request.topics[0]?.partitions[0]?.acknowledgementBatches);
        if (sent.length === 1) return firstResponse.promise;
      }
      return new Promise(() => {});
    },
  };
  const deliveries = openSession(clock, connection);
  await clock.advance(10);
  void deliveries[0]?.accept();
  for (let passedMs = 0; passedMs < 900; passedMs += 50) await clock.advance(50);
  const accepted = {
    partitionIndex: 0,
    errorCode: 0,
    errorMessage: null,
    currentLeader: { leaderId: 1, leaderEpoch: 0 },
  };
  const responses = [{ topicId, partitions: [accepted] }];
  firstResponse.resolve({ ...healthy, acquisitionLockTimeoutMs: 1000, responses, nodeEndpoints: [] });
  await clock.advance(10);
  expect(sent).toMatchObject([
    [{ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1] }],
    [{ firstOffset: 1, lastOffset: 1, acknowledgeTypes: [4] }],
  ]);
});

it.each([
  [999, 1],
  [1000, 0],
])('starts no job whose lock may have expired before it arrived: after %i ms, %i', async (lateMs, started) => {
  const clock = createManualClock();
  const acquiredRecords = [{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }];
  const fetched = { partitionIndex: 0, errorCode: 0, records: encodeRecordBatch([{ value: '1' }]), acquiredRecords };
  const late = defer<object>();
  const responses = [late.promise];
  const call = (): Promise<object> => responses.pop() ?? new Promise(() => {});
  const deliveries = openSession(clock, { isClosed: false, closed: new Promise(() => {}), call }, 5);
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
  const done = defer<void>();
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
  const deliveries = openSession(clock, { isClosed: false, closed: new Promise(() => {}), call }, 5);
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
  const [response, closed] = [defer<object>(), defer<void>()];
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

/** Fetches one record with a lock of a second from a broker that cannot delay a release, and confirms everything. */
async function holdOneRecord() {
  const clock = createManualClock();
  const sent: number[] = [];
  const secondFetch = defer<object>();
  const responses = [responseWith([oneRecord]), secondFetch.promise];
  const call = (api: object, { topics }: ShareAcknowledgeRequest): object => {
    if (api === apis.shareFetch) return responses.shift() ?? new Promise(() => {});
    sent.push(...(topics[0]?.partitions[0]?.acknowledgementBatches ?? []).flatMap((batch) => batch.acknowledgeTypes));
    return responseWith([{ partitionIndex: 0, errorCode: 0, errorMessage: null }]);
  };
  const deliveries = openSession(clock, { isClosed: false, closed: new Promise(() => {}), call });
  await clock.advance(0);
  const redeliver = async (): Promise<void> => {
    const acquiredRecords = [{ firstOffset: 0, lastOffset: 0, deliveryCount: 2 }];
    secondFetch.resolve(responseWith([{ ...oneRecord, acquiredRecords }]));
    await clock.advance(0);
  };
  return { clock, sent, deliveries, delivery: deliveries[0], redeliver };
}

it('renews the lock of a record until its delayed release', async () => {
  const { clock, sent, delivery } = await holdOneRecord();
  const released = delivery?.retryLater({ delayMs: 1800 });
  for (let passedMs = 0; passedMs < 3000; passedMs += 50) await clock.advance(50);
  await released;
  const { renew, release } = acknowledgeTypes;
  expect(sent).toEqual([renew, renew, renew, release]);
});

it('processes a record that returns before its delayed release, and does not release that delivery', async () => {
  const { clock, sent, deliveries, delivery, redeliver } = await holdOneRecord();
  const released = delivery?.retryLater({ delayMs: 100 }).catch(({ code }) => code);
  await redeliver();
  await clock.advance(200);
  expect(deliveries.map(({ deliveryCount }) => deliveryCount)).toEqual([1, 2]);
  expect([await released, sent]).toEqual(['SHARE_LOCK_LOST', []]);
});

it('updates the delivery count of a record that returns while it is in progress', async () => {
  const { deliveries, redeliver } = await holdOneRecord();
  await redeliver();
  expect(deliveries.map(({ deliveryCount }) => deliveryCount)).toEqual([2]);
});
