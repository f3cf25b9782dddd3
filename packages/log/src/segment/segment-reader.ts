import { LogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import type { FrameHeader } from '../frames/frame-format.ts';
import type { SegmentReadRequest } from './frame-region.ts';
import type { LogRead, TimestampedFrame } from './log-read.ts';
import { readFrames } from './read-frames.ts';
import { repairFrameAt } from './repair-frame.ts';
import type { Segment } from './segment.ts';
import { damagedAt } from './segment-index.ts';
import { WrongIndexError, walkTo } from './walk-segment.ts';

/**
 * Reads whole frames of one segment.
 *
 * @throws LogError `LOG_DAMAGED`; DiskError
 */
export function readSegment(context: LogContext, segment: Segment, request: SegmentReadRequest): Promise<LogRead> {
  return withIndex(context, segment, () => readFrames(context, segment, request));
}

/** Returns the first frame that ends after `fromOffset` and has a timestamp at or after `timestampMs`. */
export function findTimestamp(
  context: LogContext,
  segment: Segment,
  timestampMs: number,
  fromOffset: number,
): Promise<TimestampedFrame | undefined> {
  return withIndex(context, segment, async () => {
    const byTime = await segment.index.lookupTimestamp(segment, timestampMs);
    const byOffset = await segment.index.lookupOffset(segment, fromOffset);
    const lookup = byTime.position > byOffset.position ? byTime : byOffset;
    const fits = (header: FrameHeader): boolean =>
      header.maxTimestampMs >= timestampMs && header.nextOffset > fromOffset;
    const found = await walkTo(context, segment, lookup, fits);
    if (found === undefined) return undefined;
    const { firstOffset, nextOffset, maxTimestampMs } = found.header;
    return { firstOffset, nextOffset, maxTimestampMs };
  });
}

/** The latest timestamp of the frames that end after `fromOffset`, -1 without one. */
export function latestTimestampFrom(context: LogContext, segment: Segment, fromOffset: number): Promise<number> {
  return withIndex(context, segment, async () => {
    const lookup = await segment.index.lookupOffset(segment, fromOffset);
    let latestMs = -1;
    await walkTo(context, segment, lookup, (header) => {
      if (header.nextOffset > fromOffset) latestMs = Math.max(latestMs, header.maxTimestampMs);
      return false;
    });
    return latestMs;
  });
}

/** The position where a segment has to be truncated so that no frame ends after an offset. */
export interface SegmentCut {
  /** The start of the first frame to remove. */
  readonly position: number;
  /** The end offset of the remaining frames. */
  readonly endOffset: number;
  /** The latest timestamp of the remaining frames. */
  readonly maxTimestampMs: number;
}

/** Finds the position where a segment has to be truncated. */
export function findCut(context: LogContext, segment: Segment, offset: number): Promise<SegmentCut> {
  return withIndex(context, segment, async () => {
    const lookup = await segment.index.lookupOffset(segment, offset);
    let endOffset = lookup.firstOffset;
    let maxTimestampMs = lookup.timestampBefore;
    const found = await walkTo(context, segment, lookup, (header) => {
      if (header.nextOffset > offset) return true;
      endOffset = header.nextOffset;
      maxTimestampMs = Math.max(maxTimestampMs, header.maxTimestampMs);
      return false;
    });
    return { position: found?.position ?? segment.sizeBytes, endOffset, maxTimestampMs };
  });
}

/** Repairs an invalid frame if possible and repeats the read. */
async function withIndex<T>(context: LogContext, segment: Segment, look: () => Promise<T>): Promise<T> {
  for (let repaired = -1; ;) {
    try {
      return await withRightIndex(segment, look);
    } catch (thrown) {
      const position = thrown instanceof LogError && thrown.code === 'LOG_DAMAGED' ? thrown.position : undefined;
      const isNew = position !== undefined && position > repaired && !segment.removed;
      if (!isNew || !(await repairFrameAt(context, segment, position))) throw thrown;
      repaired = position;
    }
  }
}

/**
 * If a cached position or an index entry was wrong, clears the cached positions and then rebuilds the index once. If
 * the read still fails, the segment itself is damaged.
 */
async function withRightIndex<T>(segment: Segment, look: () => Promise<T>): Promise<T> {
  segment.enter();
  try {
    for (let isNew = true; isNew; isNew = segment.index.places.clear()) {
      try {
        return await look();
      } catch (error) {
        if (!(error instanceof WrongIndexError)) throw error;
      }
    }
    await segment.index.rebuild(segment);
    try {
      return await look();
    } catch (error) {
      throw error instanceof WrongIndexError ? damagedAt(segment.path, error.position) : error;
    }
  } finally {
    segment.leave();
  }
}
