import { assert } from '@streambus/runtime';
import { allVoters, isVoter } from '../membership/membership.ts';
import { outcomeOf } from '../membership/quorums.ts';
import type { VoteRequest, VoteResponse } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Campaigner, ElectionTimer } from '../node/roles.ts';
import { nextTerm, type Term } from '../types/identifiers.ts';
import { commitReport } from './commit-reports.ts';
import { becomeLeader } from './leadership.ts';
import { heedObjection } from './objections.ts';
import { hasUnappliedChange, recoverCommit } from './pending-changes.ts';
import { responseKindOf } from './voting.ts';

/*
 * The candidate's side of an election (section 3.4). With `preVote`, a node first asks whether it would win, and
 * raises its term only then (section 9.6). A node that cannot win therefore never deposes a working leader.
 */

type Cause = 'timeout' | 'transfer';

export function tickElectionTimer(node: NodeState, timer: ElectionTimer): void {
  timer.elapsed += 1;
  if (timer.elapsed < timer.timeout || !isEligible(node)) return;
  timer.elapsed = 0;
  campaign(node, 'timeout');
}

/** Campaigns as if the election timer had expired, unless that could break a lease. */
export function campaignOnRequest(node: NodeState): void {
  if (node.usesLeases && (node.role.kind === 'leader' || node.votePromiseTicks > 0)) {
    const fields = { leader: node.leader };
    node.logger.warn(fields, 'raft does not start an election: reads depend on the lease of the leader');
  } else {
    campaign(node, 'timeout');
  }
}

/** Starts a pre-vote or an election, if this node may. A transfer needs no pre-vote: the leader asked for it. */
export function campaign(node: NodeState, cause: Cause): void {
  const { role, logger } = node;
  if (role.kind === 'leader') return;
  if (!isEligible(node)) {
    logger.warn({ id: node.id }, 'raft cannot start an election: this node is not a voter, or is restoring a snapshot');
    return;
  }
  recoverCommit(node);
  if (hasUnappliedChange(node)) {
    logger.warn({ term: node.term }, 'raft cannot start an election: a committed membership change is not applied yet');
  } else if (node.settings.preVote && cause !== 'transfer') {
    // The requests name the next term, which this node enters only after a quorum grants them.
    node.assumeRole({ kind: 'preCandidate', timer: role.timer, ballot: new Map() });
    requestVotes(node, 'preVote', nextTerm(node.term), cause);
  } else {
    startElection(node, cause);
  }
}

/** Enters a response in the ballot that it belongs to, and acts on the outcome. */
export function countVote(node: NodeState, response: VoteResponse): void {
  const { role } = node;
  const counter = response.kind === 'voteResponse' ? 'candidate' : 'preCandidate';
  if (role.kind !== counter || heedObjection(node, response)) return;

  assert(response.term === 0 || response.term >= node.term, 'a vote of an earlier term is counted');
  const { ballot } = role;
  if (!ballot.has(response.from)) ballot.set(response.from, response.granted);
  logCount(node, role, response);

  const outcome = outcomeOf(node.membership, ballot);
  if (outcome === 'open') return;
  if (outcome === 'lost') node.stepDown();
  else if (role.kind === 'preCandidate') startElection(node, 'timeout');
  // The candidate's own grant proves that its term is stored (invariant 6). Without that it could lead, crash, win the
  // same term again, and write different entries at the same positions.
  else if (ballot.get(node.id) === true) becomeLeader(node);
}

function isEligible(node: NodeState): boolean {
  return isVoter(node.membership, node.id) && !node.log.hasPendingSnapshot;
}

function startElection(node: NodeState, cause: Cause): void {
  assert(node.role.kind !== 'leader', 'a leader starts an election');
  assert(!node.log.hasPendingSnapshot, 'a node starts an election while it restores a snapshot');
  node.enterTerm(nextTerm(node.term));
  node.voteFor(node.id);
  node.assumeRole({ kind: 'candidate', timer: node.drawTimer(), ballot: new Map() });
  requestVotes(node, 'vote', node.term, cause);
}

/** Asks every voter. The node's own grant is a message too, so that it waits for the write like any other vote. */
function requestVotes(node: NodeState, kind: VoteRequest['kind'], term: Term, cause: Cause): void {
  const request = {
    kind,
    last: node.log.lastPosition,
    isTransfer: cause === 'transfer',
    committed: commitReport(node),
  };
  for (const to of allVoters(node.membership)) {
    node.send(to, to === node.id ? { kind: responseKindOf(kind), granted: true } : request, term);
  }
}

function logCount(node: NodeState, { ballot }: Campaigner, { from }: VoteResponse): void {
  const responses = allVoters(node.membership).map((id) => ballot.get(id));
  const granted = responses.filter((response) => response === true).length;
  const rejected = responses.filter((response) => response === false).length;
  node.logger.debug({ term: node.term, from, granted, rejected }, 'raft counted a vote');
}
