import { quorumIndex } from '../membership/quorums.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';

/**
 * Commits what a quorum has stored, but only at an entry of the leader's own term (invariant 7, section 3.6.2).
 *
 * An older entry is not safe just because a quorum has it. Here node 1 leads term 4, and has copied its entry of term
 * 2 to a majority:
 *
 * ```text
 * index    1  2  3                               1  2  3
 * node 1   1  2  4   leader of term 4            1  2  4
 * node 2   1  2                                  1  2  4
 * node 3   1  3      led term 3, now offline     1  3
 *          2 is not committed                    2 and 3 are committed
 * ```
 *
 * On the left, node 3 can still win node 2's vote, because its last term is higher, and then overwrites index 2. On
 * the right a majority ends in term 4, so node 3 cannot win, and everything up to index 3 is safe. This is why a new
 * leader starts with an empty entry.
 *
 * @returns whether the commit index rose
 */
export function advanceCommit(node: NodeState, leader: Leader): boolean {
  node.assertLeads(leader);
  const { log } = node;
  const index = quorumIndex(node.membership, leader.replicas.matchOf);
  if (index <= log.commit || log.termAt(index) !== node.term) return false;
  log.raiseCommit(index);
  return true;
}
