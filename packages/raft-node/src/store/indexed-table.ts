import { EntrySorter } from './entry-sorter.ts';
import type { Stored } from './rows.ts';
import type { StoreMachine } from './store-machine.ts';
import type { DefinedTable } from './table.ts';
import type { TableIndex } from './table-index.ts';
import { TableRows } from './table-rows.ts';

/**
 * The indexes of one table's committed rows on this node. They are derived from the differences between versions of
 * the table, outside of `apply`, so application code cannot affect the replicated state.
 *
 * Invariant: between passes, `#entries` has exactly the entries of `#indexed`.
 */
export class IndexedTable {
  readonly definition: DefinedTable;
  readonly #machine: StoreMachine;
  /** The entries are keys with empty values. */
  readonly #entries = new Map<TableIndex, TableRows>();
  readonly #reported = new Set<TableIndex>();
  #indexed = TableRows.empty;
  /** The remaining steps of an update to a later version of the table. */
  #pass: Iterator<void> | undefined;
  #finishedPasses = 0;
  #restores = 0;
  #bytes = 0;

  constructor(definition: DefinedTable, machine: StoreMachine) {
    this.definition = definition;
    this.#machine = machine;
  }

  get rows(): TableRows {
    return this.#machine.tables.get(this.definition.name) ?? TableRows.empty;
  }

  get finishedPasses(): number {
    return this.#finishedPasses;
  }

  /** The entries of the present {@link rows}. It does all outstanding work at once. */
  currentEntries(index: TableIndex): TableRows {
    while (this.step());
    return this.#entries.get(index) ?? TableRows.empty;
  }

  /** Does a small part of the work. @returns false if there was nothing to do */
  step(): boolean {
    if (this.#restores !== this.#machine.restores) this.#reset();
    if (this.#pass === undefined && this.rows === this.#indexed) return false;
    this.#pass ??= this.#passTo(this.rows);
    if (this.#pass.next().done) this.#pass = undefined;
    return true;
  }

  /** Warns once for each index. */
  report(index: TableIndex, err: Error): void {
    if (this.#reported.has(index)) return;
    this.#reported.add(index);
    const effect = index === this.definition.expiry ? 'it does not expire' : 'lookups fail';
    this.#machine.report('warn', `${index.title} cannot handle a row, so ${effect} until the row is corrected`, {
      code: 'SB_STORE_ROW_NOT_INDEXED',
      err,
    });
  }

  /** A restored table shares no page with the old one, so finding the next difference could take a whole scan. */
  #reset(): void {
    this.#restores = this.#machine.restores;
    this.#entries.clear();
    this.#setBytes(0);
    this.#indexed = TableRows.empty;
    this.#pass = undefined;
  }

  #setBytes(bytes: number): void {
    this.#machine.addIndexBytes(bytes - this.#bytes);
    this.#bytes = bytes;
  }

  *#passTo(target: TableRows): Generator<void, void, void> {
    if (this.#indexed.isEmpty) yield* this.#build(target);
    else {
      for (const [key, stored] of target.changesSince(this.#indexed)) {
        this.#update(key, stored);
        yield;
      }
    }
    let bytes = 0;
    for (const entries of this.#entries.values()) bytes += entries.bytes;
    this.#setBytes(bytes);
    this.#indexed = target;
    this.#finishedPasses++;
  }

  *#build(rows: TableRows): Generator<void, void, void> {
    const sorters = this.definition.allIndexes.map((index) => ({ index, sorter: new EntrySorter() }));
    for (const [key, stored] of rows.scan()) {
      const row = this.#decoder(key, stored);
      for (const { index, sorter } of sorters) {
        const entry = row && index.entryOrFailure(key, row, (error) => this.report(index, error));
        if (entry === undefined) continue;
        sorter.add(entry);
        // The heap may not last until the end of the build.
        this.#setBytes(this.#bytes + entry.length);
      }
      yield;
    }
    for (const { index, sorter } of sorters) this.#entries.set(index, yield* sorter.finish());
  }

  #update(key: string, stored: Stored | undefined): void {
    const [oldRow, newRow] = [this.#decoder(key, this.#indexed.get(key)), this.#decoder(key, stored)];
    for (const index of this.definition.allIndexes) {
      const removed = oldRow && index.entryOrFailure(key, oldRow);
      const added = newRow && index.entryOrFailure(key, newRow, (error) => this.report(index, error));
      if (removed === added) continue;
      const before = this.#entries.get(index) ?? TableRows.empty;
      const rest = removed === undefined ? before : before.with(removed, undefined);
      if (removed !== undefined && rest === before) this.report(index, index.impure(key));
      this.#entries.set(index, added === undefined ? rest : rest.with(added, ''));
    }
  }

  #decoder(key: string, stored: Stored | undefined): (() => unknown) | undefined {
    return stored === undefined ? undefined : () => this.definition.decode(key, stored);
  }
}
