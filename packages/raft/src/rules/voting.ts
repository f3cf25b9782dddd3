import { assert } from '@streambus/runtime';
import { isLater } from '../log/position.ts';
import type { VoteRequest, VoteResponse } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Follower } from '../node/roles.ts';
import { noNode, termBefore } from '../types/identifiers.ts';
import { commitReportFor } from './commit-reports.ts';
import { objectionTo } from './objections.ts';

/*
 * The voter's side of an election. Learners and nodes that are not members vote too: the candidate may know of a
 * promotion that they have not applied, and it counts only the votes of its own voters.
 */

export function responseKindOf(request: VoteRequest['kind']): VoteResponse['kind'] {
  return request === 'vote' ? 'voteResponse' : 'preVoteResponse';
}

/** Answers a vote request of the current term, or a pre-vote request of the current or a later term. */
export function handleVoteRequest(node: NodeState, request: VoteRequest): void {
  const { from, term } = request;
  const real = request.kind === 'vote';
  assert(real ? term === node.term : term >= node.term, 'invariant 1: a node votes in a term that it is not in');
  // A promise outlasts a change of term, so it also binds against a candidate of the current one.
  if (node.usesLeases && isBlockedByLeader(node, request)) return;

  const granted = isFreeToVote(node, request) && hasSufficientLog(node, request);
  node.logger.info({ term: node.term, from, granted, real, vote: node.vote }, 'raft answered a vote request');

  const kind = responseKindOf(request.kind);
  if (granted) node.send(from, { kind, granted }, term);
  else
    node.send(from, {
      kind,
      granted,
      committed: commitReportFor(node, request),
      objection: objectionTo(node, request),
    });
  if (granted && real) {
    node.voteFor(from);
    if (node.role.kind !== 'leader') node.role.timer.elapsed = 0;
  }
}

/** One vote per term gives at most one leader per term (section 3.4). In a later term the vote is still unused. */
function isFreeToVote(node: NodeState, request: VoteRequest): boolean {
  if (request.term > node.term || node.vote === request.from) return true;
  return node.vote === noNode && node.leader === noNode;
}

/**
 * The election restriction (section 3.6.1). A committed entry is on a quorum, and a winner needs a vote from at least
 * one node of that quorum. So every leader has every committed entry.
 */
function hasSufficientLog(node: NodeState, request: VoteRequest): boolean {
  return !isLater(node.log.lastPosition, request.last);
}

/**
 * Whether this node disregards a candidate because a leader is active (section 4.2.3). Otherwise a node that was
 * removed or disconnected could depose one leader after another.
 */
export function isBlockedByLeader(node: NodeState, { isTransfer }: VoteRequest): boolean {
  const { role, settings } = node;
  if (isTransfer || !settings.checkQuorum) return false;
  if (role.kind === 'leader') return true;
  if (node.usesLeases) return node.votePromiseTicks > 0;
  return node.leader !== noNode && role.timer.elapsed < settings.electionTimeoutTicks;
}

/** A blocked request of a later term gets no response, unless the candidate must be told that it lost entries. */
export function refuseBlockedRequest(node: NodeState, request: VoteRequest): void {
  assert(request.term > node.term, 'a request that is not of a later term is refused as one');
  const { kind, from } = request;
  node.logger.info({ term: node.term, from, leader: node.leader }, 'raft ignored a vote request: the leader is active');
  const objection = objectionTo(node, request);
  if (objection === undefined) return;
  // The sender would discard a response of this node's lower term, so it gets one of the term that it is in.
  const term = kind === 'vote' ? request.term : termBefore(request.term);
  node.send(from, { kind: responseKindOf(kind), granted: false, objection }, term);
}

/** Ends the protection of a leader that is known to be gone, so that its successor need not wait for a timeout. */
export function forgetLeader(node: NodeState, follower: Follower): void {
  const { leader } = follower;
  if (leader === noNode) return;
  if (node.usesLeases) {
    node.logger.warn({ leader }, 'raft keeps its leader: reads depend on the lease of the leader');
    return;
  }
  node.logger.info({ leader, term: node.term }, 'raft no longer follows its leader');
  follower.leader = noNode;
}
