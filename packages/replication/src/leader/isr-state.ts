import { assert } from '@streambus/runtime';
import type { IsrAnswer, IsrProposal, PartitionRegistration } from './registration.ts';

/**
 * The in-sync replicas in the metadata, and a proposed change of them. Until the outcome of a proposal is known, both
 * sets are possible, so the high watermark must satisfy the larger one (KIP-497).
 *
 * Invariants:
 * 1. The ISR in the metadata is `committed`, or a set that was proposed since.
 * 2. A proposal belongs to a leader epoch and a partition epoch. A registration with a later one ends it.
 *
 * Example. Broker 1 leads with `min.insync.replicas=2`, and broker 3 has just caught up:
 *
 * ```text
 * event                                  committed   waited for   high watermark
 * all have 110; 1 proposes to add 3      1 2         1 2 3        110
 * 1 and 2 reach 120                      1 2         1 2 3        110
 * the proposal times out                 1 2         1 2 3        110
 * a later partition epoch, without 3     1 2         1 2          120
 * 2 is removed and stays eligible        1           (too few)    120
 * 1 reaches 130                          1           (too few)    120
 * ```
 *
 * In the second and third row, the metadata may already list broker 3, and could elect it. Had the leader acknowledged
 * offsets 110 to 119, that election would lose them. Only a later partition epoch proves that the proposal can no
 * longer succeed.
 *
 * In the last two rows the high watermark stands still, so broker 2 keeps every acknowledged record although it is
 * outside the ISR. That makes it safe to elect if broker 1 fails too (KIP-966).
 */
export class IsrState {
  #registration: PartitionRegistration;
  #pending: IsrProposal | undefined;
  /** Replicas that a proposal with an unknown outcome may have added to the ISR in this partition epoch. */
  readonly #uncertain = new Set<number>();

  constructor(registration: PartitionRegistration) {
    this.#registration = registration;
  }

  get registration(): PartitionRegistration {
    return this.#registration;
  }

  get committed(): readonly number[] {
    return this.#registration.isr;
  }

  /** The running proposal. */
  get pending(): IsrProposal | undefined {
    return this.#pending;
  }

  /** Whether enough replicas are in sync. Replicas that a proposal adds do not count yet. */
  get isEnough(): boolean {
    // The leader waits only for replicas, so a repeated or unknown id in the ISR is not a copy.
    let copies = 0;
    for (const brokerId of this.#registration.replicas) if (this.committed.includes(brokerId)) copies++;
    return copies >= this.#registration.minInsyncReplicas;
  }

  /** Whether the broker is in the ISR, or may already be. */
  mayContain(brokerId: number): boolean {
    return (
      this.committed.includes(brokerId) ||
      this.#uncertain.has(brokerId) ||
      (this.#pending?.isr.some((member) => member.brokerId === brokerId) ?? false)
    );
  }

  /** Whether the broker is outside the ISR but may be elected. */
  isEligible(brokerId: number): boolean {
    return this.#registration.eligibleReplicas?.includes(brokerId) === true;
  }

  /** Applies the registration from the metadata. @returns false if it is outdated */
  update(registration: PartitionRegistration): boolean {
    const { partitionEpoch } = this.#registration;
    if (registration.partitionEpoch < partitionEpoch) return false;
    this.#registration = registration;
    // Proposals for an earlier partition epoch can no longer succeed.
    if (registration.partitionEpoch > partitionEpoch) this.#forgetProposals();
    return true;
  }

  propose(proposal: IsrProposal): void {
    const { leaderEpoch, partitionEpoch } = this.#registration;
    assert(this.#pending === undefined, 'only one change of the ISR is proposed at a time');
    assert(
      proposal.leaderEpoch === leaderEpoch && proposal.partitionEpoch === partitionEpoch,
      'a change of the ISR is proposed for the current leader epoch and partition epoch',
    );
    this.#pending = proposal;
  }

  /** Applies the response to a proposal, which may arrive late. @returns whether anything changed */
  onResponse(proposal: IsrProposal, response: IsrAnswer): boolean {
    if (proposal.leaderEpoch !== this.#registration.leaderEpoch) return false;
    if (response.kind === 'accepted') {
      const { partitionEpoch, isr } = response;
      if (partitionEpoch <= this.#registration.partitionEpoch) return this.#end(proposal);
      return this.update({ ...this.#registration, partitionEpoch, isr });
    }
    const isCurrent = proposal.partitionEpoch === this.#registration.partitionEpoch;
    if (response.kind === 'unknown' && isCurrent) {
      for (const brokerId of proposal.entering) this.#uncertain.add(brokerId);
    }
    return this.#end(proposal);
  }

  #end(proposal: IsrProposal): boolean {
    if (this.#pending !== proposal) return false;
    this.#pending = undefined;
    return true;
  }

  #forgetProposals(): void {
    this.#pending = undefined;
    this.#uncertain.clear();
  }
}
