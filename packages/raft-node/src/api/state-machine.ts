import type { LogIndex, Term } from '@streambus/raft';

/** A committed proposal, as the state machine receives it. */
export interface AppliedEntry {
  /** Index in the log. It grows with each call, with gaps for entries that are not for the state machine. */
  readonly index: LogIndex;
  /** Term of the leader that appended the entry. */
  readonly term: Term;
  /** The proposed bytes. They may be kept and must not be changed. */
  readonly data: Uint8Array;
}

/** The content of a state machine, in one piece or in several. */
export type StateMachineSnapshot = Uint8Array | Iterable<Uint8Array>;

/** Receives a new state piece by piece. */
export interface StateMachineRestore {
  /**
   * Takes the next piece, which may be kept and must not be changed. It is a view of a buffer of up to 1 MiB, so copy a
   * small part that you keep. One call should take well under ten milliseconds; the node yields to the event loop
   * between calls.
   */
  add(piece: Uint8Array): void;
  /** Called after the last piece. The new state replaces the old one atomically. */
  finish(): void;
}

/**
 * The replicated state machine, written by the user of this package. All methods are synchronous and deterministic: the
 * same calls give the same results and the
 * same bytes on every replica, in every version that runs in one cluster. Do not read clocks or draw random numbers
 * here: the proposer puts such values into the
 * proposal.
 *
 * Invariants (the implementation keeps them, the node relies on them):
 * 1. No method throws, except that restoring may throw for bytes that are not a snapshot. A rejection is returned as a
 *    result.
 * 2. After `restore(snapshot())` a state machine gives the same results as before.
 * 3. Equal states have equal snapshot bytes.
 */
export interface StateMachine {
  /**
   * Whether the state outlives the process, for example in a file. Each start applies the log again, from the newest
   * snapshot or else from its beginning. With true, the node saves {@link snapshot} before the first entry, and restores
   * it at each start without a newer one. Set it from the first start, and delete the state together with the directory.
   *
   * Default: the node restores the initial state if it finds the machine as the last `stop` left it, which does not cover
   * a crash. It warns whenever the machine is not in its initial state. With false it does neither.
   */
  readonly isPersistent?: boolean;
  /**
   * Whether the iterable that {@link snapshot} returns is unaffected by later entries and restores. With true its pieces
   * are read while further entries are applied; with false they are all copied at once.
   *
   * Default: the first MiB or 10,000 pieces are copied at once, and the others are read later, with a warning.
   */
  readonly hasImmutableSnapshots?: boolean;
  /**
   * Applies one proposal and returns the result for its proposer, which may be empty; no result counts as empty, and
   * any other type fails the node. The result is copied. One call should take well under a millisecond; the node
   * yields to the event loop between calls.
   */
  apply(entry: AppliedEntry): Uint8Array;
  /**
   * The state as of this call. A single `Uint8Array`, and everything that a generator method (`*snapshot()`) yields, is
   * copied at once. A plain method that returns an iterable can avoid the copy: see {@link hasImmutableSnapshots}.
   *
   * If it throws, the node reports that, keeps its log and tries again; with `strict` it fails.
   */
  snapshot(): StateMachineSnapshot;
  /**
   * Replaces the state. Called at the start if the node has a snapshot or must reset the state ({@link isPersistent}),
   * and whenever a leader sends its snapshot.
   *
   * @param snapshot - everything that {@link snapshot} gave, in one piece
   */
  restore(snapshot: Uint8Array): void;
  /**
   * Starts to replace the state by a snapshot that arrives in pieces. If this method exists it is used in place of
   * {@link restore}, so that a state of gigabytes needs no array of gigabytes. The old state stays readable until
   * {@link StateMachineRestore.finish}. A restore that is abandoned is not finished, and another may begin.
   *
   * The pieces are those of {@link snapshot}, one by one, so each may be a record that is read on its own. Empty pieces
   * are left out, and a piece of more than 1 MiB arrives as several of that size.
   */
  beginRestore?(): StateMachineRestore;
}
