import type { NodeState } from '../node/node-state.ts';
import { asIndex, maxIndex } from '../types/identifiers.ts';

/*
 * A candidate counts votes by the membership that it has applied. Only the quorums of consecutive memberships overlap
 * (section 4.1), so it may be at most one change behind its log.
 */

/** Whether a committed change is not applied here. The node would then count votes by a membership that is gone. */
export function hasUnappliedChange(node: NodeState): boolean {
  const { log, feed, settings } = node;
  // The caller compacts only what it has applied, and may do so before it reports that.
  const from = maxIndex(asIndex(feed.applied + 1), log.firstIndex);
  return log.changesIn(from, log.commit, settings.maxCommittedBytesPerReady).length > 0;
}

/**
 * Makes up for a commit index that a crash has lost while it kept the entries of the same batch. A leader admits a
 * change only after it has applied the one before, so all changes of a log but the last are committed.
 *
 * ```text
 * index    4   5        6   7
 * entry    x   add 4    y   add 5      the stored commit index is 4, and entry 7 proves 5
 * ```
 *
 * A leader without validation gives no such proof, and the log does not say who wrote it. So the rule is a last resort
 * before a campaign, and only for entries from before the start.
 */
export function recoverCommit(node: NodeState): void {
  const { log, lastAtStart, settings } = node;
  if (settings.disableConfChangeValidation || !log.contains(lastAtStart.index, lastAtStart.term)) return;
  const proven = log.changesIn(asIndex(log.commit + 1), lastAtStart.index, settings.maxCommittedBytesPerReady).at(-2);
  if (proven !== undefined) log.raiseCommit(proven.index);
}
