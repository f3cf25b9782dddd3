import { assert, type Random } from '@streambus/runtime';
import { CheckedRaft, startNode } from '../../src/create-raft.ts';
import {
  type ConfChangeV2,
  type ConfState,
  createInitialSnapshot,
  createMessage,
  decodeConfChange,
  EntryType,
  emptyBytes,
  isRaftError,
  localAppendThread,
  logIndex,
  MemoryStorage,
  type Message,
  MessageType,
  messageTypeName,
  type NodeId,
  noLimit,
  noNode,
  type Raft,
  type RaftOptions,
  term,
} from '../../src/index.ts';
import type { NodeState } from '../../src/node/node-state.ts';

/** How the three nodes begin. */
export interface Start {
  readonly membership: ConfState;
  /** The stored term of every node. Default 1. */
  readonly term?: number;
  /** For each node, the terms of its entries after the first snapshot. Default none. */
  readonly logs?: readonly (readonly number[])[];
  readonly options: Pick<RaftOptions, 'preVote' | 'maxMessageBytes'>;
}

export type Input =
  | { readonly kind: 'campaign' | 'heartbeat' | 'restart' }
  | { readonly kind: 'propose'; readonly payload: number }
  | { readonly kind: 'change'; readonly change: ConfChangeV2 }
  | Delivery;

/** A message that was sent. Equal messages are the same object. */
export interface Delivery {
  readonly kind: 'deliver';
  readonly message: Message;
  /** Its place in a set of messages. */
  readonly bit: bigint;
}

/** One state of one node, with no work left to do. Equal states are the same object. */
export interface Vertex {
  readonly number: number;
  readonly id: NodeId;
  readonly term: number;
  readonly leads: boolean;
  /** The entries after the first snapshot, each as `TERM:TYPE:DATA`. */
  readonly log: readonly string[];
  /** The prefix of the log that the state machine has been given. */
  readonly applied: readonly string[];
  /** Inputs that bring a new node to this state. */
  readonly path: readonly Input[];
  readonly edges: Map<Input, Edge>;
}

export interface Edge {
  readonly to: Vertex;
  readonly sent: readonly Delivery[];
}

/**
 * The states of single nodes, and the effect of each input on them. A core cannot be copied, so an edge is found by
 * replaying a path on a new core. That happens once per edge, however many states of the cluster contain it.
 */
export class NodeGraph {
  readonly #start: Start;
  readonly #vertices = new Map<string, Vertex>();
  readonly #deliveries = new Map<string, Delivery>();

  constructor(start: Start) {
    this.#start = start;
  }

  get size(): number {
    return this.#vertices.size;
  }

  initial(id: NodeId): Vertex {
    return this.#vertexOf(new Host(id, this.#start), []);
  }

  follow(from: Vertex, input: Input): Edge {
    const known = from.edges.get(input);
    if (known !== undefined) return known;
    const host = new Host(from.id, this.#start);
    for (const earlier of from.path) host.take(earlier);
    const sent = host.take(input).map((message) => this.#deliveryOf(message));
    const edge = { to: this.#vertexOf(host, [...from.path, input]), sent };
    from.edges.set(input, edge);
    return edge;
  }

  #vertexOf(host: Host, path: readonly Input[]): Vertex {
    const key = host.canonicalForm;
    const { id, term, role } = host.raft;
    const { log, applied } = host;
    const vertex = this.#vertices.get(key) ?? {
      number: this.#vertices.size,
      id,
      term,
      leads: role === 'leader',
      log,
      applied,
      path,
      edges: new Map(),
    };
    this.#vertices.set(key, vertex);
    return vertex;
  }

  #deliveryOf(message: Message): Delivery {
    const key = JSON.stringify(message);
    const delivery = this.#deliveries.get(key) ?? {
      kind: 'deliver',
      message,
      bit: 1n << BigInt(this.#deliveries.size),
    };
    this.#deliveries.set(key, delivery);
    return delivery;
  }
}

