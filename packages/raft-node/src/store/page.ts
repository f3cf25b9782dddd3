/**
 * Consecutive rows of a table in one string, in key order. Each key and each value follows its length, which is written
 * as a varint with one character for each byte.
 */
export type Page = string;

export type PageRow = readonly [key: string, value: string];

/** A write copies its page, and a read scans it. A single row may be longer. */
const maxPageRows = 32;
const maxPageLength = 2048;

/** The rows from `from`, inclusive, to `before`, exclusive. */
export function rowsOfPage(page: Page, from = '', before?: string): PageRow[] {
  const rows: PageRow[] = [];
  const cursor = new Cursor(page);
  for (cursor.seek(from); cursor.start < page.length; cursor.next()) {
    if (before !== undefined && cursor.compareTo(before) >= 0) break;
    rows.push([cursor.key, cursor.value]);
  }
  return rows;
}

export function valueInPage(page: Page, key: string): string | undefined {
  const cursor = new Cursor(page);
  return cursor.find(key) ? cursor.value : undefined;
}

/** @param value - undefined deletes the row */
export function pageWith(page: Page, key: string, value: string | undefined): Page {
  const cursor = new Cursor(page);
  const isPresent = cursor.find(key);
  if (!isPresent) cursor.seek(key);
  const end = isPresent ? cursor.end : cursor.start;
  // Unlike `+`, `join` copies, so the result does not keep the old page alive.
  return [page.slice(0, cursor.start), value === undefined ? '' : encodeRow([key, value]), page.slice(end)].join('');
}

/** The length that a row takes in its page; 0 for an absent one. */
export function rowLength(key: string, value: string | undefined): number {
  if (value === undefined) return 0;
  return encodeLength(key.length).length + key.length + encodeLength(value.length).length + value.length;
}

export function isOverfull(page: Page): boolean {
  let rows = 0;
  for (const cursor = new Cursor(page); cursor.next();) rows++;
  return exceedsPage(rows, page.length);
}

/** Halves the rows, at least one, until each part fits into a page. @returns the pages by their first keys */
export function paginate(rows: readonly PageRow[]): [firstKey: string, page: Page][] {
  const length = rows.reduce((sum, [key, value]) => sum + key.length + value.length + 2, 0);
  if (exceedsPage(rows.length, length)) {
    const middle = rows.length >>> 1;
    return [...paginate(rows.slice(0, middle)), ...paginate(rows.slice(middle))];
  }
  // The key may be a slice, which would keep the whole of an old page alive. That of an index may not survive UTF-8.
  const key = rows[0]?.[0] ?? '';
  const encoding = key.isWellFormed() ? 'utf8' : 'utf16le';
  const firstKey = Buffer.from(key, encoding).toString(encoding);
  // So may a value, and `join` copies only if it has several parts.
  const parts =
    rows.length > 1 ? rows.map(encodeRow) : rows.flat().flatMap((field) => [encodeLength(field.length), field]);
  return [[firstKey, parts.join('')]];
}

function exceedsPage(rows: number, length: number): boolean {
  return rows > maxPageRows || (rows > 1 && length > maxPageLength);
}

function encodeRow([key, value]: PageRow): string {
  return encodeLength(key.length) + key + encodeLength(value.length) + value;
}

function encodeLength(length: number): string {
  if (length < 128) return String.fromCharCode(length);
  return String.fromCharCode((length & 127) | 128) + encodeLength(length >>> 7);
}

/** Walks the rows of a page, and creates strings only for those that are asked for. */
class Cursor {
  readonly #page: Page;
  /** The positions of the current row. After the last row, both are the end of the page. */
  start = 0;
  end = 0;
  #keyStart = 0;
  #keyEnd = 0;
  #valueStart = 0;

  constructor(page: Page) {
    this.#page = page;
  }

  get key(): string {
    return this.#page.slice(this.#keyStart, this.#keyEnd);
  }

  get value(): string {
    return this.#page.slice(this.#valueStart, this.end);
  }

  /** @returns false if there is no further row */
  next(): boolean {
    this.start = this.end;
    if (this.start === this.#page.length) return false;
    this.#keyStart = this.#skipField();
    this.#keyEnd = this.end;
    this.#valueStart = this.#skipField();
    return true;
  }

  /** Moves to the row with this key. Neighbors share long prefixes, so the last character rules out most of them. */
  find(key: string): boolean {
    const { length } = key;
    const last = key.charCodeAt(length - 1);
    for (this.end = 0; this.next();) {
      if (this.#keyEnd - this.#keyStart !== length) continue;
      if (length === 0 || (this.#page.charCodeAt(this.#keyEnd - 1) === last && this.compareTo(key) === 0)) return true;
    }
    return false;
  }

  /** Moves to the first row that is not below the key. */
  seek(key: string): void {
    this.end = 0;
    while (this.next() && this.compareTo(key) < 0);
  }

  /** Moves `end` over a length and its content. @returns the position of the content */
  #skipField(): number {
    let position = this.end;
    let length = 0;
    for (let shift = 0, code = 128; code >= 128; shift += 7) {
      code = this.#page.charCodeAt(position++);
      length |= (code & 127) << shift;
    }
    this.end = position + length;
    return position;
  }

  /** Negative if the current row is below the key. */
  compareTo(key: string): number {
    const length = this.#keyEnd - this.#keyStart;
    for (let at = 0; at < length && at < key.length; at++) {
      const difference = this.#page.charCodeAt(this.#keyStart + at) - key.charCodeAt(at);
      if (difference !== 0) return difference;
    }
    return length - key.length;
  }
}
