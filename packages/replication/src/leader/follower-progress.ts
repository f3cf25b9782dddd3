/** The progress of a follower, as its fetches report it. */
export interface FollowerProgress {
  readonly brokerId: number;
  /** The broker epoch of the process that fetched last, -1 before the first fetch in this leader epoch. */
  readonly brokerEpoch: number;
  /** The follower has all records below this offset durably; -1 if unknown. */
  readonly endOffset: number;
  readonly logStartOffset: number;
  /** When the follower fetched last, on the leader's monotonic clock. */
  readonly lastFetchMs: number;
  /** The end of the leader's log at that time. */
  readonly leaderEndOffsetAtLastFetch: number;
  /** An earlier end offset of the leader's log that the follower had not yet reached; see {@link noteFetch}. */
  readonly markedEndOffset: number;
  /** When {@link markedEndOffset} was recorded. */
  readonly markedMs: number;
  /** The last time at which the follower is known to have had all of the leader's records. */
  readonly lastCaughtUpMs: number;
}

/** The leader's own record. It changes in place: a copy for each report would outlive the young generation. */
export type TrackedProgress = { -readonly [Name in keyof FollowerProgress]: FollowerProgress[Name] };

/** The position that a fetch or a report of a follower contains. */
export interface FollowerPosition {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  /** The follower has all records below it durably. */
  readonly endOffset: number;
  readonly logStartOffset: number;
}

/**
 * A follower that has not fetched in this leader epoch. @param caughtUpMs - for members of the ISR, the start of the
 * epoch
 */
export function unseenFollower(brokerId: number, caughtUpMs: number): TrackedProgress {
  return {
    brokerId,
    brokerEpoch: -1,
    endOffset: -1,
    logStartOffset: -1,
    lastFetchMs: Number.NEGATIVE_INFINITY,
    leaderEndOffsetAtLastFetch: Number.POSITIVE_INFINITY,
    markedEndOffset: -1,
    markedMs: Number.NEGATIVE_INFINITY,
    lastCaughtUpMs: caughtUpMs,
  };
}

/**
 * Updates the progress after a fetch. The new position may be lower than the last one, because a replica that lost
 * records must not count for them. The high watermark does not go back for that.
 *
 * Under steady load, followers never report the leader's current end. So the leader marks its end at some time, and
 * once the follower has reached the mark, it was caught up at that time, and the next mark is set (as KIP-16, but
 * several reports may be in flight before a mark is reached).
 *
 * Example: the leader's log ended at 100 at the last mark, and ends at 120 now. A report of 90 changes nothing. A
 * report of 100 shows that the follower was caught up at the time of the mark; the next mark is 120.
 */
export function noteFetch(
  progress: TrackedProgress,
  { brokerId, brokerEpoch, endOffset, logStartOffset }: FollowerPosition,
  leaderEndOffset: number,
  nowMs: number,
): void {
  const isSameProcess = progress.brokerEpoch === brokerEpoch || progress.brokerEpoch === -1;
  if (!isSameProcess) Object.assign(progress, unseenFollower(brokerId, Number.NEGATIVE_INFINITY));
  const isCaughtUp = endOffset >= leaderEndOffset;
  const isAtMark = endOffset >= progress.markedEndOffset;
  const caughtUpMs = isCaughtUp ? nowMs : isAtMark ? progress.markedMs : Number.NEGATIVE_INFINITY;
  progress.brokerEpoch = brokerEpoch;
  progress.endOffset = endOffset;
  progress.logStartOffset = logStartOffset;
  progress.lastFetchMs = nowMs;
  progress.leaderEndOffsetAtLastFetch = leaderEndOffset;
  progress.lastCaughtUpMs = Math.max(progress.lastCaughtUpMs, caughtUpMs);
  if (!isAtMark) return;
  progress.markedEndOffset = leaderEndOffset;
  progress.markedMs = nowMs;
}

/** Whether a member of the ISR keeps up: it has all records, or had them at most `lagTimeMaxMs` ago. */
export function keepsUp(
  progress: FollowerProgress,
  leaderEndOffset: number,
  nowMs: number,
  lagTimeMaxMs: number,
): boolean {
  return progress.endOffset >= leaderEndOffset || nowMs - progress.lastCaughtUpMs <= lagTimeMaxMs;
}
