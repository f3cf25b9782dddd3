import { type ConfState, emptyConfState } from './conf-state.ts';
import { emptyBytes } from './entry.ts';
import { type LogIndex, logIndex, type Term, term, zeroIndex, zeroTerm } from './identifiers.ts';

/** Last entry of a snapshot, and the membership at that point. */
export interface SnapshotMetadata {
  readonly confState: ConfState;
  /** Index of the last entry that the snapshot replaces; 0 = no snapshot. */
  readonly index: LogIndex;
  /** The term of that entry. */
  readonly term: Term;
}

/** The state machine at one index, which replaces the log up to it (dissertation, chapter 5). */
export interface Snapshot {
  /** The state machine's bytes, or a reference to them. The core does not read this. */
  readonly data: Uint8Array;
  readonly metadata: SnapshotMetadata;
}

/** No snapshot. */
export const emptySnapshot: Snapshot = {
  data: emptyBytes,
  metadata: { confState: emptyConfState, index: zeroIndex, term: zeroTerm },
};

/** Whether this is {@link emptySnapshot}. */
export function isEmptySnapshot(snapshot: Snapshot): boolean {
  return snapshot.metadata.index === 0;
}

/**
 * Creates the snapshot with which the first members of a cluster start: an empty state machine at index 1, and the
 * membership.
 *
 * The log starts after index 1, so a node that joins later needs a snapshot. That gives it the membership, which
 * entries alone would not.
 */
export function createInitialSnapshot(confState: ConfState): Snapshot {
  return { data: emptyBytes, metadata: { confState, index: logIndex(1), term: term(1) } };
}
