import type { Lease } from '../leader-state/lease.ts';
import type { ReadRounds } from '../leader-state/read-rounds.ts';
import type { ReplicaSet } from '../leader-state/replica-set.ts';
import type { ReadRequest } from '../messages/kinds.ts';
import type { LogIndex, NodeId } from '../types/identifiers.ts';

/**
 * The role of a node, with the state that exists only in that role (figure 3.3, and section 9.6).
 *
 * ```text
 *            timeout                 a quorum would vote              a quorum has voted
 * follower ----------> preCandidate --------------------> candidate --------------------> leader
 *    ^                      |                                 |                             |
 *    +----------------------+---------------------------------+-----------------------------+
 *          a higher term, a leader of this term, a lost ballot, a lost quorum, resigning
 * ```
 *
 * A transition builds a new value, so nothing of an earlier role or term can leak into the next. Only a follower has
 * a field for the leader, which makes invariant 2 hold by construction.
 */
export type RoleState = Follower | Campaigner | Leader;

export interface Follower {
  readonly kind: 'follower';
  readonly timer: ElectionTimer;
  /** The leader of this term; 0 = unknown. */
  leader: NodeId;
}

export interface Campaigner {
  readonly kind: 'preCandidate' | 'candidate';
  readonly timer: ElectionTimer;
  /** The first response of each node: true for a grant. */
  readonly ballot: Map<NodeId, boolean>;
}

export interface Leader {
  readonly kind: 'leader';
  /** Ticks since the node became the leader. The lease and the probes are timed by it. */
  clock: number;
  /** When the next periodic heartbeat is due. */
  heartbeatAt: number;
  /** When the next quorum check is due. */
  checkAt: number;
  replicas: ReplicaSet;
  /** For each peer that was removed in this term: the last index then, which bounds all that it can have acknowledged. */
  readonly removedAt: Map<NodeId, LogIndex>;
  /** The voter to which the leadership is being handed (section 3.10). */
  transferTarget: NodeId | undefined;
  /** When that transfer counts as failed. */
  transferEndsAt: number;
  /** The index up to which the log may hold a membership change that is not applied. */
  changeBarrier: LogIndex;
  /** The payload of the accepted proposals that are not applied yet. */
  uncommittedBytes: number;
  readonly lease: Lease;
  readonly readRounds: ReadRounds;
  /** Read requests that wait for the first commit of this term. */
  readonly deferredReads: ReadRequest[];
}

/** Counts the ticks without a sign of a leader. */
export interface ElectionTimer {
  elapsed: number;
  /** Random, so that nodes rarely campaign at the same time and split the vote (section 3.4). */
  readonly timeout: number;
}
