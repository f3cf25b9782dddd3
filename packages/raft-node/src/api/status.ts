import type { ConfState, LogIndex, NodeId, ProgressByNode, Role, Term } from '@streambus/raft';
import type { RaftNodeError } from '../errors/errors.ts';

/**
 * Phase in the life of a node.
 *
 * - `new`: created, not started. → starting, stopped
 * - `starting`: reads its storage, or waits to enroll. → running, failed, stopped
 * - `running`: takes part in the cluster. → full, failed, stopped
 * - `full`: as `running`, but the disk is full and nothing is appended. → running, failed, stopped
 * - `failed`: has shut itself down because of an error that only a restart can clear. → stopped
 * - `stopped`: everything is released.
 */
export type RaftNodePhase = 'new' | 'starting' | 'running' | 'full' | 'failed' | 'stopped';

/** A snapshot that is being transferred between two nodes. */
export interface SnapshotTransfer {
  readonly direction: 'sending' | 'receiving';
  /** The other node. */
  readonly peer: NodeId;
  /** Last entry in the snapshot. */
  readonly index: LogIndex;
  readonly sizeBytes: number;
  /** Bytes that the receiver had from an earlier attempt. */
  readonly resumedFromBytes: number;
  /** Bytes that the receiver has written, including `resumedFromBytes`. */
  readonly doneBytes: number;
}

/** State of a node at the time of the call. In JSON, `progress` is an object by member id, and `failure` has its message. */
export interface RaftNodeStatus {
  readonly nodeId: NodeId;
  readonly clusterId: string;
  readonly phase: RaftNodePhase;
  /** The error of a `failed` node. */
  readonly failure: RaftNodeError | undefined;
  readonly role: Role;
  readonly term: Term;
  /** The leader that this node knows; 0 = none. */
  readonly leader: NodeId;
  /** Highest index that is known to be committed. */
  readonly commit: LogIndex;
  /** Last index that the state machine has applied. */
  readonly applied: LogIndex;
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  /** Term of the entry at `lastIndex`. The log with the higher `lastTerm` is newer, even if it is shorter. */
  readonly lastTerm: Term;
  /** Last entry in the newest durable snapshot. Without a snapshot: the index after which the cluster began (1). */
  readonly snapshotIndex: LogIndex;
  /** Members as of {@link applied}, with their addresses. */
  readonly members: ConfState;
  /** Replication progress by member id; empty unless this node is the leader. */
  readonly progress: ProgressByNode;
  /** Bytes of pending proposals; at most `maxQueuedProposalBytes`. */
  readonly queuedProposalBytes: number;
  readonly queuedProposals: number;
  /** Readers waiting in {@link RaftNode.readBarrier}; at most `maxWaitingReads`. */
  readonly waitingReads: number;
  /**
   * Bytes of entries after the snapshot, which are in memory; at most about `maxLogBytes`. Up to half of that is kept
   * from before the snapshot.
   */
  readonly logBytes: number;
  /** Snapshots being transferred: one per follower, and one from a leader. */
  readonly transfers: readonly SnapshotTransfer[];
  /** Open sessions in the cluster. */
  readonly sessions: number;
  /** Present once the node knows that it was removed from the cluster, until it is added again. */
  readonly isRemoved?: true;
}
