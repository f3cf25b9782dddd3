import { encodeRecordBatch, type RecordInput } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { deliveryRecord, waitingRecord } from '../records/stored-records.ts';
import { type LogVisitor, LogWalk } from './logged-records.ts';
import { findLostDeliveries } from './lost-deliveries.ts';
import { scanQueue } from './scan.ts';

const target = { topicId: '00000000-0000-4000-8000-000000000001', partition: 2 };

function delivery(firstSequence: number, ...offsets: readonly number[]): RecordInput {
  return deliveryRecord(target, { producerId: 7, producerEpoch: 0, firstSequence, offsets });
}

function waiting(offset: number, isThere = true): RecordInput {
  return waitingRecord(target, { offset, index: 0, dueMs: 5, batch: new Uint8Array(1) }, isThere);
}

it('records wait again whose delivery has not reached a partition', async () => {
  const records = [0, 1, 2, 3, 4].map((offset) => waiting(offset));
  // The partition has the sequence numbers below 2. One record was refused, and delivered again.
  records.push(delivery(9, 0), delivery(0, 0, 1), waiting(0, false), waiting(1, false));
  records.push(delivery(2, 2, 3), waiting(2, false), waiting(3, false), delivery(4, 4), waiting(4, false));
  const read = records.map(({ key, value }) => ({ key: key as Uint8Array, value: value as Uint8Array | null }));
  async function* log() {
    yield* read.map((record, offset) => ({ ...record, offset, timestampMs: 0 }));
  }
  for (const { key, value } of await findLostDeliveries(
    log,
    ({ firstSequence }) => firstSequence < 2,
    0,
    () => {},
  ))
    read.push({ key: key as Uint8Array, value: value as Uint8Array });
  const restored = {
    endOffset: read.length,
    async visit(_endOffset: number, visitor: LogVisitor) {
      const walk = new LogWalk(visitor);
      for (const [baseOffset, record] of read.entries()) walk.show(encodeRecordBatch([record], { baseOffset }));
    },
  };
  const signal = new AbortController().signal;
  const { due, open } = await scanQueue(restored, { signal, fromMs: 0, toMs: 9 });
  expect(due.take(9, 9).map(({ offset }) => offset)).toEqual([2, 3, 4]);
  expect(open.flatMap((one) => one.delivery.offsets)).toEqual([]);
});

/** Examines a queue from time 100 on. Deliveries with a sequence below `savedSequence` have arrived. */
async function examine(records: readonly [offset: number, timestampMs: number, RecordInput][], savedSequence = 0) {
  async function* read() {
    for (const [offset, timestampMs, { key, value }] of records)
      yield { key: key as Uint8Array, value: value as Uint8Array | null, offset, timestampMs };
  }
  const compacted: (readonly number[])[] = [];
  const appended = await findLostDeliveries(
    read,
    ({ firstSequence }) => firstSequence < savedSequence,
    100,
    (_target, ...doubt) => compacted.push(doubt),
  );
  return { appended, compacted };
}

const ended = deliveryRecord(target, null);
const returns = (...returned: number[]): RecordInput =>
  deliveryRecord(target, { producerId: -1, producerEpoch: -1, firstSequence: -1, offsets: [], returned });

it.each([
  { endedMs: 99, appended: [] },
  { endedMs: 100, appended: [returns(0)] },
])('checks an old delivery only if it has ended recently: $endedMs', async ({ endedMs, appended }) => {
  const found = await examine([
    [0, 0, waiting(0, true)],
    [1, 1, delivery(0, 5)],
    [2, 2, delivery(1, 0)],
    [3, endedMs, ended],
  ]);
  expect(found).toEqual({ appended, compacted: [] });
});

it.each([
  { savedSequence: 0, appended: [returns(5, 6)], compacted: [[101, 4]] },
  { savedSequence: 1, appended: [returns(6)], compacted: [] },
  { savedSequence: 2, appended: [], compacted: [] },
])('reports a gap unless a later delivery has arrived: $savedSequence', async ({ savedSequence, ...expected }) => {
  const found = await examine(
    [
      [5, 100, waiting(5, true)],
      [6, 100, waiting(6, true)],
      [7, 101, delivery(0, 5)],
      [8, 102, delivery(1, 6)],
      [9, 103, ended],
    ],
    savedSequence,
  );
  expect(found).toEqual(expected);
});

it('tells which deliveries began before the examined time', async () => {
  const records = [delivery(0, 0), delivery(1, 1), ended];
  async function* read() {
    for (const [offset, { key, value }] of records.entries())
      yield { key: key as Uint8Array, value: value as Uint8Array | null, offset, timestampMs: 99 + offset };
  }
  const appended = await findLostDeliveries(
    read,
    async ({ firstSequence }, isOld) => isOld && firstSequence === 0,
    100,
    () => {},
  );
  expect(appended).toEqual([returns(1)]);
});

it('reports a gap between the last delivery that has arrived and its tombstone', async () => {
  const found = await examine(
    [
      [0, 100, delivery(0, 0)],
      [4, 101, ended],
    ],
    1,
  );
  expect(found).toEqual({ appended: [], compacted: [[101, 3]] });
});

it('reports a lost delivery whose records are gone, however old their offsets are', async () => {
  const found = await examine([
    [1, 0, ended],
    [2, 100, delivery(0, 0)],
    [3, 101, ended],
  ]);
  expect(found.compacted).toEqual([[101, Infinity]]);
});
