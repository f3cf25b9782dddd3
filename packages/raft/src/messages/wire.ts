import type { Position } from '../log/position.ts';
import { type Entry, EntryType, emptyBytes } from '../types/entry.ts';
import { asIndex, asTerm, type NodeId, noNode, type Term, zeroIndex, zeroTerm } from '../types/identifiers.ts';
import { type Message, MessageType, noEntries, noMessages } from '../types/message.ts';
import type { Incoming, Outgoing, VoteRequest, VoteResponse } from './kinds.ts';

/* Where each kind of message keeps its content in the fields of `raftpb.Message`. */

type Draft = { -readonly [Field in keyof Message]: Message[Field] };

const transferMark = new TextEncoder().encode('CampaignTransfer');

export function fromWire(wire: Message): Incoming {
  const { term, from, index, logTerm, entries } = wire;
  switch (wire.type) {
    case MessageType.append:
      return {
        kind: 'append',
        term,
        from,
        previousIndex: index,
        previousTerm: logTerm,
        entries,
        leaderCommit: wire.commit,
      };
    case MessageType.appendResponse:
      return wire.reject
        ? { kind: 'appendRejected', term, from, rejectedIndex: index, hint: { index: wire.rejectHint, term: logTerm } }
        : { kind: 'appendAccepted', term, from, matchIndex: index };
    case MessageType.heartbeat:
      return { kind: 'heartbeat', term, from, commit: wire.commit, readRound: wire.context };
    case MessageType.heartbeatResponse: {
      const last = index === 0 ? undefined : { index, term: logTerm };
      return { kind: 'heartbeatResponse', term, from, readRound: wire.context, last };
    }
    case MessageType.snapshot:
      return { kind: 'snapshot', term, from, snapshot: wire.snapshot };
    case MessageType.vote:
      return readVoteRequest('vote', wire);
    case MessageType.preVote:
      return readVoteRequest('preVote', wire);
    case MessageType.voteResponse:
      return readVoteResponse('voteResponse', wire);
    case MessageType.preVoteResponse:
      return readVoteResponse('preVoteResponse', wire);
    case MessageType.propose:
      return { kind: 'propose', term, entries, original: wire };
    case MessageType.readIndex:
      return { kind: 'readIndex', term, reader: from, context: readContext(wire), original: wire };
    case MessageType.readIndexResponse:
      return { kind: 'readIndexResponse', term, from, readIndex: index, context: readContext(wire) };
    case MessageType.transferLeader:
      return { kind: 'transferLeader', term, target: from, original: wire };
    case MessageType.storageAppendResponse:
      return { kind: 'stored', term, from, lastIndex: index, lastTerm: logTerm, snapshot: wire.snapshot };
    case MessageType.storageApplyResponse:
      return { kind: 'applied', term, from, entries };
    case MessageType.timeoutNow:
      return { kind: 'timeoutNow', term, from };
    case MessageType.forgetLeader:
      return { kind: 'forgetLeader', term, from };
    case MessageType.campaign:
      return { kind: 'campaign', term, from };
    case MessageType.beat:
      return { kind: 'beat', term, from };
    case MessageType.checkQuorum:
      return { kind: 'checkQuorum', term, from };
    default:
      return { kind: 'unknown', term, from };
  }
}

export function toWire(message: Outgoing, from: NodeId, to: NodeId, term: Term): Message {
  switch (message.kind) {
    // Nearly all messages of a busy cluster are of the first two kinds, so they are filled in without a copy.
    case 'append': {
      const wire = blank(MessageType.append, from, to, term);
      wire.index = message.previousIndex;
      wire.logTerm = message.previousTerm;
      wire.entries = message.entries;
      wire.commit = message.leaderCommit;
      return wire;
    }
    case 'appendAccepted': {
      const wire = blank(MessageType.appendResponse, from, to, term);
      wire.index = message.matchIndex;
      return wire;
    }
    default: {
      const type = message.kind === 'appendRejected' ? MessageType.appendResponse : MessageType[message.kind];
      return Object.assign(blank(type, from, to, term), fieldsOf(message));
    }
  }
}

/** An entry that no leader has given a position: a proposal, or the context of a read. */
export function unplacedEntry(type: EntryType, data: Uint8Array): Entry {
  return { term: zeroTerm, index: zeroIndex, type, data };
}

function fieldsOf(message: Exclude<Outgoing, { kind: 'append' | 'appendAccepted' }>): Partial<Message> {
  switch (message.kind) {
    case 'appendRejected':
      return { reject: true, index: message.rejectedIndex, rejectHint: message.hint.index, logTerm: message.hint.term };
    case 'heartbeat':
      return { commit: message.commit, context: message.readRound };
    case 'heartbeatResponse':
      return {
        context: message.readRound,
        index: message.last?.index ?? zeroIndex,
        logTerm: message.last?.term ?? zeroTerm,
      };
    case 'snapshot':
      return { snapshot: message.snapshot };
    case 'vote':
    case 'preVote': {
      const { last, isTransfer, committed } = message;
      const context = isTransfer ? transferMark.slice() : emptyBytes;
      return { index: last.index, logTerm: last.term, context, ...committedFields(committed) };
    }
    case 'voteResponse':
    case 'preVoteResponse': {
      const { granted, committed, objection } = message;
      const fields = { reject: !granted, ...committedFields(committed) };
      if (objection === undefined) return fields;
      return { ...fields, index: objection.last.index, logTerm: objection.last.term, commit: objection.commit };
    }
    case 'readIndexResponse':
      return { index: message.readIndex, entries: [unplacedEntry(EntryType.normal, message.context)] };
    case 'timeoutNow':
      return {};
  }
}

function readVoteRequest(kind: VoteRequest['kind'], wire: Message): VoteRequest {
  const { term, from, index, logTerm, context } = wire;
  const isTransfer = context.length === transferMark.length && context.every((byte, at) => byte === transferMark[at]);
  return { kind, term, from, last: { index, term: logTerm }, isTransfer, committed: readCommitted(wire) };
}

function readVoteResponse(kind: VoteResponse['kind'], wire: Message): VoteResponse {
  const { term, from, index, logTerm, commit, reject } = wire;
  const objection = reject && commit > 0 && index > 0 ? { last: { index, term: logTerm }, commit } : undefined;
  return { kind, term, from, granted: !reject, committed: readCommitted(wire), objection };
}

/** The wire format has no field for the term of the committed entry, and votes need no hint. */
function committedFields(committed: Position | undefined): Partial<Message> {
  return committed === undefined ? {} : { commit: committed.index, rejectHint: asIndex(committed.term) };
}

function readCommitted({ commit, rejectHint }: Message): Position | undefined {
  return rejectHint === 0 ? undefined : { index: commit, term: asTerm(rejectHint) };
}

function readContext({ entries }: Message): Uint8Array {
  return entries[0]?.data ?? emptyBytes;
}

/** The fields of `createMessage` in the same order, without its slow lookup of each one in an argument. */
function blank(type: MessageType, from: NodeId, to: NodeId, term: Term): Draft {
  return {
    type,
    to,
    from,
    term,
    logTerm: zeroTerm,
    index: zeroIndex,
    entries: noEntries,
    commit: zeroIndex,
    vote: noNode,
    snapshot: undefined,
    reject: false,
    rejectHint: zeroIndex,
    context: emptyBytes,
    responses: noMessages,
  };
}
