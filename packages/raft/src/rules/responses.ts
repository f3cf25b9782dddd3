import { assert } from '@streambus/runtime';
import type { Outcome, Replica } from '../leader-state/replica.ts';
import type { AppendRejected, FollowerResponse } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import type { LogIndex } from '../types/identifiers.ts';
import { advanceCommit } from './commitment.ts';
import { handOverIfCaughtUp } from './handover.ts';
import { reportFollowerAhead } from './lost-entries.ts';
import { countReadAcknowledgement, serveDeferredReads } from './reads.ts';
import { broadcast, fillWindow, update } from './sending.ts';

/* What a leader learns from responses, and what it sends next. */

/** A replica's outcome, unless the response has raised the commit index. That concerns every peer. */
type Finding = Outcome | 'committedByPeer' | 'committedByLeader';

type FollowUp = (node: NodeState, leader: Leader, sender: Replica) => void;

/** Everything that a response makes the leader send, in order. Flow control may still hold back an append. */
const followUps: Readonly<Record<Finding, readonly FollowUp[]>> = {
  nothingNew: [],
  needsAppend: [update],
  stored: [fillWindow, handOverIfCaughtUp],
  // A peer that was paused during the last broadcast would otherwise wait for a heartbeat to learn the commit index.
  storedWithOldCommit: [update, fillWindow, handOverIfCaughtUp],
  committedByPeer: [serveDeferredReads, broadcast, fillWindow, handOverIfCaughtUp],
  committedByLeader: [serveDeferredReads, broadcast],
};

export function handleResponse(node: NodeState, leader: Leader, response: FollowerResponse): void {
  assert(response.term === node.term || response.term === 0, 'a leader counts a response of another term');
  const sender = leader.replicas.find(response.from);
  if (sender === undefined) return;
  sender.recentActive = true;
  for (const followUp of followUps[learnFrom(node, leader, sender, response)]) followUp(node, leader, sender);
  if (response.kind === 'heartbeatResponse') countReadAcknowledgement(node, leader, response);
}

/** Updates what the leader knows, and sends nothing. */
function learnFrom(node: NodeState, leader: Leader, sender: Replica, response: FollowerResponse): Finding {
  const { lastIndex } = node.log;
  if (response.kind === 'heartbeatResponse') {
    const { last } = response;
    if (last !== undefined && node.log.contains(last.index, last.term)) sender.received(last.index);
    return sender.answeredHeartbeat(leader.clock, lastIndex);
  }
  if (response.kind === 'appendRejected') return learnFromRejection(node, sender, response);
  if (response.matchIndex <= lastIndex) return learnFromAcknowledgement(node, leader, sender, response.matchIndex);
  reportFollowerAhead(node, response);
  return 'nothingNew';
}

function learnFromAcknowledgement(node: NodeState, leader: Leader, sender: Replica, index: LogIndex): Finding {
  const outcome = sender.acknowledged(index, node.log.firstIndex, node.log.commit);
  const hasCommitted = outcome !== 'nothingNew' && advanceCommit(node, leader);
  // The leader's own write counts for the quorum, but there is nothing to send to its author.
  if (sender.id === node.id) return hasCommitted ? 'committedByLeader' : 'nothingNew';
  return hasCommitted ? 'committedByPeer' : outcome;
}

/**
 * Searches backwards for the point where the logs match. Going back one entry per rejection (section 3.5) would take a
 * round trip for each. Instead both sides skip whole terms, because terms never decrease along a log:
 *
 * ```text
 * index      1  2  3  4  5  6  7  8  9
 * leader     1  1  3  3  3  3  5  5  5
 * follower   1  1  2  2  4  4  4
 *
 * the leader tries   the follower hints                    the leader concludes
 * (9, term 5)        (7, term 4): its log ends there       7 has term 5, above 4: try 6
 * (6, term 3)        (4, term 2): 5 and 6 are above 3      3 and 4 have term 3, above 2: try 2
 * (2, term 1)        a match
 * ```
 *
 * Both apply the same function, `matchBound`, to their own log.
 */
function learnFromRejection(node: NodeState, sender: Replica, { from, rejectedIndex, hint }: AppendRejected): Outcome {
  const bound = hint.term === 0 ? hint.index : node.log.matchBound(hint.index, hint.term).index;
  node.logger.debug({ from, index: rejectedIndex, hint: bound }, 'raft append was refused');
  return sender.rejected(rejectedIndex, bound);
}
