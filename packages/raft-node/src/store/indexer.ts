import type { Clock, Deferred } from '@streambus/runtime';
import type { RaftNode } from '../api/raft-node.ts';
import { IndexedTable } from './indexed-table.ts';
import type { Indexes } from './lookup.ts';
import type { StoreMachine } from './store-machine.ts';
import { definitionOf, type Table } from './table.ts';

const turnMs = 2;

/** Also ends a turn on a simulated clock, which stands still during it. */
const maxStepsPerTurn = 1024;

/**
 * Each pass indexes what was written during the one before, so little is left after a few. Waiting for all of them
 * could take forever beside fast writers.
 */
const awaitedPasses = 3;

/** Keeps the indexes of a node's `tables` up to date, in short turns of the event loop. */
export class Indexer {
  readonly #tables = new Map<string, IndexedTable>();
  readonly #clock: Clock;
  readonly #node: RaftNode;
  /** Tables that may have changes which are not indexed, in the order of their turns. */
  readonly #changed = new Set<IndexedTable>();
  /** Work that has not fit into one turn: the pass of each table that callers wait for. */
  #backlog: { readonly passes: Map<IndexedTable, number>; readonly done: Deferred<void> } | undefined;
  #isScheduled = false;

  constructor(node: RaftNode, machine: StoreMachine, clock: Clock, tables: readonly Table<unknown, never>[] = []) {
    this.#clock = clock;
    this.#node = node;
    for (const definition of tables.map(definitionOf)) {
      if (definition.allIndexes.length === 0) continue;
      const table = new IndexedTable(definition, machine);
      const onChange = (): void => {
        this.#changed.add(table);
        this.#schedule();
      };
      this.#tables.set(definition.name, table);
      machine.onChange(definition.name, onChange);
      onChange();
    }
  }

  get tables(): ReadonlyMap<string, IndexedTable> {
    return this.#tables;
  }

  /** For reads of the committed state. */
  get committed(): Indexes {
    return { tables: this.#tables, layers: [] };
  }

  /**
   * Lookups are always correct, but block the event loop for the outstanding work. Callers that can wait call this first.
   *
   * @returns undefined if no work is left; otherwise a promise that resolves when little is, or the node has stopped
   */
  catchUp(): Promise<void> | undefined {
    if (this.#backlog === undefined && this.#changed.size > 0) {
      this.#work();
      if (this.#changed.size === 0) return undefined;
      const passes = new Map(Array.from(this.#changed, (table) => [table, table.finishedPasses + awaitedPasses]));
      this.#backlog = { passes, done: Promise.withResolvers() };
      this.#schedule();
    }
    return this.#backlog?.done.promise;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#clock.nextTurn(() => {
      this.#isScheduled = false;
      this.#work();
      const continues = this.#changed.size > 0 && this.#node.status().phase !== 'stopped';
      if (continues) this.#schedule();
      if (continues && this.#hasAwaitedWork()) return;
      this.#backlog?.done.resolve();
      this.#backlog = undefined;
    });
  }

  #hasAwaitedWork(): boolean {
    return [...this.#changed].some((table) => table.finishedPasses < (this.#backlog?.passes.get(table) ?? 0));
  }

  #work(): void {
    const endMs = this.#clock.monotonicMs() + turnMs;
    let steps = 0;
    for (const table of this.#changed) {
      this.#changed.delete(table);
      while (table.step()) {
        if (++steps < maxStepsPerTurn && this.#clock.monotonicMs() < endMs) continue;
        this.#changed.add(table);
        return;
      }
    }
  }
}
