import { expect, it } from 'vitest';
import { encodeRecordBatch, type RecordInput } from './encode-batch.ts';
import { decodeRecords } from './records.ts';

function recordOf(...pairs: [key: string, value: string | null][]): RecordInput {
  return { value: 'job', headers: pairs.map(([key, value]) => ({ key, value })) };
}

const usual = recordOf(['a', 'é'], ['b', '1']);
const others = [
  recordOf(['a', 'é'], ['b', '2']),
  recordOf(['c', 'é'], ['b', '1']),
  recordOf(['a', 'é'], ['b', null]),
  recordOf(['a', 'é'], ['b', '1'], ['b', '1']),
  recordOf(['a', 'é']),
  recordOf(),
  { value: 'job' },
];
const records = others.flatMap((other) => [usual, usual, other]);

it('shares only equal headers, and only on request', () => {
  const batch = encodeRecordBatch(records);
  const separate = [...decodeRecords(batch)];
  const shared = [...decodeRecords(batch, 0, { sharesHeaders: true })];
  expect(shared).toEqual(separate);
  expect(shared[1]?.headers).toBe(shared[0]?.headers);
  expect(separate[1]?.headers).not.toBe(separate[0]?.headers);
});

it('refuses repeated header bytes with a wrong count', () => {
  const batch = Buffer.from(encodeRecordBatch([usual, usual]));
  // The count follows the value, as a zigzag varint.
  batch[batch.lastIndexOf('job') + 'job'.length] = 2;
  expect(() => [...decodeRecords(batch, 0, { sharesHeaders: true })]).toThrow(
    expect.objectContaining({ code: 'KAFKA_CORRUPT_BATCH' }),
  );
});
