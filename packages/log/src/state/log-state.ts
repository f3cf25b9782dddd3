import { assert } from '@streambus/runtime';
import type { LogError } from '../context/errors.ts';
import type { JournalMark } from '../journal/journaled-log.ts';
import type { SegmentSummary } from '../segment/segment.ts';
import type { SegmentList } from '../segment/segment-list.ts';
import { Followers } from './followers.ts';
import type { LogTail } from './log-tail.ts';
import { OffsetWaiters } from './offset-waiters.ts';

/** The initial state, from recovery. */
export interface LogStateSeed {
  readonly segments: SegmentList;
  readonly tail: LogTail;
  readonly startOffset: number;
  readonly endOffset: number;
}

/**
 * The current state of a log. Only the parts of the log change it.
 *
 * Invariants:
 * 1. startOffset <= durableEndOffset <= writtenEndOffset <= endOffset.
 * 2. The tail holds every frame from writtenEndOffset to endOffset.
 * 3. Segments hold exactly the frames below writtenEndOffset. Those that their files lack are durable in a journal.
 * 4. Frames between `durable` and durableEndOffset are durable in a journal.
 * 5. While `durable` is undefined, no frame in a segment is durable, and no segment starts below startOffset.
 */
export class LogState {
  readonly segments: SegmentList;
  readonly tail: LogTail;
  startOffset: number;
  endOffset: number;
  writtenEndOffset: number;
  durableEndOffset: number;
  /** The end of a running write whose frames are already offered for replication; otherwise 0. */
  offeredEndOffset = 0;
  /** The last synced segment, as it was at the time of the sync. */
  durable: SegmentSummary | undefined;
  /** Marks the journal entries that are obsolete: those from before the last sync started, or before a truncation. */
  journaled: JournalMark | undefined;
  /** Bytes written and synced since the log was opened. */
  writtenBytes = 0;
  durableBytes = 0;
  /** {@link writtenBytes} after the last write that was not synchronous. */
  unorderedBytes = 0;
  /** The error after which the log accepts no frames. */
  failure: LogError | undefined;
  closing = false;
  /** How often the end of the log was truncated. Frames with the same offsets may differ afterwards. */
  cuts = 0;
  /** How often frames were removed or replaced. Frames that were read before may have been different ones. */
  revision = 0;
  /** Number of running operations that block appends. */
  suspensions = 0;
  readonly writtenWaiters: OffsetWaiters = new OffsetWaiters();
  readonly durableWaiters: OffsetWaiters = new OffsetWaiters();
  readonly followers: Followers = new Followers();

  constructor(seed: LogStateSeed) {
    this.segments = seed.segments;
    this.tail = seed.tail;
    this.startOffset = seed.startOffset;
    this.endOffset = seed.endOffset;
    this.writtenEndOffset = seed.endOffset;
    this.durableEndOffset = seed.endOffset;
    this.durable = seed.segments.last?.summary();
  }

  /** Whether everything written is durable, in the segments or in a journal. */
  get isDurable(): boolean {
    return this.durableEndOffset === this.writtenEndOffset;
  }

  /** Whether a caller waits for the last accepted frame, and so hears of it if frames are dropped. */
  get isEndAwaited(): boolean {
    return Math.max(this.writtenWaiters.lastOffset, this.durableWaiters.lastOffset) >= this.endOffset;
  }

  /** Drops the queued frames. The log ends with the last write, or with the one that is running. */
  dropWaiting(error: LogError): void {
    this.endOffset = this.tail.dropWaiting() ?? this.writtenEndOffset;
    this.writtenWaiters.rejectAbove(this.endOffset, error);
    this.durableWaiters.rejectAbove(this.endOffset, error);
  }

  /** The log was truncated durably and ends at `endOffset`. */
  cutTo(endOffset: number, error: LogError): void {
    this.cuts++;
    this.revision++;
    this.endOffset = endOffset;
    this.writtenEndOffset = endOffset;
    this.durableEndOffset = endOffset;
    this.durable = this.segments.last?.summary();
    assert(this.startOffset <= endOffset, () => `the log was cut at ${endOffset}, below its start ${this.startOffset}`);
    this.tail.restart(endOffset);
    this.writtenWaiters.rejectAbove(endOffset, error);
    this.durableWaiters.rejectAbove(endOffset, error);
    this.followers.truncated(endOffset);
  }
}
