import {
  type ConfState,
  type Entry,
  emptyBytes,
  type LogIndex,
  type Message,
  MessageType,
  type NodeId,
  namesMember,
  noNode,
  type Raft,
  type SnapshotMetadata,
  type SoftState,
} from '@streambus/raft';
import { isRefused, randomUuid, reportIfProgrammingError } from '@streambus/runtime';
import { DiskWatch } from '../election/disk-watch.ts';
import { EagerElection } from '../election/eager-election.ts';
import { SlowLeaderWatch } from '../election/slow-leader-watch.ts';
import { olderCopyError, RaftNodeError } from '../errors/errors.ts';
import { ConditionWaiters } from '../membership/condition-waiters.ts';
import { FoundingGuard, initialIndex, refusedByGuest } from '../membership/founding-guard.ts';
import { RemovalWatch } from '../membership/removal-watch.ts';
import { SettledMembers } from '../membership/settled-members.ts';
import type { Appended, ForwardMessage, ForwardRequest, ForwardResponse } from '../messages/forward-message.ts';
import type { Refusal } from '../messages/introduction.ts';
import { FollowerWatch } from '../proposals/follower-watch.ts';
import type { ForwardedBatches } from '../proposals/forwarded-batches.ts';
import { createExchange } from '../snapshots/create-exchange.ts';
import type { SnapshotExchange } from '../snapshots/snapshot-exchange.ts';
import { createSnapshotFollowers } from '../snapshots/snapshot-followers.ts';
import { Snapshotter } from '../snapshots/snapshotter.ts';
import { memberIds } from '../storage/member-ids.ts';
import type { ApplyGate } from './apply-gate.ts';
import type { LoopDependencies } from './loop-dependencies.ts';
import type { ReadBarriers } from './read-barriers.ts';

/** With this many batches waiting for the disk, messages that would only add a response to them are dropped. */
const maxPendingBatches = 1024;

/** The messages of an idle cluster. */
const routineTypes: readonly MessageType[] = [
  MessageType.heartbeat,
  MessageType.heartbeatResponse,
  MessageType.readIndex,
  MessageType.readIndexResponse,
];

/** The members of `CoreLoop` that its supervisor uses. */
export interface SupervisedLoop {
  readonly position: SnapshotMetadata;
  readonly applied: LogIndex;
  readonly members: ConfState;
  readonly reads: ReadBarriers;
  readonly forwarded: ForwardedBatches;
  readonly applyGate: ApplyGate | undefined;
  enter(input: () => void): void;
  enterSoon(input: () => void, isRoutine?: boolean): void;
  scheduleTurn(): void;
  fail(thrown: unknown): void;
  // The following are input, and run only within `enter` or `enterSoon`.
  step(message: Message): void;
  append(data: readonly Uint8Array[]): Appended | RaftNodeError;
  onForwardRequest(from: NodeId, request: ForwardRequest): void;
  onForwardResponse(from: NodeId, response: ForwardResponse): void;
  tickSilently(): void;
  onTick(): void;
  considerSnapshot(): void;
}

/**
 * Keeps a node's place in its cluster: when it votes, campaigns and steps down, whether it and its peers are members,
 * and which snapshots they need. It receives the ticks and the network's events, and passes the loop its share.
 */
export class Supervisor {
  /** Callers that wait for a membership or a leader. */
  readonly waiters: ConditionWaiters = new ConditionWaiters();
  readonly settledMembers: SettledMembers;
  readonly removal: RemovalWatch;
  readonly snapshots: Snapshotter;
  /** Sends snapshots to followers and receives them from the leader. */
  readonly exchange: SnapshotExchange;
  readonly disk: DiskWatch;
  readonly followers: FollowerWatch;
  readonly election: EagerElection;
  readonly founding: FoundingGuard;
  readonly #parts: LoopDependencies;
  readonly #loop: SupervisedLoop;
  readonly #slowLeader: SlowLeaderWatch | undefined;
  /** Whether this node was a learner at some point in this run, which proves that it was added with this storage. */
  #wasAdded = false;
  #softState: SoftState;

