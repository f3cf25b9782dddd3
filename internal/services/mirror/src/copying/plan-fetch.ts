import type { CatchUpLimit } from './catch-up-limit.ts';
import type { PartitionCopy } from './partition-copy.ts';

/** How long a broker of the source cluster may wait for records. */
const maxWaitMs = 500;
const partitionMaxBytes = 1024 * 1024;
/** Under a rate limit, at least this many partitions catch up concurrently. The others follow. */
const minCatchingUp = 4;
/** Smaller fetches would be more numerous, and would delay more produce requests. */
const minCatchUpBytes = 128 * 1024;

/** One partition of a request. */
export interface PlannedCopy {
  readonly copy: PartitionCopy;
  readonly partitionMaxBytes: number;
  /** Whether its bytes count towards the limit. */
  readonly isThrottled: boolean;
}

/** The next request to a broker of the source cluster. */
export interface FetchPlan {
  readonly planned: readonly PlannedCopy[];
  readonly waitMs: number;
}

/**
 * Selects the partitions of the next request. Lagging partitions share a rate limit and catch up in turn, while the
 * others are copied without delay.
 *
 * @param roundTripMs - how long the last request for partitions that are behind took
 */
export function planFetch(
  ready: readonly PartitionCopy[],
  limit: CatchUpLimit,
  { nowMs, roundTripMs }: { readonly nowMs: number; readonly roundTripMs: number },
): FetchPlan {
  const dueMs = limit.dueMs(nowMs);
  const behind = dueMs > nowMs ? [] : ready.filter((copy) => !copy.isCaughtUp);
  const complete = ready.filter((copy) => copy.isCaughtUp);
  const planned = [...planCatchUp(behind, limit.requestBytes(roundTripMs)), ...complete.map(unthrottled)];
  const isWaiting = planned.length < ready.length;
  return { planned, waitMs: isWaiting ? Math.min(maxWaitMs, dueMs - nowMs) : maxWaitMs };
}

function unthrottled(copy: PartitionCopy): PlannedCopy {
  return { copy, isThrottled: false, partitionMaxBytes };
}

function planCatchUp(behind: readonly PartitionCopy[], requestBytes: number): readonly PlannedCopy[] {
  if (requestBytes === Number.POSITIVE_INFINITY) return behind.map(unthrottled);
  const count = Math.min(behind.length, Math.max(minCatchingUp, Math.ceil(requestBytes / partitionMaxBytes)));
  const share = Math.min(Math.max(minCatchUpBytes, Math.floor(requestBytes / count)), partitionMaxBytes);
  // Each partition gets an early turn to learn its growth rate, and another to compare its last batch after an outage.
  const isEarly = ({ inflow, isInterrupted }: PartitionCopy): boolean => !inflow.hasSize || isInterrupted;
  const ordered = [...behind.filter(isEarly), ...behind.filter((copy) => !isEarly(copy))];
  // With a limit of one byte, a broker returns only the end offset.
  return ordered.map((copy, index) => ({ copy, isThrottled: true, partitionMaxBytes: index < count ? share : 1 }));
}
