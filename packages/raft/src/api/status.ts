import type { ConfState } from '../types/conf-state.ts';
import type { HardState } from '../types/hard-state.ts';
import type { LogIndex, NodeId, Term } from '../types/identifiers.ts';
import type { SoftState } from './ready.ts';

/**
 * How the leader replicates to a follower: it looks for the point where the logs match, streams entries, or waits for a
 * snapshot to arrive.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

/** Replication progress of one member, as the leader knows it. */
export interface ProgressStatus {
  readonly state: ProgressState;
  /** Last index that the member's log is known to have. */
  readonly match: LogIndex;
  /** Next index to send. */
  readonly next: LogIndex;
  readonly learner: boolean;
  /** Whether it has responded since the last quorum check. */
  readonly recentActive: boolean;
  /** Whether the leader waits for a response before it sends more entries. */
  readonly paused: boolean;
  /** Index of the snapshot that is being sent; 0 = none. */
  readonly pendingSnapshot: LogIndex;
  /** Append messages in flight. */
  readonly inflightMessages: number;
  /** Bytes of data in the append messages in flight. */
  readonly inflightBytes: number;
  /** Whether `maxInflightMessages` or `maxInflightBytes` is reached. */
  readonly inflightFull: boolean;
}

/** State of a node at the time of the call. */
export interface Status {
  readonly id: NodeId;
  readonly hardState: HardState;
  readonly softState: SoftState;
  /** Last index that was reported as applied. */
  readonly applied: LogIndex;
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  /** Term of the entry at `lastIndex`. */
  readonly lastTerm: Term;
  /** The membership in force. */
  readonly confState: ConfState;
  /** Target of a leadership transfer; 0 = none. */
  readonly leadTransferee: NodeId;
  /** Bytes of uncommitted proposals, counted by the leader. */
  readonly uncommittedBytes: number;
  /** Ordered by id; empty unless this node is the leader. It is a `Map`: use `Object.fromEntries` for JSON. */
  readonly progress: ProgressByNode;
}

/** Progress by node id. A plain number finds it too. */
export interface ProgressByNode extends ReadonlyMap<NodeId, ProgressStatus> {
  get(id: number): ProgressStatus | undefined;
  has(id: number): boolean;
}
