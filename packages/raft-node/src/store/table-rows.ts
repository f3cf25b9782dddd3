import { emptySortedMap, type SortedMap, type SortedRange, sortedMapFloor, sortedMapRange } from '@streambus/runtime';
import { isOverfull, type Page, type PageRow, pageWith, paginate, rowsOfPage, valueInPage } from './page.ts';

/**
 * The immutable rows of one table, as a sorted map of pages. With a tree node and two strings for each row, a million
 * rows would take three times the memory, and garbage collections would pause the node for tens of milliseconds.
 *
 * Invariants:
 * 1. Each page is stored under a bound that is at most its first key, and above all keys of the pages before it.
 * 2. No page is empty.
 *
 * Where pages end depends on the history of the table, so it must never show in a digest or a snapshot.
 */
export class TableRows {
  static readonly empty: TableRows = new TableRows(emptySortedMap());
  readonly #pages: SortedMap<string, Page>;

  private constructor(pages: SortedMap<string, Page>) {
    this.#pages = pages;
  }

  get isEmpty(): boolean {
    return this.#pages.size === 0;
  }

  get(key: string): string | undefined {
    return valueInPage(this.#pageOf(key)[1], key);
  }

  /** @param value - undefined deletes the row */
  with(key: string, value: string | undefined): TableRows {
    const [bound, before] = this.#pageOf(key);
    const page = pageWith(before, key, value);
    if (page === before) return this;
    if (page === '') return new TableRows(this.#pages.delete(bound));
    if (!isOverfull(page)) return new TableRows(this.#pages.set(bound, page));
    return new TableRows(this.#pages.delete(bound).setAll(paginate(rowsOfPage(page))));
  }

  /** @param rows - at least one, in key order, and above all present keys */
  withAppended(rows: readonly PageRow[]): TableRows {
    return new TableRows(this.#pages.setAll(paginate(rows)));
  }

  *scan({ from = '', before, reverse = false }: SortedRange<string> = {}): Generator<PageRow, void, void> {
    for (const [, page] of sortedMapRange(this.#pages, { from: this.#pageOf(from)[0], before, reverse })) {
      const rows = rowsOfPage(page);
      for (const row of reverse ? rows.reverse() : rows) {
        if (row[0] >= from && (before === undefined || row[0] < before)) yield row;
      }
    }
  }

  /** The rows that differ from an earlier version, in key order. Only pages that have changed are read. */
  *changesSince(earlier: TableRows): Generator<readonly [key: string, value: string | undefined], void, void> {
    const oldRows = this.#rowsOfChangedPages(earlier, 'removed');
    let old = oldRows.next();
    for (const [key, value] of this.#rowsOfChangedPages(earlier, 'added')) {
      for (; !old.done && old.value[0] < key; old = oldRows.next()) yield [old.value[0], undefined];
      const oldValue = old.value?.[0] === key ? old.value[1] : undefined;
      if (oldValue !== undefined) old = oldRows.next();
      if (oldValue !== value) yield [key, value];
    }
    for (; !old.done; old = oldRows.next()) yield [old.value[0], undefined];
  }

  *#rowsOfChangedPages(earlier: TableRows, kind: 'added' | 'removed'): Generator<PageRow, undefined, void> {
    for (const change of this.#pages.changesSince(earlier.#pages)) {
      if (change.kind === kind) yield* rowsOfPage(change.value);
    }
  }

  /** The page to which a key belongs. A key below all bounds gets a new page. */
  #pageOf(key: string): readonly [bound: string, page: Page] {
    return sortedMapFloor(this.#pages, key) ?? ['', ''];
  }
}
