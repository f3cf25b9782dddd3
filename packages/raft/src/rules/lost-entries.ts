import { assert } from '@streambus/runtime';
import type { LogWindow } from '../log/log-window.ts';
import type { Append, AppendAccepted } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Follower } from '../node/roles.ts';
import { type LogIndex, noNode, type Term } from '../types/identifiers.ts';

/*
 * A leader has every committed entry, unless disks have lost some (see `objections.ts`). A follower that
 * notices such a leader keeps its own entries, and marks the term so that it ignores that leader from then on.
 */

/** Whether an append has another term at an index that this log has committed. */
export function contradictsCommitted(log: LogWindow, { previousIndex, previousTerm, entries }: Append): boolean {
  if (differsFromCommitted(log, previousIndex, previousTerm)) return true;
  return previousIndex < log.commit && entries.some((entry) => differsFromCommitted(log, entry.index, entry.term));
}

/** Stops following for the rest of the term. The election timer then runs out, and this node campaigns. */
export function refuseLeader(node: NodeState, follower: Follower): void {
  assert(node.role === follower, 'only a follower refuses a leader');
  node.logger.error(
    { leader: follower.leader, term: node.term, committed: node.log.commit },
    'raft rejects a leader that lacks committed entries, because a voter has lost the end of its log. To continue without these entries, remove this node, and add it again on an empty directory',
  );
  node.markedTerm = node.term;
  follower.leader = noNode;
}

/** A follower of an earlier version does not refuse. It acknowledges its commit index, beyond the leader's log. */
export function reportFollowerAhead(node: NodeState, { from, matchIndex }: AppendAccepted): void {
  if (node.markedTerm === node.term) return;
  node.markedTerm = node.term;
  node.logger.error(
    { follower: from, committed: matchIndex, lastIndex: node.log.lastIndex, term: node.term },
    'raft leader lacks entries that a follower has committed, because a voter has lost the end of its log. Remove the follower, and add it again on an empty directory',
  );
}

function differsFromCommitted(log: LogWindow, index: LogIndex, term: Term): boolean {
  if (index === 0 || index > log.commit) return false;
  const committedTerm = log.termAt(index);
  return committedTerm !== undefined && committedTerm !== term;
}
