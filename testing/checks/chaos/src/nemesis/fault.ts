import type { SeededRandom } from '@streambus/runtime/testing';

/** From one node to another. */
export type Link = readonly [from: number, to: number];

/** Something that is done to a cluster, and taken back after a while. */
export type Fault =
  /** `kill -9`; taken back by a restart on the same disk. */
  | { readonly type: 'kill'; readonly nodes: readonly number[] }
  /** SIGSTOP; taken back by SIGCONT. */
  | { readonly type: 'pause'; readonly nodes: readonly number[] }
  /** What is sent over these links is dropped silently. */
  | { readonly type: 'cut'; readonly links: readonly Link[] };

/** Whom a fault is to hit. */
export interface Aim {
  readonly random: SeededRandom;
  /** All nodes. */
  readonly nodes: readonly number[];
  readonly victims: readonly number[];
  /** Places in the network that are not nodes and can be cut off from one too: where clients are. */
  readonly clients: readonly number[];
}

/** One way in which things go wrong. */
export interface FaultKind {
  readonly name: string;
  /** Draws how long it stays so. Milliseconds. */
  durationMs(random: SeededRandom): number;
  strike(aim: Aim): Fault;
  /** Whether it can hit a node that something else has hit already. */
  readonly hitsTheStruck: boolean;
  /** Whether it takes network namespaces. */
  readonly needsNamespaces: boolean;
  /** For what strikes all nodes at once: how many paces it leaves them alone from one time to the next. */
  readonly strikesAllEveryPaces?: number;
}

/** Whom a node is cut off from: one other, or all of them, and then at times from the clients too. */
export function drawCutOff({ random, nodes, clients }: Aim, victim: number): readonly number[] {
  const others = nodes.filter((node) => node !== victim);
  if (random.below(3) === 0) return [pick(random, others)];
  return clients.length > 0 && random.below(2) === 0 ? [...others, ...clients] : others;
}

/** One of some. */
export function pick<Value>(random: SeededRandom, values: readonly Value[]): Value {
  const value = values[random.below(values.length)];
  if (value === undefined) throw new Error('there is nothing to pick from');
  return value;
}
