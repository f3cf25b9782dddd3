/** The result of recovery when a log is opened. */
export interface RecoveryReport {
  /** Whether the log is new. Its directory is created with the first frame. */
  readonly isNew: boolean;
  /** Whether the log was closed properly, so that no frames had to be read. */
  readonly clean: boolean;
  /** Number of segments. */
  readonly segments: number;
  /** Number of segments that were read. */
  readonly scannedSegments: number;
  readonly scannedBytes: number;
  readonly durationMs: number;
  /** Bytes that were truncated at the end of the log; absent if there were none. */
  readonly truncated?: {
    readonly file: string;
    readonly position: number;
    readonly bytes: number;
    /**
     * `torn`: an incomplete frame. `zeros`: only zeros. `garbage`: anything else that is not a frame. `unordered`:
     * valid frames followed. This happens only if writes were not synced one by one (`interval`, `os`), because a
     * power failure can then lose an earlier write and keep a later one.
     */
    readonly reason: 'torn' | 'zeros' | 'garbage' | 'unordered';
    /** The end of the log after truncation. */
    readonly endOffset: number;
  };
}
