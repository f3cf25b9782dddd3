import { assert } from '@streambus/runtime';
import type { Vertex } from './node-graph.ts';

/** What the safety properties need to know of a cluster's past. */
export interface History {
  /** The leader of each term that had one. */
  readonly leaders: Readonly<Record<number, number>>;
  /** The committed entries, each with the term of the first node that applied it. */
  readonly committed: readonly { readonly entry: string; readonly term: number }[];
}

export const noHistory: History = { leaders: {}, committed: [] };

/** Checks one step of one node, and returns the history after it. It is the same object if nothing was added. */
export function recordStep(history: History, before: Vertex, after: Vertex): History {
  const { id, term, leads, log, applied } = after;
  let { leaders, committed } = history;
  if (leads) {
    assert((leaders[term] ?? id) === id, () => `Election Safety: ${leaders[term]} and ${id} lead term ${term}`);
    if (leaders[term] === undefined) leaders = { ...leaders, [term]: id };
  }
  if (leads && before.leads && before.term === term) {
    assert(startsWith(log, before.log), () => `Leader Append-Only: leader ${id} changed its log`);
  }
  for (const [at, entry] of applied.entries()) {
    const known = committed[at]?.entry;
    assert((known ?? entry) === entry, () => `State Machine Safety: node ${id} applies ${entry} in place of ${known}`);
    if (known === undefined) committed = [...committed, { entry, term }];
  }
  return leaders === history.leaders && committed === history.committed ? history : { leaders, committed };
}

/** Checks the properties that concern several nodes at one moment. */
export function checkCluster(nodes: readonly Vertex[], { committed }: History): void {
  for (const node of nodes) {
    for (const other of nodes) if (other.id > node.id) checkLogMatching(node, other);
    if (!node.leads) continue;
    const lacked = committed.find(({ entry, term }, at) => term <= node.term && node.log[at] !== entry);
    assert(
      lacked === undefined,
      () => `Leader Completeness: ${node.id} leads term ${node.term} without ${lacked?.entry}`,
    );
  }
}

function checkLogMatching(a: Vertex, b: Vertex): void {
  const termOf = (entry = ''): number => Number.parseInt(entry, 10);
  const shared = a.log.findLastIndex((entry, at) => termOf(entry) === termOf(b.log[at])) + 1;
  assert(startsWith(b.log, a.log.slice(0, shared)), () => `Log Matching: ${a.id} has ${a.log}, ${b.id} has ${b.log}`);
}

function startsWith(log: readonly string[], prefix: readonly string[]): boolean {
  return prefix.every((entry, at) => log[at] === entry);
}
