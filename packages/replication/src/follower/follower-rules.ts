import { errorByCode } from '@streambus/kafka';
import type { LeaderAnswer } from '../fetch/partition-fetch.ts';

/** The offsets and epochs of the follower's log. */
export interface FollowerEnds {
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  /** The end offset of a leader epoch in this log (KIP-101). */
  epochEndOffset(epoch: number): { readonly epoch: number; readonly endOffset: number } | undefined;
}

/** The action that a follower must take on a response. */
export type FollowerStep =
  /** Validate and append the records, and adopt the leader's offsets. */
  | { readonly kind: 'append' }
  /** Truncate the log at `endOffset` and fetch again. */
  | { readonly kind: 'truncate'; readonly endOffset: number }
  /** Remove all records and restart the log at `startOffset`. */
  | { readonly kind: 'restart'; readonly startOffset: number }
  /** Change nothing and fetch again later. */
  | { readonly kind: 'wait'; readonly message: string };

/** Decides what a follower must do with the response of its leader. */
export function followerStep(ends: FollowerEnds, response: LeaderAnswer): FollowerStep {
  if (response.errorCode !== 0) return stepAfterError(ends, response);
  const { epoch, endOffset } = response.divergingEpoch;
  if (endOffset >= 0) return { kind: 'truncate', endOffset: commonEndOffset(ends, epoch, endOffset) };
  return { kind: 'append' };
}

/**
 * The highest offset up to which both logs can be equal, given the end of the leader's highest epoch that is at most
 * the follower's (KIP-101, KIP-595). If the follower does not have that epoch, the end of its own previous epoch
 * applies, and the next response may truncate further.
 */
function commonEndOffset({ logEndOffset, epochEndOffset }: FollowerEnds, epoch: number, endOffset: number): number {
  const own = epochEndOffset(epoch)?.endOffset ?? logEndOffset;
  return Math.min(own, endOffset, logEndOffset);
}

function stepAfterError(ends: FollowerEnds, { errorCode, logStartOffset }: LeaderAnswer): FollowerStep {
  const { logStartOffset: ownStart, logEndOffset: ownEnd } = ends;
  const name = errorByCode(errorCode)?.name ?? `error ${errorCode}`;
  if (name !== 'OFFSET_OUT_OF_RANGE' || logStartOffset < 0)
    return { kind: 'wait', message: `the leader answered ${name}` };
  // Restart only if the leader has deleted these records, or if the log is empty. Records that the leader lacks are
  // truncated by epoch instead.
  if (logStartOffset > ownEnd || (ownStart === ownEnd && logStartOffset !== ownEnd)) {
    return { kind: 'restart', startOffset: logStartOffset };
  }
  return {
    kind: 'wait',
    message: `the leader answered ${name}: its log starts at ${logStartOffset}, this replica has ${ownStart} to ${ownEnd}`,
  };
}
