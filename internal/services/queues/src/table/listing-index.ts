import type { JobKey } from './job-key.ts';
import type { JobRows, ShownState } from './job-rows.ts';
import { type IsBefore, SortedRows } from './sorted-rows.ts';

const entryBytes = 12;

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
 * It is built while the table changes, and follows the changes of the rows that the build has passed.
 */
export class ListingIndex {
  readonly #rows: JobRows<JobKey>;
  readonly #isByKey: boolean;
  readonly #byState = new Map<ShownState, SortedRows>();
  readonly #unindexed: Iterator<number, void>;
  #lastBuiltRow = -1;
  #size = 0;

  constructor(rows: JobRows<JobKey>, isByKey: boolean) {
    this.#rows = rows;
    this.#isByKey = isByKey;
    this.#unindexed = rows.from(0);
  }

  get memoryBytes(): number {
    return this.#size * entryBytes;
  }

  /** Indexes one more row. @returns false once the index is complete */
  buildNext(): boolean {
    const { done, value } = this.#unindexed.next();
    this.#lastBuiltRow = done ? Number.POSITIVE_INFINITY : value;
    if (!done) this.update(value, 'add');
    return !done;
  }

  /** A row is removed before its state changes, and added afterwards. */
  update(row: number, change: 'add' | 'remove'): void {
    const state = row > this.#lastBuiltRow ? undefined : this.#rows.shownStateOf(row);
    const key = state && this.#keyOf(row);
    if (state === undefined || key === undefined) return;
    this.#of(state)[change](row, this.#before(key, this.#rows.originOf(row)));
    this.#size += change === 'add' ? 1 : -1;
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
    for (let high = selection.belowOrigin; low < high; ) {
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
