import type { Position } from '../log/position.ts';
import type { VoteRequest, VoteResponse } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import { asIndex, termBefore } from '../types/identifiers.ts';

/*
 * A membership change takes effect on a node only once it knows that the change is committed. If only leaders could
 * tell it, a change could end all elections:
 *
 *   index    4   5          6
 *   node 1   x   remove 2         commit index 4: it needs the vote of node 2
 *   node 2   x   remove 2   y     commit index 5: it may not campaign, and rejects the shorter log
 *
 * So vote requests and their rejections report the sender's last committed position. Nodes up to 0.3.0 ignore it: to
 * them, a rejection is an objection only if it also has the voter's last position.
 */

export function commitReport({ log }: NodeState): Position | undefined {
  const term = log.termAt(log.commit);
  return term === undefined ? undefined : { index: log.commit, term };
}

/** The report in a rejection, if it is news to the candidate, and its log may have that position. */
export function commitReportFor(node: NodeState, { committed, last }: VoteRequest): Position | undefined {
  const { commit } = node.log;
  return commit > (committed?.index ?? 0) && commit <= last.index ? commitReport(node) : undefined;
}

/** Commits the reported position if this log has it, and a membership change waits for that. */
export function learnCommit(node: NodeState, { kind, term, committed }: VoteRequest | VoteResponse): void {
  const { log, settings } = node;
  if (node.role.kind === 'leader' || committed === undefined) return;
  const commit = committed.index;
  if (commit <= log.commit || !log.contains(commit, committed.term)) return;
  if (log.changesIn(asIndex(log.commit + 1), commit, settings.maxCommittedBytesPerReady).length === 0) return;

  // A follower acknowledges its committed entries to a leader without comparing them. Only the leaders from the
  // sender's term on are certain to have these, so the node must follow no earlier one.
  const senderTerm = kind === 'preVote' ? termBefore(term) : term;
  if (senderTerm > node.term) node.enterTerm(senderTerm);
  log.raiseCommit(commit);
  // A campaign must not count its votes by a membership that is gone.
  node.stepDown();
  node.logger.info({ commit, term: node.term }, 'raft learned in an election that a membership change is committed');
}
