import {
  ConfChangeTransition,
  ConfChangeType,
  emptyBytes,
  isProposalDropped,
  type Message,
  MessageType,
} from '@streambus/raft';
import { createMemoryCluster, type MemoryCluster, type MemoryNode, SafetyCheck } from '@streambus/raft/testing';
import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { pick } from '../setup/pick.ts';

/** What has happened in mixed clusters. */
export class MixedFigures {
  /** Membership changes that a leader of each release has begun. */
  changesOfCurrent = 0;
  changesOfEarlier = 0;
  /** Election messages from which a current node has learned a commit index. */
  commitsFromRequests = 0;
  commitsFromRejections = 0;
  /** Election messages that have reported a commit index to a node of the earlier release, which lacked it. */
  reportsToEarlier = 0;
}

const electionTypes: readonly MessageType[] = [
  MessageType.preVote,
  MessageType.preVoteResponse,
  MessageType.vote,
  MessageType.voteResponse,
];
const electionTimeoutTicks = 5;

/**
 * Interrupts membership changes in a cluster of Raft cores of two releases, and checks Raft's safety properties after
 * every step. It demands no progress: a node of 0.3.0 can be left without a leader by such a change.
 *
 * @param createEarlier - `createMemoryCluster` of the earlier release
 */
export function runMixedReleases(seed: number, createEarlier: typeof createMemoryCluster, figures: MixedFigures): void {
  const run = new MixedRun(seed, createEarlier, figures);
  for (let round = 0; round < 6; round++) run.interruptChange();
  run.heal();
}

class MixedRun {
  readonly #random: SeededRandom;
  readonly #cluster: MemoryCluster;
  readonly #earlier = new Set<MemoryNode>();
  readonly #safety: SafetyCheck;
  readonly #figures: MixedFigures;

  constructor(seed: number, createEarlier: typeof createMemoryCluster, figures: MixedFigures) {
    const random = createSeededRandom(seed);
    // raft-node sets all four.
    const usually = (): boolean => random.below(4) > 0;
    const flags = {
      preVote: usually(),
      checkQuorum: usually(),
      guardCommitted: usually(),
      asyncStorageWrites: usually(),
    };
    const raft = { ...flags, electionTimeoutTicks, maxMessageBytes: pick(random, [0, 1024]) };
    const options = { seed, voters: 2 + random.below(4), spares: 1, raft };
    this.#random = random;
    this.#figures = figures;
    this.#cluster = createMemoryCluster(options);
    for (const node of createEarlier(options).nodes) {
      if (node.id === 1 || (node.id > 2 && random.below(3) > 0)) continue;
      // The cluster uses only the public members of its nodes, so it can drive those of another release.
      Object.assign(this.#cluster.nodes, { [node.id - 1]: node });
      this.#earlier.add(node);
    }
    this.#safety = new SafetyCheck(this.#cluster);
  }

  interruptChange(): void {
    const random = this.#random;
    this.heal();
    const leader = this.#cluster.leader();
    if (leader === undefined) return;
    this.#proposeChange(leader);
    const index = leader.lastIndex;
    // Half of the faults come when only the leader knows that the change is committed.
    for (let left = pick(random, [random.below(30), 300]); left > 0 && leader.raft.commit < index; left--) this.#step();
    for (let left = pick(random, [0, random.below(30)]); left > 0; left--) this.#step();
    for (let faults = 1 + random.below(3); faults > 0; faults--) {
      this.#injectFault(this.#cluster.leader() ?? pick(random, this.#cluster.nodes));
      this.#pass(random.below(4 * electionTimeoutTicks));
    }
  }

  heal(): void {
    const cluster = this.#cluster;
    cluster.heal();
    for (const { id, running } of cluster.nodes) if (!running) cluster.restart(id);
    for (let left = 10; left > 0 && cluster.leader() === undefined; left--) this.#pass(electionTimeoutTicks);
    this.#pass(3);
  }

  #proposeChange(leader: MemoryNode): void {
    const random = this.#random;
    const { addNode, addLearnerNode, removeNode } = ConfChangeType;
    const { voters } = leader.confState;
    const changes = Array.from({ length: pick(random, [1, 1, 2]) }, () => {
      const { id } = pick(random, this.#cluster.nodes);
      return { nodeId: id, type: voters.includes(id) ? pick(random, [removeNode, addLearnerNode]) : addNode };
    });
    ignoreRefusal(() => {
      leader.raft.proposeConfChange({ transition: ConfChangeTransition.auto, changes, context: emptyBytes });
      this.#figures[this.#earlier.has(leader) ? 'changesOfEarlier' : 'changesOfCurrent']++;
    });
  }

  #injectFault(node: MemoryNode): void {
    const [cluster, random] = [this.#cluster, this.#random];
    const ids = cluster.nodes.map(({ id }) => id);
    const split = (some: readonly number[]): void => cluster.partition([some, ids.filter((id) => !some.includes(id))]);
    for (let at = cluster.inFlight.length - 1; at >= 0; at--) if (random.below(2) === 0) cluster.drop(at);
    pick(random, [
      () => node.crash(),
      () => node.crashDuringWrite(),
      () => node.restart(),
      () => split([node.id]),
      () => split(ids.filter(() => random.below(2) === 0)),
    ])();
    if (random.below(4) === 0) pick(random, cluster.nodes).compact();
  }

  #pass(ticks: number): void {
    const cluster = this.#cluster;
    for (let tick = 0; tick < ticks; tick++) {
      cluster.tickAll();
      for (let left = 4 * cluster.nodes.length + cluster.inFlight.length; left > 0; left--) this.#step();
    }
  }

  /** Lets one node work, and delivers one message. */
  #step(): void {
    const [cluster, random] = [this.#cluster, this.#random];
    const node = pick(random, cluster.nodes);
    if (node.running && node.raft.role === 'leader' && random.below(20) === 0) {
      ignoreRefusal(() => node.raft.propose([Uint8Array.of(random.below(256))]));
    }
    if (node.running && (node.raft.hasReady() || node.pendingAppends + node.pendingApplies > 0)) {
      cluster.process(node.id);
      while (node.pendingAppends > 0 && random.below(4) > 0) cluster.processAppend(node.id);
      while (node.pendingApplies > 0 && random.below(4) > 0) cluster.processApply(node.id);
      this.#safety.check([node]);
    }
    const position = random.below(4) === 0 ? random.below(cluster.inFlight.length + 1) : 0;
    const message = cluster.inFlight[position];
    if (message !== undefined) this.#deliver(message, position);
  }

  #deliver(message: Message, position: number): void {
    const receiver = this.#cluster.node(message.to);
    const { commit } = receiver.raft;
    this.#safety.checkSent(message);
    if (this.#random.below(30) === 0) this.#cluster.duplicate(position);
    this.#cluster.deliver(position);
    this.#safety.check([receiver]);
    if (!electionTypes.includes(message.type) || message.rejectHint === 0 || message.commit <= commit) return;
    if (this.#earlier.has(receiver)) this.#figures.reportsToEarlier++;
    else if (receiver.raft.commit > commit)
      this.#figures[message.reject ? 'commitsFromRejections' : 'commitsFromRequests']++;
  }
}

function ignoreRefusal(action: () => void): void {
  try {
    action();
  } catch (thrown) {
    if (!isProposalDropped(thrown)) throw thrown;
  }
}
