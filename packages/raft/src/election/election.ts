import { assert } from '@streambus/runtime';
import { type Core, isPromotable } from '../core/core.ts';
import { mustGiveWay, objectionTo } from '../core/lost-entries.ts';
import { becomeCandidate, becomeFollower, becomePreCandidate, enterRole, resetForTerm } from '../core/transitions.ts';
import { appendAsLeader } from '../leader/proposals.ts';
import { broadcastAppend } from '../leader/replication.ts';
import { voterIds } from '../membership/configuration.ts';
import { EntryType, emptyBytes } from '../types/entry.ts';
import { asIndex, type LogIndex, nextTerm, noNode, termBefore } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';

/** The kind of a campaign: a pre-vote, an election, or an election for a leadership transfer. */
export type CampaignKind = 'preElection' | 'election' | 'transfer';

/**
 * The context of vote requests for a leadership transfer. Voters respond to those even if they have a leader. The
 * bytes are defined by the wire format.
 */
const transferContext: Uint8Array = new TextEncoder().encode('CampaignTransfer');

/** Starts a campaign, unless this node is the leader, may not become leader, or has an unapplied membership change. */
export function maybeCampaign(core: Core, kind: CampaignKind): void {
  if (core.role === 'leader') return;
  if (!isPromotable(core)) {
    core.logger.warn(
      { id: core.settings.id },
      'raft cannot start an election: this node is not a voter, or is restoring a snapshot',
    );
    return;
  }
  // The cluster may already use the new membership.
  if (hasUnappliedConfChange(core)) {
    core.logger.warn(
      { term: core.term },
      'raft cannot start an election: a committed membership change is not applied yet',
    );
    return;
  }
  campaign(core, kind);
}

/** Requests votes from all voters, including this node. */
function campaign(core: Core, kind: CampaignKind): void {
  const preElection = kind === 'preElection';
  if (preElection) becomePreCandidate(core);
  else becomeCandidate(core);
  const term = preElection ? nextTerm(core.term) : core.term;
  const last = core.log.lastId;
  for (const to of voterIds(core.tracker.configuration.voters)) {
    if (to === core.settings.id) {
      // The node's own vote counts only once it is persisted.
      core.outbox.send({ type: preElection ? MessageType.preVoteResponse : MessageType.voteResponse, to, term });
      continue;
    }
    core.outbox.send({
      type: preElection ? MessageType.preVote : MessageType.vote,
      to,
      term,
      index: last.index,
      logTerm: last.term,
      context: kind === 'transfer' ? transferContext : emptyBytes,
    });
  }
}

/**
 * Handles a granted or refused vote or pre-vote.
 *
 * The votes of other nodes may be a quorum before this node's own vote is stored. It waits for that. Otherwise it could
 * crash, restart in the earlier term, be elected again in the same term by the same voters, and write different entries
 * at the same indexes (figure 3.2, election safety).
 */
export function handleVoteResponse(core: Core, message: Message): void {
  if (givesWay(core, message)) return;
  core.tracker.recordVote(message.from, !message.reject);
  const { result, granted, rejected } = core.tracker.tally();
  core.logger.debug({ term: core.term, from: message.from, granted, rejected }, 'raft counted a vote');
  if (result === 'won') {
    if (core.role === 'preCandidate') {
      campaign(core, 'election');
    } else if (core.tracker.hasVoteOf(core.settings.id)) {
      becomeLeader(core);
      broadcastAppend(core);
    }
  } else if (result === 'lost') {
    // A pre-vote response carries the term of the request, which this node has not entered.
    becomeFollower(core, core.term, noNode);
  }
}

/**
 * Handles a request for a vote or a pre-vote. A node grants one vote per term, to a candidate whose log is at least as
 * complete as its own (section 3.6.1). Learners vote too, because the candidate may know of a promotion that they have
 * not applied.
 */
