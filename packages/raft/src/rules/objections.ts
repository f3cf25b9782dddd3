import { assert } from '@streambus/runtime';
import { isLater } from '../log/position.ts';
import type { Objection, VoteRequest, VoteResponse } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import { zeroTerm } from '../types/identifiers.ts';

/*
 * The option `guardCommitted`. Raft assumes that a stored entry is never lost. If a disk loses one, the election
 * restriction no longer protects it:
 *
 *   index    1  2  3
 *   node 1   1  1  1     knows that entry 3 is committed, on nodes 1 and 2
 *   node 2   1  1        has lost entry 3, and would vote for node 3
 *   node 3   1  1        campaigns
 *
 * Node 1 is outvoted, but its rejection can say that the candidate lacks a committed entry, and the candidate then
 * withdraws.
 */

/** The objection to a candidate that lacks an entry which this node knows to be committed. */
export function objectionTo({ settings, log }: NodeState, { last }: VoteRequest): Objection | undefined {
  const { commit } = log;
  if (!settings.guardCommitted || commit === 0) return undefined;
  const lacksCommitted = last.index < commit || last.term < (log.termAt(commit) ?? zeroTerm);
  return lacksCommitted ? { last: log.lastPosition, commit } : undefined;
}

/**
 * Withdraws from the campaign if the response has an objection from a node that could win instead. Without that
 * condition, a cluster that has continued without the entry would never elect a leader again.
 *
 * @returns whether the node withdrew
 */
export function heedObjection(node: NodeState, { from, objection }: VoteResponse): boolean {
  assert('ballot' in node.role, 'only a node that campaigns can withdraw');
  const { settings, log } = node;
  if (!settings.guardCommitted || objection === undefined) return false;
  const { last, commit } = objection;
  if (!isLater(last, log.lastPosition)) return false;
  node.logger.info({ from, commit, lastIndex: log.lastIndex }, 'raft candidate withdraws: it lacks a committed entry');
  node.stepDown();
  return true;
}
