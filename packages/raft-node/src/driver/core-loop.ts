import {
  type ConfState,
  type HardState,
  type LogIndex,
  localAppendThread,
  localApplyThread,
  type Message,
  MessageType,
  type NodeId,
  namesMember,
  type Raft,
  RaftError,
  type SoftState,
} from '@streambus/raft';
import { type Random, randomUuid, StreamBusError, toError } from '@streambus/runtime';
import type { PeerFailure } from '@streambus/transport';
import { DiskWatch } from '../election/disk-watch.ts';
import { EagerElection } from '../election/eager-election.ts';
import { SlowLeaderWatch } from '../election/slow-leader-watch.ts';
import { RaftNodeError } from '../errors/errors.ts';
import type { ReportProblem } from '../errors/report-problem.ts';
import { ConditionWaiters } from '../membership/condition-waiters.ts';
import { FoundingGuard, initialIndex, refusedByGuest } from '../membership/founding-guard.ts';
import { RemovalWatch } from '../membership/removal-watch.ts';
import { SettledMembers } from '../membership/settled-members.ts';
import type { ForwardMessage } from '../messages/forward-message.ts';
import type { Refusal } from '../messages/introduction.ts';
import type { PeerNetwork } from '../peers/peer-network.ts';
import type { ProposalReview } from '../proposals/proposal-review.ts';
import { ProposalRouter } from '../proposals/proposal-router.ts';
import { createExchange } from '../snapshots/create-exchange.ts';
import type { SnapshotExchange } from '../snapshots/snapshot-exchange.ts';
import { createSnapshotFollowers } from '../snapshots/snapshot-followers.ts';
import { type SnapshotThresholds, Snapshotter } from '../snapshots/snapshotter.ts';
import { AppliedState, type AppliedStateDependencies } from './applied-state.ts';
import { ApplyGate } from './apply-gate.ts';
import { CommitNotices } from './commit-notices.ts';
import { ReadBarriers } from './read-barriers.ts';

/** A node stops applying ahead of a disk whose write takes this many election timeouts. */
const hungElectionTimeouts = 5;

/** With this many batches waiting for the disk, messages that would only add a response to them are dropped. */
const maxPendingBatches = 1024;

/** The components that the loop drives, and its callbacks. */
export interface CoreLoopDependencies extends AppliedStateDependencies {
  readonly clusterId: string;
  /** The connection to the peers; undefined for a node without a transport. */
  readonly network: PeerNetwork | undefined;
  /** The storage was empty when this process started, so votes and acknowledgements of an earlier run would be lost. */
  readonly isNew: boolean;
  /**
   * This node is the only voter because the options name no members. It has peers, which may belong to an existing
   * cluster.
   */
  readonly isAloneByDefault: boolean;
  /** The option `bootstrapQuorum` is `all`. */
  readonly needsAll: boolean;
  /** Undefined for storage in memory. */
  readonly directory: string | undefined;
  readonly isStrict: boolean;
  readonly report: ReportProblem;
  readonly review?: ProposalReview | undefined;
  readonly random: Random;
  readonly thresholds: SnapshotThresholds;
  readonly maxWaitingReads: number;
  /** How long proposals wait while there is no known, reachable leader. */
  readonly maxLeaderWaitMs: number;
  /** Whether proposals in a log wait longer than that; undefined if the application has not chosen. */
  readonly waitsForOutcome?: boolean | undefined;
  /** Time to wait for a leader's response before a request is retried or fails. */
  readonly responseTimeoutTicks: number;
  /** An append that takes longer to become durable counts as a disk stall, and a stalled leader steps down. */
  readonly stallAfterTicks: number;
  /** Time after a disk stall during which this node starts no election. */
  readonly trustAfterTicks: number;
  readonly tickIntervalMs: number;
  readonly replacesSlowLeader: boolean;
  readonly applyBeforeStored: boolean;
  readonly isFull: () => boolean;
  /** The error for new proposals; undefined while this node accepts them. */
  readonly refusal: () => RaftNodeError | undefined;
  readonly incarnation: Uint8Array;
  /** This node was removed from the cluster by the entry at this index or an earlier one. */
  readonly onRemoved: (index: LogIndex) => void;
  readonly onFailed: (error: RaftNodeError) => void;
}

/**
 * Drives one Raft core. All input goes through {@link CoreLoop.enter}. The resulting work goes to storage, the state
 * machine and the peers, and their completions come back as input. No method blocks.
 */
