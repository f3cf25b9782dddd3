import { assert } from '@streambus/runtime';
import {
  type FollowerPosition,
  type FollowerProgress,
  keepsUp,
  noteFetch,
  type TrackedProgress,
  unseenFollower,
} from './follower-progress.ts';
import { IsrState } from './isr-state.ts';
import type { BrokerDirectory, IsrAnswer, IsrProposal, PartitionRegistration, ProposedMember } from './registration.ts';

/** Actions that the leader has to perform. */
export type LeaderEffect =
  /**
   * All required replicas have the records below this offset. Consumers may read them, and waiting requests complete.
   */
  | { readonly kind: 'raiseHighWatermark'; readonly highWatermark: number }
  /** Propose this change of the ISR to the metadata. */
  | { readonly kind: 'proposeIsr'; readonly proposal: IsrProposal }
  /**
   * Only these eligible replicas hold back the high watermark. Ask the metadata to remove them, unless they catch up.
   */
  | { readonly kind: 'awaitEligible'; readonly brokerIds: readonly number[] }
  /** The progress of these followers was discarded. Force them to fetch again, as idle followers would not. */
  | { readonly kind: 'forgetFollowers'; readonly brokerIds: readonly number[] }
  /** Fewer replicas are in sync than required. Reject the requests that wait for the high watermark. */
  | { readonly kind: 'reportTooFewInSync' };

export interface LeaderStateSeed {
  readonly topic: string;
  readonly partition: number;
  readonly brokerId: number;
  readonly registration: PartitionRegistration;
  readonly brokers: BrokerDirectory;
  /** The end of the log when the epoch starts. Records below it were written by earlier leaders. */
  readonly epochStartOffset: number;
  /** The high watermark that this replica knows. */
  readonly highWatermark: number;
  /** How long a follower may lag before it is removed from the ISR, in milliseconds (`replica.lag.time.max.ms`). */
  readonly lagTimeMaxMs: number;
  readonly nowMs: number;
}

/** Wait before a failed proposal is repeated. */
const proposeAgainAfterMs = 100;

const none: readonly LeaderEffect[] = [];
const tooFewInSync: LeaderEffect = { kind: 'reportTooFewInSync' };

/**
 * The state of a partition's leader in one leader epoch: the progress of the followers, the high watermark and the ISR.
 * Pure: the inputs are the time, the end of the log, fetches and responses to ISR proposals, and the outputs are
 * effects.
 *
 * Invariants:
 * 1. The high watermark never decreases, and never exceeds the leader's own durable records.
 * 2. It rises only to an offset that every possible member of the ISR and every eligible replica has reported in this
 *    leader epoch.
 * 3. It does not rise while the ISR is smaller than `minInsyncReplicas` (KIP-966).
 * 4. There is at most one running proposal.
 *
 * Example of the high watermark. Broker 1 leads, and brokers 2 and 3 are in sync. The leader's log ends at 120, of
 * which 110 are durable. The columns show how much each replica is known to have durably:
 *
 * ```text
 * event                    broker 1   broker 2   broker 3   high watermark
 * the epoch has begun      110        unknown    unknown     90  as inherited: no follower has fetched yet
 * broker 2 fetches at 120  110        120        unknown     90  broker 3 may have less
 * broker 3 fetches at 105  110        120        105        105
 * broker 3 fetches at 112  110        120        112        110  the leader's own disk is now the slowest
 * the leader syncs to 118  118        120        112        112
 * ```
 *
 * Followers copy records while the leader still syncs them, so they can be ahead of its disk. That is why the leader
 * counts with its durable end, and not with the end of its log. Any member of the ISR may be the next leader, so a
 * record is acknowledged only when all of them have it. {@link IsrState} shows what happens while the ISR changes.
 */
export class LeaderState {
  readonly leaderEpoch: number;
  readonly #seed: LeaderStateSeed;
  readonly #isr: IsrState;
  /** In the order of the replicas. */
  #followers: TrackedProgress[] = [];
  #highWatermark: number;
  /** All records below this offset are as durable here as the sync policy requires. */
  #safeEndOffset = -1;
  /** Followers can read all records below this offset. */
  #readableEndOffset: number;
  #proposeNotBeforeMs = Number.NEGATIVE_INFINITY;
  /** The partition epoch in which `awaitEligible` was last reported. */
  #awaitedInEpoch = -1;

