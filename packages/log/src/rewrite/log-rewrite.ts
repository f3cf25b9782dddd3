/** The offsets of whole segments. */
export interface RewriteRange {
  /** The base offset of the first segment. */
  readonly fromOffset: number;
  /** The end offset of the last segment. */
  readonly endOffset: number;
}

/** New frames for existing segments. The first {@link commit} or {@link abort} ends it, as does a failed write. */
export interface LogRewrite {
  /** The offset at which the next frame must start. */
  readonly nextOffset: number;
  /** Bytes written so far. */
  readonly sizeBytes: number;
  /** Writes whole frames that continue the previous ones. @throws LogError `LOG_FULL`, `LOG_DISK` */
  write(frames: readonly Uint8Array[]): Promise<void>;
  /**
   * Replaces the segments durably and in one step. Concurrent readers get the old or the new frames. With dense
   * offsets, the new frames must cover the same offsets.
   *
   * @returns false if the segments were removed or truncated in the meantime, and nothing was replaced
   * @throws LogError after which a crash may leave the old or the new segments
   */
  commit(): Promise<boolean>;
  /** Discards the new frames. It has no effect after the end. */
  abort(): Promise<void>;
}
