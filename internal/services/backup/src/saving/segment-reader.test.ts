import { encodeEmptyBatch } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { segmentBytes } from '../format/needed-segments.ts';
import type { SavedLog } from './led-partition.ts';
import { readSegment, releaseSegment } from './segment-reader.ts';

const batchAt = (offset: number) =>
  encodeEmptyBatch({ firstOffset: offset, lastOffset: offset, partitionLeaderEpoch: 0 });

/** Its size makes every segment seem full. */
const log = {
  logStartOffset: 0,
  logEndOffset: 10,
  sizeBytes: 10 * segmentBytes,
  compactedOffset: 0,
  settings: { compacted: false },
  read: ({ fromOffset }: { fromOffset: number }) => ({ chunks: [batchAt(fromOffset)], nextOffset: fromOffset + 1 }),
} as unknown as SavedLog;

it('a segment reuses the memory of a released one, and never that of one in use', async () => {
  const options = { signal: new AbortController().signal, coversGaps: false };
  const read = async (offset: number) => (await readSegment(log, offset, offset + 1, options)).bytes;
  const [first, second] = [await read(0), await read(1)];
  releaseSegment(first);
  const [third, fourth] = [await read(2), await read(3)];
  expect(third.buffer === first.buffer).toBe(true);
  expect([second, third, fourth].map((bytes) => [...bytes])).toEqual([1, 2, 3].map((offset) => [...batchAt(offset)]));
});
