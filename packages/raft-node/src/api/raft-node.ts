import type { ConfState, LogIndex } from '@streambus/raft';
import type { Clock, Disk, Logger, Random, Startable } from '@streambus/runtime';
import type { RaftChannels, RaftTransport } from '../messages/raft-channels.ts';
import type { RaftNodeListener } from './events.ts';
import type { MembershipChange } from './membership.ts';
import type { RaftNodeObserver } from './observer.ts';
import type { OpenSessionOptions, Session, SessionProposal, SessionStamp } from './session.ts';
import type { StateMachine } from './state-machine.ts';
import type { RaftNodeStatus } from './status.ts';

/** Connections with the other nodes. */
export interface RaftNetwork {
  /**
   * A transport for this node's id, with {@link RaftChannels.all} among its channels. The caller starts and stops it.
   *
   * Give all transports the same `maxMessageBytes`, at least 16 KiB: a node splits entries and snapshots to fit its own
   * limit. The node does not announce its address unless you call `connectMembers` or `discoverPeers`.
   */
  readonly transport: RaftTransport;
  readonly channels: RaftChannels;
}

export interface RaftNodeDependencies {
  /** Not used when `storage` is `memory`. This and the next two default to Node's. */
  readonly disk?: Disk;
  readonly clock?: Clock;
  readonly random?: Random;
  /** Required with more than one member. */
  readonly network?: RaftNetwork;
  /** The state machine of this node. It must be new: the node restores a snapshot and applies the log to it. */
  readonly stateMachine: StateMachine;
  /** Default: silent, except that a failure of the node or of a snapshot becomes a process warning. */
  readonly logger?: Logger;
  readonly observer?: RaftNodeObserver;
}

export interface ProposeOptions {
  /**
   * Ends the wait, not the proposal. The outcome is `rejected` if the proposal had not been sent to a log, and
   * `unknown` otherwise.
   */
  readonly signal?: AbortSignal;
  /** Makes the proposal apply at most once. {@link RaftNode.openSession} creates these. */
  readonly session?: SessionStamp;
}

/**
 * One replica of a replicated state machine.
 *
 * Invariants:
 * 1. A proposal resolves only after it is durable on a quorum and applied here.
 * 2. Entries are applied in the order of their indexes, each once, after the snapshot.
 * 3. An error with outcome `rejected` means that the proposal is in no log and never will be.
 */
