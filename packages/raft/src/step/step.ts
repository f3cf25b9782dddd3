import type { Core } from '../core/core.ts';
import { isRefused } from '../core/lost-entries.ts';
import { becomeFollower } from '../core/transitions.ts';
import {
  givesWay,
  handleVoteRequest,
  handleVoteResponse,
  ignoreCandidate,
  maybeCampaign,
  protectsLeader,
} from '../election/election.ts';
import { handleAppend, handleHeartbeat, handleSnapshot } from '../follower/append-entries.ts';
import { withoutLeader } from '../follower/forward-proposal.ts';
import { noNode } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import { stepFollower } from './step-follower.ts';
import { stepLeader } from './step-leader.ts';
import { handleApplied, handleStored, handleStoredInOlderTerm } from './storage-responses.ts';

/** Processes a message: compares its term, then handles it by type and by the role of this node. */
export function stepMessage(core: Core, message: Message): void {
  if (message.term > core.term && message.term !== 0) {
    if (!enterHigherTerm(core, message)) return;
  } else if (message.term < core.term && message.term !== 0) {
    respondToLowerTerm(core, message);
    return;
  } else if (message.term === 0 && isOfSomeTerm(message.type)) {
    // No node sends this. If it counted as a message of the current term, it could depose a leader.
    core.logger.warn({ from: message.from, type: message.type }, 'raft ignored a request without a term');
    return;
  }
  switch (message.type) {
    case MessageType.campaign:
      maybeCampaign(core, core.settings.preVote ? 'preElection' : 'election');
      return;
    case MessageType.storageAppendResponse:
      handleStored(core, message);
      return;
    case MessageType.storageApplyResponse:
      handleApplied(core, message);
      return;
    case MessageType.vote:
    case MessageType.preVote:
      handleVoteRequest(core, message);
      return;
    default:
      if (!isRefused(core, message)) stepRole(core, message);
  }
}

function stepRole(core: Core, message: Message): void {
  switch (core.role) {
    case 'leader':
      stepLeader(core, message);
      return;
    case 'candidate':
    case 'preCandidate':
      stepCandidate(core, message);
      return;
    case 'follower':
      stepFollower(core, message);
      return;
  }
}

/**
 * Handles a message of a later term: enters that term (section 3.3), except for pre-votes.
 *
 * @returns false when the message is to be ignored
 */
function enterHigherTerm(core: Core, message: Message): boolean {
  const { type, term, from } = message;
  if (type === MessageType.vote || type === MessageType.preVote) {
    if (protectsLeader(core, message)) {
      ignoreCandidate(core, message);
      return false;
    }
    if (type === MessageType.preVote) return true;
  }
  // A granted pre-vote has the future term of the request. A refusal has the term of its sender.
  if (type === MessageType.preVoteResponse && !message.reject) return true;
  const leads = type === MessageType.append || type === MessageType.heartbeat || type === MessageType.snapshot;
  becomeFollower(core, term, leads ? from : noNode);
  return true;
}

/** Ignores a message of an earlier term, unless its sender has to learn of the later one. */
function respondToLowerTerm(core: Core, message: Message): void {
  const { type, from } = message;
  const { checkQuorum, preVote } = core.settings;
  if ((checkQuorum || preVote) && (type === MessageType.heartbeat || type === MessageType.append)) {
    // This node may have increased its term while it was disconnected. The leader ignores its votes, or it does not
    // request any. This response makes the old leader enter the later term, so that a new election includes both.
    core.outbox.send({ type: MessageType.appendResponse, to: from, term: core.term });
  } else if (type === MessageType.preVote) {
    // Without a response, a candidate with a higher term and a shorter log could prevent every election.
    core.outbox.send({ type: MessageType.preVoteResponse, to: from, term: core.term, reject: true });
  } else if (type === MessageType.storageAppendResponse) {
    handleStoredInOlderTerm(core, message);
  } else if (type === MessageType.preVoteResponse && core.role === 'candidate') {
    // The other voters have granted the pre-vote, so this node is a candidate by now. The objection of this voter still
    // counts.
    givesWay(core, message);
  }
}

/** Whether this is a request that only a leader or a candidate sends. */
function isOfSomeTerm(type: MessageType): boolean {
  switch (type) {
    case MessageType.append:
    case MessageType.heartbeat:
    case MessageType.snapshot:
    case MessageType.vote:
    case MessageType.preVote:
    case MessageType.timeoutNow:
      return true;
    default:
      return false;
  }
}

/**
 * The part of {@link step} for candidates and pre-candidates: counts votes, and follows a leader of the same term
 * (section 3.4).
 */
function stepCandidate(core: Core, message: Message): void {
  switch (message.type) {
    case MessageType.propose:
      throw withoutLeader(core);
    case MessageType.append:
      becomeFollower(core, message.term, message.from);
      handleAppend(core, message);
      return;
    case MessageType.heartbeat:
      becomeFollower(core, message.term, message.from);
      handleHeartbeat(core, message);
      return;
    case MessageType.snapshot:
      becomeFollower(core, message.term, message.from);
      handleSnapshot(core, message);
      return;
    case MessageType.preVoteResponse:
      if (core.role === 'preCandidate') handleVoteResponse(core, message);
      return;
    case MessageType.voteResponse:
      // A late response to an election does not count for a pre-vote.
      if (core.role === 'candidate') handleVoteResponse(core, message);
      return;
    default:
      return;
  }
}
