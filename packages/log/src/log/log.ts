import type { Clock, Disk, Logger } from '@streambus/runtime';
import type { LogError } from '../context/errors.ts';
import type { LogCounters } from '../context/log-counters.ts';
import type { LogSettings } from '../context/log-options.ts';
import type { AppendedFrame, AppendFrame, UnnumberedFrame } from '../frames/append-frame.ts';
import type { FrameFormat } from '../frames/frame-format.ts';
import type { FrameView } from '../frames/frames-in.ts';
import type { RecoveryReport } from '../recovery/recovery-report.ts';
import type { LogResources } from '../resources/log-resources.ts';
import type { LogRewrite, RewriteRange } from '../rewrite/log-rewrite.ts';
import type { LogRead, ReadRequest, TimestampedFrame } from '../segment/log-read.ts';
import type { SegmentSummary } from '../segment/segment.ts';
import type { RetainOptions } from '../truncation/retention.ts';
import type { FollowOptions } from './follow-log.ts';

export interface LogDependencies {
  /** Default: the disk of `resources`, or Node's. */
  readonly disk?: Disk;
  /** Default: Node's. */
  readonly clock?: Clock;
  /** Default: no log output. */
  readonly logger?: Logger;
  /** Open files and memory that are shared with other logs. Default, and always with `readOnly`: its own. */
  readonly resources?: LogResources;
  /** Receives the events of the log. */
  readonly observer?: LogObserver;
}

/**
 * Events of a log. They are never emitted during a call of the owner. An exception of a callback is logged, or
 * becomes a process warning without a logger. It does not affect the log.
 */
export interface LogObserver {
  /**
   * `replicableEndOffset`, `writtenEndOffset` or `durableEndOffset` has increased. Called once per write and once per
   * sync; with `acked` both are one event, unless {@link wantsUnsyncedFrames} returns true.
   */
  onAdvanced?(log: Log): void;
  /**
   * Whether `replicableEndOffset` should advance before a journal has made the frames durable, so that they can be
   * replicated meanwhile. This costs one more event per write. Default false.
   */
  wantsUnsyncedFrames?(): boolean;
  /**
   * Accepted frames from `endOffset` on (the new end of the log) were dropped. The error is `LOG_FULL`, or
   * `LOG_FAILED` with an unknown outcome. Without this callback, and without a call that waits for the last of those
   * frames, the next `append`, `flush` or `close` fails with the error.
   */
  onRejected?(log: Log, error: LogError): void;
  /** A sync or a synchronous write has finished. `bytes` is the amount that it made durable. */
  onSync?(durationMs: number, bytes: number): void;
}

// biome-ignore lint/suspicious/noExplicitAny: no other type lets implementers omit a value and callers use it unchecked
type OfDiskLog = any;

/**
 * A segmented, checksummed, append-only log in one directory, with one owner.
 *
 * Invariants:
 * 1. startOffset <= durableEndOffset <= writtenEndOffset <= replicableEndOffset <= endOffset.
 * 2. The offsets only increase, except through `truncateSuffix`, `reset` and a rejected write.
 * 3. After a crash all durable frames are there in order, or opening or reading fails with `LOG_DAMAGED`. With
 *    `interval` and `os`, damage to frames after the recovery point is truncated; see `checkpointBytes`.
 * 4. The owner hears of dropped frames before other frames get their offsets.
 */
export interface Log extends AsyncDisposable {
  /** A string in a {@link DiskLog}. An implementation of the application, such as a test double, may omit it. */
  readonly directory?: OfDiskLog;
  /** @deprecated Use {@link directory}. */
  readonly folder: string;
  readonly format: FrameFormat;
  /** The first offset that can be read; it may lie inside a frame. */
  readonly startOffset: number;
  /** The offset after the last accepted frame. */
  readonly endOffset: number;
  /**
   * The offset after the last frame that a full disk can no longer reject. It exceeds {@link writtenEndOffset} only
   * with `wantsUnsyncedFrames` and a journal that delays writes to segments. It decreases if the log fails.
   */
  readonly replicableEndOffset: number;
  /** The offset after the last written frame. */
  readonly writtenEndOffset: number;
  /** The offset after the last synced frame. */
  readonly durableEndOffset: number;
  /** Size of all segments in bytes. */
  readonly sizeBytes: number;
  /** Size of the write queue in bytes. */
  readonly queuedBytes: number;
  readonly segmentCount: number;
  /** A summary of each segment, oldest first. */
  readonly segments: readonly SegmentSummary[];
  readonly counters: LogCounters;
  /** The error after which the log accepts no more frames. */
  readonly failure: LogError | undefined;
  /**
   * A string that the owner gets back when it opens the log again, for example state that it would otherwise
   * rebuild from the frames. {@link close} saves it. Appending or truncating the end of the log clears it, so set
   * it last. After a crash, or a power failure shortly after closing, it is undefined.
   */
  note: string | undefined;

