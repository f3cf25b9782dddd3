import type { FollowerFetch } from '../fetch/partition-fetch.ts';
import { epochAfter } from '../fetch/session-epoch.ts';
import { type FetchPlan, type FollowedSlot, isKnownToLeader, type PlannedFetch } from './fetch-schedule.ts';

/** The session fields and partitions of one request. */
export interface SessionRequest {
  readonly sessionId: number;
  readonly sessionEpoch: number;
  /** Partitions whose fetch differs from the leader's session. */
  readonly fetches: readonly PlannedFetch[];
  /** Partitions to remove from the leader's session. */
  readonly forgotten: readonly FollowedSlot[];
}

/**
 * The follower's side of an incremental fetch session (KIP-227): a request contains only what the leader does not know.
 * Pure.
 *
 * A request whose response was lost is repeated with the same epoch. It contains everything that differs from the last
 * known state of the leader's session, so it does not matter whether the leader processed the first one. (Kafka's
 * clients start a new session instead; a leader that requires this returns an error.) A leader without sessions returns
 * session 0 and gets full requests.
 */
export class FetchSessionHandler {
  #id = 0;
  /** 0 starts a new session with the next request. */
  #epoch = 0;
  #request: SessionRequest | undefined;

  /** Whether the next request must contain all partitions. */
  get isNew(): boolean {
    return this.#epoch === 0;
  }

  next(plan: FetchPlan): SessionRequest {
    const isFull = this.isNew;
    if (isFull) for (const { slot } of plan.fetches) unknownToLeader(slot, false);
    if (isFull) for (const slot of plan.omitted) unknownToLeader(slot, false);
    const request = {
      sessionId: this.#id,
      sessionEpoch: this.#epoch,
      fetches: plan.fetches.filter(({ slot, fetch }) => !isSame(slot.leaderHas, fetch)),
      forgotten: plan.omitted.filter(isKnownToLeader),
    };
    this.#request = request;
    return request;
  }

  /** Called when the request has a response. */
  onResponse(sessionId: number): void {
    const request = this.#request;
    if (request === undefined) return;
    if (sessionId === 0) {
      this.reset();
      return;
    }
    this.#id = sessionId;
    this.#epoch = epochAfter(this.#epoch);
    for (const { slot, fetch } of request.fetches) {
      slot.leaderHas = fetch;
      slot.leaderMayHave = true;
    }
    for (const slot of request.forgotten) unknownToLeader(slot, false);
  }

  /** The response contained this partition, so it has to be fetched again. */
  consumed(slot: FollowedSlot): void {
    unknownToLeader(slot, true);
  }

  /** The outcome of the request is unknown. @returns removed partitions that the leader's session may still contain */
  lost(): readonly FollowedSlot[] {
    const request = this.#request;
    if (request === undefined || this.#epoch === 0) return [];
    for (const { slot } of request.fetches) unknownToLeader(slot, true);
    for (const slot of request.forgotten) unknownToLeader(slot, true);
    return request.forgotten;
  }

  /** Starts a new session with the next request. */
  reset(): void {
    this.#epoch = 0;
    this.#id = 0;
  }
}

function unknownToLeader(slot: FollowedSlot, mayHave: boolean): void {
  slot.leaderHas = undefined;
  slot.leaderMayHave = mayHave;
  slot.standing = 'changed';
}

function isSame(one: FollowerFetch | undefined, other: FollowerFetch): boolean {
  return (
    one !== undefined &&
    one.fetchOffset === other.fetchOffset &&
    one.currentLeaderEpoch === other.currentLeaderEpoch &&
    one.lastFetchedEpoch === other.lastFetchedEpoch &&
    one.logStartOffset === other.logStartOffset
  );
}
