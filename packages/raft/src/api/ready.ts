import type { Entry } from '../types/entry.ts';
import type { HardState } from '../types/hard-state.ts';
import type { LogIndex, NodeId } from '../types/identifiers.ts';
import type { Message } from '../types/message.ts';
import type { Snapshot } from '../types/snapshot.ts';

/** Role of a node (dissertation, figure 3.3; `preCandidate`: section 9.6). */
export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

/** State that need not survive a crash. */
export interface SoftState {
  /** The leader of this term, as far as this node knows; 0 = none. */
  readonly leader: NodeId;
  readonly role: Role;
}

/** The result of {@link Raft.readIndex}: the read may run when `index` is applied. */
export interface ReadState {
  readonly index: LogIndex;
  /** The context of the request. */
  readonly context: Uint8Array;
}

/**
 * A batch of work for the caller.
 *
 * In the synchronous mode, do this in order: persist `snapshot`, `entries` and `hardState` (one write, synced if
 * `mustSync`); send `messages`; install `snapshot` and apply `committedEntries`; call {@link Raft.advance}.
 * If the write is not atomic, a crash must not keep a later one of its three parts without the earlier ones.
 *
 * With {@link RaftOptions.asyncStorageWrites} there is no `advance`. Deliver all `messages` to their recipients.
 * Messages for {@link localAppendThread} and {@link localApplyThread} contain the same work (see {@link Raft}), and the
 * other fields are for information.
 */
export interface Ready {
  /** Set when it has changed. */
  readonly softState: SoftState | undefined;
  /** To persist; set when it has changed. */
  readonly hardState: HardState | undefined;
  /** The results of read requests. */
  readonly readStates: readonly ReadState[];
  /** To persist. They replace all entries of the storage from the first one's index on. */
  readonly entries: readonly Entry[];
  /** To persist before `entries`, and to install before `committedEntries`. The log then starts after it. */
  readonly snapshot: Snapshot | undefined;
  /** To apply, in order. They are persisted, or in `entries` of this batch. */
  readonly committedEntries: readonly Entry[];
  /** To send, in order, after the fields above are persisted. */
  readonly messages: readonly Message[];
  /**
   * Whether the write must be synced before the messages are sent, because it has entries, a snapshot, a vote or a new
   * term.
   */
  readonly mustSync: boolean;
}
