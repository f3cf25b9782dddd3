import type { ConfState } from '../types/conf-state.ts';
import { asIndex, type LogIndex, minIndex, type NodeId, noLimit, zeroIndex } from '../types/identifiers.ts';

/*
 * A quorum is a majority of the incoming voters together with a majority of the outgoing voters (section 4.3).
 * Outside a joint membership there are no outgoing voters, and an empty set agrees to everything. So one definition
 * serves elections, commitment, reads and the quorum check, joint or not.
 */

export type Voters = Pick<ConfState, 'voters' | 'votersOutgoing'>;

/** The result of a vote. It is `open` while the missing responses can still decide it. */
export type Outcome = 'won' | 'lost' | 'open';

/** Whether the voters that agree are a quorum. */
export function isQuorum({ voters, votersOutgoing }: Voters, agrees: (id: NodeId) => boolean): boolean {
  return isMajority(voters, agrees) && isMajority(votersOutgoing, agrees);
}

/** Evaluates a ballot, which has true for a grant, false for a rejection, and nothing for a missing response. */
export function outcomeOf(voters: Voters, ballot: ReadonlyMap<NodeId, boolean>): Outcome {
  if (isQuorum(voters, (id) => ballot.get(id) === true)) return 'won';
  return isQuorum(voters, (id) => ballot.get(id) !== false) ? 'open' : 'lost';
}

/** The highest index that a quorum has reached; `noLimit` without any voter. */
export function quorumIndex({ voters, votersOutgoing }: Voters, reachedBy: (id: NodeId) => LogIndex): LogIndex {
  const incoming = majorityIndex(voters, reachedBy);
  return votersOutgoing.length === 0 ? incoming : minIndex(incoming, majorityIndex(votersOutgoing, reachedBy));
}

function isMajority(ids: readonly NodeId[], agrees: (id: NodeId) => boolean): boolean {
  return ids.length === 0 || 2 * ids.filter(agrees).length > ids.length;
}

/** This runs for every acknowledgement. With a handful of voters, counting is faster than sorting. */
function majorityIndex(ids: readonly NodeId[], reachedBy: (id: NodeId) => LogIndex): LogIndex {
  if (ids.length === 0) return asIndex(noLimit);
  const indexes = ids.map(reachedBy);
  let highest = zeroIndex;
  for (const index of indexes) {
    if (index <= highest) continue;
    let reached = 0;
    for (const other of indexes) if (other >= index) reached += 1;
    if (2 * reached > ids.length) highest = index;
  }
  return highest;
}