  constructor(seed: LeaderStateSeed) {
    this.leaderEpoch = seed.registration.leaderEpoch;
    this.#seed = seed;
    this.#isr = new IsrState(seed.registration);
    this.#highWatermark = seed.highWatermark;
    this.#readableEndOffset = seed.epochStartOffset;
    this.#followReplicas();
  }

  get registration(): PartitionRegistration {
    return this.#isr.registration;
  }

  get highWatermark(): number {
    return this.#highWatermark;
  }

  /** Whether enough replicas are in sync for acks=all. */
  get isEnoughInSync(): boolean {
    return this.#isr.isEnough;
  }

  /**
   * Whether the high watermark has reached the start of the epoch. Before that, a new leader may not know which
   * records earlier leaders acknowledged (KIP-207).
   */
  get knowsHighWatermark(): boolean {
    return this.#highWatermark >= this.#seed.epochStartOffset;
  }

  /** Whether the broker is in the ISR according to the metadata. */
  isInSync(brokerId: number): boolean {
    return this.#isr.committed.includes(brokerId);
  }

  /** The followers in the order of the replicas. */
  *followers(): Generator<FollowerProgress> {
    for (const progress of this.#followers) yield { ...progress };
  }

  isReplica(brokerId: number): boolean {
    return this.#indexOf(brokerId) >= 0;
  }

  /** Applies the registration from the metadata. An outdated one is ignored. */
  update(registration: PartitionRegistration): readonly LeaderEffect[] {
    assert(
      registration.leaderEpoch === this.leaderEpoch,
      () => `${this.#name} leads in epoch ${this.leaderEpoch}, not in ${registration.leaderEpoch}`,
    );
    const { registration: before, pending } = this.#isr;
    if (!this.#isr.update(registration)) return none;
    const forgotten: number[] = [];
    for (const [index, { brokerId, endOffset, lastCaughtUpMs }] of this.#followers.entries()) {
      if (hasLost(brokerId, before, registration)) {
        this.#followers[index] = unseenFollower(brokerId, Number.NEGATIVE_INFINITY);
      } else if (isRemoved(brokerId, before, registration, pending)) {
        this.#followers[index] = unseenFollower(brokerId, lastCaughtUpMs);
      } else {
        continue;
      }
      if (endOffset >= 0) forgotten.push(brokerId);
    }
    this.#followReplicas();
    const effects = this.#afterIsrChange();
    return forgotten.length === 0 ? effects : joined([{ kind: 'forgetFollowers', brokerIds: forgotten }], effects);
  }

  /** The leader's log has grown, or more of it is durable. */
  advanced(safeEndOffset: number, readableEndOffset: number, nowMs: number): readonly LeaderEffect[] {
    assert(safeEndOffset <= readableEndOffset, () => `${this.#name} is safe beyond its end`);
    this.#safeEndOffset = safeEndOffset;
    if (readableEndOffset > this.#readableEndOffset) this.#noteCaughtUp(nowMs);
    this.#readableEndOffset = readableEndOffset;
    return this.#maybeRaiseHighWatermark();
  }

  /**
   * A follower has fetched in this leader epoch, and the logs agree below its fetch offset.
   *
   * Fetches of an earlier process of the broker are ignored, because they report the progress of that process.
   */
  fetched(position: FollowerPosition, nowMs: number): readonly LeaderEffect[] {
    const { brokerId, brokerEpoch } = position;
    const progress = this.#followers[this.#indexOf(brokerId)];
    const registeredEpoch = this.#seed.brokers.find(brokerId)?.brokerEpoch ?? -1;
    if (progress === undefined || brokerEpoch < Math.max(progress.brokerEpoch, registeredEpoch)) return none;
    noteFetch(progress, position, this.#readableEndOffset, nowMs);
    return joined(this.#maybeRaiseHighWatermark(), this.#maybeExpand(nowMs));
  }

  /** Removes followers that are demoted or no longer keep up from the ISR, and repeats failed proposals. */
  tick(nowMs: number): readonly LeaderEffect[] {
    this.#awaitedInEpoch = -1;
    const awaiting = this.#maybeRaiseHighWatermark();
    const effects = this.#maybeShrink(nowMs);
    return joined(awaiting, effects === none ? this.#maybeExpand(nowMs) : effects);
  }

  /** Applies the response to a proposal, which may arrive late or belong to another epoch. */
  onResponse(proposal: IsrProposal, response: IsrAnswer, nowMs: number): readonly LeaderEffect[] {
    // If a later registration ended this proposal, the next one was made then. Nothing else would trigger it, because
    // idle followers do not fetch.
    const isPending = this.#isr.pending === proposal;
    if (response.kind !== 'accepted' && isPending) this.#proposeNotBeforeMs = nowMs + proposeAgainAfterMs;
    return this.#isr.onResponse(proposal, response) ? this.#afterIsrChange() : none;
  }

  #afterIsrChange(): readonly LeaderEffect[] {
    const effects = this.#maybeRaiseHighWatermark();
    return this.#isr.isEnough ? effects : joined(effects, [tooFewInSync]);
  }

  /**
   * The leader's log is about to grow, so followers that have everything until now are caught up. They may have been
   * silent for long, because followers do not fetch idle partitions again (KIP-227), and must not be removed from the
   * ISR for that.
   */
  #noteCaughtUp(nowMs: number): void {
    for (const progress of this.#followers)
      if (progress.endOffset >= this.#readableEndOffset) progress.lastCaughtUpMs = nowMs;
  }

  #indexOf(brokerId: number): number {
    return this.#followers.findIndex((progress) => progress.brokerId === brokerId);
  }

  #maybeRaiseHighWatermark(): readonly LeaderEffect[] {
    if (!this.#isr.isEnough) return none;
    let inSync = this.#safeEndOffset;
    let eligible = Number.POSITIVE_INFINITY;
    for (const { brokerId, endOffset } of this.#followers) {
      if (this.#isr.mayContain(brokerId)) inSync = Math.min(inSync, endOffset);
      else if (this.#isr.isEligible(brokerId)) eligible = Math.min(eligible, endOffset);
    }
    const awaiting = eligible < inSync && this.#highWatermark < inSync ? this.#awaitEligible(inSync) : none;
    const lowest = Math.min(inSync, eligible);
    if (lowest <= this.#highWatermark) return awaiting;
    this.#assertReplicated(lowest);
    this.#highWatermark = lowest;
    return joined([{ kind: 'raiseHighWatermark', highWatermark: lowest }], awaiting);
  }

  /** Invariants 1 to 3, checked against the metadata's own lists before any record is acknowledged. */
  #assertReplicated(highWatermark: number): void {
    const { isr, minInsyncReplicas } = this.registration;
    assert(highWatermark <= this.#safeEndOffset, "the high watermark stays within the leader's durable records");
    assert(isr.length >= minInsyncReplicas, 'the high watermark rises only while enough replicas are in sync');
    for (const { brokerId, endOffset } of this.#followers) {
      assert(
        endOffset >= highWatermark || !isr.includes(brokerId),
        'the whole ISR has what is below the high watermark',
      );
    }
  }

  #awaitEligible(endOffset: number): readonly LeaderEffect[] {
    const { partitionEpoch } = this.registration;
    if (this.#awaitedInEpoch === partitionEpoch) return none;
    this.#awaitedInEpoch = partitionEpoch;
    const behind = this.#followers.filter(
      (progress) => progress.endOffset < endOffset && !this.#isr.mayContain(progress.brokerId),
    );
    const brokerIds = behind.map(({ brokerId }) => brokerId).filter((brokerId) => this.#isr.isEligible(brokerId));
    return [{ kind: 'awaitEligible', brokerIds }];
  }

  get #areAllInSync(): boolean {
    for (const brokerId of this.registration.replicas) if (!this.isInSync(brokerId)) return false;
    return true;
  }

  #maybeExpand(nowMs: number): readonly LeaderEffect[] {
    if (this.#areAllInSync || !this.#mayPropose(nowMs)) return none;
    const entering = this.#followers.filter((progress) => this.#mayEnter(progress, nowMs));
    if (entering.length === 0) return none;
    const ids = entering.map(({ brokerId }) => brokerId);
    return this.#propose((brokerId) => this.#isr.committed.includes(brokerId) || ids.includes(brokerId), ids, []);
  }

  /**
   * A replica that has reached the high watermark has all acknowledged records. A new leader may know an old high
   * watermark, but everything that was acknowledged lies below the start of its epoch. The replica must also keep up:
   * while too few replicas are in sync, the high watermark stands still, and a replica that was removed for its
   * silence would be added back at once, again and again.
   */
  #mayEnter(progress: FollowerProgress, nowMs: number): boolean {
    const { brokerId, brokerEpoch, endOffset } = progress;
    if (!keepsUp(progress, this.#readableEndOffset, nowMs, this.#seed.lagTimeMaxMs)) return false;
    if (endOffset < Math.max(this.#highWatermark, this.#seed.epochStartOffset)) return false;
    if (this.#isr.committed.includes(brokerId)) return false;
    const registered = this.#seed.brokers.find(brokerId);
    if (registered?.isDemoted === true && this.#isr.committed.length >= this.#minWithoutDemoted) return false;
    return registered?.isActive === true && registered.brokerEpoch === brokerEpoch;
  }

  #maybeShrink(nowMs: number): readonly LeaderEffect[] {
    if (!this.#mayPropose(nowMs)) return none;
    const leaving = this.#isr.committed.filter((brokerId) => {
      const progress = this.#followers[this.#indexOf(brokerId)];
      return progress !== undefined && !keepsUp(progress, this.#readableEndOffset, nowMs, this.#seed.lagTimeMaxMs);
    });
    for (const { brokerId } of this.#followers) {
      if (this.#isr.committed.length - leaving.length <= this.#minWithoutDemoted) break;
      const stays = this.isInSync(brokerId) && !leaving.includes(brokerId);
      if (stays && this.#seed.brokers.find(brokerId)?.isDemoted === true) leaving.push(brokerId);
    }
    if (leaving.length === 0) return none;
    return this.#propose(
      (brokerId) => this.#isr.committed.includes(brokerId) && !leaving.includes(brokerId),
      [],
      leaving,
    );
  }

  /** Speed is never bought with the last second copy, even where `min.insync.replicas` is 1. */
  get #minWithoutDemoted(): number {
    return Math.max(2, this.registration.minInsyncReplicas);
  }

  #mayPropose(nowMs: number): boolean {
    return this.#isr.pending === undefined && nowMs >= this.#proposeNotBeforeMs;
  }

  #propose(
    isMember: (brokerId: number) => boolean,
    entering: readonly number[],
    leaving: readonly number[],
  ): readonly LeaderEffect[] {
    const { topic, partition } = this.#seed;
    const { leaderEpoch, partitionEpoch, replicas } = this.registration;
    const isr = replicas.filter(isMember).map((brokerId) => this.#member(brokerId));
    const proposal: IsrProposal = { topic, partition, leaderEpoch, partitionEpoch, isr, entering, leaving };
    this.#isr.propose(proposal);
    return [{ kind: 'proposeIsr', proposal }];
  }

  #member(brokerId: number): ProposedMember {
    const incarnation = this.#seed.brokers.find(brokerId)?.incarnation;
    return incarnation === undefined ? { brokerId } : { brokerId, incarnation };
  }

  /** Keeps the progress of followers that are still replicas. */
  #followReplicas(): void {
    const others = this.registration.replicas.filter((brokerId) => brokerId !== this.#seed.brokerId);
    this.#followers = others.map((brokerId) => {
      // Members of the ISR get the full lag time to fetch for the first time. The others were never caught up.
      const caughtUpMs = this.#isr.committed.includes(brokerId) ? this.#seed.nowMs : Number.NEGATIVE_INFINITY;
      return this.#followers[this.#indexOf(brokerId)] ?? unseenFollower(brokerId, caughtUpMs);
    });
  }

  get #name(): string {
    return `${this.#seed.topic}-${this.#seed.partition}`;
  }
}

/**
 * Whether the controller removed a replica from the ISR, because its process stopped or its disk failed. Its reported
 * progress may be outdated, so it has to fetch again before it is added back.
 */
function isRemoved(
  brokerId: number,
  before: PartitionRegistration,
  now: PartitionRegistration,
  pending: IsrProposal | undefined,
): boolean {
  return before.isr.includes(brokerId) && !now.isr.includes(brokerId) && pending?.leaving.includes(brokerId) !== true;
}

function hasLost(brokerId: number, before: PartitionRegistration, { lostReplicas }: PartitionRegistration): boolean {
  return (
    lostReplicas?.some((lost) => lost.brokerId === brokerId && lost.partitionEpoch > before.partitionEpoch) === true
  );
}

function joined(one: readonly LeaderEffect[], other: readonly LeaderEffect[]): readonly LeaderEffect[] {
  if (one.length === 0) return other;
  return other.length === 0 ? one : [...one, ...other];
}
