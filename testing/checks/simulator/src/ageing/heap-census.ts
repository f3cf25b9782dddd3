import { json } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import { getHeapSnapshot } from 'node:v8';

/** What one field of a class keeps alive, in all of its instances. */
export interface Holding {
  heapBytes: number;
  bufferBytes: number;
  /** Strings with the name of an object that was deleted long ago. */
  names: number;
  /** One of them, and the fields that lead to it. */
  example?: string;
}

interface Snapshot {
  readonly snapshot: {
    readonly meta: {
      readonly node_fields: readonly string[];
      readonly node_types: readonly [readonly string[]];
      readonly edge_fields: readonly string[];
      readonly edge_types: readonly [readonly string[]];
    };
  };
  readonly nodes: readonly number[];
  readonly edges: readonly number[];
  readonly strings: readonly string[];
}

/** The simulated disks, whose files are counted apart. */
const diskClasses = new Set(['MemoryDirectory', 'MemoryFile']);

/** Their contents count for the field that holds them, as those of a `Map` do. */
const collectionClasses = new Set(['TreeMap']);

/**
 * Collects the garbage, and attributes each object to the last private field on its shortest path from the roots.
 * Code, its source text and hidden classes are left out: they are most of the heap, and would hide a leak of the same size.
 *
 * @returns the holdings by `Class.#field`
 */
export async function takeCensus(isOldName: (text: string) => boolean): Promise<Map<string, Holding>> {
  // Finalizers run after a collection, and release more.
  for (let round = 0; round < 3; round++) await setImmediate(globalThis.gc?.());
  const graph = new HeapGraph((await json(getHeapSnapshot())) as Snapshot);
  const holdings = new Map<string, Holding>();
  const sourceText = graph.stringsOfCode();
  const holders = new Map<number, string>([[0, 'others']]);
  const parents = new Map<number, number>();
  const pathTo = (node: number): string => {
    const path = new Set<string | undefined>();
    for (let at: number | undefined = node; at !== undefined; at = parents.get(at)) path.add(holders.get(at));
    return [...path].slice(0, 6).join(' < ');
  };
  for (const [node, holder] of holders) {
    const [type, name] = [graph.typeOf(node), graph.nameOf(node)];
    if (type === 'code' || type === 'object shape' || sourceText.has(node)) continue;
    // V8's table of strings keeps none alive, but is the shortest path to each, and would hide its owner.
    if (type === 'synthetic' && name === '(Internalized strings)') continue;
    if (type === 'object' && diskClasses.has(name)) continue;
    const holding = holdings.get(holder) ?? { heapBytes: 0, bufferBytes: 0, names: 0 };
    holdings.set(holder, holding);
    if (name === 'system / JSArrayBufferData') holding.bufferBytes += graph.sizeOf(node);
    else if (type !== 'native') holding.heapBytes += graph.sizeOf(node);
    if (type === 'string' && isOldName(name)) {
      holding.names++;
      // A copy, because a part of a string would keep the whole text of the snapshot.
      holding.example ??= Buffer.from(`${name.slice(0, 80)} in ${pathTo(node)}`.replaceAll('-', '_')).toString();
    }
    graph.forEachReference(node, (target, field) => {
      if (holders.has(target)) return;
      parents.set(target, node);
      holders.set(target, field.startsWith('#') && !collectionClasses.has(name) ? `${name}.${field}` : holder);
    });
  }
  return holdings;
}

/** A heap snapshot of V8, whose nodes and edges are rows of numbers. */
class HeapGraph {
  readonly #snapshot: Snapshot;
  readonly #nodeWidth: number;
  readonly #edgeWidth: number;
  /** For each node, the index of its first edge. */
  readonly #firstEdges: number[] = [0];

  constructor(snapshot: Snapshot) {
    const { node_fields, edge_fields } = snapshot.snapshot.meta;
    const layout = `${node_fields.slice(0, 5)} ${edge_fields}`;
    if (layout !== 'type,name,id,self_size,edge_count type,name_or_index,to_node') {
      throw new Error(`the heap snapshot has an unknown layout: ${layout}`);
    }
    this.#snapshot = snapshot;
    this.#nodeWidth = node_fields.length;
    this.#edgeWidth = edge_fields.length;
    for (let node = 0, edges = 0; node * this.#nodeWidth < snapshot.nodes.length; node++) {
      edges += this.#field(node, 4);
      this.#firstEdges.push(edges);
    }
  }

  typeOf(node: number): string | undefined {
    return this.#snapshot.snapshot.meta.node_types[0][this.#field(node, 0)];
  }

  nameOf(node: number): string {
    return this.#snapshot.strings[this.#field(node, 1)] ?? '';
  }

  sizeOf(node: number): number {
    return this.#field(node, 3);
  }

  /** The sources of scripts, and their literals. */
  stringsOfCode(): ReadonlySet<number> {
    const strings = new Set<number>();
    for (let node = 0; node < this.#firstEdges.length - 1; node++) {
      if (this.typeOf(node) !== 'code') continue;
      this.forEachReference(node, (target) => this.typeOf(target)?.endsWith('string') && strings.add(target));
    }
    return strings;
  }

  /** Visits what a node keeps alive, with the name of the property if it is one. */
  forEachReference(node: number, visit: (target: number, field: string) => void): void {
    const { edges, strings, snapshot } = this.#snapshot;
    for (let edge = this.#firstEdges[node] ?? 0; edge < (this.#firstEdges[node + 1] ?? 0); edge++) {
      const at = edge * this.#edgeWidth;
      const type = snapshot.meta.edge_types[0][edges[at] ?? 0];
      const field = type === 'property' ? strings[edges[at + 1] ?? 0] : '';
      if (type !== 'weak') visit((edges[at + 2] ?? 0) / this.#nodeWidth, field ?? '');
    }
  }

  #field(node: number, column: number): number {
    return this.#snapshot.nodes[node * this.#nodeWidth + column] ?? 0;
  }
}
