import { describe, expect, it } from 'vitest';
import type { StoredSegment } from '../format/needed-segments.ts';
import { pieceIndexAt, piecesOf } from './pieces.ts';

function segment(fromOffset: number, toOffset: number, epoch = 0, savedMs = fromOffset): StoredSegment {
  const key = `${fromOffset}-${toOffset}-${epoch}`;
  return { key, name: { topicId: 't', partition: 0, fromOffset, toOffset, epoch, savedMs }, sizeBytes: 1 };
}

function shown(segments: readonly StoredSegment[]) {
  return piecesOf(segments).map((piece) => `${piece.fromOffset}-${piece.toOffset} of ${piece.segment.key}`);
}

describe('the objects of a partition', () => {
  it('follow each other', () => {
    expect(shown([segment(10, 20), segment(0, 10), segment(20, 25)])).toEqual([
      '0-10 of 0-10-0',
      '10-20 of 10-20-0',
      '20-25 of 20-25-0',
    ]);
  });

  it('are those of the latest leader where several have the same offsets', () => {
    const ofOthers = [segment(0, 30, 1), segment(30, 40, 1)];
    expect(shown([...ofOthers, segment(20, 35, 3, 5), segment(5, 10, 2)])).toEqual([
      '0-5 of 0-30-1',
      '5-10 of 5-10-2',
      '10-20 of 0-30-1',
      '20-35 of 20-35-3',
      '35-40 of 30-40-1',
    ]);
  });

  it('are found by an offset', () => {
    const pieces = piecesOf([segment(0, 10), segment(10, 20), segment(30, 40)]);
    expect([0, 9, 10, 25, 39, 40].map((offset) => pieceIndexAt(pieces, offset))).toEqual([0, 0, 1, 2, 2, 3]);
  });
});
