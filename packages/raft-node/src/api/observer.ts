/** Receives durations, for histograms. It is called on the hot path, so it must be quick. Its errors are logged. */
export interface RaftNodeObserver {
  /** A proposal of this node was committed. The duration begins when it was proposed. */
  onCommit?(durationMs: number): void;
  /** An append has become durable. The duration includes the wait for earlier appends. */
  onAppend?(durationMs: number, entries: number): void;
  /** Entries were applied in one turn of the event loop. */
  onApply?(durationMs: number, entries: number): void;
  /** A snapshot was taken and is durable. */
  onSnapshot?(durationMs: number, sizeBytes: number): void;
  /** A follower has received a snapshot. `sentBytes` excludes what it had from an earlier attempt. */
  onSnapshotSent?(durationMs: number, sentBytes: number): void;
  /**
   * A snapshot was received from a leader and is about to be installed. `receivedBytes` excludes what was there from an
   * earlier attempt.
   */
  onSnapshotReceived?(durationMs: number, receivedBytes: number): void;
  /** A snapshot of this size has replaced the state machine. */
  onRestore?(durationMs: number, sizeBytes: number): void;
}
