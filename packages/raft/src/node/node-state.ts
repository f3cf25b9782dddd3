import { assert, type Logger, type Random, silentLogger } from '@streambus/runtime';
import type { RaftDependencies } from '../api/raft.ts';
import type { Storage } from '../api/storage.ts';
import { ApplyFeed } from '../log/apply-feed.ts';
import { LogWindow } from '../log/log-window.ts';
import type { Position } from '../log/position.ts';
import { allMembers, type Membership, toConfState } from '../membership/membership.ts';
import type { Outgoing } from '../messages/kinds.ts';
import { toWire } from '../messages/wire.ts';
import { maxIndex, type NodeId, noNode, type Term, zeroTerm } from '../types/identifiers.ts';
import { Effects } from './effects.ts';
import type { ElectionTimer, Follower, Leader, RoleState } from './roles.ts';
import { type Settings, warnOfThreadId } from './settings.ts';
import { appliedAtStart, membershipAtStart } from './start.ts';

/**
 * The state that a node has in every role (figure 3.1). The rules of the protocol are functions over it; those that
 * apply to one role take that role's state as their second argument.
 *
 * It asserts invariant 1: the term never decreases, and a term has at most one vote.
 */
export class NodeState {
  readonly id: NodeId;
  readonly settings: Settings;
  readonly usesLeases: boolean;
  readonly storage: Storage;
  readonly logger: Logger;
  readonly log: LogWindow;
  readonly feed: ApplyFeed;
  readonly effects: Effects;
  /** Where the stored log ended when the node started. */
  readonly lastAtStart: Position;
  /** While a snapshot is pending: the membership as of the last entry that the state machine has applied. */
  supersededMembership: Membership;
  /** Ticks for which this node will not help to elect a leader, because a lease may depend on it. */
  votePromiseTicks = 0;
  /** The last term whose leader was found to lack a committed entry. */
  markedTerm: Term = zeroTerm;
  /** The last term for which a second leader was logged. */
  twoLeadersTerm: Term = zeroTerm;
  readonly #random: Random;
  #term: Term;
  #vote: NodeId;
  #role: RoleState;
  #membership: Membership;
  #lastReadRound = 0;

  constructor(settings: Settings, { storage, random, logger = silentLogger }: RaftDependencies) {
    this.id = settings.id;
    this.settings = settings;
    this.usesLeases = settings.readOnlyMode === 'leaseBased';
    this.storage = storage;
    this.logger = logger;
    this.effects = new Effects(this.id, this.usesLeases);
    this.#random = random;

    const log = new LogWindow(storage);
    const initial = storage.initialState();
    const { hardState } = initial;
    this.#term = hardState.term;
    this.#vote = hardState.vote;
    const applied = appliedAtStart(storage, settings, initial);
    assert(
      Math.max(hardState.commit, applied) <= log.lastIndex,
      () =>
        `the storage ends at entry ${log.lastIndex}, but its commit index is ${hardState.commit} and ${applied} is applied`,
    );
    this.#membership = membershipAtStart(storage, settings, initial, log, applied);
    this.supersededMembership = this.#membership;
    warnOfThreadMembers(this.#membership);
    // The commit index is stored without a sync, so it may lag behind what was applied.
    log.raiseCommit(maxIndex(hardState.commit, applied));
    this.log = log;
    this.lastAtStart = log.lastPosition;
    this.feed = new ApplyFeed(log, applied, settings);

    this.#role = { kind: 'follower', timer: this.drawTimer(), leader: noNode };
    // The node may have acknowledged a heartbeat just before it stopped.
    if (this.#term > 0) this.renewVotePromise();
  }

  get term(): Term {
    return this.#term;
  }

  get vote(): NodeId {
    return this.#vote;
  }

  get role(): RoleState {
    return this.#role;
  }

  get membership(): Membership {
    return this.#membership;
  }

  /** The leader of this term, as far as this node knows; 0 = none. */
  get leader(): NodeId {
    const role = this.#role;
    if (role.kind === 'follower') return role.leader;
    return role.kind === 'leader' ? this.id : noNode;
  }

  enterTerm(term: Term): void {
    assert(term > this.#term, () => `invariant 1: term ${term} cannot follow term ${this.#term}`);
    this.#term = term;
    this.#vote = noNode;
  }

  voteFor(candidate: NodeId): void {
    assert(
      this.#vote === noNode || this.#vote === candidate,
      () => `invariant 1: node ${this.id} votes for ${this.#vote} and ${candidate} in term ${this.#term}`,
    );
    this.#vote = candidate;
  }

  assumeRole(role: RoleState): void {
    const from = this.#role.kind;
    this.#role = role;
    if (role.kind === from && role.kind !== 'candidate') return;
    this.logger.debug({ term: this.#term, from, to: role.kind, leader: this.leader }, 'raft role changed');
  }

  /** The precondition of a leader's rules. A rule that steps down leaves its callers with an outdated `leader`. */
  assertLeads(leader: Leader): void {
    assert(this.#role === leader, 'a rule of the leader runs after its leadership has ended');
  }

  /** Starts over as a follower in the current term. */
  follow(leader: NodeId): Follower {
    const follower: Follower = { kind: 'follower', timer: this.drawTimer(), leader };
    this.assumeRole(follower);
    return follower;
  }

  stepDown(): void {
    this.follow(noNode);
  }

  /** A new election timer. This is the only use of randomness in the core. */
  drawTimer(): ElectionTimer {
    const { electionTimeoutTicks } = this.settings;
    return { elapsed: 0, timeout: electionTimeoutTicks + this.#random.below(electionTimeoutTicks) };
  }

  renewVotePromise(): void {
    if (this.usesLeases) this.votePromiseTicks = this.settings.electionTimeoutTicks;
  }

  adoptMembership(membership: Membership): void {
    this.#membership = membership;
    warnOfThreadMembers(membership);
    this.logger.info({ ...toConfState(membership) }, 'raft membership changed');
  }

  /** Numbers a read round. The count outlives each leadership, so no number is used twice (invariant 10). */
  takeReadRoundNumber(): number {
    this.#lastReadRound += 1;
    return this.#lastReadRound;
  }

  /** Queues a message from this node. */
  send(to: NodeId, message: Outgoing, term: Term = this.#term): void {
    this.effects.send(toWire(message, this.id, to, term));
  }
}

/** Such a member cannot be refused here: all nodes must reach the same membership, whatever their storage mode. */
function warnOfThreadMembers(membership: Membership): void {
  for (const id of allMembers(membership)) warnOfThreadId("a Raft member's id", id);
}
