import { emptySortedMap, type SortedMap, type SortedRange, sortedMapFloor, sortedMapRange } from '@streambus/runtime';
import { isOverfull, type Page, type PageRow, pageWith, paginate, rowsOfPage, valueInPage } from './page.ts';

/** The value of a deleted row is undefined. */
export type RowChange = readonly [key: string, value: string | undefined];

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
  static readonly empty: TableRows = new TableRows(emptySortedMap(), 0, 0);
  readonly count: number;
  /** The length of all pages: keys, values and their lengths. */
  readonly bytes: number;
  readonly #pages: SortedMap<string, Page>;

  private constructor(pages: SortedMap<string, Page>, count: number, bytes: number) {
    this.#pages = pages;
    this.count = count;
    this.bytes = bytes;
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
    const isAdded = page.length > before.length && valueInPage(before, key) === undefined;
    const count = this.count + (value === undefined ? -1 : Number(isAdded));
    const bytes = this.bytes + page.length - before.length;
    if (page === '') return new TableRows(this.#pages.delete(bound), count, bytes);
    if (page.length <= before.length || !isOverfull(page))
      return new TableRows(this.#pages.set(bound, page), count, bytes);
    return new TableRows(this.#pages.delete(bound).setAll(paginate(rowsOfPage(page))), count, bytes);
  }

  /** @param rows - at least one, in key order, and above all present keys */
  withAppended(rows: readonly PageRow[]): TableRows {
    const pages = paginate(rows);
    const bytes = pages.reduce((sum, [, page]) => sum + page.length, this.bytes);
    return new TableRows(this.#pages.setAll(pages), this.count + rows.length, bytes);
  }

  *scan({ from = '', before, reverse = false }: SortedRange<string> = {}): Generator<PageRow, void, void> {
    for (const [, page] of sortedMapRange(this.#pages, { from: this.#pageOf(from)[0], before, reverse })) {
      const rows = rowsOfPage(page, from, before);
      for (const row of reverse ? rows.reverse() : rows) yield row;
    }
  }

  /** The rows that differ from an earlier version, in key order. Only pages that have changed are read. */
  changesSince(earlier: TableRows): Generator<RowChange, void, void> {
    return differences(this.#rowsOfChangedPages(earlier, 'removed'), this.#rowsOfChangedPages(earlier, 'added'));
  }

  /** {@link changesSince} within a range. It reads the changed pages or those of the range, whichever are fewer. */
  *changesInRange(earlier: TableRows, { from = '', before }: SortedRange<string>): Generator<RowChange, void, void> {
    const changedPages = this.#pages.changesSince(earlier.#pages)[Symbol.iterator]();
    for (const _page of sortedMapRange(this.#pages, { from, before })) {
      if (changedPages.next().done !== true) continue;
      for (const change of this.changesSince(earlier)) {
        if (change[0] >= from && (before === undefined || change[0] < before)) yield change;
      }
      return;
    }
    yield* differences(earlier.scan({ from, before }), this.scan({ from, before }));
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

/** Both sequences are in key order. */
function* differences(oldRows: Iterator<PageRow, void>, newRows: Iterable<PageRow>): Generator<RowChange, void, void> {
  let old = oldRows.next();
  for (const [key, value] of newRows) {
    for (; !old.done && old.value[0] < key; old = oldRows.next()) yield [old.value[0], undefined];
    const oldValue = !old.done && old.value[0] === key ? old.value[1] : undefined;
    if (oldValue !== undefined) old = oldRows.next();
    if (oldValue !== value) yield [key, value];
  }
  for (; !old.done; old = oldRows.next()) yield [old.value[0], undefined];
}
