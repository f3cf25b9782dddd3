import { allVoters, isVoter } from '../membership/membership.ts';
import { outcomeOf } from '../membership/quorums.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Campaigner, ElectionTimer } from '../node/roles.ts';
import { emptyBytes } from '../types/entry.ts';
import { nextTerm, type Term } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import { commitReport } from './commit-reports.ts';
import { heedObjection } from './objections.ts';
import { takeOffice } from './office.ts';
import { hasUnappliedChange, recoverCommit } from './pending-changes.ts';
import { responseTypeOf, transferContext, type VoteRequestType } from './voting.ts';

/*
 * The candidate's side of an election (section 3.4). With `preVote`, a node first asks whether it would win, and
 * raises its term only then (section 9.6). A node that cannot win therefore never deposes a working leader.
 */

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
export function campaign(node: NodeState, cause: 'timeout' | 'transfer'): void {
  const { role, logger } = node;
  if (role.kind === 'leader') return;
  if (!isEligible(node)) {
    logger.warn({ id: node.id }, 'raft cannot start an election: this node is not a voter, or is restoring a snapshot');
    return;
  }
  recoverCommit(node);
  if (hasUnappliedChange(node)) {
    logger.warn({ term: node.term }, 'raft cannot start an election: a committed membership change is not applied yet');
  } else if (cause === 'transfer') {
    startElection(node, transferContext());
  } else if (node.settings.preVote) {
    // The requests name the next term, which this node enters only after a quorum grants them.
    node.assumeRole({ kind: 'preCandidate', timer: role.timer, ballot: new Map() });
    canvass(node, MessageType.preVote, nextTerm(node.term), emptyBytes);
  } else {
    startElection(node, emptyBytes);
  }
}

/** Enters a response in the ballot that it belongs to, and acts on the outcome. */
export function countVote(node: NodeState, response: Message): void {
  const { role } = node;
  const counter = response.type === MessageType.voteResponse ? 'candidate' : 'preCandidate';
  if (role.kind !== counter || heedObjection(node, response)) return;

  const { ballot } = role;
  if (!ballot.has(response.from)) ballot.set(response.from, !response.reject);
  logCount(node, role, response);

  const outcome = outcomeOf(node.membership, ballot);
  if (outcome === 'open') return;
  if (outcome === 'lost') node.stepDown();
  else if (role.kind === 'preCandidate') startElection(node, emptyBytes);
  // The candidate's own grant proves that its term is stored (invariant 6). Without that it could lead, crash, win the
  // same term again, and write different entries at the same positions.
  else if (ballot.get(node.id) === true) takeOffice(node);
}

function isEligible(node: NodeState): boolean {
  return isVoter(node.membership, node.id) && !node.log.hasPendingSnapshot;
}

function startElection(node: NodeState, context: Uint8Array): void {
  node.enterTerm(nextTerm(node.term));
  node.voteFor(node.id);
  node.assumeRole({ kind: 'candidate', timer: node.drawTimer(), ballot: new Map() });
  canvass(node, MessageType.vote, node.term, context);
}

/** Asks every voter. The node's own grant is a message too, so that it waits for the write like any other vote. */
function canvass(node: NodeState, type: VoteRequestType, term: Term, context: Uint8Array): void {
  const { lastIndex: index, lastTerm: logTerm } = node.log;
  for (const to of allVoters(node.membership)) {
    node.send(
      to === node.id
        ? { type: responseTypeOf(type), to, term }
        : { type, to, term, index, logTerm, context, ...commitReport(node) },
    );
  }
}

function logCount(node: NodeState, { ballot }: Campaigner, { from }: Message): void {
  const responses = allVoters(node.membership).map((id) => ballot.get(id));
  const granted = responses.filter((response) => response === true).length;
  const rejected = responses.filter((response) => response === false).length;
  node.logger.debug({ term: node.term, from, granted, rejected }, 'raft counted a vote');
}
