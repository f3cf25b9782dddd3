import type { PageRow } from './page.ts';
import { TableRows } from './table-rows.ts';

/** Sorting this many entries takes about a millisecond. */
const runLength = 1024;

/** Keeps a run of long entries far below the maximum length of a string. */
const maxRunCharacters = 1024 * 1024;

/** Appended in one step. Their pages have room for later entries. */
const appendLength = 192;

/** Builds an index by merge sort in short steps, which is several times faster than inserting entries one by one. */
export class EntrySorter {
  readonly #runs: Run[] = [];
  #unsorted: string[] = [];
  #characters = 0;

  add(entry: string): void {
    this.#characters += entry.length;
    if (this.#unsorted.push(entry) === runLength || this.#characters >= maxRunCharacters) this.#endRun();
  }

  *finish(): Generator<void, TableRows, void> {
    this.#endRun();
    const entries = merged(this.#runs.splice(0));
    let sorted = TableRows.empty;
    while (entries.head !== undefined) {
      const rows: PageRow[] = [];
      for (; entries.head !== undefined && rows.length < appendLength; entries.advance()) rows.push([entries.head, '']);
      sorted = sorted.withAppended(rows);
      yield;
    }
    return sorted;
  }

  #endRun(): void {
    this.#runs.push(new Run(this.#unsorted.sort()));
    this.#unsorted = [];
    this.#characters = 0;
  }
}

interface SortedEntries {
  /** The lowest remaining entry. */
  readonly head: string | undefined;
  advance(): void;
}

/** Sorted entries in one string, because a string for each entry would cause long garbage collections. */
class Run implements SortedEntries {
  head: string | undefined;
  readonly #text: string;
  readonly #lengths: readonly number[];
  #taken = 0;
  #position = 0;

  constructor(entries: readonly string[]) {
    this.#text = entries.join('');
    this.#lengths = entries.map(({ length }) => length);
    this.advance();
  }

  advance(): void {
    const length = this.#lengths[this.#taken++];
    const start = this.#position;
    this.#position += length ?? 0;
    this.head = length === undefined ? undefined : this.#text.slice(start, this.#position);
  }
}

/** A node of a tournament tree: an entry costs one comparison on each level. */
class Merge implements SortedEntries {
  head: string | undefined;
  #winner: SortedEntries;
  #loser: SortedEntries;

  constructor(one: SortedEntries, other: SortedEntries) {
    this.#winner = one;
    this.#loser = other;
    this.#compare();
  }

  advance(): void {
    this.#winner.advance();
    this.#compare();
  }

  #compare(): void {
    const winner = this.#winner;
    const loser = this.#loser;
    if (loser.head !== undefined && (winner.head === undefined || loser.head < winner.head)) {
      this.#winner = loser;
      this.#loser = winner;
    }
    this.head = this.#winner.head;
  }
}

function merged(runs: readonly Run[]): SortedEntries {
  if (runs.length <= 1) return runs[0] ?? new Run([]);
  const middle = runs.length >>> 1;
  return new Merge(merged(runs.slice(0, middle)), merged(runs.slice(middle)));
}
