import { isVoter } from '../membership/membership.ts';
import type { Incoming, LeaderMessage, VoteRequest } from '../messages/kinds.ts';
import { fromWire } from '../messages/wire.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import { entriesBytes } from '../types/entry.ts';
import { noNode, zeroIndex } from '../types/identifiers.ts';
import type { Message } from '../types/message.ts';
import { campaign, countVote, tickElectionTimer } from './campaign.ts';
import { learnCommit } from './commit-reports.ts';
import { confirmApplied, confirmWrite } from './confirmations.ts';
import { handleLeaderMessage } from './following.ts';
import { forward, forwardProposal } from './forwarding.ts';
import { handleTransferRequest } from './handover.ts';
import { checkQuorum, sendPeriodicHeartbeats, tickLeader } from './leadership.ts';
import { heedObjection } from './objections.ts';
import { acceptProposal } from './proposals.ts';
import { serveRead } from './reads.ts';
import { handleResponse } from './responses.ts';
import { forgetLeader, handleVoteRequest, isBlockedByLeader, refuseBlockedRequest } from './voting.ts';

/*
 * The two inputs that drive the protocol: ticks and messages. This file decides which rule applies, and so is also
 * the table of contents of the core.
 */

export function tick(node: NodeState): void {
  if (node.votePromiseTicks > 0) node.votePromiseTicks -= 1;
  const { role } = node;
  if (role.kind === 'leader') tickLeader(node, role);
  else tickElectionTimer(node, role.timer);
}

/** Terms are Raft's logical clock (section 3.3): a message's term is compared with the node's before all else. */
export function receive(node: NodeState, wire: Message): void {
  const message = fromWire(wire);
  const { term, from, type } = wire;
  if (term === 0 && needsTerm(message)) node.logger.warn({ from, type }, 'raft ignored a request without a term');
  else if (term === 0 || term === node.term) dispatch(node, message);
  else if (term > node.term) receiveFromLaterTerm(node, message);
  else receiveFromEarlierTerm(node, message);
}

/** Proposals, reads and local inputs belong to no term. A message that could depose a leader must name one. */
function needsTerm(message: Incoming): boolean {
  return isFromLeader(message) || isVoteRequest(message) || message.kind === 'timeoutNow';
}

function receiveFromLaterTerm(node: NodeState, message: Incoming): void {
  if (isVoteRequest(message) && isBlockedByLeader(node, message)) {
    refuseBlockedRequest(node, message);
    return;
  }
  // A pre-vote and its grant name a term that has not begun, and may never begin.
  const isHypothetical = message.kind === 'preVote' || (message.kind === 'preVoteResponse' && message.granted);
  if (!isHypothetical) {
    node.enterTerm(message.term);
    node.follow(isFromLeader(message) ? message.from : noNode);
  }
  dispatch(node, message);
}

function receiveFromEarlierTerm(node: NodeState, message: Incoming): void {
  switch (message.kind) {
    case 'append':
    case 'heartbeat':
      // With these options the leader ignores this node's vote requests. If this node's term rose while it was
      // disconnected, only a response can tell the leader.
      if (node.settings.checkQuorum || node.settings.preVote) {
        node.send(message.from, { kind: 'appendAccepted', matchIndex: zeroIndex });
      }
      return;
    case 'vote': {
      // Without pre-vote, only this tells a candidate the term of a voter that campaigns among former members.
      const wouldAskSender = isVoter(node.membership, node.id) && isVoter(node.membership, message.from);
      if (!node.settings.preVote && (node.settings.checkQuorum || !wouldAskSender))
        node.send(message.from, { kind: 'voteResponse', granted: false });
      return;
    }
    case 'preVote':
      // The sender cannot win until it learns the current term.
      node.send(message.from, { kind: 'preVoteResponse', granted: false });
      return;
    case 'preVoteResponse':
      // An objection may arrive after the pre-vote was won.
      if (node.role.kind === 'candidate') heedObjection(node, message);
      // A pre-vote never raises the voter's term, so a former member may stay in an earlier one for ever.
      learnCommit(node, message);
      return;
    case 'stored':
      confirmWrite(node, message);
      return;
  }
}

/** Handles the messages that mean the same in every role, and passes the others on. */
function dispatch(node: NodeState, message: Incoming): void {
  switch (message.kind) {
    case 'append':
    case 'heartbeat':
    case 'snapshot':
      handleLeaderMessage(node, message);
      return;
    case 'vote':
    case 'preVote':
      handleVoteRequest(node, message);
      learnCommit(node, message);
      return;
    case 'voteResponse':
    case 'preVoteResponse':
      countVote(node, message);
      learnCommit(node, message);
      return;
    case 'campaign':
      campaign(node, 'timeout');
      return;
    case 'stored':
      confirmWrite(node, message);
      return;
    case 'applied':
      confirmApplied(node, { entries: message.entries, bytes: entriesBytes(message.entries) });
      return;
    default:
      if (node.role.kind === 'leader') dispatchOnLeader(node, node.role, message);
      else dispatchOnNonLeader(node, message);
  }
}

function dispatchOnLeader(node: NodeState, leader: Leader, message: Incoming): void {
  switch (message.kind) {
    case 'appendAccepted':
    case 'appendRejected':
    case 'heartbeatResponse':
      handleResponse(node, leader, message);
      return;
    case 'propose':
      acceptProposal(node, leader, message.entries);
      return;
    case 'readIndex':
      serveRead(node, leader, message);
      return;
    case 'transferLeader':
      handleTransferRequest(node, leader, message.target);
      return;
    case 'beat':
      sendPeriodicHeartbeats(node, leader);
      return;
    case 'checkQuorum':
      checkQuorum(node, leader);
      return;
  }
}

/** A campaigner knows no leader, so it forwards nothing, like a follower without one. */
function dispatchOnNonLeader(node: NodeState, message: Incoming): void {
  const { role } = node;
  switch (message.kind) {
    case 'propose':
      forwardProposal(node, message);
      return;
    case 'readIndex':
    case 'transferLeader':
      forward(node, message);
      return;
    case 'readIndexResponse':
      if (role.kind === 'follower') node.effects.reportRead({ index: message.readIndex, context: message.context });
      return;
    case 'timeoutNow':
      if (role.kind === 'follower' && node.markedTerm !== node.term) campaign(node, 'transfer');
      return;
    case 'forgetLeader':
      if (role.kind === 'follower') forgetLeader(node, role);
      return;
  }
}

function isFromLeader(message: Incoming): message is LeaderMessage {
  return message.kind === 'append' || message.kind === 'heartbeat' || message.kind === 'snapshot';
}

function isVoteRequest(message: Incoming): message is VoteRequest {
  return message.kind === 'vote' || message.kind === 'preVote';
}
