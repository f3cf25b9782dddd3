import { type ConfChangeV2, nodeId } from '../../src/index.ts';
import { type Delivery, describeInput, type Input, NodeGraph, type Start, type Vertex } from './node-graph.ts';
import { checkCluster, type History, noHistory, recordStep } from './safety.ts';

/** The runs of three nodes that a search covers. Counts are for the whole cluster, and default to 0. */
export interface Bounds extends Start {
  /** For each term after the stored one, the nodes whose election timer may start it. No later term is entered. */
  readonly candidates: readonly (readonly number[])[];
  readonly proposals?: number;
  readonly restarts?: number;
  /** A leader may propose this change, once. */
  readonly change?: ConfChangeV2;
  /** Whether leaders send heartbeats, at any time and any number of them. */
  readonly heartbeats?: boolean;
}

export interface Result {
  /** The states of the cluster that were checked and expanded. */
  readonly states: number;
  /** The different states of single nodes. */
  readonly nodeStates: number;
  /** The most entries that one run has committed. */
  readonly committed: number;
}

/**
 * The network is the set of all messages that were ever sent, and any of them may arrive at any time. That covers
 * reordering, duplicates (it arrives again) and loss (it never does).
 */
interface State {
  readonly nodes: readonly Vertex[];
  readonly history: History;
  /** The inputs that the bounds still allow. */
  readonly left: Readonly<Record<'propose' | 'change' | 'restart', number>>;
  readonly network: readonly Delivery[];
  /** The same messages as a bit set. */
  readonly sent: bigint;
  readonly cause: { readonly before: State; readonly node: Vertex; readonly input: Input } | undefined;
  /** Set when a state is found that differs only in having more messages. */
  isCovered: boolean;
}

/**
 * Visits every state within the bounds, and checks Raft's five safety properties (figure 3.2).
 *
 * @throws Error with the violated property or the core's failed assertion, and the steps that lead to it
 */
export function search(bounds: Bounds): Result {
  return new Search(bounds).run();
}

const campaign: Input = { kind: 'campaign' };
const heartbeat: Input = { kind: 'heartbeat' };
const restart: Input = { kind: 'restart' };

class Search {
  readonly #bounds: Bounds;
  readonly #firstTerm: number;
  readonly #graph: NodeGraph;
  readonly #proposals: readonly Input[];
  readonly #change: Input | undefined;
  /** By the canonical form of everything but the network. No state in a list covers another. */
  readonly #seen = new Map<string, State[]>();
  readonly #historyKeys = new WeakMap<History, string>();
  #frontier: State[] = [];

  constructor(bounds: Bounds) {
    const { proposals = 0, change } = bounds;
    this.#bounds = bounds;
    this.#firstTerm = bounds.term ?? 1;
    this.#graph = new NodeGraph(bounds);
    this.#proposals = Array.from({ length: proposals }, (_, payload) => ({ kind: 'propose', payload }));
    this.#change = change === undefined ? undefined : { kind: 'change', change };
  }

  run(): Result {
    const nodes = [1, 2, 3].map((id) => this.#graph.initial(nodeId(id)));
    const left = { propose: this.#proposals.length, change: this.#change ? 1 : 0, restart: this.#bounds.restarts ?? 0 };
    this.#visit({ nodes, history: noHistory, left, network: [], sent: 0n, cause: undefined, isCovered: false });
    let [states, committed] = [0, 0];
    while (this.#frontier.length > 0) {
      const level = this.#frontier;
      this.#frontier = [];
      for (const state of level) {
        if (state.isCovered) continue;
        states += 1;
        committed = Math.max(committed, state.history.committed.length);
        this.#expand(state);
      }
    }
    return { states, nodeStates: this.#graph.size, committed };
  }

  #expand(state: State): void {
    for (const node of state.nodes) {
      for (const input of this.#inputsOf(state, node)) {
        try {
          this.#step(state, node, input);
        } catch (error) {
          const steps = describeSteps({ before: state, node, input });
          throw new Error(`${(error as Error).message}\n${steps.join('\n')}`, { cause: error });
        }
      }
    }
  }

  #inputsOf({ network, left }: State, node: Vertex): readonly Input[] {
    const inputs: Input[] = network.filter(({ message }) => message.to === node.id);
    if (left.restart > 0) inputs.push(restart);
    if (!node.leads) {
      if (this.#bounds.candidates[node.term - this.#firstTerm]?.includes(node.id)) inputs.push(campaign);
      return inputs;
    }
    const proposal = this.#proposals[left.propose - 1];
    if (proposal !== undefined) inputs.push(proposal);
    if (this.#change !== undefined && left.change > 0) inputs.push(this.#change);
    if (this.#bounds.heartbeats) inputs.push(heartbeat);
    return inputs;
  }

  #step(before: State, node: Vertex, input: Input): void {
    const { to, sent } = this.#graph.follow(node, input);
    if (to.term > this.#firstTerm + this.#bounds.candidates.length) return;
    const added = sent.filter(({ bit }) => (before.sent & bit) === 0n);
    if (to === node && added.length === 0) return;

    const nodes = before.nodes.with(node.id - 1, to);
    const network = [...new Set([...before.network, ...added])].filter((one) => !this.#isObsolete(one, nodes));
    const { kind } = input;
    const isCounted = kind === 'propose' || kind === 'change' || kind === 'restart';
    this.#visit({
      nodes,
      history: recordStep(before.history, node, to),
      left: isCounted ? { ...before.left, [kind]: before.left[kind] - 1 } : before.left,
      network,
      sent: network.reduce((set, { bit }) => set | bit, 0n),
      cause: { before, node, input },
      isCovered: false,
    });
  }

  /** Terms never decrease, so a message that is ignored for its earlier term stays so, and can leave the network. */
  #isObsolete(delivery: Delivery, nodes: readonly Vertex[]): boolean {
    const { to, term } = delivery.message;
    const receiver = nodes[to - 1];
    if (receiver === undefined || term >= receiver.term) return false;
    const edge = this.#graph.follow(receiver, delivery);
    return edge.to === receiver && edge.sent.length === 0;
  }

  /** A state covers one that differs only in having fewer messages, because no message has to arrive. */
  #visit(state: State): void {
    const { nodes, history, left, sent } = state;
    const key = `${nodes.map(({ number }) => number)} ${left.propose} ${left.change} ${left.restart} ${this.#keyOf(history)}`;
    const similar = this.#seen.get(key) ?? [];
    if (similar.length === 0) checkCluster(nodes, history);
    if (similar.some((other) => (other.sent & sent) === sent)) return;
    for (const other of similar) other.isCovered = (other.sent & sent) === other.sent;
    this.#seen.set(key, [...similar.filter(({ isCovered }) => !isCovered), state]);
    this.#frontier.push(state);
  }

  #keyOf(history: History): string {
    const key = this.#historyKeys.get(history) ?? JSON.stringify(history);
    this.#historyKeys.set(history, key);
    return key;
  }
}

function describeSteps(cause: State['cause']): readonly string[] {
  if (cause === undefined) return [];
  return [...describeSteps(cause.before.cause), `  node ${cause.node.id}: ${describeInput(cause.input)}`];
}
