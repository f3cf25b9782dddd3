import { encodeRecordBatch, type RecordInput } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { deliveryRecord, scheduleRecord, waitingRecord } from '../records/stored-records.ts';
import { DueTimes } from './due-times.ts';
import { type LogVisitor, LogWalk } from './logged-records.ts';
import { type ScannedLog, scanQueue } from './scan.ts';

const target = { topicId: '00000000-0000-4000-8000-000000000001', partition: 2 };
const other = { ...target, partition: 3 };
const limits = { signal: new AbortController().signal, fromMs: 0, toMs: 1000 };

function waiting(offset: number, isThere = true, source = target, dueMs = 5): RecordInput {
  return waitingRecord(source, { offset, index: 0, dueMs, batch: new Uint8Array() }, isThere);
}

function delivery(...offsets: readonly number[]): RecordInput {
  return deliveryRecord(target, { producerId: 1, producerEpoch: 0, firstSequence: 0, offsets });
}

/** A log without some of its records. */
function logOf(records: readonly RecordInput[], removed: readonly number[] = []): ScannedLog {
  return {
    endOffset: records.length,
    async visit(_endOffset: number, visitor: LogVisitor) {
      const walk = new LogWalk(visitor);
      for (const [baseOffset, record] of records.entries())
        if (!removed.includes(baseOffset)) walk.show(encodeRecordBatch([record], { baseOffset }));
    },
  };
}

/** The offsets of the records that are due. */
async function dueIn(log: ScannedLog): Promise<readonly number[]> {
  const { due } = await scanQueue(log, limits);
  return due.take(limits.toMs, 100).map(({ offset }) => offset);
}

it('finds no delivered record again when compaction has removed its delivery first', async () => {
  const records = [waiting(0), waiting(1), delivery(0), waiting(0, false), delivery(1)];
  for (const removed of [[], [2], [0, 2]]) {
    expect(await dueIn(logOf(records, removed))).toEqual([]);
    const { open } = await scanQueue(logOf(records, removed), limits);
    expect(open).toMatchObject([{ delivery: { offsets: [1] } }]);
  }
});

it('finds records that a partition has refused, and new ones in the place of lost ones', async () => {
  const refused = [waiting(0), waiting(1), delivery(0, 1), delivery(0)];
  expect(await dueIn(logOf(refused))).toEqual([1]);
  const replaced = [waiting(0), waiting(0, false), waiting(0)];
  expect(await dueIn(logOf(replaced))).toEqual([2]);
});

it('tells the records of different partitions and times apart', async () => {
  const place = 2 ** 40 + 7;
  const records = [
    ...[
      waiting(place),
      waiting(place, true, other),
      scheduleRecord('report', null),
      waiting(place + 1, true, other, 2000),
    ],
    ...[waiting(place + 2, true, other, 3000), waiting(place, false), waiting(place + 2, false, other)],
  ];
  expect(await dueIn(logOf(records))).toEqual([1]);
  expect(await scanQueue(logOf(records), limits)).toMatchObject({ laterMs: 2000, laterCount: 1 });
});

it('keeps the order of the times when many are added at once, and forgets none', () => {
  const times = new DueTimes();
  const more = new DueTimes();
  const wanted = Array.from({ length: 3000 }, (_, offset) => ({ dueMs: (offset * 7919) % 1000, offset }));
  for (const { dueMs, offset } of wanted) (offset % 3 === 0 ? times : more).add(dueMs, offset);
  times.addAll(more);
  const sorted = wanted.toSorted((one, next) => one.dueMs - next.dueMs || one.offset - next.offset);
  expect(times.next(10)).toEqual(sorted.slice(0, 10));
  expect([...times.take(500, 2000), ...times.take(1000, 2000)]).toEqual(sorted);
  expect(times.size).toBe(0);
});