export function describeInput(input: Input): string {
  if (input.kind !== 'deliver') return input.kind;
  const { type, from, term, index, entries, commit, reject } = input.message;
  const fields = `term ${term}, index ${index}, ${entries.length} entries, commit ${commit}`;
  return `${messageTypeName(type)} from ${from} (${fields}${reject ? ', reject' : ''})`;
}

/** No time passes in the search: a timeout is an input. So the draws have no effect. */
const alwaysZero: Random = { uint32: () => 0, below: () => 0, bytes: (length) => new Uint8Array(length) };

/** A real core in the synchronous mode, with its storage. */
class Host {
  readonly #options: RaftOptions;
  readonly #storage: MemoryStorage;
  #node: NodeState;
  raft: Raft;
  applied: string[] = [];

  constructor(id: NodeId, start: Start) {
    this.#options = { id, electionTimeoutTicks: 2, heartbeatTimeoutTicks: 1, checkQuorum: false, ...start.options };
    this.#storage = new MemoryStorage(createInitialSnapshot(start.membership));
    const terms = start.logs?.[id - 1] ?? [];
    this.#storage.append(
      terms.map((of, at) => ({ term: term(of), index: logIndex(2 + at), type: EntryType.normal, data: emptyBytes })),
    );
    this.#storage.setHardState({ term: term(start.term ?? 1), vote: noNode, commit: logIndex(1) });
    this.#node = this.#startNode();
    this.raft = new CheckedRaft(this.#node);
  }

  get log(): readonly string[] {
    const storage = this.#storage;
    return storage.entries(storage.firstIndex(), logIndex(storage.lastIndex() + 1), noLimit).map(describeEntry);
  }

  /**
   * Everything that can affect what the node does next. Its timers never run, no read is requested, no limit is
   * reached, and all its work is done, so the rest of its state is constant or has no effect.
   */
  get canonicalForm(): string {
    const { role, markedTerm } = this.#node;
    const { progress, ...status } = this.raft.status();
    const ballot = 'ballot' in role ? [...role.ballot].sort() : [];
    const office =
      role.kind === 'leader' ? [role.changeBarrier, role.replicas.members.map((one) => one.announcedCommit)] : [];
    const stored = this.#storage.initialState().hardState;
    return JSON.stringify([status, [...progress], ballot, office, markedTerm, stored, this.log]);
  }

  /** Gives the core an input, does all the work that follows, and returns the messages for the network. */
  take(input: Input): readonly Message[] {
    this.#give(input);
    const sent: Message[] = [];
    while (this.raft.hasReady()) {
      const { hardState, entries, snapshot, messages, committedEntries } = this.raft.ready();
      assert(snapshot === undefined, 'a snapshot was sent although no log is compacted');
      this.#storage.append(entries);
      if (hardState !== undefined) this.#storage.setHardState(hardState);
      sent.push(...messages);
      for (const entry of committedEntries) {
        const change = decodeConfChange(entry);
        if (change !== undefined) this.raft.applyConfChange(change);
        this.applied.push(describeEntry(entry));
      }
      this.raft.advance();
    }
    return sent;
  }

  #give(input: Input): void {
    const { raft } = this;
    if (input.kind === 'campaign') raft.campaign();
    else if (input.kind === 'heartbeat') raft.step(createMessage({ type: MessageType.beat }, localAppendThread));
    else if (input.kind === 'propose') raft.propose([Uint8Array.of(input.payload)]);
    else if (input.kind === 'change') raft.proposeConfChange(input.change);
    else if (input.kind === 'deliver') this.#deliver(input.message);
    else this.#restart();
  }

  #deliver(message: Message): void {
    try {
      this.raft.step(message);
    } catch (error) {
      if (!isRaftError(error, 'RAFT_PEER_UNKNOWN')) throw error;
    }
  }

  #restart(): void {
    this.#node = this.#startNode();
    this.raft = new CheckedRaft(this.#node);
    this.applied = [];
  }

  #startNode(): NodeState {
    return startNode(this.#options, { storage: this.#storage, random: alwaysZero });
  }
}

function describeEntry({ term, type, data }: Message['entries'][number]): string {
  return `${term}:${type}:${data.join('.')}`;
}
