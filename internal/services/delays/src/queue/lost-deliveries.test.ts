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

it('records wait again whose delivery has not reached a partition', async () => {
  const waiting = (offset: number, isThere = true): RecordInput =>
    waitingRecord(target, { offset, index: 0, dueMs: 5, batch: new Uint8Array(1) }, isThere);
  const records = [0, 1, 2, 3, 4].map((offset) => waiting(offset));
  // The partition has the sequence numbers below 2. One record was refused, and delivered again.
  records.push(delivery(9, 0), delivery(0, 0, 1), waiting(0, false), waiting(1, false));
  records.push(delivery(2, 2, 3), waiting(2, false), waiting(3, false), delivery(4, 4), waiting(4, false));
  const read = records.map(({ key, value }) => ({ key: key as Uint8Array, value: value as Uint8Array | null }));
  async function* log() {
    yield* read.map((record) => ({ ...record, timestampMs: 0 }));
  }
  for (const { key, value } of await findLostDeliveries(
    log(),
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

it.each([
  { endedMs: 99, returned: [], changes: [] },
  { endedMs: 100, returned: [0], changes: [100] },
])('checks an old delivery only if it has ended recently: %o', async ({ endedMs, returned, changes }) => {
  const stored = ({ key, value }: RecordInput, timestampMs: number) => {
    return { key: key as Uint8Array, value: value as Uint8Array | null, timestampMs };
  };
  async function* log() {
    yield* [stored(delivery(0, 5), 1), stored(delivery(1, 0), 2), stored(deliveryRecord(target, null), endedMs)];
  }
  const seen: number[] = [];
  const records = await findLostDeliveries(
    log(),
    () => false,
    100,
    (_target, timeMs) => seen.push(timeMs),
  );
  const none = { producerId: -1, producerEpoch: -1, firstSequence: -1, offsets: [] };
  expect(records).toEqual(returned.map((offset) => deliveryRecord(target, { ...none, returned: [offset] })));
  expect(seen).toEqual(changes);
});