export interface RaftNode extends Startable, AsyncDisposable {
  /**
   * Reads the storage and connects with the cluster. It does not wait for a leader: {@link readBarrier} does.
   *
   * @throws RaftNodeError `RAFT_NODE_STORAGE_DAMAGED`, `RAFT_NODE_STORAGE_LOCKED`, `RAFT_NODE_STORAGE_FULL`,
   *   `RAFT_NODE_STORAGE_FAILED`, `RAFT_NODE_IDENTITY_MISMATCH`, `RAFT_NODE_IDENTITY_MISSING`
   */
  start(): Promise<void>;
  /**
   * Proposes `data`, and resolves with the state machine's result when the entry was applied here. It works on every
   * node, and waits up to
   * `maxLeaderWaitMs` while there is no leader. All proposals of one turn of the event loop share one append and one
   * sync.
   *
   * @param data - copied, so the caller may reuse it at once
   * @throws RaftNodeError its `outcome` says whether the proposal may still be applied
   */
  propose(data: Uint8Array, options?: ProposeOptions): Promise<Uint8Array>;
  /**
   * Proposes `data` and retries until it is applied or the signal aborts: after the loss of a leader, without a leader,
   * and while a queue or the disk is full. The proposal is applied once, however many attempts this takes. All such
   * proposals of a node share one session: 1,024 run at a time, and the others wait. Retries keep the order of the calls,
   * also through elections. A follower's call can be overtaken only if the leader refuses it and then accepts one that
   * was already in flight, which takes a full disk, a full log or a cancelled transfer of its leadership.
   *
   * @param data - must not be changed before the promise has settled
   * @throws RaftNodeError when the proposal is permanently rejected, or aborted; its `outcome` covers all attempts
   */
  proposeOnce(data: Uint8Array, options?: { readonly signal?: AbortSignal }): Promise<Uint8Array>;
  /**
   * Prepares a proposal in the session of {@link proposeOnce}, for callers with their own rules for repeating it. Opens
   * the session if necessary. If the session has expired and the proposal was certainly not applied, it moves to the
   * next session.
   *
   * @param data - must not be changed while it may be submitted
   * @throws RaftNodeError as {@link openSession}, and `RAFT_NODE_SESSION_WINDOW_FULL`
   */
  prepare(data: Uint8Array, options?: { readonly signal?: AbortSignal }): Promise<SessionProposal>;
  /**
   * Opens a session, whose proposals can be repeated without being applied twice.
   * @throws RaftNodeError as {@link propose}
   */
  openSession(options?: OpenSessionOptions): Promise<Session>;
  /**
   * Resolves when the local state machine has applied everything that was committed before the call, so that a read of
   * it is linearizable (dissertation, section 6.4). It waits while there is no leader, and while the disk is too full
   * for committed entries. All readers of one turn share one round of messages.
   *
   * @returns an index that the state machine has applied
   * @throws RaftNodeError `RAFT_NODE_STOPPED`, `RAFT_NODE_ABORTED`, `RAFT_NODE_QUEUE_FULL`, `RAFT_NODE_REMOVED`,
   *   `RAFT_NODE_STORAGE_FAILED`, `RAFT_NODE_STATE_MACHINE_FAILED`
   */
  readBarrier(options?: { readonly signal?: AbortSignal }): Promise<LogIndex>;
  /**
   * Changes the membership in one step; several voters change through a joint configuration (dissertation, chapter 4).
   * Resolves with the new membership when it is in force here and survives the loss of power on all nodes. Removed
   * nodes may be stopped from then on.
   *
   * @throws RaftNodeError `RAFT_NODE_CHANGE_PENDING`, `RAFT_NODE_CHANGE_INVALID`, `RAFT_NODE_NOT_CAUGHT_UP`,
   *   `RAFT_NODE_NO_MAJORITY`, `RAFT_NODE_TRANSFER_FAILED`, and as {@link propose}
   */
  changeMembership(
    changes: readonly MembershipChange[],
    options?: { readonly signal?: AbortSignal },
  ): Promise<ConfState>;
  /**
   * Transfers leadership to a voter, once it has the whole log (section 3.10). Resolves when this node knows the new
   * leader.
   *
   * @throws RaftNodeError `RAFT_NODE_TRANSFER_FAILED` after two election timeouts; `RAFT_NODE_CHANGE_INVALID` for a
   * node that is not a voter
   */
  transferLeadership(to: number, options?: { readonly signal?: AbortSignal }): Promise<void>;
  /**
   * Takes a snapshot and compacts the log. Resolves with the snapshot's index when it is durable. If a snapshot is
   * being taken, this one follows it.
   *
   * @throws RaftNodeError `RAFT_NODE_STOPPED`, `RAFT_NODE_STORAGE_FULL`, `RAFT_NODE_STORAGE_FAILED`,
   * `RAFT_NODE_STATE_MACHINE_FAILED`
   */
  takeSnapshot(): Promise<LogIndex>;
  status(): RaftNodeStatus;
  /**
   * Resolves with the status once the condition is true for it, such as `({ leader }) => leader !== 0`. The condition
   * is checked after each change of the leader, the membership and the applied index, and at each tick.
   *
   * @throws RaftNodeError `RAFT_NODE_STOPPED`, `RAFT_NODE_ABORTED`, and the failure of a node that fails meanwhile
   * @throws the error of a condition that throws
   */
  waitFor(
    condition: (status: RaftNodeStatus) => boolean,
    options?: { readonly signal?: AbortSignal },
  ): Promise<RaftNodeStatus>;
  /** Subscribes to events. @returns a function that ends the subscription */
  subscribe(listener: RaftNodeListener): () => void;
}
