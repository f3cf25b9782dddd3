/**
 * Replaces each proposal that a leader is about to append, from `firstIndex` on. They are in their session envelopes,
 * or empty. The core may still drop them.
 */
export type ProposalReview = (
  proposals: readonly Uint8Array[],
  term: number,
  firstIndex: number,
) => readonly Uint8Array[];

/** The reviews of this package's own state machines. It is not a method, because that would be public. */
export const proposalReviews: WeakMap<object, ProposalReview> = new WeakMap();
