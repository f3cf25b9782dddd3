import type { ConfState } from '../types/conf-state.ts';
import type { Entry } from '../types/entry.ts';
import type { HardState } from '../types/hard-state.ts';
import type { LogIndex, Term } from '../types/identifiers.ts';
import type { Snapshot } from '../types/snapshot.ts';

/** Content of a storage when a node starts. */
export interface InitialState {
  readonly hardState: HardState;
  /**
   * The membership as of {@link RaftOptions.applied}. In a new cluster it is that of {@link createInitialSnapshot}.
   *
   * A storage that has a membership only in its snapshot returns that very object, `snapshot().metadata.confState`. The
   * core then adds the changes in the log up to `applied`.
   */
  readonly confState: ConfState;
  /**
   * The index of the stored snapshot, which is the default of {@link RaftOptions.applied}. Report it if the log keeps
   * entries that the snapshot covers. Default: `firstIndex() - 1`.
   */
  readonly snapshotIndex?: LogIndex;
}

/**
 * The persisted log, as the core reads it. The methods are synchronous, so an implementation on a disk keeps the
 * entries after the snapshot in memory.
 *
 * The core only reads from it. Data to write is in {@link Ready}.
 *
 * Invariants (the implementation keeps them, the core relies on them):
 * 1. `firstIndex() <= lastIndex() + 1`.
 * 2. The term of `firstIndex() - 1` is known: the snapshot's, or 0 at index 0.
 * 3. An entry does not change until {@link Ready.entries} replaces it or compaction removes it.
 */
export interface Storage {
  /** Called once, when the node starts. */
  initialState(): InitialState;
  /**
   * Returns the entries from `low` to `high`-1, and fewer from the end if they exceed `maxBytes` ({@link entryBytes}),
   * but at least one.
   *
   * @throws RaftError `RAFT_COMPACTED` when `low` is before {@link firstIndex}; `RAFT_UNAVAILABLE` when some are
   * missing
   */
  entries(low: LogIndex, high: LogIndex, maxBytes: number): readonly Entry[];
  /**
   * Returns the term of the entry at `index`, from `firstIndex()-1` to `lastIndex()`.
   *
   * @throws RaftError `RAFT_COMPACTED` or `RAFT_UNAVAILABLE` when it is outside
   */
  term(index: LogIndex): Term;
  /** Index of the first entry; one after the snapshot if there are no entries. */
  firstIndex(): LogIndex;
  /** Index of the last entry, or the snapshot's index if there are no entries. */
  lastIndex(): LogIndex;
  /**
   * Returns a snapshot for a follower that needs entries before {@link firstIndex}.
   *
   * A snapshot that was taken before the follower was added is not sent, because the follower would ignore it. So take
   * one after each change that adds a member. Until then the core asks again after each heartbeat, and logs a warning
   * after an election timeout.
   *
   * @throws RaftError `RAFT_SNAPSHOT_UNAVAILABLE` when there is none yet: the core asks again after the next heartbeat
   */
  snapshot(): Snapshot;
}
