import type { Core } from '../core/core.ts';
import { abortLeaderTransfer, becomeFollower } from '../core/transitions.ts';
import type { Progress } from '../progress/progress.ts';
import { type LogIndex, type NodeId, noNode } from '../types/identifiers.ts';
import type { Message } from '../types/message.ts';
import { maybeSendAppend, sendTimeoutNow } from './replication.ts';

/** Transfers the leadership to `message.from` as soon as its log is complete (section 3.10). */
export function handleTransfer(core: Core, message: Message, progress: Progress): void {
  const to = message.from;
  if (progress.learner || to === core.leadTransferee) return;
  abortLeaderTransfer(core);
  if (to === core.settings.id) return;
  // The transfer has one election timeout from now.
  core.electionElapsedTicks = 0;
  core.leadTransferee = to;
  if (progress.match === core.log.lastIndex) sendTimeoutNow(core, to);
  else maybeSendAppend(core, to, progress, true);
}

/**
 * Steps down, and tells the most suitable voter to start an election at once, so that the cluster does not wait for an
 * election timeout. If that voter does not win, the others start an election after the timeout.
 */
export function resign(core: Core): void {
  const heir = heirOf(core);
  core.logger.warn({ term: core.term, heir }, 'raft leader steps down: it cannot append entries');
  if (heir !== undefined) sendTimeoutNow(core, heir);
  becomeFollower(core, core.term, noNode);
}

/** The recently active voter with the most entries, which include all committed ones. */
function heirOf(core: Core): NodeId | undefined {
  const { progress, configuration } = core.tracker;
  let heir: { readonly id: NodeId; readonly match: LogIndex } | undefined;
  for (const [id, { match, recentActive }] of progress) {
    const isAble = recentActive && id !== core.settings.id && configuration.voters.incoming.includes(id);
    if (isAble && (heir === undefined || match > heir.match)) heir = { id, match };
  }
  return heir?.id;
}