export function handleVoteRequest(core: Core, message: Message): void {
  const { from, term, type } = message;
  // This node may have entered the candidate's term, but its lease promise to the old leader still holds.
  if (core.settings.readOnlyMode === 'leaseBased' && protectsLeader(core, message)) return;
  const real = type === MessageType.vote;
  const mayVote = core.vote === from || (core.vote === noNode && core.leader === noNode) || (!real && term > core.term);
  const granted = mayVote && core.log.isUpToDate({ index: message.index, term: message.logTerm });
  core.logger.info({ term: core.term, from, granted, real, vote: core.vote }, 'raft answered a vote request');
  const response = real ? MessageType.voteResponse : MessageType.preVoteResponse;
  if (!granted) {
    core.outbox.send({ type: response, to: from, term: core.term, reject: true, ...objectionTo(core, message) });
    return;
  }
  // A pre-vote response must carry the term of the request, or the sender would ignore it.
  core.outbox.send({ type: response, to: from, term });
  if (real) {
    core.electionElapsedTicks = 0;
    core.vote = from;
  }
}

/** Ends the campaign if a voter has reported a committed entry that is missing here. */
export function givesWay(core: Core, message: Message): boolean {
  if (!mustGiveWay(core, message)) return false;
  const { from, commit } = message;
  const fields = { from, commit, lastIndex: core.log.lastIndex };
  core.logger.info(fields, 'raft candidate withdraws: it lacks a committed entry');
  becomeFollower(core, core.term, noNode);
  return true;
}

/** Ignores a candidate, except to tell it that it lacks a committed entry. */
export function ignoreCandidate(core: Core, message: Message): void {
  const { from, type, term } = message;
  core.logger.info({ term: core.term, from, leader: core.leader }, 'raft ignored a vote request: the leader is active');
  const objection = objectionTo(core, message);
  if (objection === undefined) return;
  // Respond in the candidate's term, because it would ignore any other term.
  const result =
    type === MessageType.vote
      ? { type: MessageType.voteResponse, term }
      : { type: MessageType.preVoteResponse, term: termBefore(term) };
  core.outbox.send({ ...result, to: from, reject: true, ...objection });
}

/**
 * Whether this node has heard a leader recently, so that it ignores elections (section 4.2.3) other than for a
 * leadership transfer.
 */
export function protectsLeader(core: Core, message: Message): boolean {
  return hasHeardLeader(core) && !isTransfer(message.context);
}

/** Whether a leader may depend on this node not to vote. */
export function hasHeardLeader(core: Core): boolean {
  const { checkQuorum, electionTimeoutTicks, readOnlyMode } = core.settings;
  // The promise also holds after this node has learned of a later term.
  if (readOnlyMode === 'leaseBased') return core.role === 'leader' || core.promisedTicks > 0;
  return checkQuorum && core.leader !== noNode && core.electionElapsedTicks < electionTimeoutTicks;
}

function isTransfer(context: Uint8Array): boolean {
  return context.length === transferContext.length && context.every((byte, at) => byte === transferContext[at]);
}

function hasUnappliedConfChange(core: Core): boolean {
  const { log, settings } = core;
  const end = asIndex(log.committed + 1);
  let low: LogIndex = asIndex(log.applied + 1);
  while (low < end) {
    const entries = log.slice(low, end, settings.maxCommittedBytesPerReady);
    assert(entries.length > 0, () => `no entries from ${low} to ${end - 1}`);
    if (entries.some(({ type }) => type !== EntryType.normal)) return true;
    low = asIndex(low + entries.length);
  }
  return false;
}

/** Becomes leader, and appends an empty entry to commit entries of earlier terms with it (section 3.6.2). */
function becomeLeader(core: Core): void {
  assert(core.role !== 'follower', 'a follower takes over without an election');
  resetForTerm(core, core.term);
  core.leader = core.settings.id;
  enterRole(core, 'leader');
  const own = core.tracker.progress.get(core.settings.id);
  assert(own !== undefined, () => `node ${core.settings.id} leads and is not a member`);
  own.becomeReplicate();
  own.recentActive = true;
  // The uncommitted entries may have a membership change. Waiting for all of them is cheaper than searching.
  core.pendingConfIndex = core.log.lastIndex;
  const appended = appendAsLeader(core, [{ type: EntryType.normal, data: emptyBytes }]);
  assert(appended, 'the entry that begins a term was refused');
}
