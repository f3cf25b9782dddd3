import { assert, type Random } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { ConfChangeTransition, ConfChangeType, type ConfChangeV2 } from '../types/conf-change.ts';
import { emptyBytes } from '../types/entry.ts';
import { isProposalDropped } from '../types/errors.ts';
import { type LogIndex, type NodeId, nodeId } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import { hasConverged, hasRunningQuorum, hasUnheardVoter } from './convergence.ts';
import { MembershipCheck } from './membership-check.ts';
import { createMemoryCluster, type MemoryCluster } from './memory-cluster.ts';
import type { MemoryNode } from './memory-node.ts';
import {
  type FaultKind,
  noFaults,
  type RandomScheduleOptions,
  type RandomScheduleReport,
} from './random-schedule-report.ts';
import { SafetyCheck } from './safety-check.ts';

/**
 * Breaks a cluster at random (messages delayed, reordered, duplicated and lost; nodes stopped and restarted; links cut;
 * logs compacted; leadership transferred), then heals the network. A majority has to commit an entry while the other
 * nodes stay down, and after their restart the cluster has to converge. The safety properties and the freshness of
 * reads are checked after every step.
 *
 * With `membershipChanges`, nodes also miss several changes, and catch up with a slow apply thread or a crash in the
 * middle of a write. At the end, changes are interrupted, and a quorum has to elect a leader while one node stays down.
 *
 * Nodes tick independently, except with `leaseBased` reads, because leases require synchronized clock rates.
 *
 * @throws InvariantError with the seed and the step when something does not hold
 */
export function runRandomSchedule(options: RandomScheduleOptions): RandomScheduleReport {
  const schedule = new Schedule(options);
  let step = 0;
  try {
    for (; step < options.steps; step += 1) schedule.step();
    const report = schedule.recover();
    if (options.membershipChanges === true) for (let count = 0; count < 3; count += 1) schedule.interruptChange();
    return report;
  } catch (error) {
    throw new Error(`seed ${options.seed}, step ${step}: ${error instanceof Error ? error.message : String(error)}`, {
      cause: error,
    });
  }
}

const maxRecoveryTicks = 400;

/** One kind of random event, with its relative frequency and its effect. */
interface Action {
  readonly weight: number;
  readonly run: (node: MemoryNode) => void;
}

/**
 * The possible weights of a fault. Each schedule draws its own, because a schedule with crashes but no lost messages
 * reaches different states than a schedule with a little of everything.
 */
const faultWeights = [0, 1, 3, 8] as const;

class Schedule {
  readonly #options: RandomScheduleOptions;
  readonly #random: Random;
  readonly #cluster: MemoryCluster;
  readonly #safety: SafetyCheck;
  readonly #memberships: MembershipCheck | undefined;
  readonly #actions: readonly Action[];
  readonly #totalWeight: number;
  readonly #faults: Record<FaultKind, number> = noFaults();
  /** Limit on messages that are delivered in one step. */
  readonly #maxBurst: number;
  /** One of this many deliveries is out of order. */
  readonly #reorderOneIn: number;
  readonly #delayed = new Set<NodeId>();
  /** The latest messages of reads, of which the network may still hold a copy. */
  readonly #readMessages: Message[] = [];
  /** The commit index at the time each read was requested, by context. */
  readonly #requestedReads = new Map<string, LogIndex>();
  #proposals = 0;
  #reads = 0;

