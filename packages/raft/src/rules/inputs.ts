import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import { entriesBytes } from '../types/entry.ts';
import { noNode } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import { campaign, countVote, tickElectionTimer } from './campaign.ts';
import { learnCommit } from './commit-reports.ts';
import { confirmApplied, confirmWrite } from './confirmations.ts';
import { handleLeaderMessage } from './following.ts';
import { forward, forwardProposal } from './forwarding.ts';
import { handleTransferRequest } from './handover.ts';
import { heedObjection } from './objections.ts';
import { checkQuorum, sendPeriodicHeartbeats, tickLeader } from './office.ts';
import { acceptProposal } from './proposals.ts';
import { reportRead, serveRead } from './reads.ts';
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
export function receive(node: NodeState, message: Message): void {
  if (message.term === 0) receiveWithoutTerm(node, message);
  else if (message.term === node.term) dispatch(node, message);
  else if (message.term > node.term) receiveFromLaterTerm(node, message);
  else receiveFromEarlierTerm(node, message);
}

/** Proposals, reads and local inputs belong to no term. A message that could depose a leader must name one. */
function receiveWithoutTerm(node: NodeState, message: Message): void {
  const { type, from } = message;
  if (isFromLeader(type) || isVoteRequest(type) || type === MessageType.timeoutNow) {
    node.logger.warn({ from, type }, 'raft ignored a request without a term');
  } else {
    dispatch(node, message);
  }
}

function receiveFromLaterTerm(node: NodeState, message: Message): void {
  const { type } = message;
  if (isVoteRequest(type) && isBlockedByLeader(node, message)) {
    refuseBlockedRequest(node, message);
    return;
  }
  // A pre-vote and its grant name a term that has not begun, and may never begin.
  const isHypothetical = type === MessageType.preVote || (type === MessageType.preVoteResponse && !message.reject);
  if (!isHypothetical) {
    node.enterTerm(message.term);
    node.follow(isFromLeader(type) ? message.from : noNode);
  }
  dispatch(node, message);
}

function receiveFromEarlierTerm(node: NodeState, message: Message): void {
  switch (message.type) {
    case MessageType.append:
    case MessageType.heartbeat:
      // With these options the leader ignores this node's vote requests. If this node's term rose while it was
      // disconnected, only a response can tell the leader.
      if (node.settings.checkQuorum || node.settings.preVote) {
        node.send({ type: MessageType.appendResponse, to: message.from });
      }
      return;
    case MessageType.vote:
      // Without pre-vote, only this tells a candidate the term of a voter that campaigns among former members.
      if (node.settings.checkQuorum && !node.settings.preVote)
        node.send({ type: MessageType.voteResponse, to: message.from, reject: true });
      return;
    case MessageType.preVote:
      // The sender cannot win until it learns the current term.
      node.send({ type: MessageType.preVoteResponse, to: message.from, reject: true });
      return;
    case MessageType.preVoteResponse:
      // An objection may arrive after the pre-vote was won.
      if (node.role.kind === 'candidate') heedObjection(node, message);
      return;
    case MessageType.storageAppendResponse:
      confirmWrite(node, message);
      return;
  }
}

/** Handles the messages that mean the same in every role, and passes the others on. */
function dispatch(node: NodeState, message: Message): void {
  switch (message.type) {
    case MessageType.append:
    case MessageType.heartbeat:
    case MessageType.snapshot:
      handleLeaderMessage(node, message);
      return;
    case MessageType.vote:
    case MessageType.preVote:
      handleVoteRequest(node, message);
      learnCommit(node, message);
      return;
    case MessageType.voteResponse:
    case MessageType.preVoteResponse:
      countVote(node, message);
      learnCommit(node, message);
      return;
    case MessageType.campaign:
      campaign(node, 'timeout');
      return;
    case MessageType.storageAppendResponse:
      confirmWrite(node, message);
      return;
    case MessageType.storageApplyResponse:
      confirmApplied(node, { entries: message.entries, bytes: entriesBytes(message.entries) });
      return;
    default:
      if (node.role.kind === 'leader') dispatchInOffice(node, node.role, message);
      else dispatchOutOfOffice(node, message);
  }
}

function dispatchInOffice(node: NodeState, leader: Leader, message: Message): void {
  switch (message.type) {
    case MessageType.appendResponse:
    case MessageType.heartbeatResponse:
      handleResponse(node, leader, message);
      return;
    case MessageType.propose:
      acceptProposal(node, leader, message.entries);
      return;
    case MessageType.readIndex:
      serveRead(node, leader, message);
      return;
    case MessageType.transferLeader:
      handleTransferRequest(node, leader, message.from);
      return;
    case MessageType.beat:
      sendPeriodicHeartbeats(node, leader);
      return;
    case MessageType.checkQuorum:
      checkQuorum(node, leader);
      return;
  }
}

/** A campaigner knows no leader, so it forwards nothing, like a follower without one. */
function dispatchOutOfOffice(node: NodeState, message: Message): void {
  const { role } = node;
  switch (message.type) {
    case MessageType.propose:
      forwardProposal(node, message);
      return;
    case MessageType.readIndex:
      forward(node, message);
      return;
    case MessageType.transferLeader:
      forward(node, { ...message, term: node.term });
      return;
    case MessageType.readIndexResponse:
      if (role.kind === 'follower') reportRead(node, message, message.index);
      return;
    case MessageType.timeoutNow:
      if (role.kind === 'follower' && node.markedTerm !== node.term) campaign(node, 'transfer');
      return;
    case MessageType.forgetLeader:
      if (role.kind === 'follower') forgetLeader(node, role);
      return;
  }
}

function isFromLeader(type: MessageType): boolean {
  return type === MessageType.append || type === MessageType.heartbeat || type === MessageType.snapshot;
}

function isVoteRequest(type: MessageType): boolean {
  return type === MessageType.vote || type === MessageType.preVote;
}
