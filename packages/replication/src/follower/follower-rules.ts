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
 *
 * Example. The two brokers led in turns, each too briefly for the other to copy its last records. The numbers are the
 * leader epochs of the records:
 *
 * ```text
 * offset     0  1  2  3  4  5  6
 * leader     1  1  2  2  2  4  4
 * follower   1  1  1  1  3  3
 *
 * fetch               the leader responds    the follower
 * offset 6, epoch 3   epoch 2 ends at 5      has no epoch 2, and its epoch 1 ends at 4: truncates to 4
 * offset 4, epoch 1   epoch 1 ends at 2      truncates to 2
 * offset 2, epoch 1   records from 2 on      appends them
 * ```
 *
 * One epoch has one leader, so two logs with the same epoch at an offset are equal up to there. Truncating to the
 * leader's 5 in the first round would keep a record of epoch 3, so the next fetch would get the same response, forever.
 * Truncating to the follower's own high watermark would need no round trip, but that value lags, and acknowledged
 * records could be lost.
 * `divergence` in `fetch-rules.ts` is the leader's side.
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
