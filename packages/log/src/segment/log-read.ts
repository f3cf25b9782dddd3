import type { FileRange } from '@streambus/runtime';

/** A read of a log. */
export interface ReadRequest {
  /** The first offset to read. The frame that contains it is returned whole. */
  readonly fromOffset: number;
  /** Maximum size of the result in bytes. With `minOneFrame` the first frame may exceed it. */
  readonly maxBytes: number;
  /**
   * Returns only frames that end at or before this offset. Default {@link Log.writtenEndOffset}; at most
   * {@link Log.endOffset}.
   */
  readonly endOffset?: number;
  /** Returns the first frame even if it is larger than `maxBytes`. Default true. */
  readonly minOneFrame?: boolean;
  /**
   * Checks the checksums of frames that are read from disk, and rejects with `LOG_DAMAGED` if one is wrong. Default
   * true.
   */
  readonly verify?: boolean;
  /**
   * Reads the next frames ahead if the request continues an earlier one, for readers that read the log in order.
   * Default false.
   */
  readonly readAhead?: boolean;
  /**
   * Returns {@link LogRead.stored} in place of chunks where possible, for connections that can send a part of a file.
   * Its frames were checked before. Default false.
   */
  readonly toSend?: boolean;
}

/** Whole frames in the file of their segment. They have a record for each of their offsets. */
export interface StoredFrames extends FileRange {
  readonly recordCount: number;
  /**
   * Must be called when the frames were sent or are not needed, so that the file can be closed. A second call has no
   * effect.
   */
  release(): void;
}

/** The result of a read: whole frames, as views. */
export interface LogRead {
  /**
   * The concatenated chunks are whole frames. A chunk may contain many frames, and a frame that was appended in
   * several pieces may span several chunks; {@link framesIn} handles both. The bytes must not be changed. A caller that
   * has no more use for them may pass them to `returnMemory`, which saves the next read from allocating memory.
   */
  readonly chunks: readonly Uint8Array[];
  /** The frames, if they were not read; `chunks` is empty then. Only with {@link ReadRequest.toSend}. */
  readonly stored?: StoredFrames;
  readonly sizeBytes: number;
  /** The offset of the first frame, at or below `fromOffset`; `fromOffset` if the result is empty. */
  readonly firstOffset: number;
  /** The offset after the last frame, where the next read continues; `fromOffset` if the result is empty. */
  readonly nextOffset: number;
}

/** A frame found by its timestamp. */
export interface TimestampedFrame {
  readonly firstOffset: number;
  readonly nextOffset: number;
  /** The latest timestamp in the frame. */
  readonly maxTimestampMs: number;
}