  constructor(parts: LoopDependencies, loop: SupervisedLoop) {
    const { raft, storage, network, identity, settings } = parts;
    const { electionTimeoutTicks, tickIntervalMs } = settings;
    const members = (): ConfState => loop.members;
    const enter = (input: () => void): void => loop.enter(input);
    const common = { ...parts, ...identity, self: raft.id, electionTimeoutTicks, tickIntervalMs, members, enter };
    this.#parts = parts;
    this.#loop = loop;
    this.#softState = { role: raft.role, leader: raft.leader };
    this.disk = new DiskWatch(common);
    this.followers = new FollowerWatch(raft, network, electionTimeoutTicks);
    this.exchange = createExchange(common, {
      step: (message) => loop.step(message),
      onUnusable: () => this.snapshots.onUnusable(),
    });
    this.snapshots = new Snapshotter({
      ...parts,
      thresholds: settings,
      followers: createSnapshotFollowers({ raft, storage, exchange: this.exchange, members }),
      isStrict: isRefused('SB_RAFT_SNAPSHOT_FAILED', settings.strict),
      capture: () => ({ metadata: loop.position, snapshot: parts.machine.snapshot() }),
      untilStored: (index) => loop.applyGate?.untilStored(index),
      onDurable: (index, sizeBytes) => parts.emit({ type: 'snapshot', index, sizeBytes }),
      onBroken: (error) => loop.fail(error),
    });
    if (settings.replacesSlowLeader && network !== undefined) {
      this.#slowLeader = new SlowLeaderWatch({
        ...common,
        network,
        diskMs: () => this.disk.delayMs,
        isDiskSlow: () => this.disk.waitTicks > 2,
      });
    }
    this.settledMembers = new SettledMembers({
      ...common,
      position: () => loop.position,
      leaderTerm: () => (raft.role === 'leader' ? raft.term : undefined),
      send: (to, message) => network?.forward(to, message),
      appendEmpty: () => parts.refusal() ?? loop.append([emptyBytes]),
      waiters: this.waiters,
    });
    this.removal = new RemovalWatch({
      ...common,
      applied: () => loop.applied,
      isLeader: () => raft.role === 'leader',
      timeoutTicks: electionTimeoutTicks,
    });
    this.founding = new FoundingGuard({
      ...common,
      isAloneByDefault: settings.isAloneByDefault && network !== undefined,
      needsAll: settings.bootstrapQuorum === 'all',
      lastIndex: () => raft.lastIndex,
      isNew: (id) => network?.isNew(id) === true,
      term: () => raft.term,
      failures: () => network?.failures ?? new Map(),
    });
    this.election = new EagerElection({
      ...common,
      leader: () => raft.leader,
      isConnected: (id) => network?.isConnected(id) === true,
      isAble: () =>
        !this.founding.isUndecided &&
        !this.founding.abstains &&
        !this.disk.isStalled() &&
        parts.refusal() === undefined,
      isWriting: () => this.disk.isWriting,
      campaign: () => enter(() => raft.campaign()),
    });
  }

  /** Starts to receive messages, and to campaign when no leader is known. */
  start(): void {
    const { network, identity, raft, random, ticker } = this.#parts;
    const loop = this.#loop;
    const state = {
      leader: () => raft.leader,
      isNew: () => raft.commit <= initialIndex,
      promised: () => `${raft.term} ${raft.commit}`,
      newMark: () => randomUuid(random),
      isMember: (id: NodeId) => this.#isMember(id),
      isRemoved: () => this.removal.seemsRemoved(),
      removedAt: (id: NodeId) => this.#removedAt(id),
      applied: () => loop.applied,
      takesPings: this.#slowLeader !== undefined,
    };
    network?.start(identity, state, {
      onMessage: (message) => {
        ticker.catchUp();
        if (message.type === MessageType.append || message.type === MessageType.heartbeat) this.removal.onLeader();
        if (isVoteRequest(message) && this.founding.abstains) return;
        if (this.disk.pending >= maxPendingBatches && onlyAsksForResponse(message, raft)) return;
        this.followers.onMessage(message.from);
        loop.enterSoon(() => loop.step(message), routineTypes.includes(message.type));
      },
      onForward: (from, message) => loop.enterSoon(() => this.#onForward(from, message)),
      onPing: (from, message) => this.#slowLeader?.receive(from, message),
      onUp: (id) => this.#onPeerUp(id),
      onRefused: (...refused) => loop.enter(() => this.#onRefused(...refused)),
      onForeign: (...foreign) => loop.enter(() => this.founding.onForeign(...foreign)),
      onRemoved: (index) => this.removal.onTold(index),
      onConnectFailed: (id, failure) => loop.enter(() => this.founding.onConnectFailed(id, failure)),
      onDown: (id) => loop.enter(() => this.#onPeerLost(id)),
      onGone: (id) => loop.enter(() => this.#onPeerGone(id)),
      onUnreachable: (id) => loop.enter(() => raft.reportUnreachable(id)),
      onSnapshot: (from, bytes) => {
        this.removal.onLeader();
        loop.enterSoon(() => this.exchange.receive(from, bytes));
      },
      onSnapshotRoom: (to) => loop.enterSoon(() => this.exchange.onRoom(to)),
    });
    this.election.start();
  }

  /** Whether the leader and its followers have heard from each other lately, and no write is in progress. */
  get isCalm(): boolean {
    const { raft, proposals, settings } = this.#parts;
    const silentTicks = raft.role === 'leader' ? this.followers.maxSilentTicks : this.removal.silentTicks;
    const isHeard = raft.leader !== noNode && silentTicks <= settings.electionTimeoutTicks / 2;
    return isHeard && proposals.count === 0 && !this.disk.isWriting;
  }

  tick(isReplayed: boolean): void {
    const { raft, network } = this.#parts;
    this.disk.tick();
    this.#loop.enter(() => {
      // Must run before the core's tick, whose quorum check resets the followers' activity flags. Stepping down needs
      // those flags to choose a successor.
      if (this.disk.isStalled()) this.#resign('its disk does not respond');
      if (!this.founding.abstains) this.#tickCore(isReplayed);
      this.#slowLeader?.onTick();
      this.followers.onTick(isReplayed);
      this.#loop.onTick();
      this.exchange.onTick();
      network?.onTick(raft.role === 'leader');
      this.settledMembers.onTick();
      this.waiters.onTick();
      this.removal.onTick();
      if (isReplayed) return;
      this.election.consider();
      this.#loop.considerSnapshot();
    });
  }

  #tickCore(isReplayed: boolean): void {
    if (isReplayed) this.#loop.tickSilently();
    else this.#parts.raft.tick();
  }

  onWrite(entries: readonly Entry[], responses: readonly Message[]): void {
    this.disk.begin();
    this.#slowLeader?.onAppended(entries);
    if (responses.some((message) => this.isGrant(message))) this.election.yield();
  }

  /** Whether this message grants a vote or pre-vote to another node. */
  isGrant({ type, to, reject }: Message): boolean {
    return (
      (type === MessageType.voteResponse || type === MessageType.preVoteResponse) &&
      to !== this.#parts.raft.id &&
      !reject
    );
  }

  onSoftState(next: SoftState): void {
    const { raft, emit, logger } = this.#parts;
    const before = this.#softState;
    this.#softState = next;
    const { term } = raft;
    if (next.role !== before.role) {
      logger.info({ role: next.role, term }, `became ${next.role}`);
      if (next.role === 'leader') this.founding.onLeading();
      emit({ type: 'role', role: next.role, term });
      if (before.role === 'leader') this.exchange.onLeadershipLost();
      if (next.role === 'candidate') this.election.yield();
    }
    if (next.leader === before.leader) return;
    emit({ type: 'leader', leader: next.leader, term });
    this.waiters.look();
    this.election.consider();
    this.followers.onLeaderChange();
    this.#loop.forwarded.onLeader(next.leader);
    this.#slowLeader?.onLeaderChange();
    this.#loop.reads.repeat();
    this.#loop.reads.ask();
    this.#loop.scheduleTurn();
  }

  /** A membership change was applied, or a snapshot restored. */
  onMembers(before: ConfState): void {
    const { raft, network, identity, logger, emit } = this.#parts;
    const { index, confState: members } = this.#loop.position;
    emit({ type: 'membership', members, index });
    // A node that was removed and is added again may come with new storage.
    for (const id of memberIds(before)) {
      if (namesMember(members, id)) continue;
      identity.knownPeers.forget(id, index).catch((err: unknown) => {
        reportIfProgrammingError(err);
        logger.warn({ peer: id, err }, 'cannot forget a peer');
      });
    }
    if (members.learners.includes(raft.id)) this.#wasAdded = true;
    this.exchange.onMembers(members);
    network?.onMembers();
    this.waiters.look();
    this.election.consider();
    // The core rejected responses from a leader that it did not yet know as a member, so repeat the reads.
    this.#loop.reads.repeat();
    this.#loop.scheduleTurn();
  }

  /** Steps down if this node is the leader, because it cannot append. */
  resign(why: string): void {
    this.#loop.enter(() => this.#resign(why));
  }

  /** Steps down while this node cannot append, if there is another voter. */
  #resign(why: string): void {
    const { raft, logger } = this.#parts;
    const { voters, votersOutgoing } = this.#loop.members;
    if (raft.role !== 'leader' || voters.length + votersOutgoing.length < 2) return;
    logger.error({ term: raft.term, why }, 'leader steps down');
    raft.resign();
  }

  #onForward(from: NodeId, message: ForwardMessage): void {
    if (message.type === 'settle' || message.type === 'settled') this.settledMembers.receive(from, message);
    else if (message.type === 'appended' || message.type === 'refused') this.#loop.onForwardResponse(from, message);
    else this.#loop.onForwardRequest(from, message);
  }

  #onRefused(by: NodeId, { knownStorageId, isOlderCopy, removedAt }: Refusal, isStranger: boolean): void {
    const { identity, isNew, logger, raft, settings } = this.#parts;
    if (isStranger && this.founding.isEstablished(this.#loop.members)) {
      const what = 'is not a member, or belongs to another cluster with the same clusterId';
      logger.error({ peer: by }, `node ${by} ${what}; check its addresses`);
      return;
    }
    if (isStranger && identity.firstVoters.length === 1 && this.#parts.network?.isGuest(by) === true)
      throw refusedByGuest(raft.id, by);
    if (isOlderCopy === true) {
      const older = `node ${by} knows a later state of the storage of node ${raft.id}: this directory is an older copy`;
      throw olderCopyError(`${older}, and later votes and acknowledged entries are lost`);
    }
    const message = `node ${by} knows node ${raft.id} with storage ${knownStorageId}; this one is ${identity.storageId}`;
    // New storage may have replaced the storage that the peer knows. The same applies to an initial voter's storage,
    // even after a restart, because a peer that was also new may have accepted it.
    const isAdmitted =
      identity.enrolledAt !== undefined || (settings.storage !== 'memory' && settings.storage.hasNoVote);
    const mayBeKnownBefore = (isNew && !isAdmitted) || identity.firstVoters.includes(raft.id);
    // A removed storage must not run on beside its successor, whose connections it could take.
    const { applied, members } = this.#loop;
    const isReplaced = removedAt !== undefined && (applied < removedAt || !namesMember(members, raft.id));
    // Otherwise, or if this node was added with this storage, it is a valid member and the peer has not caught up yet.
    if (!isReplaced && (!mayBeKnownBefore || this.#wasAdded)) logger.error({ by, knownStorageId }, message);
    else
      throw new RaftNodeError(
        'RAFT_NODE_IDENTITY_MISSING',
        `${message}: its votes and acknowledged entries are lost; remove this node from the cluster, and add it again on an empty directory`,
      );
    // The peer would learn from the log that this node was added again, but it does not accept the log from this node.
    if (namesMember(this.#loop.members, by)) {
      this.#resign(`node ${by} does not know yet that this node was added again, and refuses to follow it`);
    }
  }

  #onPeerUp(id: NodeId): void {
    this.#slowLeader?.onPeerUp(id);
    // The peer ignored everything that was sent before it accepted this node.
    this.#loop.enter(() => this.#parts.raft.reportUnreachable(id));
    this.election.consider();
    // Proposals may be waiting for a connection to the leader.
    this.#loop.scheduleTurn();
  }

  /** Whether this node has applied a removal of that one, in any run, and has not seen it added again. */
  wasRemoved(id: NodeId): boolean {
    return this.#parts.identity.knownPeers.marks.forgottenAt(id) !== undefined && !this.#isMember(id);
  }

  /** A removed node needs an election timeout to be sure of its removal, and must not write meanwhile. */
  refusalOf(sender: NodeId): RaftNodeError | undefined {
    if (!this.wasRemoved(sender)) return undefined;
    const { raft } = this.#parts;
    if (raft.role === 'leader' && this.#loop.position.term === raft.term)
      return new RaftNodeError(
        'RAFT_NODE_REMOVED',
        `node ${sender} was removed from cluster "${this.#parts.settings.clusterId}"`,
      );
    // An entry that is not applied yet may add it again.
    return new RaftNodeError('RAFT_NODE_NOT_LEADER', `it does not know yet whether node ${sender} is a member`);
  }

  /** After a restart, the applied entries may not include a removal yet that this node has applied before. */
  #isMember(id: NodeId): boolean {
    const removedAt = this.#parts.identity.knownPeers.marks.forgottenAt(id) ?? 0;
    return namesMember(this.#loop.members, id) && removedAt <= this.#loop.applied;
  }

  /** The index of the entry that removed this node; undefined for members and for nodes that never were one. */
  #removedAt(id: NodeId): number | undefined {
    const { members } = this.#loop;
    if (members.voters.length === 0 || namesMember(members, id)) return undefined;
    return this.#parts.identity.knownPeers.marks.forgottenAt(id);
  }

  #onPeerLost(id: NodeId): void {
    this.#parts.raft.reportUnreachable(id);
    this.#loop.forwarded.onPeerLost(id);
    this.exchange.onPeerLost(id);
  }

  /** The process of a peer has ended. If it was the leader, there is no need to wait for the election timeout. */
  #onPeerGone(id: NodeId): void {
    const { raft, logger } = this.#parts;
    if (raft.leader !== id) return;
    logger.info({ leader: id, term: raft.term }, "the leader's process ended");
    raft.forgetLeader();
  }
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
