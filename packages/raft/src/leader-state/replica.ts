import { assert } from '@streambus/runtime';
import type { SnapshotStatus } from '../api/raft.ts';
import type { ProgressStatus } from '../api/status.ts';
import type { Entry } from '../types/entry.ts';
import { asIndex, type LogIndex, minIndex, type NodeId, zeroIndex } from '../types/identifiers.ts';
import {
  type Allowance,
  AwaitingSnapshot,
  type Flow,
  type FlowLimits,
  guessBelow,
  Probing,
  Streaming,
} from './flows.ts';
import { SendWindow } from './send-window.ts';

/**
 * What a response has shown about a member.
 *
 * - `nothingNew`: the response is outdated, or the member is known to have the whole log.
 * - `needsAppend`: the member lacks entries, or may lack them, and only an append can tell.
 * - `stored`: the member has confirmed its `match`.
 * - `storedWithOldCommit`: the same, and an append would raise its commit index.
 */
export type Outcome = 'nothingNew' | 'needsAppend' | 'stored' | 'storedWithOldCommit';

/**
 * The leader's knowledge of one member's log: `matchIndex` and `nextIndex` of figure 3.1. It sends nothing; it is told
 * what was sent and what came back. It keeps what is true in every state, and its {@link Flow} decides the rest.
 *
 * It asserts invariant 8: `match` < `next`.
 */
export class Replica {
  readonly id: NodeId;
  /** Whether the member has responded since the last quorum check. */
  recentActive = false;
  /** The last snapshot that was too old to name the member, and when it is due for a warning. */
  withheldSnapshot: { readonly index: LogIndex; warnAt: number } | undefined;
  readonly #limits: FlowLimits;
  #flow: Flow;
  #match: LogIndex = zeroIndex;
  /**
   * An acknowledgement up to this index may be a late one, from a removed node that had the same id:
   *
   * ```text
   * index        4   5          6   7
   * leader       x   remove 3   y   add 3      the log ended at 6 when the removal was applied
   * old node 3   x   remove 3   y              its acknowledgement of 6 is delayed
   * new node 3                                 empty
   * ```
   *
   * Such an acknowledgement steers the flow, because the new node catches up through the same indexes. But it counts
   * for no quorum and no heartbeat, and a rejection overrules it. Only the new node can acknowledge entry 7.
   */
  #ambiguousUpTo: LogIndex = zeroIndex;
  #announcedCommit: LogIndex = zeroIndex;

  private constructor(id: NodeId, flow: Flow, limits: FlowLimits) {
    this.id = id;
    this.#flow = flow;
    this.#limits = limits;
  }

  /** A peer of a new leader, which guesses that their logs are equal. */
  static inherited(id: NodeId, lastIndex: LogIndex, limits: FlowLimits): Replica {
    return new Replica(id, new Probing(lastIndex, limits), limits);
  }

  /** The new leader itself. Its own vote has proved that its log is stored. */
  static ofLeader(id: NodeId, lastIndex: LogIndex, limits: FlowLimits): Replica {
    const replica = new Replica(id, new Streaming(lastIndex, limits), limits);
    replica.recentActive = true;
    replica.#match = lastIndex;
    return replica;
  }

  /**
   * A member that was just added. It counts as active, so that a quorum check cannot fail before it could respond.
   *
   * @param removedAt - the last index when this leader removed a node with the same id
   */
  static joining(id: NodeId, lastIndex: LogIndex, limits: FlowLimits, removedAt: LogIndex = zeroIndex): Replica {
    const guess = asIndex(Math.max(lastIndex - 1, 0));
    const replica = new Replica(id, new Probing(guess, limits), limits);
    // Without validation, the log may not have grown since the removal. The member must be able to count even then.
    replica.#ambiguousUpTo = minIndex(removedAt, guess);
    replica.recentActive = true;
    return replica;
  }

  /** The last index up to which the member is known to have stored the leader's log. */
  get match(): LogIndex {
    return this.#match > this.#ambiguousUpTo ? this.#match : zeroIndex;
  }