  /**
   * Queues a frame. It is written together with all other queued frames.
   *
   * @param frame - a payload, which begins at {@link endOffset} and is encoded by the log's format; or an encoded frame
   * @returns in a {@link DiskLog}, the offsets of the frame. `whenDurable(nextOffset)` resolves when it is durable
   * @throws LogError when the frame was not queued: `LOG_WRONG_OFFSET`, `LOG_QUEUE_FULL`, `LOG_FRAME_TOO_LARGE`,
   * `LOG_BUSY`, `LOG_FAILED`, `LOG_CLOSED`; `LOG_INVALID_OPTION` when the format encodes no payloads; `LOG_FULL` or
   * `LOG_TOO_MANY_FILES` when earlier frames were dropped unnoticed, so that the log now ends at {@link endOffset}
   * @throws InvariantError when the offsets of an encoded frame differ from its header
   */
  append(frame: AppendFrame | UnnumberedFrame): OfDiskLog;
  /**
   * Starts to write the queue now instead of at the end of this turn of the event loop. Useful when no more frames
   * will follow.
   */
  startWriting(): void;
  /** Resolves when all frames below `offset` are written. @throws LogError */
  whenWritten(offset: number): Promise<void>;
  /**
   * Resolves when all frames below `offset` are durable. With `os` this may take until {@link flush}. @throws
   * LogError
   */
  whenDurable(offset: number): Promise<void>;
  /**
   * Makes all frames that were appended before the call durable, whatever the sync policy.
   *
   * @throws LogError, also if frames were dropped before the call and nothing has reported that
   */
  flush(): Promise<void>;

  /**
   * Reads from memory without waiting. Returns undefined if the frames are not in memory. @throws LogError
   * `LOG_OFFSET_OUT_OF_RANGE`, `LOG_CLOSED`
   */
  readTail(request: ReadRequest): LogRead | undefined;
  /**
   * Reads from memory or from disk. @throws LogError `LOG_OFFSET_OUT_OF_RANGE`, `LOG_DISK`, `LOG_DAMAGED`,
   * `LOG_CLOSED`
   */
  read(request: ReadRequest): Promise<LogRead>;
  /**
   * Yields each frame from `fromOffset` to the end of the log, and then each new frame once it is written. The first
   * frame is the one that holds `fromOffset`.
   *
   * The iteration ends when the signal is aborted or the log is closed; to continue later, start at the `nextOffset` of
   * the last frame. It keeps one read in memory, however far the reader lags behind. On a log opened with `readOnly` it
   * ends after the last frame.
   *
   * @throws LogError `LOG_OFFSET_OUT_OF_RANGE` when retention has removed the next frame, or the log ends before
   * `fromOffset`; `LOG_TRUNCATED` when frames that were yielded are no longer in the log; `LOG_FAILED` when nothing
   * more will be written; as {@link read}
   */
  follow(fromOffset: number, options?: FollowOptions): AsyncGenerator<FrameView, void, void>;
  /**
   * Returns the first written frame whose latest timestamp is at or after `timestampMs`. @throws LogError as
   * {@link read}
   */
  offsetForTimestamp(timestampMs: number): Promise<TimestampedFrame | undefined>;
  /**
   * Returns the first written frame with the latest timestamp of the log, or undefined if no frame has a timestamp.
   * @throws LogError as {@link read}
   */
  latestTimestamp(): Promise<TimestampedFrame | undefined>;

  /** Removes old segments. Resolves with their number. @throws LogError */
  retain(options: RetainOptions): Promise<number>;
  /**
   * Moves the start of the log up to `offset`, durably, and removes the segments that lie entirely below it. @throws
   * LogError
   */
  truncatePrefix(offset: number): Promise<void>;
  /**
   * Removes every frame that ends after `offset`, durably. Appends fail with `LOG_BUSY` until it resolves.
   *
   * @returns the new end of the log: `offset`, or less if `offset` lies inside a frame
   */
  truncateSuffix(offset: number): Promise<number>;
  /**
   * Removes all frames and restarts the log at `startOffset`, durably. Appends fail with `LOG_BUSY` until it
   * resolves. @throws LogError
   */
  reset(startOffset: number): Promise<void>;
  /**
   * Starts to replace the frames of whole segments. The result becomes one segment.
   *
   * @returns undefined if no segments hold exactly these offsets, or if the last segment of the log is among them
   * @throws LogError; `LOG_BUSY` while another rewrite of one of the segments is neither committed nor aborted
   */
  rewrite(range: RewriteRange): Promise<LogRewrite | undefined>;
  /** Saves the recovery point, so that recovery reads only later frames. @throws LogError */
  checkpoint(): Promise<void>;
  /** Changes the settings that are given. @throws LogError `LOG_INVALID_OPTION` */
  configure(settings: LogSettings): void;

  /**
   * Writes and syncs all queued frames, aborts unfinished rewrites, and releases all files and memory. A second call
   * has no effect.
   *
   * @throws LogError as {@link flush}; the log is closed nevertheless
   */
  close(): Promise<void>;
  /**
   * Closes the log and removes its files, and the directory if it is then empty. Queued frames are rejected.
   *
   * @throws LogError `LOG_LOCKED` if the log was closed before and has a new owner
   */
  destroy(options?: DestroyOptions): Promise<void>;
}

/** A log from {@link openLog}. */
export interface DiskLog extends Log {
  readonly directory: string;
  append(frame: AppendFrame | UnnumberedFrame): AppendedFrame;
}

export interface DestroyOptions {
  /** Also removes all other files and directories in the log's directory. Default: they stay. */
  readonly recursive?: boolean;
}

/** The result of {@link openLog}. */
export interface OpenedLog<Opened extends Log = Log> {
  readonly log: Opened;
  readonly recovery: RecoveryReport;
}
