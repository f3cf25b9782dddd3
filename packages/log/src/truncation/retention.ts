import { defineOptions, is, type OptionsReader, reworded, type WithDefaults } from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalidOption } from '../context/option-schemas.ts';
import type { SegmentSummary } from '../segment/segment.ts';

export interface RetainOptions {
  /** Current wall-clock time. Default: that of the log's clock. */
  readonly nowMs?: number;
  /**
   * Removes segments whose latest timestamp is older than this, in milliseconds. If the frames have no timestamps,
   * the time of the last append counts. Default: no limit.
   */
  readonly retentionMs?: number;
  /** Removes the oldest segments while the remaining ones have at least this size. Default: no limit. */
  readonly retentionBytes?: number;
  /**
   * Keeps segments that end after this offset, for example the high watermark. Default {@link Log.durableEndOffset}.
   */
  readonly belowOffset?: number;
  /**
   * First closes the last segment, whatever its size and age, so that it can be removed or rewritten. It has no effect
   * while frames are queued. Default false.
   */
  readonly roll?: boolean;
}

export type TimedRetainOptions = RetainOptions & { readonly nowMs: number };

/** Refuses -1 and `null`, which mean "no limit" elsewhere and would remove everything here. */
export const checkRetainOptions: OptionsReader<
  RetainOptions,
  WithDefaults<RetainOptions, keyof RetainOptions>
> = defineOptions(
  'retain',
  () => {
    const limit = z.optional(z.custom<number>(...reworded(is.number(), 'a number from 0, or undefined for no limit')));
    return z.object({
      nowMs: z.optional(z.number().check(z.gte(0))),
      retentionMs: limit,
      retentionBytes: limit,
      belowOffset: limit,
      roll: z.optional(z.boolean()),
    });
  },
  invalidOption,
);

/** Whether all frames of a segment are older than the retention time. */
export function isExpired(segment: SegmentSummary, { nowMs, retentionMs }: TimedRetainOptions): boolean {
  if (retentionMs === undefined) return false;
  const latestMs = segment.maxTimestampMs >= 0 ? segment.maxTimestampMs : segment.lastAppendMs;
  return nowMs - latestMs > retentionMs;
}

/**
 * The number of old segments to remove.
 *
 * @param segments - the segments that may be removed, oldest first
 * @param sizeBytes - size of the whole log
 */
export function countRemovable(
  segments: readonly SegmentSummary[],
  sizeBytes: number,
  startOffset: number,
  options: TimedRetainOptions,
): number {
  const { retentionBytes = Number.POSITIVE_INFINITY } = options;
  let remainingBytes = sizeBytes;
  let count = 0;
  for (const segment of segments) {
    const tooMuch = remainingBytes - segment.sizeBytes >= retentionBytes;
    if (!tooMuch && !isExpired(segment, options) && segment.endOffset > startOffset) break;
    remainingBytes -= segment.sizeBytes;
    count++;
  }
  return count;
}
