import { emptySortedMap, type SortedMap } from '@streambus/runtime';
import type { Write } from './rows.ts';
import type { DefinedTable } from './table.ts';
import type { TableIndex } from './table-index.ts';

interface Entries {
  readonly table: DefinedTable;
  readonly byWrite: Map<Write, string>;
  /** How many writes have each entry. */
  counts: SortedMap<string, number>;
}

/** The index entries of uncommitted writes. An index is maintained from its first lookup on. */
export class UncommittedEntries {
  readonly #writes: () => Iterable<Write>;
  #indexes: Map<TableIndex, Entries> | undefined;

  /** @param writes - returns the present writes */
  constructor(writes: () => Iterable<Write>) {
    this.#writes = writes;
  }

  of(table: DefinedTable, index: TableIndex): SortedMap<string, unknown> {
    this.#indexes ??= new Map();
    let entries = this.#indexes.get(index);
    if (entries === undefined) {
      entries = { table, byWrite: new Map(), counts: emptySortedMap() };
      this.#indexes.set(index, entries);
      for (const write of this.#writes()) addTo(entries, index, write);
    }
    return entries.counts;
  }

  add(write: Write): void {
    if (this.#indexes === undefined) return;
    for (const [index, entries] of this.#indexes) addTo(entries, index, write);
  }

  remove(write: Write): void {
    if (this.#indexes === undefined) return;
    for (const entries of this.#indexes.values()) {
      const entry = entries.byWrite.get(write);
      if (entry === undefined) continue;
      entries.byWrite.delete(write);
      count(entries, entry, -1);
    }
  }
}

function addTo(entries: Entries, index: TableIndex, write: Write): void {
  const { table, key, value } = write;
  if (table !== entries.table.name || value === undefined) return;
  const entry = index.entryOrFailure(key, () => entries.table.decode(key, value));
  if (entry === undefined) return;
  entries.byWrite.set(write, entry);
  count(entries, entry, 1);
}

function count(entries: Entries, entry: string, change: number): void {
  const total = (entries.counts.get(entry) ?? 0) + change;
  entries.counts = total === 0 ? entries.counts.delete(entry) : entries.counts.set(entry, total);
}
