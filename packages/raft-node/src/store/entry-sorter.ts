import type { PageRow } from './page.ts';
import { TableRows } from './table-rows.ts';

/** Sorting this many entries takes about a millisecond. */
const runLength = 1024;

/** Appended in one step. Their pages have room for later entries. */
const appendLength = 192;

/** Builds an index by merge sort in short steps, which is several times faster than inserting entries one by one. */
export class EntrySorter {
  /** They are stored in pages, because a string for each entry would cause long garbage collections. */
  readonly #runs: TableRows[] = [];
  #unsorted: string[] = [];

  add(entry: string): void {
    if (this.#unsorted.push(entry) === runLength) this.#endRun();
  }

  *finish(): Generator<void, TableRows, void> {
    this.#endRun();
    let sorted = TableRows.empty;
    const rows: PageRow[] = [];
    for (const row of merged(this.#runs.splice(0))) {
      if (rows.push(row) < appendLength) continue;
      sorted = sorted.withAppended(rows.splice(0));
      yield;
    }
    return rows.length === 0 ? sorted : sorted.withAppended(rows);
  }

  #endRun(): void {
    if (this.#unsorted.length === 0) return;
    this.#runs.push(TableRows.empty.withAppended(this.#unsorted.sort().map((entry) => [entry, ''])));
    this.#unsorted = [];
  }
}

function merged(runs: readonly TableRows[]): Iterable<PageRow> {
  if (runs.length <= 1) return runs[0]?.scan() ?? [];
  const middle = runs.length >>> 1;
  return union(merged(runs.slice(0, middle)), merged(runs.slice(middle)), false);
}

/** Merges two sorted sequences of entries. An entry that is in both appears once. */
export function* union<Item extends readonly [entry: string, value: unknown]>(
  one: Iterable<Item>,
  other: Iterable<Item>,
  reverse: boolean,
): Iterable<Item> {
  const rest = one[Symbol.iterator]();
  let next = rest.next();
  for (const item of other) {
    for (; !next.done && (reverse ? next.value[0] >= item[0] : next.value[0] <= item[0]); next = rest.next()) {
      if (next.value[0] !== item[0]) yield next.value;
    }
    yield item;
  }
  for (; !next.done; next = rest.next()) yield next.value;
}