  /** The first index of the next append. */
  get next(): LogIndex {
    return asIndex(this.#flow.anchor + 1);
  }

  /** The commit index that the member is assumed to have received. */
  get announcedCommit(): LogIndex {
    return this.#announcedCommit;
  }

  get allowance(): Allowance {
    return this.#flow.allowance;
  }

  sentAppend(entries: readonly Entry[], commit: LogIndex, now: number): void {
    this.#flow.onAppendSent(entries, now);
    this.#announcedCommit = commit;
  }

  sentHeartbeat(commit: LogIndex): void {
    this.#announcedCommit = commit;
  }

  sentSnapshot(snapshotIndex: LogIndex): void {
    this.#continueWith(new AwaitingSnapshot(snapshotIndex, this.#limits));
    this.#announcedCommit = snapshotIndex;
  }

  /**
   * The member has stored the log up to `index`.
   *
   * @param firstIndex - the first entry that the leader can still send
   * @param commit - the leader's commit index
   */
  acknowledged(index: LogIndex, firstIndex: LogIndex, commit: LogIndex): Outcome {
    const flow = this.#flow.onAcknowledged(index, this.#match, firstIndex);
    if (flow === undefined) return 'nothingNew';
    this.#match = index;
    this.#continueWith(flow);
    // The member's commit index cannot pass the entries that it was sent.
    return this.#announcedCommit < minIndex(commit, flow.anchor) ? 'storedWithOldCommit' : 'stored';
  }

  /** The member has the log up to `index`, perhaps only in memory. That ends a probe, and counts for no quorum. */
  received(index: LogIndex): void {
    if (this.#flow.state !== 'probe' || index < this.#match) return;
    this.#continueWith(new Streaming(index, this.#limits, index));
  }

  /** The member lacks the position at `index`, and its log cannot match above `bound`. */
  rejected(index: LogIndex, bound: LogIndex): Outcome {
    if (index <= this.#match && this.#match <= this.#ambiguousUpTo) this.#match = guessBelow(index, zeroIndex, bound);
    const flow = this.#flow.onRejected(index, this.#match, bound);
    if (flow === undefined) return 'nothingNew';
    this.#fallBackTo(flow);
    return 'needsAppend';
  }

  /**
   * The member is alive, so an append that it has not answered was probably lost. Appends have no timer of their own:
   * this is how a lost one is detected.
   */
  answeredHeartbeat(now: number, lastIndex: LogIndex): Outcome {
    this.#flow.onHeartbeatResponse(now);
    return this.#flow.state !== 'probe' && this.#match >= lastIndex ? 'nothingNew' : 'needsAppend';
  }

  /** The transport has lost messages to the member. */
  becameUnreachable(now: number): void {
    const flow = this.#flow.onUnreachable(this.#match, now);
    if (flow !== this.#flow) this.#fallBackTo(flow);
  }

  /** The transport is done with the snapshot. */
  snapshotEnded(result: SnapshotStatus, now: number): void {
    if (this.#flow.state === 'snapshot') this.#fallBackTo(this.#flow.onTransferEnded(result, this.#match, now));
  }

  status(learner: boolean): ProgressStatus {
    const flow = this.#flow;
    const window = flow.state === 'replicate' ? flow.window : new SendWindow(this.#limits);
    return {
      state: flow.state,
      match: this.match,
      next: this.next,
      learner,
      recentActive: this.recentActive,
      paused: flow.allowance === 'nothing',
      pendingSnapshot: flow.state === 'snapshot' ? flow.snapshotIndex : zeroIndex,
      inflightMessages: window.messages,
      inflightBytes: window.bytes,
      inflightFull: window.isFull,
    };
  }

  /** Treats everything that was sent after the new anchor as lost, including the commit index that it carried. */
  #fallBackTo(flow: Flow): void {
    this.#continueWith(flow);
    this.#announcedCommit = minIndex(this.#announcedCommit, flow.anchor);
  }

  #continueWith(flow: Flow): void {
    this.#flow = flow;
    assert(
      this.#match < this.next,
      () => `progress has match ${this.#match} and next ${this.next}; match must be below next`,
    );
  }
}
