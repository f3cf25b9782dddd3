import type { ConfState, LogIndex, NodeId, Role, Term } from '@streambus/raft';
import type { RaftNodeError } from '../errors/errors.ts';
import type { SnapshotTransfer } from './status.ts';

/** A change of a node's state. */
export type RaftNodeEvent =
  /**
   * A node that stops or fails becomes a follower. A new leader may not have applied all acknowledged writes yet, so
   * start leader-only work with `whileLeader`.
   */
  | { readonly type: 'role'; readonly role: Role; readonly term: Term }
  /** `leader` is 0 while no leader is known. Every node emits this, with 0, when it stops. */
  | { readonly type: 'leader'; readonly leader: NodeId; readonly term: Term }
  /** The membership, with addresses, as of the applied entry `index`. */
  | { readonly type: 'membership'; readonly members: ConfState; readonly index: LogIndex }
  /**
   * This node was removed from the cluster, by the entry `index` or an earlier one. Its proposals and reads fail with
   * `RAFT_NODE_REMOVED`. Stop it.
   */
  | { readonly type: 'removed'; readonly index: LogIndex }
  /** The disk is full, so that the node accepts no proposals (`true`), or has space again (`false`). */
  | { readonly type: 'storageFull'; readonly full: boolean }
  /** A snapshot, taken here or received from a leader, is durable. The log before it is no longer needed. */
  | { readonly type: 'snapshot'; readonly index: LogIndex; readonly sizeBytes: number }
  /**
   * A leader's snapshot has replaced the state machine, which is now at `index`. Some entries before it were not
   * applied here.
   */
  | { readonly type: 'restored'; readonly index: LogIndex }
  /** The transfer of a snapshot has started, finished or failed. `reason` says why it failed, as text. */
  | {
      readonly type: 'snapshotTransfer';
      readonly phase: 'started' | 'finished' | 'failed';
      readonly transfer: SnapshotTransfer;
      readonly reason?: string;
    }
  /** The node has shut itself down because of an error that only a restart can clear. Stop it. */
  | { readonly type: 'failed'; readonly error: RaftNodeError };

/** Receives events. It should return quickly. An error that it throws is logged, and does not affect the node. */
export type RaftNodeListener = (event: RaftNodeEvent) => void;
