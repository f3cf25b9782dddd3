/** A frame that the log numbers and encodes, if its format can: see `FrameFormat.encode`. */
export interface UnnumberedFrame {
  /** The payload in one or more pieces. */
  readonly payload: readonly Uint8Array[];
  /** The number of offsets that the frame takes. Default 1. */
  readonly count?: number;
  /** The latest timestamp, as Unix time in milliseconds. Default -1, for none. */
  readonly timestampMs?: number;
}

/** A frame to append. Its header is complete. */
export interface AppendFrame {
  /** The bytes of the frame in one or more pieces. They are copied. */
  readonly chunks: readonly Uint8Array[];
  /** Equal to {@link Log.endOffset}, or above it if the log has sparse offsets. */
  readonly firstOffset: number;
  /** The offset after the last record of the frame. */
  readonly nextOffset: number;
  /** The latest timestamp in the frame, -1 without one. */
  readonly maxTimestampMs: number;
}

/** The offsets that an appended frame has taken. */
export type AppendedFrame = Pick<AppendFrame, 'firstOffset' | 'nextOffset'>;
