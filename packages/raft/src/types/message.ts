import { type Entry, emptyBytes } from './entry.ts';
import { type LogIndex, type NodeId, noNode, type Term, zeroIndex, zeroTerm } from './identifiers.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * Type of a message, with the numbers of `raftpb.MessageType`.
 *
 * Local types are never sent over the network: {@link isLocalMessage}.
 */
export const MessageType = {
  /** Local: start an election. */
  campaign: 0,
  /** Local: send heartbeats. */
  beat: 1,
  /** Append these entries to the log. A follower forwards the message to the leader. */
  propose: 2,
  /** AppendEntries (section 3.5). Heartbeats have their own type. */
  append: 3,
  appendResponse: 4,
  /** RequestVote (section 3.4). */
  vote: 5,
  voteResponse: 6,
  /** InstallSnapshot (section 5.1). */
  snapshot: 7,
  /**
   * Heartbeat of the leader, with a commit index that the receiver has in its log, and the context of pending reads.
   */
  heartbeat: 8,
  heartbeatResponse: 9,
  /** Local: a peer is unreachable. */
  unreachable: 10,
  /** Local: the result of sending a snapshot. */
  snapshotStatus: 11,
  /** Local: check whether a quorum is active (section 6.2). */
  checkQuorum: 12,
  /** Transfer the leadership to `from` (section 3.10). */
  transferLeader: 13,
  /** Start an election now, for a leadership transfer (section 3.10). */
  timeoutNow: 14,
  /** Request the index for a linearizable read (section 6.4). The context is the data of the first entry. */
  readIndex: 15,
  readIndexResponse: 16,
  /** RequestVote that does not change the term (section 9.6). */
  preVote: 17,
  preVoteResponse: 18,
  /** Local, to {@link localAppendThread}: persist, then deliver the responses. */
  storageAppend: 19,
  /** Local, from {@link localAppendThread}. */
  storageAppendResponse: 20,
  /** Local, to {@link localApplyThread}: apply, then deliver the responses. */
  storageApply: 21,
  /** Local, from {@link localApplyThread}. */
  storageApplyResponse: 22,
  /**
   * Forget the leader, so that pre-votes are granted at once. The core never sends it, but it is not a local type:
   * {@link Raft.step} accepts it from any sender, such as a failure detector.
   */
  forgetLeader: 23,
} as const;

/** One of {@link MessageType}. */
export type MessageType = (typeof MessageType)[keyof typeof MessageType];

/** Names of the types for log messages, such as `append` or `voteResponse`. */
export type MessageTypeName = keyof typeof MessageType;

const namesByType = new Map<MessageType, MessageTypeName>(
  (Object.keys(MessageType) as MessageTypeName[]).map((name) => [MessageType[name], name]),
);

/** Returns the name of a type for log messages. */
export function messageTypeName(type: MessageType): MessageTypeName | 'unknown' {
  return namesByType.get(type) ?? 'unknown';
}

/**
 * A message between two nodes, or between a node and its local threads. All types have the same fields
 * (`raftpb.Message`); unused ones are 0, empty or undefined.
 */
export interface Message {
  readonly type: MessageType;
  readonly to: NodeId;
  readonly from: NodeId;
  /** The sender's term; 0 in proposals, read requests and local messages. */
  readonly term: Term;
  /**
   * `append`: the term of the entry before `entries`. `vote`: the term of the candidate's last entry. `appendResponse`:
   * the term of the hint.
   */
  readonly logTerm: Term;
  /**
   * `append`: the index of the entry before `entries`. `vote`: the index of the candidate's last entry.
   * `appendResponse`: the last index that matches, or the refused one.
   */
  readonly index: LogIndex;
  readonly entries: readonly Entry[];
  readonly commit: LogIndex;
  /** `storageAppend`: the vote to persist. */
  readonly vote: NodeId;
  readonly snapshot: Snapshot | undefined;
  /** In responses: whether the request was refused. */
  readonly reject: boolean;
  /**
   * `appendResponse` with `reject`: the index up to which the follower's log may match the leader's (section 3.5,
   * faster backtracking). A vote request or its rejection: the term of the entry at `commit`.
   */
  readonly rejectHint: LogIndex;
  /**
   * `heartbeat` and its response: the context of a read. `vote`: `CampaignTransfer` for a leadership
   * transfer.
   */
  readonly context: Uint8Array;
  /** `storageAppend` and `storageApply`: the messages to deliver when the work is done. */
  readonly responses: readonly Message[];
}

/** The fields for {@link createMessage}. Omitted ones are 0, empty or undefined. */
export type MessageFields = Partial<Message> & Pick<Message, 'type'>;

/**
 * Creates a {@link Message}, always with the same fields in the same order.
 *
 * @param from - the sender, unless `fields` names the sender
 */
export function createMessage(fields: MessageFields, from: NodeId = noNode): Message {
  return {
    type: fields.type,
    to: fields.to ?? noNode,
    from: fields.from ?? from,
    term: fields.term ?? zeroTerm,
    logTerm: fields.logTerm ?? zeroTerm,
    index: fields.index ?? zeroIndex,
    entries: fields.entries ?? noEntries,
    commit: fields.commit ?? zeroIndex,
    vote: fields.vote ?? noNode,
    snapshot: fields.snapshot,
    reject: fields.reject ?? false,
    rejectHint: fields.rejectHint ?? zeroIndex,
    context: fields.context ?? emptyBytes,
    responses: fields.responses ?? noMessages,
  };
}

/** @internal */
export const noEntries: readonly Entry[] = Object.freeze([]);
/** @internal */
export const noMessages: readonly Message[] = Object.freeze([]);

/** Whether messages of this type are never sent over the network. {@link Raft.step} refuses them from a peer. */
export function isLocalMessage(type: MessageType): boolean {
  switch (type) {
    case MessageType.campaign:
    case MessageType.beat:
    case MessageType.unreachable:
    case MessageType.snapshotStatus:
    case MessageType.checkQuorum:
    case MessageType.storageAppend:
    case MessageType.storageAppendResponse:
    case MessageType.storageApply:
    case MessageType.storageApplyResponse:
      return true;
    default:
      return false;
  }
}

/** Whether this type is a response. Responses from nodes that are not members are refused. */
export function isResponseMessage(type: MessageType): boolean {
  switch (type) {
    case MessageType.appendResponse:
    case MessageType.voteResponse:
    case MessageType.heartbeatResponse:
    case MessageType.unreachable:
    case MessageType.readIndexResponse:
    case MessageType.preVoteResponse:
    case MessageType.storageAppendResponse:
    case MessageType.storageApplyResponse:
      return true;
    default:
      return false;
  }
}
