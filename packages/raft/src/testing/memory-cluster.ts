import { assert, checkFields, is } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { createConfState } from '../types/conf-state.ts';
import { isProposalDropped, isRaftError } from '../types/errors.ts';
import { type NodeId, nodeId } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import { createInitialSnapshot } from '../types/snapshot.ts';
import { MemoryNode, type SharedOptions } from './memory-node.ts';

export interface MemoryClusterOptions {
  /** How many voters it begins with, numbered from 1. */
  readonly voters: number;
  /** How many learners, numbered after the voters. Default 0. */
  readonly learners?: number;
  /** Number of running nodes that are not members yet. They are numbered after the learners. Default 0. */
  readonly spares?: number;
  /** The seed for all election timeouts. */
  readonly seed: number;
  /** Options for all nodes. `electionTimeoutTicks` defaults to 10, `heartbeatTimeoutTicks` to 1. */
  readonly raft?: Partial<SharedOptions>;
}

/**
 * An in-memory cluster in which nothing happens automatically: a script decides what is delivered, lost, written
 * and applied, and when time passes. The same script and seed always give the same run.
 */
export interface MemoryCluster {
  /** Every node, by ascending id. */
  readonly nodes: readonly MemoryNode[];
  /** Messages between nodes that were sent and not yet delivered or dropped, oldest first. */
  readonly inFlight: readonly Message[];
  /** Returns the node with this id, and throws if there is none. */
  node(id: number): MemoryNode;
  /** The running node that leads the highest term, if one does. */
  leader(): MemoryNode | undefined;

  /** Ticks one node. */
  tick(id: number, ticks?: number): void;
  /** Ticks every running node once. */
  tickAll(): void;
  /** Processes the node's next Ready, if any, and puts its messages in flight. */
  process(id: number): void;
  /** Lets the node's append thread do its oldest write (asynchronous form). */
  processAppend(id: number): void;
  /** Lets the node's apply thread do its oldest batch (asynchronous form). */
  processApply(id: number): void;
  /** Delivers one message in flight. It is lost if the link is cut or the receiver is not running. */
  deliver(position?: number): void;
  /** Drops one message in flight. The sender of a snapshot is notified of the loss. */
  drop(position?: number): void;
  /** Puts a second copy of a message in flight. */
  duplicate(position?: number): void;

  /** Drops all further messages from one node to the other. The opposite direction is not affected. */
  cut(from: number, to: number): void;
  /** Only nodes in the same group can reach each other. */
  partition(groups: readonly (readonly number[])[]): void;
  /** Every link works again. */
  heal(): void;
  /** Stops the node. It loses everything except its storage. */
  crash(id: number): void;
  /** Restarts the node from its storage. */
  restart(id: number): void;

  /** Processes and delivers until nothing is left to do, without time passing. */
  settle(): void;
  /**
   * Lets time pass, settling at each tick, until the condition holds.
   *
   * @returns the ticks it took
   * @throws InvariantError after `maxTicks`
   */
  tickUntil(condition: () => boolean, maxTicks: number): number;
  /** Makes the node campaign, then settles the cluster. Throws if the node did not become leader. */
  elect(id: number): MemoryNode;
}

/** Creates a {@link MemoryCluster} without a leader. */
export function createMemoryCluster(options: MemoryClusterOptions): MemoryCluster {
  const count = is.optional(is.integer());
  const rules = { voters: is.integer(), learners: count, spares: count, raft: is.optional(is.object) };
  checkFields('createMemoryCluster', options, { ...rules, seed: is.integer(Number.MIN_SAFE_INTEGER) });
  return new ScriptedCluster(options);
}

const maxSettleRounds = 10_000;

class ScriptedCluster implements MemoryCluster {
  readonly nodes: readonly MemoryNode[];
  readonly #inFlight: Message[] = [];
  readonly #cutLinks = new Set<string>();

  constructor(options: MemoryClusterOptions) {
    const { voters, learners = 0, spares = 0, seed } = options;
    const { electionTimeoutTicks = 10, heartbeatTimeoutTicks = 1 } = options.raft ?? {};
    const shared: SharedOptions = { ...options.raft, electionTimeoutTicks, heartbeatTimeoutTicks };
    const random = createSeededRandom(seed);
    const ids = (from: number, count: number): NodeId[] => Array.from({ length: count }, (_, at) => nodeId(from + at));
    const initial = createInitialSnapshot(createConfState(ids(1, voters), ids(voters + 1, learners)));
    const members = ids(1, voters + learners).map((id) => new MemoryNode(id, shared, random.fork(), initial));
    const others = ids(voters + learners + 1, spares).map((id) => new MemoryNode(id, shared, random.fork(), undefined));
    this.nodes = [...members, ...others];
  }

  get inFlight(): readonly Message[] {
    return this.#inFlight;
  }

