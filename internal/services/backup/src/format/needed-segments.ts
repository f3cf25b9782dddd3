import type { SegmentName } from './keys.ts';

/** The size of a full segment. Partitions with that many new records get a segment immediately. */
export const segmentBytes: number = 32 * 1024 * 1024;

/** A segment in the store. */
export interface StoredSegment {
  readonly key: string;
  readonly name: SegmentName;
  readonly sizeBytes: number;
}

interface Range {
  readonly from: number;
  readonly to: number;
}

/**
 * Filters out the segments of a partition whose records are below its start offset or also in newer segments, since a
 * compacted log is periodically saved again.
 *
 * @returns the needed segments, ordered by first offset
 */
export function neededSegments(segments: readonly StoredSegment[], startOffset: number): readonly StoredSegment[] {
  let covered: readonly Range[] = [];
  const needed: StoredSegment[] = [];
  for (const segment of segments.toSorted(latestFirst)) {
    const range = { from: Math.max(segment.name.fromOffset, startOffset), to: segment.name.toOffset };
    if (range.to <= startOffset || covered.some(({ from, to }) => from <= range.from && to >= range.to)) continue;
    needed.push(segment);
    covered = withRange(covered, range);
  }
  return needed.sort((one, other) => one.name.fromOffset - other.name.fromOffset);
}

/**
 * The epoch decides first: a deposed leader may save later than its successor, with records that the successor lacks.
 */
function latestFirst({ name: one }: StoredSegment, { name: other }: StoredSegment): number {
  return other.epoch - one.epoch || other.savedMs - one.savedMs;
}

/** Adjacent ranges are merged, so the array stays short. */
function withRange(ranges: readonly Range[], added: Range): readonly Range[] {
  const touches = ({ from, to }: Range): boolean => from <= added.to && to >= added.from;
  const joined = ranges
    .filter(touches)
    .reduce((one, other) => ({ from: Math.min(one.from, other.from), to: Math.max(one.to, other.to) }), added);
  return [...ranges.filter((range) => !touches(range)), joined];
}
