import { batchMaxTimestamp } from '@streambus/kafka';
import type { Log, SegmentSummary } from '@streambus/log';
import { GapJoiner } from '../compaction/gap-joiner.ts';
import { readFrames } from '../records/read-frames.ts';
import type { PartitionSettings } from '../settings/partition-settings.ts';

const readBytes = 256 * 1024;
/** A smaller segment frees too little for the files that closing it creates. */
const minSegmentBytes = 64 * 1024;
/** A segment is copied only to free at least this share of it, so that it is not copied again and again. */
const minFreedShare = 1 / 8;

export interface ReclaimLimits {
  /** Retention keeps the records from here on. */
  readonly belowOffset: number;
  readonly nowMs: number;
  /** The most space that a copy of a segment may take. */
  readonly maxCopyBytes: number;
}

/** The batches of a segment that lie below a log start offset. */
interface DeletedPart {
  readonly startOffset: number;
  readonly sizeBytes: number;
}

/**
 * Frees the space that retention leaves because it removes only whole, closed segments: the expired and the deleted
 * batches at the start of the first segment.
 */
export class SpaceReclaimer {
  readonly #log: Log;
  /** Saves reading the segment in every round. */
  #known: (DeletedPart & { readonly segment: string }) | undefined;

  constructor(log: Log) {
    this.#log = log;
  }

  /** Call it after retention. @throws LogError */
  async reclaim(settings: PartitionSettings, limits: ReclaimLimits): Promise<void> {
    const log = this.#log;
    const [first] = log.segments;
    if (first !== undefined && first.sizeBytes >= minSegmentBytes) await this.#shrink(first, settings, limits);
    // The cleaner compacts only closed segments.
    const activeBytes = log.segments.at(-1)?.sizeBytes ?? 0;
    if (settings.compacted && activeBytes >= Math.max(minSegmentBytes, log.sizeBytes / 2)) await this.#roll();
  }

  async #shrink(first: SegmentSummary, settings: PartitionSettings, limits: ReclaimLimits): Promise<void> {
    const log = this.#log;
    const before = await this.#measureDeleted(first);
    const deleted = settings.deleted ? await this.#addExpired(first, before, settings, limits) : before;
    // Other work may have changed the log while it was read.
    if (log.startOffset !== before.startOffset || nameOf(log.segments[0]) !== nameOf(first)) return;
    await log.truncatePrefix(deleted.startOffset);
    this.#known = { ...deleted, segment: nameOf(first) };
    const isWorthwhile = deleted.sizeBytes >= first.sizeBytes * minFreedShare;
    if (!isWorthwhile || first.sizeBytes - deleted.sizeBytes > limits.maxCopyBytes) return;
    if (log.segmentCount === 1) await this.#roll();
    // A segment without any remaining record has been removed by now.
    const [closed] = log.segments;
    if (closed?.baseOffset === first.baseOffset) await this.#copyRest(closed);
  }

  async #measureDeleted(segment: SegmentSummary): Promise<DeletedPart> {
    const { startOffset } = this.#log;
    if (startOffset <= segment.baseOffset) return { startOffset, sizeBytes: 0 };
    if (this.#known?.segment === nameOf(segment) && this.#known.startOffset === startOffset) return this.#known;
    const { endOffset } = segment;
    let { sizeBytes } = segment;
    for await (const frames of readFrames(this.#log, { fromOffset: startOffset, endOffset, readBytes })) {
      for (const { bytes } of frames) sizeBytes -= bytes.length;
    }
    return { startOffset, sizeBytes };
  }

  /** Applies the rules of retention to single batches. */
  async #addExpired(
    { endOffset }: SegmentSummary,
    deleted: DeletedPart,
    { retentionMs = Number.POSITIVE_INFINITY, retentionBytes = Number.POSITIVE_INFINITY }: PartitionSettings,
    { belowOffset, nowMs }: ReclaimLimits,
  ): Promise<DeletedPart> {
    const excessBytes = this.#log.sizeBytes - retentionBytes;
    let { startOffset, sizeBytes } = deleted;
    if (excessBytes <= sizeBytes && retentionMs === Number.POSITIVE_INFINITY) return deleted;
    for await (const frames of readFrames(this.#log, { fromOffset: startOffset, endOffset, readBytes })) {
      for (const { bytes, nextOffset } of frames) {
        const timestampMs = batchMaxTimestamp(bytes, 0);
        const isExpired = timestampMs >= 0 && nowMs - timestampMs > retentionMs;
        const isExcess = sizeBytes + bytes.length <= excessBytes;
        if (nextOffset > belowOffset || !(isExpired || isExcess)) return { startOffset, sizeBytes };
        startOffset = nextOffset;
        sizeBytes += bytes.length;
      }
    }
    return { startOffset, sizeBytes };
  }

  /** Replaces a segment with a copy that lacks the batches below the log start. */
  async #copyRest({ baseOffset: fromOffset, endOffset }: SegmentSummary): Promise<void> {
    const rewrite = await this.#log.rewrite({ fromOffset, endOffset });
    if (rewrite === undefined) return;
    try {
      // An empty batch stands for the deleted offsets, as after compaction.
      const joiner = new GapJoiner(fromOffset);
      for await (const frames of readFrames(this.#log, { fromOffset, endOffset, readBytes })) {
        await rewrite.write(joiner.join(frames.map(({ bytes }) => bytes)));
      }
      await rewrite.write(joiner.end());
      if (rewrite.nextOffset === endOffset) await rewrite.commit();
    } finally {
      await rewrite.abort();
    }
  }

  async #roll(): Promise<void> {
    await this.#log.retain({ roll: true });
  }
}

/** Changes when a segment is replaced, but not when it grows. */
function nameOf(segment: SegmentSummary | undefined): string {
  return `${segment?.baseOffset} ${segment?.revision} ${segment?.createdMs}`;
}