  constructor(options: RandomScheduleOptions) {
    this.#options = options;
    this.#random = createSeededRandom(options.seed);
    this.#cluster = createMemoryCluster({
      voters: options.voters,
      spares: options.membershipChanges === true ? 2 : 0,
      seed: options.seed + 1,
      raft: {
        electionTimeoutTicks: this.#electionTimeoutTicks,
        maxInflightMessages: 4,
        // If entries are sent one by one, some members receive them and others do not.
        maxMessageBytes: this.#pick([0, 64]),
        ...options.raft,
      },
    });
    this.#safety = new SafetyCheck(this.#cluster);
    const validatesChanges = options.raft?.disableConfChangeValidation !== true;
    this.#memberships = options.membershipChanges === true ? new MembershipCheck(validatesChanges) : undefined;
    this.#actions = this.#chooseActions();
    this.#totalWeight = this.#actions.reduce((sum, { weight }) => sum + weight, 0);
    this.#maxBurst = this.#pick([1, 3, 8]);
    this.#reorderOneIn = this.#pick([2, 10, 1000]);
    // Most schedules start with a leader, so that their steps go into faults rather than into the first election.
    if (this.#random.below(4) > 0) this.#cluster.elect(1);
  }

  step(): void {
    let draw = this.#random.below(this.#totalWeight);
    const action = this.#actions.find(({ weight }) => {
      draw -= weight;
      return draw < 0;
    });
    const node = this.#pick(this.#cluster.nodes);
    action?.run(node);
    this.#look(node, 0);
  }

  recover(): RandomScheduleReport {
    const cluster = this.#cluster;
    // Random steps almost never keep a duplicate in flight for a whole election.
    if (this.#faults.duplicate > 0) this.#replayRead(this.#pick(cluster.nodes));
    this.#heal();
    for (const node of cluster.nodes) if (!node.running) cluster.restart(node.id);
    const recoveryTicks = this.#commitWithoutMinority() + this.#converge();
    const leader = cluster.leader();
    return {
      committed: this.#safety.committedIndex,
      term: leader?.raft.term ?? 0,
      elections: this.#safety.elections,
      reads: this.#reads,
      faults: this.#faults,
      recoveryTicks,
      converged: hasConverged(cluster),
    };
  }

  /**
   * Keeps the largest minority down until the others have a leader that commits a new entry.
   *
   * @returns the ticks it took
   */
  #commitWithoutMinority(): number {
    const cluster = this.#cluster;
    const before = Math.max(...cluster.nodes.map(({ raft }) => raft.commit));
    const down = new Set<NodeId>();
    while (2 * (down.size + 1) < this.#options.voters) down.add(this.#pick(cluster.nodes).id);
    for (const id of down) cluster.crash(id);
    const ticks = this.#tickUntil(() => {
      const leader = cluster.leader();
      if (leader !== undefined && leader.raft.commit > before) return true;
      if (leader !== undefined && leader.lastIndex <= before) this.#propose(leader);
      // After membership changes, the same nodes may be more than a minority.
      return !hasRunningQuorum(cluster) || this.#isStuck();
    });
    for (const id of down) cluster.restart(id);
    return ticks;
  }

  /** Loses the leader and all messages while only some nodes know that a change is committed. */
  interruptChange(): void {
    const cluster = this.#cluster;
    const leader = cluster.leader();
    if (leader === undefined || !hasConverged(cluster)) return;
    const subject = this.#pick(cluster.nodes);
    if (this.#random.below(4) === 0) this.#changeMembers(leader);
    else this.#toggle(leader, subject.id, ConfChangeType.addNode);
    // The change reaches most nodes. Its commit reaches few, with an entry that makes their logs the longest.
    const most = cluster.nodes.filter((node) => node === leader || this.#random.below(8) > 0);
    this.#exchange(most, this.#pick([2, 2, 4]));
    this.#propose(leader);
    this.#exchange([leader, this.#pick([subject, this.#pick(cluster.nodes)])], 2);
    while (cluster.inFlight.length > 0) cluster.drop(0);
    cluster.crash(leader.id);
    this.#tickUntil(() => cluster.leader() !== undefined || !hasRunningQuorum(cluster));
    cluster.restart(leader.id);
    this.#converge();
  }

  #converge(): number {
    return this.#tickUntil(() => hasConverged(this.#cluster) || this.#isStuck());
  }

  /** Checks safety at each tick, because a violation can prevent the condition, or be gone when it holds. */
  #tickUntil(condition: () => boolean): number {
    return this.#cluster.tickUntil(() => {
      this.#safety.check();
      return condition();
    }, maxRecoveryTicks);
  }

  #chooseActions(): readonly Action[] {
    const cluster = this.#cluster;
    const membership = this.#options.membershipChanges === true ? 16 : 0;
    return [
      { weight: 40, run: () => this.#deliverSome() },
      { weight: this.#pick([0, 10, 20]), run: () => this.#flow() },
      { weight: this.#pick([0, 8, 25]), run: (node) => this.#depose(node) },
      { weight: 20, run: (node) => this.#work(node) },
      this.#passTime(),
      { weight: 15, run: (node) => this.#propose(this.#leaderOr(node)) },
      { weight: membership, run: (node) => this.#changeMembers(this.#leaderOr(node)) },
      { weight: membership / 8, run: (node) => this.#applyBehindSnapshot(node) },
      { weight: membership / 8, run: (node) => this.#crashBehindChanges(node) },
      { weight: 8, run: (node) => this.#read(this.#leaderOr(node)) },
      { weight: 4, run: () => this.#heal() },
      { weight: 4, run: ({ id, running }) => running || cluster.restart(id) },
      ...this.#chooseFaults(),
    ];
  }

  #heal(): void {
    this.#cluster.heal();
    this.#delayed.clear();
  }

  #passTime(): Action {
    const cluster = this.#cluster;
    const weight = this.#pick([10, 25, 60]);
    return { weight, run: this.#leases ? () => cluster.tickAll() : ({ id }) => cluster.tick(id) };
  }

  #chooseFaults(): readonly Action[] {
    const cluster = this.#cluster;
    const running = (kind: FaultKind, run: (node: MemoryNode) => void) => (node: MemoryNode) => {
      if (node.running) this.#inject(kind, () => run(node));
    };
    const inFlight = (kind: FaultKind, run: (position: number) => void) => () => {
      if (cluster.inFlight.length > 0) this.#inject(kind, () => run(this.#somePosition()));
    };
    const runs = [
      (node: MemoryNode) => this.#inject('delay', () => this.#delayed.delete(node.id) || this.#delayed.add(node.id)),
      inFlight('drop', (position) => cluster.drop(position)),
      inFlight('duplicate', (position) => cluster.duplicate(position)),
      (node: MemoryNode) => this.#breakLinks(node),
      (node: MemoryNode) => this.#stopOrStart(node),
      running('compact', (node) => node.compact()),
      (node: MemoryNode) => this.#campaign(node),
      running('forgetLeader', (node) => node.raft.forgetLeader()),
      (node: MemoryNode) => this.#transferOrSuspect(node),
    ];
    return runs.map((run) => ({ weight: this.#pick(faultWeights), run }));
  }

  #inject(kind: FaultKind, run: () => void): void {
    this.#faults[kind] += 1;
    run();
  }

  /** A wrong lease shows only between one and two election timeouts, so that window must be long enough. */
  get #electionTimeoutTicks(): number {
    return this.#leases ? 8 : 3;
  }

  get #leases(): boolean {
    return this.#options.raft?.readOnlyMode === 'leaseBased';
  }

  /** Delivers a burst of messages and runs the receivers' work. Otherwise nothing would finish between two faults. */
  #deliverSome(): void {
    for (let count = 1 + this.#random.below(this.#maxBurst); count > 0; count -= 1) {
      const { inFlight } = this.#cluster;
      let position = this.#somePosition();
      for (let to = inFlight[position]?.to; to !== undefined && this.#delayed.has(to); to = inFlight[position]?.to) {
        position += 1;
      }
      const receiver = inFlight[position]?.to;
      if (receiver === undefined) return;
      this.#cluster.deliver(position);
      this.#work(this.#cluster.node(receiver));
    }
  }

  /** Lets some nodes communicate as if the others' network were slow, so that the others miss what these agree on. */
  #flow(): void {
    const group = this.#cluster.nodes.filter(({ id }) => !this.#delayed.has(id) && this.#random.below(3) > 0);
    this.#exchange(group, 1 + this.#random.below(3));
  }

  #exchange(group: readonly MemoryNode[], rounds: number): void {
    for (let round = 0; round < rounds; round += 1) {
      for (const node of group) this.#workAll(node);
      this.#deliverTo(group);
    }
    for (const node of group) this.#look(node, 0);
  }

  #deliverTo(group: readonly MemoryNode[]): void {
    let position = 0;
    for (let left = this.#cluster.inFlight.length; left > 0; left -= 1) {
      const to = this.#cluster.inFlight[position]?.to;
      if (group.some(({ id }) => id === to)) this.#cluster.deliver(position);
      else position += 1;
    }
  }

  /** Starts an election against a leader that has been silent for a while and may not notice. */
  #depose(candidate: MemoryNode): void {
    for (const node of this.#cluster.nodes) {
      const { raft, id } = node;
      if (raft.role !== 'leader' || id === candidate.id) continue;
      // Entries that only this node has may reappear when it returns.
      if (this.#random.below(2) === 0) this.#propose(node);
      if (this.#random.below(4) > 0) this.#inject('delay', () => this.#delayed.add(id));
    }
    this.#delayed.delete(candidate.id);
    for (let ticks = this.#random.below(this.#electionTimeoutTicks * 2); ticks > 0; ticks -= 1) this.#cluster.tickAll();
    this.#campaign(candidate);
    // Rival candidates request votes for one term, and a voter may have restarted between the requests.
    if (this.#random.below(3) === 0) this.#campaign(this.#pick(this.#cluster.nodes));
    for (let flows = this.#random.below(4); flows > 0; flows -= 1) {
      this.#flow();
      if (this.#random.below(4) === 0) this.#stopOrStart(this.#pick(this.#cluster.nodes));
    }
    this.#read(this.#leaderOr(candidate));
  }

  /** A follower reads, and the leader is replaced. Its next read meets very late duplicates of the first one. */
  #replayRead(follower: MemoryNode): void {
    const node = this.#cluster.nodes.find(({ running, raft }) => running && raft.role === 'leader');
    if (node === undefined || node === follower) return;
    this.#heal();
    this.#read(follower);
    for (let flows = 0; flows < 6; flows += 1) this.#flow();
    this.#delayed.add(node.id);
    for (const other of this.#cluster.nodes) if (other !== node && other.running) other.raft.forgetLeader();
    this.#campaign(follower);
    for (let flows = 0; flows < 8; flows += 1) this.#flow();
    this.#read(node);
    const { progress } = node.raft.status();
    const received = this.#readMessages.filter(({ from, to }) => to === node.id && progress.has(from));
    for (const type of [MessageType.readIndex, MessageType.heartbeatResponse]) {
      for (const message of received) if (message.type === type) this.#try(node, () => node.raft.step(message));
    }
    this.#workAll(node);
  }

  /** A node's apply thread still holds a change when a snapshot with later changes arrives. */
  #applyBehindSnapshot(slow: MemoryNode): void {
    const cluster = this.#cluster;
    const leader = cluster.leader();
    if (leader === undefined || leader === slow || !slow.running) return;
    const others = cluster.nodes.filter((node) => node !== slow);
    const exchangeWithoutApplying = (): void => {
      this.#deliverTo([slow]);
      cluster.process(slow.id);
      while (slow.pendingAppends > 0) cluster.processAppend(slow.id);
      this.#exchange(others, 1);
    };
    this.#toggleSpare(leader);
    for (let rounds = 0; rounds < 5; rounds += 1) exchangeWithoutApplying();
    this.#inject('partition', () => cluster.partition([others.map(({ id }) => id)]));
    this.#changeMembersTwice(leader, others);
    this.#deliverTo([slow]);
    this.#inject('compact', () => leader.compact());
    cluster.heal();
    for (let rounds = 0; rounds < 6 && slow.firstIndex <= slow.appliedIndex + 1; rounds += 1) {
      cluster.tick(leader.id);
      exchangeWithoutApplying();
      this.#deliverTo([slow]);
    }
    while (slow.pendingApplies > 0) cluster.processApply(slow.id);
  }

  /** A node receives two changes in one batch, stores the entries without the hard state, restarts and campaigns. */
  #crashBehindChanges(late: MemoryNode): void {
    const leader = this.#cluster.leader();
    if (leader === undefined || leader === late) return;
    const others = this.#cluster.nodes.filter((node) => node !== late);
    this.#changeMembersTwice(leader, others);
    this.#deliverTo([late]);
    this.#look(late, 0);
    this.#inject('crash', () => late.crashDuringWrite());
    this.#inject('restart', () => this.#cluster.restart(late.id));
    this.#workAll(late);
    this.#campaign(late);
  }

  #changeMembersTwice(leader: MemoryNode, group: readonly MemoryNode[]): void {
    for (let changes = 0; changes < 2; changes += 1) {
      this.#toggleSpare(leader);
      this.#exchange(group, 4);
    }
  }

  /** Adds a spare node as a learner, or removes it. Most random changes would be refused, or depose the leader. */
  #toggleSpare(leader: MemoryNode): void {
    this.#toggle(leader, this.#pick(this.#cluster.nodes.slice(this.#options.voters)).id, ConfChangeType.addLearnerNode);
  }

  /** Gives a node a role, or removes it if it has at least that role. */
  #toggle(leader: MemoryNode, id: NodeId, addition: ConfChangeType): void {
    const { voters, votersOutgoing, learners } = leader.confState;
    const hasRole = voters.includes(id) || (addition === ConfChangeType.addLearnerNode && learners.includes(id));
    const type = hasRole ? ConfChangeType.removeNode : addition;
    // A joint membership has to be left first.
    const changes = votersOutgoing.length > 0 ? [] : [{ type, nodeId: id }];
    const change = { transition: ConfChangeTransition.auto, changes, context: emptyBytes };
    this.#try(leader, () => leader.raft.proposeConfChange(change));
  }

  #campaign(node: MemoryNode): void {
    if (node.running) this.#inject('campaign', () => node.raft.campaign());
  }

  #workAll(node: MemoryNode): void {
    const sentBefore = this.#cluster.inFlight.length;
    this.#cluster.process(node.id);
    while (node.pendingAppends > 0) this.#cluster.processAppend(node.id);
    while (node.pendingApplies > 0) this.#cluster.processApply(node.id);
    this.#look(node, sentBefore);
  }

  #work(node: MemoryNode): void {
    const sentBefore = this.#cluster.inFlight.length;
    if (this.#random.below(3) > 0) this.#cluster.process(node.id);
    if (this.#random.below(2) > 0) this.#cluster.processAppend(node.id);
    if (this.#random.below(2) > 0) this.#cluster.processApply(node.id);
    this.#look(node, sentBefore);
  }

  /** Checks the invariants of a node that was just affected by an event, and of the messages that it sent. */
  #look(node: MemoryNode, sentBefore: number): void {
    for (const message of this.#cluster.inFlight.slice(sentBefore)) {
      this.#safety.checkSent(message);
      if (isOfRead(message) && this.#readMessages.push(message) > keptReadMessages) this.#readMessages.shift();
    }
    this.#checkReads(node);
    this.#safety.check([node]);
    this.#memberships?.check(node);
  }

  /** Half of the time, picks a node that believes it is the leader, because other nodes can only forward. */
  #leaderOr(node: MemoryNode): MemoryNode {
    const leaders = this.#cluster.nodes.filter(({ running, raft }) => running && raft.role === 'leader');
    return leaders.length === 0 || this.#random.below(2) === 0 ? node : this.#pick(leaders);
  }

  #propose(node: MemoryNode): void {
    this.#proposals += 1;
    const data = new Uint8Array(this.#random.below(40)).fill(this.#proposals & 0xff);
    this.#try(node, () => node.raft.propose([data]));
  }

  #changeMembers(node: MemoryNode): void {
    const change = this.#change();
    this.#try(node, () => node.raft.proposeConfChange(change));
  }

  #change(): ConfChangeV2 {
    const types = [ConfChangeType.addNode, ConfChangeType.removeNode, ConfChangeType.addLearnerNode] as const;
    const transitions = Object.values(ConfChangeTransition);
    if (this.#random.below(2) === 0) return this.#replaceMembers();
    const count = this.#random.below(3);
    const changes = Array.from({ length: count }, () => ({
      type: this.#pick(types),
      nodeId: nodeId(1 + this.#random.below(this.#cluster.nodes.length)),
    }));
    const transition = count === 0 ? ConfChangeTransition.auto : this.#pick(transitions);
    return { transition, changes, context: emptyBytes };
  }

  /** Makes about half of all nodes voters, regardless of the current voters. */
  #replaceMembers(): ConfChangeV2 {
    const { addNode, removeNode } = ConfChangeType;
    const changes = this.#cluster.nodes.map(({ id }) => ({ type: this.#pick([addNode, removeNode]), nodeId: id }));
    const { jointImplicit, jointExplicit } = ConfChangeTransition;
    return { transition: this.#pick([jointImplicit, jointExplicit]), changes, context: emptyBytes };
  }

  #breakLinks(node: MemoryNode): void {
    const ids = this.#cluster.nodes.map(({ id }) => id);
    const draw = this.#random.below(3);
    if (draw === 0) {
      this.#inject('cutLink', () => this.#cluster.cut(node.id, this.#pick(ids)));
      return;
    }
    const some = ids.filter(() => this.#random.below(2) === 0);
    this.#inject('partition', () => this.#cluster.partition([some, ids.filter((id) => !some.includes(id))]));
  }

  #stopOrStart(node: MemoryNode): void {
    if (!node.running || this.#random.below(2) === 0) this.#inject('restart', () => this.#cluster.restart(node.id));
    else this.#inject('crash', () => this.#cluster.crash(node.id));
  }

  #read(node: MemoryNode): void {
    const context = new TextEncoder().encode(`read ${this.#requestedReads.size}`);
    this.#requestedReads.set(context.join(), this.#safety.committedIndex);
    if (node.running) node.raft.readIndex(context);
  }

  #transferOrSuspect(node: MemoryNode): void {
    if (!node.running) return;
    const other = this.#pick(this.#cluster.nodes).id;
    if (this.#random.below(2) === 0) this.#inject('transfer', () => node.raft.transferLeadership(other));
    else if (other !== node.id) this.#inject('unreachable', () => node.raft.reportUnreachable(other));
  }

  /** A read sees at least what was committed when it was requested (section 6.4). */
  #checkReads(node: MemoryNode): void {
    for (const { index, context } of node.takeReadStates()) {
      this.#reads += 1;
      const atLeast = this.#requestedReads.get(context.join());
      assert(atLeast !== undefined && index >= atLeast, () => {
        return `a read at ${index} misses what was committed up to ${atLeast} when it was asked for`;
      });
    }
  }

  #isStuck(): boolean {
    const { membershipChanges, raft } = this.#options;
    const ignoresEarlierTerms = raft?.preVote === false && raft.checkQuorum === false;
    return membershipChanges === true && ignoresEarlierTerms && hasUnheardVoter(this.#cluster);
  }

  #try(node: MemoryNode, action: () => void): void {
    if (!node.running) return;
    try {
      action();
    } catch (error) {
      if (!isProposalDropped(error)) throw error;
    }
  }

  #somePosition(): number {
    const count = this.#cluster.inFlight.length;
    if (count === 0 || this.#random.below(this.#reorderOneIn) > 0) return 0;
    const position = this.#random.below(count);
    if (position > 0) this.#faults.reorder += 1;
    return position;
  }

  #pick<T>(values: readonly T[]): T {
    const value = values[this.#random.below(values.length)];
    assert(value !== undefined, 'there is nothing to pick from');
    return value;
  }
}

const keptReadMessages = 32;

function isOfRead({ type, context }: Message): boolean {
  return type === MessageType.readIndex || (type === MessageType.heartbeatResponse && context.length > 0);
}
