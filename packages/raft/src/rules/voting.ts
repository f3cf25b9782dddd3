import { isLater } from '../log/position.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Follower } from '../node/roles.ts';
import { noNode, termBefore } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import { commitReportFor } from './commit-reports.ts';
import { objectionTo } from './objections.ts';

/*
 * The voter's side of an election. Learners and nodes that are not members vote too: the candidate may know of a
 * promotion that they have not applied, and it counts only the votes of its own voters.
 */

export type VoteRequestType = typeof MessageType.vote | typeof MessageType.preVote;

const transferMark = new TextEncoder().encode('CampaignTransfer');

/** The context of a vote request that the leader itself has asked for (section 4.2.3). */
export function transferContext(): Uint8Array {
  return transferMark.slice();
}

export function responseTypeOf(request: MessageType): MessageType {
  return request === MessageType.vote ? MessageType.voteResponse : MessageType.preVoteResponse;
}

/** Answers a vote request of the current term, or a pre-vote request of the current or a later term. */
export function handleVoteRequest(node: NodeState, request: Message): void {
  // A promise outlasts a change of term, so it also binds against a candidate of the current one.
  if (node.usesLeases && isBlockedByLeader(node, request)) return;

  const { from, term } = request;
  const granted = isFreeToVote(node, request) && hasSufficientLog(node, request);
  const real = request.type === MessageType.vote;
  node.logger.info({ term: node.term, from, granted, real, vote: node.vote }, 'raft answered a vote request');

  const type = responseTypeOf(request.type);
  node.send(
    granted
      ? { type, to: from, term }
      : { type, to: from, reject: true, ...commitReportFor(node, request), ...objectionTo(node, request) },
  );
  if (granted && real) {
    node.voteFor(from);
    if (node.role.kind !== 'leader') node.role.timer.elapsed = 0;
  }
}

/** One vote per term gives at most one leader per term (section 3.4). In a later term the vote is still unused. */
function isFreeToVote(node: NodeState, request: Message): boolean {
  if (request.term > node.term || node.vote === request.from) return true;
  return node.vote === noNode && node.leader === noNode;
}

/**
 * The election restriction (section 3.6.1). A committed entry is on a quorum, and a winner needs a vote from at least
 * one node of that quorum. So every leader has every committed entry.
 */
function hasSufficientLog(node: NodeState, request: Message): boolean {
  return !isLater(node.log.lastPosition, { index: request.index, term: request.logTerm });
}

/**
 * Whether this node disregards a candidate because a leader is active (section 4.2.3). Otherwise a node that was
 * removed or disconnected could depose one leader after another.
 */
export function isBlockedByLeader(node: NodeState, { context }: Message): boolean {
  const isTransfer = context.length === transferMark.length && context.every((byte, at) => byte === transferMark[at]);
  const { role, settings } = node;
  if (isTransfer || !settings.checkQuorum) return false;
  if (role.kind === 'leader') return true;
  if (node.usesLeases) return node.votePromiseTicks > 0;
  return node.leader !== noNode && role.timer.elapsed < settings.electionTimeoutTicks;
}

/** A blocked request of a later term gets no response, unless the candidate must be told that it lost entries. */
export function refuseBlockedRequest(node: NodeState, request: Message): void {
  const { type, from } = request;
  node.logger.info({ term: node.term, from, leader: node.leader }, 'raft ignored a vote request: the leader is active');
  const objection = objectionTo(node, request);
  if (objection === undefined) return;
  // The sender would discard a response of this node's lower term, so it gets one of the term that it is in.
  const term = type === MessageType.vote ? request.term : termBefore(request.term);
  node.send({ type: responseTypeOf(type), to: from, term, reject: true, ...objection });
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