export class CoreLoop {
  readonly reads: ReadBarriers;
  /** Callers that wait for a membership or a leader. */
  readonly waiters: ConditionWaiters = new ConditionWaiters();
  readonly settledMembers: SettledMembers;
  readonly removal: RemovalWatch;
  readonly snapshots: Snapshotter;
  /** Sends snapshots to followers and receives them from the leader. */
  readonly exchange: SnapshotExchange;
  readonly #parts: CoreLoopDependencies;
  readonly #state: AppliedState;
  readonly #router: ProposalRouter;
  readonly #diskWatch: DiskWatch;
  readonly #applyGate: ApplyGate | undefined;
  readonly #slowLeader: SlowLeaderWatch | undefined;
  readonly #notices: CommitNotices;
  readonly #election: EagerElection;
  readonly #founding: FoundingGuard;
  #ended = false;
  #turnScheduled = false;
  #pumpScheduled = false;
  /** Whether this node was a learner at some point in this run, which proves that it was added with this storage. */
  #wasAdded = false;
  #softState: SoftState;
  constructor(parts: CoreLoopDependencies) {
    const { raft, clock, storage, observer, thresholds } = parts;
    this.#parts = parts;
    this.#softState = { role: raft.role, leader: raft.leader };
    this.reads = new ReadBarriers({
      maxWaitingReads: parts.maxWaitingReads,
      retryTicks: parts.responseTimeoutTicks,
      incarnation: parts.incarnation,
      ask: (context) => raft.readIndex(context),
    });
    this.exchange = createExchange(parts, {
      enter: (input) => this.enter(input),
      step: (message) => this.#step(message),
      onUnusable: () => this.snapshots.onUnusable(),
    });
    const followers = createSnapshotFollowers({ raft, storage, exchange: this.exchange, members: () => this.members });
    this.snapshots = new Snapshotter({
      thresholds,
      storage,
      followers,
      clock,
      report: parts.report,
      isStrict: parts.isStrict,
      observer,
      capture: () => this.#state.capture(),
      untilStored: (index) => this.#applyGate?.untilStored(index),
      onDurable: (index, sizeBytes) => parts.emit({ type: 'snapshot', index, sizeBytes }),
      onBroken: (error) => this.#fail(error),
    });
    this.#router = new ProposalRouter({
      ...parts,
      voters: () => this.members.voters,
      awaited: () => this.#founding.awaited,
      correction: () => this.#founding.correction,
      refusalOf: (sender) => this.#refusalOf(sender),
    });
    this.#diskWatch = new DiskWatch(parts);
    if (parts.applyBeforeStored) {
      const hungTicks = hungElectionTimeouts * parts.responseTimeoutTicks;
      this.#applyGate = new ApplyGate({
        isDiskWorking: () => !parts.isFull() && this.#diskWatch.waitTicks < hungTicks,
        apply: (batch) => this.#state.add(batch),
      });
    }
    if (parts.replacesSlowLeader && parts.network !== undefined) {
      this.#slowLeader = new SlowLeaderWatch({
        ...parts,
        network: parts.network,
        electionTimeoutTicks: parts.responseTimeoutTicks,
        members: () => this.members,
        diskMs: () => this.#diskWatch.delayMs,
        isDiskSlow: () => this.#diskWatch.waitTicks > 2,
      });
    }
    this.#notices = new CommitNotices({
      send: (message) => parts.network?.send(message),
      onHeld: () => this.scheduleTurn(),
    });
    this.settledMembers = new SettledMembers({
      self: raft.id,
      position: () => this.#state.position,
      leaderTerm: () => (raft.role === 'leader' ? raft.term : undefined),
      send: (to, message) => parts.network?.forward(to, message),
      appendEmpty: () => this.#router.appendEmpty(),
      waiters: this.waiters,
      enter: (input) => this.enter(input),
    });
    this.removal = new RemovalWatch({
      self: raft.id,
      applied: () => this.applied,
      members: () => this.members,
      isLeader: () => raft.role === 'leader',
      timeoutTicks: parts.responseTimeoutTicks,
      enrolledAt: parts.identity.enrolledAt,
      onRemoved: parts.onRemoved,
    });
    this.#founding = guardFounding(parts);
    this.#election = new EagerElection({
      self: raft.id,
      clock,
      random: parts.random,
      leader: () => raft.leader,
      members: () => this.members,
      isConnected: (id) => parts.network?.isConnected(id) === true,
      isAble: () =>
        !this.#founding.isUndecided &&
        !this.#founding.abstains &&
        !this.#diskWatch.isStalled() &&
        parts.refusal() === undefined,
      isWriting: () => this.#diskWatch.isWriting,
      campaign: () => this.enter(() => raft.campaign()),
    });
    this.#state = new AppliedState(parts, {
      enter: (input) => this.enter(input),
      isWanted: () => !this.#ended,
      onMembers: (members) => this.#onMembers(members),
      onApplied: (responses) => this.#onApplied(responses),
      onFailed: (error) => this.#fail(error),
    });
  }

  /** Starts to receive messages, and to campaign when no leader is known. */
  start(): void {
    const { network, identity, raft, random } = this.#parts;
    const state = {
      leader: () => raft.leader,
      isNew: () => raft.commit <= initialIndex,
      promised: () => `${raft.term} ${raft.commit}`,
      newMark: () => randomUuid(random),
      isMember: (id: NodeId) => this.#isMember(id),
      isRemoved: () => this.removal.seemsRemoved(),
      removedAt: (id: NodeId) => this.#removedAt(id),
      takesPings: this.#slowLeader !== undefined,
    };
    network?.start(identity, state, {
      onMessage: (message) => {
        if (message.type === MessageType.append || message.type === MessageType.heartbeat) this.removal.onLeader();
        if (isVoteRequest(message) && this.#founding.abstains) return;
        if (this.#diskWatch.pending >= maxPendingBatches && onlyAsksForResponse(message, raft)) return;
        this.#router.onMessage(message);
        this.#enterSoon(() => this.#step(message));
      },
      onForward: (from, message) => this.#enterSoon(() => this.#onForward(from, message)),
      onPing: (from, message) => this.#slowLeader?.receive(from, message),
      onUp: (id) => this.#onPeerUp(id),
      onRefused: (...refused) => this.enter(() => this.#onRefused(...refused)),
      onForeign: (...foreign) => this.enter(() => this.#founding.onForeign(...foreign)),
      onRemoved: (index) => this.removal.onTold(index),
      onConnectFailed: (id, failure) => this.enter(() => this.#founding.onConnectFailed(id, failure)),
      onDown: (id) => this.enter(() => this.#onPeerLost(id)),
      onGone: (id) => this.enter(() => this.#onPeerGone(id)),
      onUnreachable: (id) => this.enter(() => raft.reportUnreachable(id)),
      onSnapshot: (from, bytes) => {
        this.removal.onLeader();
        this.#enterSoon(() => this.exchange.receive(from, bytes));
      },
      onSnapshotRoom: (to) => this.#enterSoon(() => this.exchange.onRoom(to)),
    });
    this.#election.start();
  }

  /** The index of the last applied entry. */
  get applied(): LogIndex {
    return this.#state.position.index;
  }

  /** The membership as of {@link applied}. */
  get members(): ConfState {
    return this.#state.position.confState;
  }

  /** Why no leader can be reached; undefined if one can. */
  get leaderProblem(): string | undefined {
    return this.#router.leaderProblem;
  }

  /** Gives input to the core, then handles its output. An exception makes the node fail. */
  enter(input: () => void): void {
    if (this.#ended) return;
    try {
      input();
      this.#pump();
    } catch (thrown) {
      this.#fail(toError(thrown));
    }
  }

  /** Passes on the proposals and reads of this turn of the event loop, as one batch, when the turn ends. */
  scheduleTurn(): void {
    if (this.#turnScheduled) return;
    this.#turnScheduled = true;
    this.#parts.clock.nextTurn(() => {
      this.#turnScheduled = false;
      this.enter(() => {
        if (this.#router.route()) this.scheduleTurn();
        this.reads.ask();
      });
      if (!this.#ended) this.#notices.release();
    });
  }

  tick(): void {
    this.#diskWatch.tick();
    this.enter(() => {
      // Must run before the core's tick, whose quorum check resets the followers' activity flags. Stepping down needs
      // those flags to choose a successor.
      this.#resignIfStalled();
      if (!this.#founding.abstains) this.#parts.raft.tick();
      this.#slowLeader?.onTick();
      this.reads.onTick();
      if (this.#router.onTick()) this.scheduleTurn();
      this.exchange.onTick();
      this.#parts.network?.onTick(this.#parts.raft.role === 'leader');
      this.settledMembers.onTick();
      this.waiters.onTick();
      this.removal.onTick();
      this.#election.consider();
      this.requestSnapshot();
    });
  }

  /** Takes a requested snapshot, unless entries are being applied; then it is taken after them. */
  requestSnapshot(): void {
    if (!this.#state.busy) this.snapshots.onApplied(this.applied);
  }

  /** Steps down if this node is the leader, because it cannot append. */
  resign(why: string): void {
    this.enter(() => this.#resign(why));
  }

  /** Ignores all input from now on. */
  end(): void {
    this.#ended = true;
    this.#election.stop();
    this.#applyGate?.end();
    this.#parts.network?.stop();
  }

  /** Resolves when all work in progress has ended. */
  async idle(): Promise<void> {
    await Promise.all([this.snapshots.idle(), this.exchange.stop(), this.#state.idle()]);
  }

  /** Saves the applied state, and returns the file's path. Call it after {@link end} and {@link idle}. */
  async saveLastSnapshot(): Promise<string | undefined> {
    const { metadata, snapshot } = this.#state.capture();
    return await this.#parts.storage.saveLastSnapshot?.(metadata, snapshot);
  }

  /** Gives input to the core, and handles the output once for all input of the same turn. */
  #enterSoon(input: () => void): void {
    if (this.#ended) return;
    try {
      input();
    } catch (thrown) {
      this.#fail(toError(thrown));
      return;
    }
    if (this.#pumpScheduled) return;
    this.#pumpScheduled = true;
    queueMicrotask(() => {
      this.#pumpScheduled = false;
      this.enter(() => {});
    });
  }

  #step(message: Message): void {
    this.#assertWhole(message);
    try {
      this.#parts.raft.step(message);
    } catch (thrown) {
      // The sender or this node is not a member. Such messages are dropped.
      if (!(thrown instanceof RaftError)) throw thrown;
      this.#parts.logger.debug({ from: message.from, code: thrown.code }, 'dropped a message that the core refuses');
    }
  }

  /**
   * The commit index in a heartbeat never exceeds what the follower has acknowledged. If the log is shorter, it has
   * lost entries.
   */
  #assertWhole({ type, commit, from, term }: Message): void {
    const { raft } = this.#parts;
    if (type !== MessageType.heartbeat || commit <= raft.lastIndex || term < raft.term) return;
    const message = `node ${raft.id} acknowledged entries up to ${commit} to node ${from}, but its log ends at ${raft.lastIndex}`;
    throw new RaftNodeError(
      'RAFT_NODE_IDENTITY_MISSING',
      `${message}: later votes and acknowledged entries are lost. Its directory was emptied, truncated, or restored from an older copy`,
    );
  }

  #onForward(from: NodeId, message: ForwardMessage): void {
    if (message.type === 'settle' || message.type === 'settled') this.settledMembers.receive(from, message);
    else this.#router.onForward(from, message);
  }

  #resignIfStalled(): void {
    if (this.#parts.raft.role === 'leader' && this.#diskWatch.isStalled()) this.#resign('its disk does not respond');
  }

  /** Steps down while this node cannot append, if there is another voter. */
  #resign(why: string): void {
    const { raft, logger } = this.#parts;
    const { voters, votersOutgoing } = this.members;
    if (raft.role !== 'leader' || voters.length + votersOutgoing.length < 2) return;
    logger.error({ term: raft.term, why }, 'leader steps down');
    raft.resign();
  }

  #onRefused(by: NodeId, { knownStorageId, isOlderCopy }: Refusal, isStranger: boolean): void {
    const { identity, isNew, logger, raft } = this.#parts;
    if (isStranger && this.#founding.isEstablished(this.members)) {
      const what = 'is not a member, or belongs to another cluster with the same clusterId';
      logger.error({ peer: by }, `node ${by} ${what}; check its addresses`);
      return;
    }
    if (isStranger && identity.firstVoters.length === 1 && this.#parts.network?.isGuest(by) === true)
      throw refusedByGuest(raft.id, by);
    if (isOlderCopy === true) {
      const older = `node ${by} knows a later state of the storage of node ${raft.id}: this directory is an older copy`;
      throw new RaftNodeError(
        'RAFT_NODE_IDENTITY_MISSING',
        `${older}, and later votes and acknowledged entries are lost`,
      );
    }
    const message = `node ${by} knows node ${raft.id} with storage ${knownStorageId}; this one is ${identity.storageId}`;
    // New storage may have replaced the storage that the peer knows. The same applies to an initial voter's storage,
    // even after a restart, because a peer that was also new may have accepted it.
    const mayBeKnownBefore = (isNew && identity.enrolledAt === undefined) || identity.firstVoters.includes(raft.id);
    // Otherwise, or if this node was added with this storage, it is a valid member and the peer has not caught up yet.
    if (!mayBeKnownBefore || this.#wasAdded) logger.error({ by, knownStorageId }, message);
    else
      throw new RaftNodeError(
        'RAFT_NODE_IDENTITY_MISSING',
        `${message}: its votes and acknowledged entries are lost; remove this node from the cluster, and add it again on an empty directory`,
      );
    // The peer would learn from the log that this node was added again, but it does not accept the log from this node.
    if (namesMember(this.members, by)) {
      this.#resign(`node ${by} does not know yet that this node was added again, and refuses to follow it`);
    }
  }

  #onPeerUp(id: NodeId): void {
    this.#slowLeader?.onPeerUp(id);
    // The peer ignored everything that was sent before it accepted this node.
    this.enter(() => this.#parts.raft.reportUnreachable(id));
    this.#election.consider();
    // Proposals may be waiting for a connection to the leader.
    this.scheduleTurn();
  }

  /** Whether this node has applied a removal of that one, in any run, and has not seen it added again. */
  wasRemoved(id: NodeId): boolean {
    return this.#parts.identity.knownPeers.marks.forgottenAt(id) !== undefined && !this.#isMember(id);
  }

  /** A removed node needs an election timeout to be sure of its removal, and must not write meanwhile. */
  #refusalOf(sender: NodeId): RaftNodeError | undefined {
    if (!this.wasRemoved(sender)) return undefined;
    const { raft } = this.#parts;
    if (raft.role === 'leader' && this.#state.position.term === raft.term)
      return new RaftNodeError(
        'RAFT_NODE_REMOVED',
        `node ${sender} was removed from cluster "${this.#parts.clusterId}"`,
      );
    // An entry that is not applied yet may add it again.
    return new RaftNodeError('RAFT_NODE_NOT_LEADER', `it does not know yet whether node ${sender} is a member`);
  }

  /** After a restart, the applied entries may not include a removal yet that this node has applied before. */
  #isMember(id: NodeId): boolean {
    const removedAt = this.#parts.identity.knownPeers.marks.forgottenAt(id) ?? 0;
    return namesMember(this.members, id) && removedAt <= this.applied;
  }

  /** The index of the entry that removed this node; undefined for members and for nodes that never were one. */
  #removedAt(id: NodeId): number | undefined {
    const { members } = this;
    if (members.voters.length === 0 || namesMember(members, id)) return undefined;
    return this.#parts.identity.knownPeers.marks.forgottenAt(id);
  }

  #onPeerLost(id: NodeId): void {
    this.#parts.raft.reportUnreachable(id);
    this.#router.onPeerLost(id);
    this.exchange.onPeerLost(id);
  }

  /** The process of a peer has ended. If it was the leader, there is no need to wait for the election timeout. */
  #onPeerGone(id: NodeId): void {
    const { raft, logger } = this.#parts;
    if (raft.leader !== id) return;
    logger.info({ leader: id, term: raft.term }, "the leader's process ended");
    raft.forgetLeader();
  }

  #pump(): void {
    const { raft } = this.#parts;
    while (!this.#ended && raft.hasReady()) {
      const { softState, readStates, messages } = raft.ready();
      if (softState !== undefined) this.#onSoftState(softState);
      this.reads.onReadStates(readStates);
      for (const message of messages) this.#route(message);
    }
    this.reads.release(this.applied);
  }

  #route(message: Message): void {
    if (message.to === localAppendThread) this.#append(message);
    else if (message.to === localApplyThread) (this.#applyGate ?? this.#state).add(message);
    else this.#deliver([message]);
  }

  #append({ entries, responses, snapshot, term, vote, commit }: Message): void {
    const { proposals, storage, clock, observer } = this.#parts;
    proposals.onAppended(entries);
    const startMs = clock.monotonicMs();
    this.#diskWatch.begin();
    this.#slowLeader?.onAppended(entries);
    const firstIndex = snapshot?.metadata.index ?? entries[0]?.index;
    if (firstIndex !== undefined) this.#applyGate?.beginWrite(firstIndex);
    if (responses.some((message) => isGrant(message, this.#parts.raft.id))) this.#election.yield();
    const hardState: HardState | undefined = term > 0 || vote > 0 || commit > 0 ? { term, vote, commit } : undefined;
    if (snapshot !== undefined) this.#state.replaceThrough(snapshot.metadata.index);
    storage.append({ entries, hardState, snapshot: snapshot?.metadata }, () => {
      this.#diskWatch.end();
      if (entries.length > 0) observer.onAppend?.(clock.monotonicMs() - startMs, entries.length);
      this.enter(() => {
        if (firstIndex !== undefined) this.#applyGate?.endWrite();
        if (snapshot !== undefined) this.#state.onInstalled(snapshot.metadata.index);
        this.#deliver(responses);
      });
    });
  }

  #deliver(messages: readonly Message[]): void {
    const { raft, network } = this.#parts;
    for (const message of messages) {
      // A removed leader still gets its own last acknowledgements, which the core refuses.
      if (message.to === raft.id) this.#step(message);
      else if (message.type === MessageType.snapshot) this.exchange.send(message);
      // A lost message is not reported here, because the transport reports unreachable peers.
      else if (message.type === MessageType.append) this.#notices.send(message);
      else network?.send(message);
      if (isGrant(message, raft.id)) this.#election.yield();
    }
  }

  #onMembers(members: ConfState): void {
    if (members.learners.includes(this.#parts.raft.id)) this.#wasAdded = true;
    this.exchange.onMembers(members);
    this.#parts.network?.onMembers();
    this.waiters.look();
    this.#election.consider();
    // The core rejected responses from a leader that it did not yet know as a member, so repeat the reads.
    this.reads.repeat();
    this.scheduleTurn();
  }

  #onApplied(responses: readonly Message[]): void {
    this.#deliver(responses);
    this.reads.release(this.applied);
    this.waiters.look();
    this.requestSnapshot();
  }

  #onSoftState(next: SoftState): void {
    const { raft, emit, logger } = this.#parts;
    const before = this.#softState;
    this.#softState = next;
    const { term } = raft;
    if (next.role !== before.role) {
      logger.info({ role: next.role, term }, `became ${next.role}`);
      if (next.role === 'leader') this.#founding.onLeading();
      emit({ type: 'role', role: next.role, term });
      if (before.role === 'leader') this.exchange.onLeadershipLost();
      if (next.role === 'candidate') this.#election.yield();
    }
    if (next.leader === before.leader) return;
    emit({ type: 'leader', leader: next.leader, term });
    this.waiters.look();
    this.#election.consider();
    this.#router.onLeader(next.leader);
    this.#slowLeader?.onLeaderChange();
    this.reads.repeat();
    this.reads.ask();
    this.scheduleTurn();
  }

  #fail(cause: Error): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#parts.onFailed(cause instanceof RaftNodeError ? cause : broken(cause));
  }
}

function guardFounding(parts: CoreLoopDependencies): FoundingGuard {
  const { raft, isAloneByDefault, needsAll, identity, network, logger } = parts;
  const failures = (): ReadonlyMap<NodeId, PeerFailure> => network?.failures ?? new Map();
  return new FoundingGuard({
    self: raft.id,
    isAloneByDefault,
    needsAll,
    firstVoters: identity.firstVoters,
    enrolledAt: identity.enrolledAt,
    directory: parts.directory,
    lastIndex: () => raft.lastIndex,
    isNew: (id) => network?.isNew(id) === true,
    term: () => raft.term,
    failures,
    logger,
    report: parts.report,
  });
}

/** Whether a message brings no new term, entries or commit index. Its sender repeats it until the response arrives. */
function onlyAsksForResponse({ type, term, index, entries, commit }: Message, raft: Raft): boolean {
  if (type !== MessageType.append || term > raft.term) return type === MessageType.preVote;
  const last = index + entries.length;
  return index > raft.lastIndex || (last <= raft.lastIndex && Math.min(commit, last) <= raft.commit);
}

function isVoteRequest({ type }: Message): boolean {
  return type === MessageType.vote || type === MessageType.preVote;
}

/** Whether this message grants a vote or pre-vote to another node. */
function isGrant({ type, to, reject }: Message, self: NodeId): boolean {
  return (type === MessageType.voteResponse || type === MessageType.preVoteResponse) && to !== self && !reject;
}

function broken(cause: Error): RaftNodeError {
  const what = cause instanceof StreamBusError ? 'refused what it must take' : 'broke an invariant';
  return new RaftNodeError('RAFT_NODE_BROKEN', `the node ${what}: ${cause.message}`, { cause, outcome: 'unknown' });
}
