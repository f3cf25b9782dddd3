import { assert } from '@streambus/runtime';
import type { JobKey } from './job-key.ts';
import type { JobRows, ShownState } from './job-rows.ts';
import { type IsBefore, SortedRows } from './sorted-rows.ts';

const entryBytes = 12;
const rowsPerGroup = 100_000;

/** The jobs in some states that were added below an offset. */
export interface Selection {
  /** In Latin-1; empty for the index of all jobs. */
  readonly key: string;
  readonly states: readonly ShownState[];
  readonly belowOrigin: number;
}

/**
 * For each state, the rows in the order of their origins: either all, or those with keys, sorted by key first. Rows
 * themselves are not in that order, because a move gives a job a new one.
 *
 * It is built while the table changes: a row enters with its next change, or when the build reaches it.
 */
export class ListingIndex {
  readonly #rows: JobRows<JobKey>;
  readonly #isByKey: boolean;
  readonly #byState = new Map<ShownState, SortedRows>();
  readonly #steps: Iterator<void, void>;
  #isBuilt = false;
  #size = 0;

  constructor(rows: JobRows<JobKey>, isByKey: boolean) {
    this.#rows = rows;
    this.#isByKey = isByKey;
    this.#steps = this.#build();
  }

  get memoryBytes(): number {
    return this.#size * entryBytes;
  }

  /** Takes one short step. @returns false once the index is complete */
  buildNext(): boolean {
    return this.#steps.next().done !== true;
  }

  /** Adds the rows of a key together, because searches all over the index would mostly miss the CPU's cache. */
  *#build(): Generator<void, void> {
    const unseen = this.#rows.from(0);
    for (let count = rowsPerGroup; count === rowsPerGroup;) {
      const byKey = new Map<string | undefined, number[]>();
      for (count = 0; count < rowsPerGroup; count++) {
        const { done, value: row } = unseen.next();
        if (done) break;
        const key = this.#keyOf(row);
        const rows = byKey.get(key) ?? [];
        if (rows.push(row) === 1) byKey.set(key, rows);
        yield;
      }
      for (const rows of byKey.values()) for (const row of rows) yield this.update(row, 'add');
    }
    this.#isBuilt = true;
  }

  /** A row is removed before its state changes, and added afterwards. */
  update(row: number, change: 'add' | 'remove'): void {
    const state = this.#rows.shownStateOf(row);
    const key = state && this.#keyOf(row);
    if (state === undefined || key === undefined) return;
    const isChanged = this.#of(state)[change](row, this.#before(key, this.#rows.originOf(row)));
    assert(isChanged || !this.#isBuilt, 'a row keeps its place while it is indexed');
    if (isChanged) this.#size += change === 'add' ? 1 : -1;
  }

  count({ key, states, belowOrigin }: Selection): number {
    const [start, end] = [this.#before(key, 0), this.#before(key, belowOrigin)];
    return states.reduce((sum, state) => sum + this.#of(state).count(start, end), 0);
  }

  /** Up to `count` rows after the newest `skip` ones, newest first. */
  newest(selection: Selection, skip: number, count: number): number[] {
    const { key, states, belowOrigin } = selection;
    const end = this.#before(key, skip > 0 ? this.#originAfter(selection, skip) : belowOrigin);
    return states
      .flatMap((state) => this.#of(state).last(this.#before(key, 0), end, count))
      .sort((one, other) => this.#rows.originOf(other) - this.#rows.originOf(one))
      .slice(0, count);
  }

  /** Searches for the `belowOrigin` that leaves out the newest `skip` jobs. */
  #originAfter(selection: Selection, skip: number): number {
    const remaining = this.count(selection) - skip;
    let low = 0;
    for (let high = selection.belowOrigin; low < high;) {
      const middle = low + Math.floor((high - low) / 2);
      if (this.count({ ...selection, belowOrigin: middle }) < remaining) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #before(key: string, origin: number): IsBefore {
    return (row) => {
      const own = this.#keyOf(row) ?? '';
      return own === key ? this.#rows.originOf(row) < origin : own < key;
    };
  }

  #keyOf(row: number): string | undefined {
    return this.#isByKey ? this.#rows.keyNameOf(row) : '';
  }

  #of(state: ShownState): SortedRows {
    const known = this.#byState.get(state);
    if (known !== undefined) return known;
    const rows = new SortedRows();
    this.#byState.set(state, rows);
    return rows;
  }
}
