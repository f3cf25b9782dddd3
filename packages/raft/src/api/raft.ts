import type { Logger, Random } from '@streambus/runtime';
import type { ConfChange, ConfChangeV2 } from '../types/conf-change.ts';
import type { ConfState } from '../types/conf-state.ts';
import type { LogIndex, NodeId, Term } from '../types/identifiers.ts';
import type { Message } from '../types/message.ts';
import type { Ready, Role } from './ready.ts';
import type { Status } from './status.ts';
import type { Storage } from './storage.ts';

/** Result of sending a snapshot. */
export type SnapshotStatus = 'finished' | 'failed';

export interface RaftDependencies {
  /** The persisted state. The core only reads it. */
  readonly storage: Storage;
  /** For random election timeouts. */
  readonly random: Random;
  /** Logs changes of role, term and membership. Default: silent. */
  readonly logger?: Logger;
}

/**
 * The Raft core of one node: a pure, synchronous state machine. Its inputs are ticks, messages and requests;
 * {@link ready} returns the work for the caller.
 *
 * **Synchronous mode:** after every call, while {@link hasReady}: take {@link ready}, do its work in order, and call
 * {@link advance}.
 *
 * **Asynchronous mode** ({@link RaftOptions.asyncStorageWrites}): after every call, while {@link hasReady}: take
 * {@link ready} and deliver its messages at once, in order.
 * - Process the messages to {@link localAppendThread} one after another:
 *   1. Persist `snapshot`, if there is one, and `entries`.
 *   2. Persist the message's `term`, `vote` and `commit` as the hard state. If all three are 0, it has not changed.
 *   3. Sync, and install the snapshot in the state machine.
 *   4. Deliver the `responses`: those to this node with {@link step}, the others over the network.
 * - For a message to {@link localApplyThread}, apply `entries` and deliver the `responses` in the same way. Skip
 *   entries up to a snapshot that was installed in the meantime.
 * - {@link advance} is not used.
 *
 * A call throws {@link RaftError} when it refuses a request, and nothing has changed then. It throws `InvariantError`
 * when the core is broken or its storage has lost entries: stop the node. An error that the storage throws is passed
 * on, possibly after the call has taken effect.
 */
export interface Raft {
  readonly id: NodeId;
  readonly role: Role;
  readonly term: Term;
  /** The leader of this term, as far as this node knows; 0 = none. */
  readonly leader: NodeId;
  /** Highest index that is known to be committed. */
  readonly commit: LogIndex;
  /**
   * Last entry of the log, whether it is persisted or not. After a leader's call of {@link propose}, the proposed
   * entries are the last ones up to here.
   */
  readonly lastIndex: LogIndex;

  /** Advances time by one tick. */
  tick(): void;
  /**
   * Processes a message from a peer or, in the asynchronous mode, from a local thread. A message whose `to` is another
   * node is ignored, with a warning.
   *
   * @throws RaftError `RAFT_LOCAL_MESSAGE`, `RAFT_PEER_UNKNOWN`; and as {@link propose} for a forwarded proposal that
   * is dropped
   */
  step(message: Message): void;
  /**
   * Proposes one entry per element, all or none. A follower forwards them to its leader, where they may be lost without
   * an error. The bytes are not copied, so do not change them afterwards.
   *
   * @throws RaftError when the proposals are dropped: {@link isProposalDropped}
   */
  propose(data: readonly Uint8Array[]): void;
  /**
   * Proposes a membership change. While another one is pending, the leader appends an empty normal entry in its place.
   * In the asynchronous mode it does the same with a change that adds the id of a local thread.
   *
   * @throws RaftError when the proposal is dropped: {@link isProposalDropped}
   */
  proposeConfChange(change: ConfChange | ConfChangeV2): void;
  /**
   * Requests an index for a linearizable read. The result is in {@link Ready.readStates} with the same context. It may
   * come twice, or never: then retry the request with a new context.
   *
   * @param context - not empty, and never used before on this node, not even before a restart
   */
  readIndex(context: Uint8Array): void;
  /**
   * Asks the leader to transfer leadership to `to` (section 3.10). The transfer is cancelled after an election timeout.
   * Ignored unless `to` is a voter.
   */
  transferLeadership(to: NodeId): void;
  /**
   * Makes a follower forget its leader, so that it grants pre-votes at once. Call it when the leader is known to be
   * gone. Ignored with `leaseBased` reads.
   */
  forgetLeader(): void;
  /**
   * Starts an election now, or a pre-vote if that is enabled. Ignored with `leaseBased` reads while a leader may depend
   * on this node.
   */
  campaign(): void;
  /**
   * Makes a leader step down in the same term. Use it for a leader that cannot append entries, for example because its
   * disk does not respond, while its heartbeats prevent the election of another leader. The voter with the most
   * complete log is told to start an election at once. Ignored on other nodes.
   */
  resign(): void;
  /** Reports that messages to this peer were lost. */
  reportUnreachable(id: NodeId): void;
  /**
   * Reports the result of sending a snapshot. Every snapshot message must be reported; until then the follower receives
   * no entries.
   */
  reportSnapshot(id: NodeId, status: SnapshotStatus): void;
  /**
   * Applies a committed membership change. Call it for each such entry ({@link decodeConfChange}) when the entry is
   * applied.
   *
   * All nodes refuse the same changes, so the caller skips a change that is refused.
   *
   * A received snapshot sets the node's membership at once. An older change that is applied before the snapshot is
   * installed does not alter it.
   *
   * @returns the membership as of this entry, without `addresses`, to be persisted with the applied index
   * @throws RaftError `RAFT_CONF_CHANGE_INVALID` when the change does not fit the current membership
   */
  applyConfChange(change: ConfChange | ConfChangeV2): ConfState;
  /** Whether {@link ready} has work. */
  hasReady(): boolean;
  /** Returns the next batch of work. In the synchronous mode, call {@link advance} before the next call. */
  ready(): Ready;
  /** Reports that all work of the last {@link ready} is done. Only in the synchronous mode. */
  advance(): void;
  /** Returns a copy of the node's state. */
  status(): Status;
}
