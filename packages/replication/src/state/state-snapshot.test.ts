import { describe, expect, it } from 'vitest';
import { encodeAbortedBlock, readAbortedBlock, transactionsIn } from './aborted-block.ts';
import {
  closingSnapshotOf,
  decodeAbortedBlocks,
  decodeSnapshotFile,
  encodeSnapshotFile,
  type StateSnapshot,
} from './state-snapshot.ts';

const batchAt = (offset: number) => ({
  firstSequence: offset,
  lastSequence: offset,
  firstOffset: offset,
  lastOffset: offset,
  timestampMs: -1,
});
const producer = {
  producerId: 0,
  epoch: 0,
  batches: [5, 6, 7, 8, 9].map(batchAt),
  lastTimestampMs: -1,
  coordinatorEpoch: 0,
  openSinceOffset: 9,
};
const other = { producerId: 1, epoch: 1, batches: [] };
const snapshot: Required<StateSnapshot> = {
  endOffset: 10,
  highWatermark: 3,
  compactedOffset: 1,
  tombstonesFromOffset: 2,
  lastAbortedOffset: 4,
  epochs: [
    { epoch: 0, startOffset: 0 },
    { epoch: 2, startOffset: 4 },
  ],
  producers: [producer, other],
  endedTransactions: [
    { firstOffset: 0, markerOffset: 3 },
    { firstOffset: 1, markerOffset: 4 },
  ],
};

const decodeUnchecked = (value: unknown) => decodeSnapshotFile(Buffer.from(JSON.stringify(value)));

/** Copies of a value, in each of which one part is invalid. */
function* spoiled(value: unknown, name = ''): Generator<unknown> {
  yield* [null, 0.5, '1'];
  if (!name.endsWith('Ms')) yield -1;
  if (typeof value !== 'object' || value === null) return;
  for (const [key, part] of Object.entries(value)) {
    for (const wrong of spoiled(part, key))
      yield Array.isArray(value) ? value.with(Number(key), wrong) : { ...value, [key]: wrong };
  }
}

describe('a snapshot file', () => {
  it('is read with and without a checksum, and without its optional fields', () => {
    expect(decodeSnapshotFile(encodeSnapshotFile(snapshot))).toMatchObject(snapshot);
    for (const valid of [snapshot, { endOffset: 0, epochs: [], producers: [other] }])
      expect(decodeUnchecked(valid)).toEqual(valid);
  });

  it('is refused whichever byte has a flipped bit', () => {
    const file = encodeSnapshotFile({ ...snapshot, producers: [other] });
    expect([...file.entries()].filter(([at, byte]) => decodeSnapshotFile(file.with(at, byte ^ 1)))).toEqual([]);
  });

  it('without a checksum is refused whichever field is invalid', () => {
    expect([...spoiled(snapshot), { endOffset: -1, epochs: [], producers: [] }].filter(decodeUnchecked)).toEqual([]);
  });

  it.each([
    { producers: [other, { ...producer, openSinceOffset: 10 }] },
    { producers: [{ ...producer, batches: [9, 10].map(batchAt) }] },
    { producers: [{ ...producer, batches: [batchAt(4), ...producer.batches] }] },
    { epochs: [...snapshot.epochs, { epoch: 2, startOffset: 5 }] },
    { epochs: [...snapshot.epochs, { epoch: 3, startOffset: 4 }] },
  ])('is refused if no log can have had its state (%#)', (changes) => {
    expect(decodeUnchecked({ ...snapshot, ...changes })).toBeUndefined();
  });
});

it('a closing snapshot counts only if it is complete and describes the end of the log', () => {
  const closing = { ...snapshot, fileEndOffset: -1, bytesSinceFile: 0 };
  const read = (changes: object) =>
    closingSnapshotOf({ note: JSON.stringify({ ...closing, ...changes }), endOffset: 11 });
  expect(read({ endOffset: 11 })).toEqual({ ...closing, endOffset: 11 });
  for (const wrong of [
    { endOffset: 10 },
    { endOffset: 12 },
    { fileEndOffset: null },
    { bytesSinceFile: -1 },
    { epochs: null },
  ]) {
    expect(read({ endOffset: 11, ...wrong })).toBeUndefined();
  }
});

it('a block of aborted transactions is read only if it is complete and unchanged', () => {
  const transactions = [
    { producerId: 128, firstOffset: 9, lastOffset: 10 },
    { producerId: 2 ** 50, firstOffset: 3, lastOffset: 2 ** 40 },
  ];
  const block = encodeAbortedBlock(transactions);
  const read = (bytes: Uint8Array) => readAbortedBlock(Uint8Array.of(0, 0, 0, ...bytes).subarray(1), 2);
  expect([read(block.bytes), [...transactionsIn(block)]]).toEqual([block, transactions]);
  expect(Buffer.from(block.bytes.subarray(4, 16)).toString('hex')).toBe('534241540000003800000002');
  expect(
    [...block.bytes.entries()].filter(
      ([at, byte]) => read(block.bytes.with(at, byte ^ 32)) ?? read(block.bytes.subarray(0, at)),
    ),
  ).toEqual([]);
  expect(decodeAbortedBlocks([Buffer.from(block.bytes).toString('base64'), 'AAAA'])).toBeUndefined();
});
