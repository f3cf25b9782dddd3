import { assert, assertNever } from '@streambus/runtime';
import type { ProgressState, ProgressStatus } from '../api/status.ts';
import { asIndex, type LogIndex, maxIndex, minIndex, zeroIndex } from '../types/identifiers.ts';
import { Inflights } from './inflights.ts';

export interface ProgressStart {
  readonly match: LogIndex;
  readonly next: LogIndex;
  readonly learner: boolean;
  readonly recentActive: boolean;
  readonly maxInflightMessages: number;
  readonly maxInflightBytes: number;
}

/**
 * The leader's knowledge of one member, which controls the replication to it.
 *
 * - `probe`: the last matching index is unknown. One append is sent at a time. The next one follows the response, or
 *   the response to a heartbeat if the append has been out for long enough.
 * - `replicate`: appends are sent without waiting for responses, within the limits of {@link Inflights}.
 * - `snapshot`: the needed entries were compacted. No entries are sent until the snapshot has arrived or failed.
 *
 * Invariants:
 * 1. `match < next`.
 * 2. In state `snapshot` with a pending snapshot, `next` is the index after it.
 * 3. Only state `replicate` has messages in flight.
 * 4. `sentCommit` is at most the commit index that the follower may have received in messages that are not known to be
 *    lost.
 */
export class Progress {
  state: ProgressState = 'probe';
  /** The last index known to be in the follower's log. */
  match: LogIndex;
  /** The index of the next entry to send. */
  next: LogIndex;
  /** The highest commit index that was sent to the follower. */
  sentCommit: LogIndex = zeroIndex;
  pendingSnapshot: LogIndex = zeroIndex;
  /** Whether the follower has responded since the last quorum check. */
  recentActive: boolean;
  /**
   * Whether sending is paused, because a probe is in flight or the pipeline is full. A response ends the pause, but a
   * heartbeat response ends it for a probe only after the probe timeout.
   */
  flowPaused = false;
  /** Ticks since a probe with entries was sent; undefined without one. */
  #probeTicks: number | undefined;
  learner: boolean;
  readonly inflights: Inflights;

  constructor(start: ProgressStart) {
    this.match = start.match;
    this.next = start.next;
    this.learner = start.learner;
    this.recentActive = start.recentActive;
    this.inflights = new Inflights(start.maxInflightMessages, start.maxInflightBytes);
    this.#check();
  }

  /** Whether no append may be sent now. */
  get paused(): boolean {
    return this.state === 'snapshot' || this.flowPaused;
  }

  becomeProbe(): void {
    // The snapshot may have arrived, so resume after it. Probing at an earlier index would need compacted entries.
    const resumeAfter = this.state === 'snapshot' ? maxIndex(this.match, this.pendingSnapshot) : this.match;
    this.#enter('probe');
    this.next = asIndex(resumeAfter + 1);
    this.#regressSentCommit();
  }

  becomeReplicate(): void {
    this.#enter('replicate');
    this.next = asIndex(this.match + 1);
  }

  becomeSnapshot(snapshotIndex: LogIndex): void {
    this.#enter('snapshot');
    this.pendingSnapshot = snapshotIndex;
    this.next = asIndex(snapshotIndex + 1);
    this.sentCommit = snapshotIndex;
    this.#check();
  }

  /** An append with `count` entries was sent. */
  entriesSent(count: number, bytes: number): void {
    switch (this.state) {
      case 'replicate':
        if (count > 0) {
          this.next = asIndex(this.next + count);
          this.inflights.add(asIndex(this.next - 1), bytes);
        }
        // The pipeline is full now, so wait for a response.
        this.flowPaused = this.inflights.full;
        return;
      case 'probe':
        if (count === 0) return;
        this.flowPaused = true;
        this.#probeTicks = 0;
        return;
      case 'snapshot':
        assert(false, 'an append was sent to a follower that waits for a snapshot');
        return;
      default:
        assertNever(this.state, 'progress state');
    }
  }

  tick(): void {
    if (this.#probeTicks !== undefined) this.#probeTicks += 1;
  }

  /**
   * Handles a heartbeat response. Sending may continue; a probe is resent only if it has been in flight for long
   * enough.
   */
  onHeartbeatResponse(probeTimeoutTicks: number): void {
    if (this.#probeTicks === undefined || this.#probeTicks >= probeTimeoutTicks) this.flowPaused = false;
  }

  /** Messages in flight are probably lost. */
  becomeUnreachable(): void {
    if (this.state === 'replicate') this.becomeProbe();
    this.#probeTicks = undefined;
  }

  commitSent(commit: LogIndex): void {
    this.sentCommit = commit;
  }

  /** Whether an append with this commit index could be news for the follower. */
  canBumpCommit(commit: LogIndex): boolean {
    return commit > this.sentCommit && this.sentCommit < this.next - 1;
  }

  /** The follower has all entries up to `index`. @returns whether that is new */
  maybeUpdate(index: LogIndex): boolean {
    if (index <= this.match) return false;
    this.match = index;
    this.next = maxIndex(this.next, asIndex(index + 1));
    this.flowPaused = false;
    return true;
  }

  /**
   * The follower has refused the append after index `rejected`. Its log may match up to `hint`.
   *
   * @returns false when the refusal is outdated
   */
  maybeDecrease(rejected: LogIndex, hint: LogIndex): boolean {
    if (this.state === 'replicate') {
      if (rejected <= this.match) return false;
      this.next = asIndex(this.match + 1);
    } else {
      // There is one probe at a time, so a refusal of another index is outdated.
      if (this.next - 1 !== rejected) return false;
      this.next = maxIndex(minIndex(rejected, asIndex(hint + 1)), asIndex(this.match + 1));
      this.flowPaused = false;
    }
    this.#regressSentCommit();
    this.#check();
    return true;
  }

  /** Returns a copy for {@link Status}. */
  status(): ProgressStatus {
    return {
      state: this.state,
      match: this.match,
      next: this.next,
      learner: this.learner,
      recentActive: this.recentActive,
      paused: this.paused,
      pendingSnapshot: this.pendingSnapshot,
      inflightMessages: this.inflights.count,
      inflightBytes: this.inflights.bytes,
      inflightFull: this.inflights.full,
    };
  }

  #enter(state: ProgressState): void {
    this.state = state;
    this.flowPaused = false;
    this.#probeTicks = undefined;
    this.pendingSnapshot = zeroIndex;
    this.inflights.reset();
  }

  /** Messages with later entries may have been lost, and with them the commit index that they carried. */
  #regressSentCommit(): void {
    this.sentCommit = minIndex(this.sentCommit, asIndex(this.next - 1));
  }

  #check(): void {
    assert(
      this.match < this.next,
      () => `progress has match ${this.match} and next ${this.next}; match must be below next`,
    );
  }
}
