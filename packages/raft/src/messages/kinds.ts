import type { Position } from '../log/position.ts';
import type { Entry } from '../types/entry.ts';
import type { LogIndex, NodeId, Term } from '../types/identifiers.ts';
import type { Message } from '../types/message.ts';
import type { Snapshot } from '../types/snapshot.ts';

/*
 * Messages as the rules see them: one type for each kind, with only the fields that it uses. `wire.ts` translates them
 * from and to the public `Message`, whose fields mean something else in each kind.
 */

interface Envelope<Kind extends string> {
  readonly kind: Kind;
  /** The sender's term, except that a pre-vote and its grant name the term of the proposed election. 0 = none. */
  readonly term: Term;
  readonly from: NodeId;
}

/** AppendEntries (section 3.5). The previous entry is not a `Position`, which saves an object on the hot path. */
export interface Append extends Envelope<'append'> {
  readonly previousIndex: LogIndex;
  readonly previousTerm: Term;
  readonly entries: readonly Entry[];
  readonly leaderCommit: LogIndex;
}

/** The sender has stored the leader's log up to `matchIndex`. */
export interface AppendAccepted extends Envelope<'appendAccepted'> {
  readonly matchIndex: LogIndex;
}

export interface AppendRejected extends Envelope<'appendRejected'> {
  /** The `previousIndex` of the append. */
  readonly rejectedIndex: LogIndex;
  /** The last position of the sender's log that may match the leader's. Its term is 0 if unknown. */
  readonly hint: Position;
}

interface Heartbeat extends Envelope<'heartbeat'> {
  /** The leader's commit index, but at most what the recipient has acknowledged. */
  readonly commit: LogIndex;
  /** Names the newest open read round; empty without one. */
  readonly readRound: Uint8Array;
}

export interface HeartbeatResponse extends Envelope<'heartbeatResponse'> {
  /** The end of the sender's log, stored or not. It promises nothing, and only spares the leader its probe. */
  readonly last?: Position | undefined;
  readonly readRound: Uint8Array;
}

/** InstallSnapshot (section 5.1). */
interface InstallSnapshot extends Envelope<'snapshot'> {
  readonly snapshot: Snapshot | undefined;
}

/** RequestVote (sections 3.4 and 9.6). */
export interface VoteRequest extends Envelope<'vote' | 'preVote'> {
  /** The end of the candidate's log. */
  readonly last: Position;
  /** Whether the leader itself has asked for this election (section 4.2.3). */
  readonly isTransfer: boolean;
  /** The sender's last committed position: see `commit-reports.ts`. */
  readonly committed: Position | undefined;
}

export interface VoteResponse extends Envelope<'voteResponse' | 'preVoteResponse'> {
  readonly granted: boolean;
  readonly committed?: Position | undefined;
  readonly objection?: Objection | undefined;
}

/** The log of a voter that has committed an entry which the candidate lacks: see `objections.ts`. */
export interface Objection {
  readonly last: Position;
  readonly commit: LogIndex;
}

/** A request that only a leader can serve. It may have passed through followers, so it names no sender. */
interface Forwardable<Kind extends string> extends Omit<Envelope<Kind>, 'from'> {
  /** What a follower passes on, including any fields that the core does not read. */
  readonly original: Message;
}

export interface Proposal extends Forwardable<'propose'> {
  readonly entries: readonly Pick<Entry, 'type' | 'data'>[];
}

export interface ReadRequest extends Forwardable<'readIndex'> {
  /** The node whose caller reads; 0 = this one. */
  readonly reader: NodeId;
  readonly context: Uint8Array;
}

export interface TransferRequest extends Forwardable<'transferLeader'> {
  readonly target: NodeId;
}

interface ReadResponse extends Envelope<'readIndexResponse'> {
  readonly readIndex: LogIndex;
  readonly context: Uint8Array;
}

/** Describes a write: the term in which it was requested, the log's last position then, and its snapshot. */
export interface WriteReceipt {
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly snapshot: Snapshot | undefined;
}

interface Stored extends Envelope<'stored'>, WriteReceipt {}

interface Applied extends Envelope<'applied'> {
  readonly entries: readonly Entry[];
}

/** An input without content. Of one that is `unknown`, only the term has an effect. */
type Signal = Envelope<'campaign' | 'beat' | 'checkQuorum' | 'forgetLeader' | 'unknown'>;

/** What only the leader of a term sends. */
export type LeaderMessage = Append | Heartbeat | InstallSnapshot;

export type FollowerResponse = AppendAccepted | AppendRejected | HeartbeatResponse;

type PeerMessage =
  LeaderMessage | FollowerResponse | VoteRequest | VoteResponse | ReadResponse | Envelope<'timeoutNow'>;

export type Incoming = PeerMessage | Proposal | ReadRequest | TransferRequest | Stored | Applied | Signal;

type Content<Each> = Each extends PeerMessage ? Omit<Each, 'from' | 'term'> : never;

/** What a rule sends. `NodeState.send` adds the sender and the term. */
export type Outgoing = Content<PeerMessage>;