  node(id: number): MemoryNode {
    const node = this.nodes[id - 1];
    assert(node !== undefined, () => `there is no node ${id}; there are 1 to ${this.nodes.length}`);
    return node;
  }

  leader(): MemoryNode | undefined {
    const leaders = this.nodes.filter(({ running, raft }) => running && raft.role === 'leader');
    return leaders.sort((a, b) => b.raft.term - a.raft.term)[0];
  }

  tick(id: number, ticks = 1): void {
    const node = this.node(id);
    for (let ticked = 0; node.running && ticked < ticks; ticked += 1) node.raft.tick();
  }

  tickAll(): void {
    for (const { id } of this.nodes) this.tick(id);
  }

  process(id: number): void {
    const node = this.node(id);
    if (node.running && node.raft.hasReady()) this.#send(node.processReady());
  }

  processAppend(id: number): void {
    const node = this.node(id);
    this.#deliverResponses(node, node.processAppend());
  }

  processApply(id: number): void {
    const node = this.node(id);
    this.#deliverResponses(node, node.processApply());
  }

  deliver(position = 0): void {
    const message = this.#take(position);
    if (message === undefined) return;
    const receiver = this.nodes[message.to - 1];
    if (receiver?.running !== true || this.#cutLinks.has(link(message.from, message.to))) {
      this.#lose(message);
      return;
    }
    this.#step(receiver, message);
    if (message.type === MessageType.snapshot) this.#reportSnapshot(message, 'finished');
  }

  drop(position = 0): void {
    const message = this.#take(position);
    if (message !== undefined) this.#lose(message);
  }

  duplicate(position = 0): void {
    const message = this.#inFlight[position];
    if (message !== undefined) this.#inFlight.push(message);
  }

  cut(from: number, to: number): void {
    this.#cutLinks.add(link(from, to));
  }

  partition(groups: readonly (readonly number[])[]): void {
    this.heal();
    const groupOf = (id: number): number => groups.findIndex((group) => group.includes(id));
    for (const { id: from } of this.nodes) {
      for (const { id: to } of this.nodes) {
        const together = groupOf(from) >= 0 && groupOf(from) === groupOf(to);
        if (from !== to && !together) this.cut(from, to);
      }
    }
  }

  heal(): void {
    this.#cutLinks.clear();
  }

  crash(id: number): void {
    this.node(id).crash();
  }

  restart(id: number): void {
    this.node(id).restart();
  }

  settle(): void {
    for (let round = 0; this.#settleOnce(); round += 1) {
      assert(round < maxSettleRounds, () => `the cluster is not quiet after ${maxSettleRounds} rounds`);
    }
  }

  tickUntil(condition: () => boolean, maxTicks: number): number {
    for (let ticks = 0; ticks <= maxTicks; ticks += 1) {
      this.settle();
      if (condition()) return ticks;
      this.tickAll();
    }
    assert(false, () => `the condition does not hold after ${maxTicks} ticks`);
    return maxTicks;
  }

  elect(id: number): MemoryNode {
    const node = this.node(id);
    node.raft.campaign();
    this.settle();
    assert(node.raft.role === 'leader', () => `node ${id} campaigned and is ${node.raft.role}`);
    return node;
  }

  /** Runs one round of all pending work, and returns whether there was any. */
  #settleOnce(): boolean {
    let acted = this.#inFlight.length > 0;
    for (const node of this.nodes) {
      if (!node.running) continue;
      if (node.raft.hasReady()) {
        this.process(node.id);
        acted = true;
      }
      for (; node.pendingAppends > 0; acted = true) this.processAppend(node.id);
      for (; node.pendingApplies > 0; acted = true) this.processApply(node.id);
    }
    for (let count = this.#inFlight.length; count > 0; count -= 1) this.deliver();
    return acted;
  }

  #send(messages: readonly Message[]): void {
    this.#inFlight.push(...messages);
  }

  /** Delivers a storage thread's responses. Those for the node itself bypass the network. */
  #deliverResponses(node: MemoryNode, responses: readonly Message[]): void {
    for (const response of responses) {
      if (response.to === node.id) this.#step(node, response);
      else this.#inFlight.push(response);
    }
  }

  #take(position: number): Message | undefined {
    return this.#inFlight.splice(position, 1)[0];
  }

  #step(node: MemoryNode, message: Message): void {
    try {
      node.raft.step(message);
    } catch (error) {
      // On a real network the sender would not see these rejections either.
      if (!isProposalDropped(error) && !isRaftError(error, 'RAFT_PEER_UNKNOWN')) throw error;
    }
  }

  #lose(message: Message): void {
    if (message.type === MessageType.snapshot) this.#reportSnapshot(message, 'failed');
  }

  #reportSnapshot(message: Message, status: 'finished' | 'failed'): void {
    const sender = this.nodes[message.from - 1];
    if (sender?.running === true) sender.raft.reportSnapshot(message.to, status);
  }
}

function link(from: number, to: number): string {
  return `${from}>${to}`;
}
