import type { WarningCode } from '@streambus/runtime';
import {
  beginsOtherTable,
  commonestSeparator,
  countColumns,
  endsWithinQuotes,
  hasRival,
  separatorsIn,
  withoutQuotedCells,
} from './csv-separators.ts';
import type { RecordContent } from './record.ts';

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Export-Csv of Windows PowerShell writes the type of its objects above the header. */
export const typeLine: RegExp = /^#TYPE [\w.`]+(?:[#+][^,;\t|]*)?$/;

/** Spreadsheet programs use such a line to declare the separator. */
export const separatorLine: RegExp = /^("?)sep=(.)\1$/;

/** How far below the header a table is looked for, in case the header is a title. */
const maxLeadingRows = 10;

const maxRowBytes = 64 * 2 ** 20;

const notUtf8 = 'is not UTF-8 text; save the file as "CSV UTF-8", or convert it with iconv';
const mixedLineEnds = 'mixes the line ends CR and LF; save the file with one of them';
const asFiles = 'name several files as arguments instead of concatenating them';
const skipTitle = 'skip a title above the header with --skip-lines N';

export interface CsvOptions {
  /** Default: the one of comma, semicolon, tab and bar that the header has most often. */
  readonly separator?: string;
  /** Whether short rows are expected. Their missing cells count as empty in any case. */
  readonly padRows?: true;
}

/** What the conversion of a row needs to know besides its text. */
export interface CsvRow {
  readonly separator: string | undefined;
  /** The columns whose cell is empty and has no quotes, which is how databases export NULL. */
  readonly blankColumns: readonly string[];
}

/** Is told of a line that can be read, but may be misread, in the words of the errors. It throws to refuse the line. */
export type Doubt = (code: WarningCode, problem: string) => void;

const refuse: Doubt = (_, problem) => {
  throw new Error(problem);
};

/** Null: empty and without quotes. */
type Cell = string | null;

interface Header {
  readonly text: string;
  /** Undefined for a single column, unless a separator was named. */
  readonly separator: string | undefined;
  /** Whether it has a space after its separators, which is then not part of a value. */
  readonly isPadded: boolean;
  /** Without the empty columns that spreadsheets add at the end. */
  readonly names: readonly string[];
}

/** Reads the lines of a CSV file, one after the other. Lines keep their CR, which belongs to the value within quotes. */
export interface CsvReader {
  /** @returns undefined for the header, a blank line, or a row that continues on the next line. @throws Error as line readers do */
  readonly read: (line: Buffer) => RecordContent | undefined;
  /** Announces that the input ends in the next line, without a line end. */
  readonly expectUnterminated: () => void;
  /** @throws Error if the last row is not complete */
  readonly end: () => void;
  /** Whether the next line continues a row. */
  readonly isOpen: () => boolean;
  /** The number of rows without text or quotes in any cell. */
  readonly skippedRows: () => number;
  readonly lastRow: () => CsvRow;
}

/** Makes a JSON object of each row, with the fields of the header. Every value is a string, so that `0012` and long ids stay as they are. */
export function createCsvReader(options: CsvOptions = {}, doubt: Doubt = refuse, warn?: Doubt): CsvReader {
  /** The lines of a row that has not ended, because a quote is open. */
  const pending: string[] = [];
  let pendingBytes = 0;
  let skippedRows = 0;
  let isUnterminated = false;
  let expectsShortRows = options.padRows === true;
  let named = options.separator;
  let header: Header | undefined;
  let cells: readonly Cell[] = [];
  const leadingRows: string[] = [];
  /** @returns false if the header continues on the next line */
  const readHead = (text: string): boolean => {
    const declared = separatorLine.exec(text)?.[2];
    named ??= declared;
    if (declared !== undefined || typeLine.test(text)) return true;
    if (named === undefined && endsWithinQuotes(text)) return false;
    if (withoutQuotedCells(text).includes('\r') && !endsWithinQuotes(text)) throw new Error(mixedLineEnds);
    if (named === undefined && separatorsIn(text).length > 1)
      doubt('SB_CSV_SEPARATOR', `is the header, and ${describeSeparators(text)}`);
    const separator = named ?? commonestSeparator(text);
    const names = splitRow(text, separator, false);
    if (names?.some(isFilled)) header = toHeader(text, separator, names);
    if (header !== undefined && looksLikeData(header))
      warn?.(
        'SB_CSV_NUMERIC_HEADER',
        'is read as the header, but begins with a number; if it is data, add a header above it',
      );
    return names !== undefined;
  };
  const checkLeadingRow = (known: Header, text: string): void => {
    if (named !== undefined || leadingRows.length === maxLeadingRows) return;
    leadingRows.push(text);
    checkSeparator(known, leadingRows, options);
  };
  // Some programs omit empty cells at the end of every row, so a short row alone does not show a truncation.
  const checkTruncation = ({ names }: Header): void => {
    if (cells.length >= names.length) return;
    if (isUnterminated && !expectsShortRows)
      throw new Error(
        `has ${cells.length} of the header's ${names.length} cells and no line end, so the input looks cut off; if it is complete, add --pad-rows`,
      );
    expectsShortRows = true;
  };
  const openQuote = (problem: string): Error => {
    const row = JSON.stringify(pending[0]?.slice(0, 40));
    return new Error(
      `${problem} within quotes, in the row that begins with ${row}; a quote in a field is written twice: ""`,
    );
  };
  return {
    read(line) {
      const last = decode(line);
      pendingBytes = pending.length === 0 ? line.length : pendingBytes + line.length + 1;
      pending.push(last);
      if (pending.length > 1 && pendingBytes > maxRowBytes) throw openQuote(`exceeds ${maxRowBytes} bytes`);
      // Parsing the row again for each line would take quadratic time after a stray quote.
      if (pending.length > 1 && !last.replaceAll('""', '').includes('"')) return undefined;
      // A program that writes CRLF to a text stream of Windows ends its lines in CR CR LF.
      const text = pending.join('\n').replace(/\r\r?$/, '');
      if (header === undefined) {
        if (text.trim() === '' || readHead(text)) pending.length = 0;
        return undefined;
      }
      const found = text.trim() === '' ? [] : readRow(header, text, doubt);
      if (found === undefined) return undefined;
      pending.length = 0;
      if (found.every((cell) => cell === null)) {
        // An empty row of a spreadsheet looks like a row of NULLs. A blank line can only be a row of one column.
        if (text !== '' || header.names.length === 1) skippedRows++;
        return undefined;
      }
      cells = found;
      checkLeadingRow(header, text);
      checkTruncation(header);
      checkRow(header, cells, options, doubt);
      const entries = header.names.flatMap((name, index) => (name === '' ? [] : [[name, cells[index] ?? '']]));
      return { key: null, headers: [], value: Buffer.from(JSON.stringify(Object.fromEntries(entries))) };
    },
    expectUnterminated() {
      isUnterminated = true;
    },
    skippedRows: () => skippedRows,
    isOpen: () => pending.length > 0,
    lastRow: () => ({
      separator: header?.separator,
      blankColumns: header?.names.filter((_, index) => typeof cells[index] !== 'string') ?? [],
    }),
    end() {
      if (pending.length > 0) throw openQuote('ends');
    },
  };
}

/**
 * Splits a line of a file without a header at the first of comma, semicolon, tab and bar that it has. Empty cells at
 * its end are left out.
 *
 * @throws Error whose message the caller appends to the name of the line
 */
export function splitLine(text: string): readonly string[] {
  const cells = splitRow(text, separatorsIn(text)[0], true);
  if (cells === undefined) throw new Error('ends within quotes');
  return cells.slice(0, cells.findLastIndex(isFilled) + 1).map((cell) => cell ?? '');
}

const isFilled = (cell: Cell): boolean => cell !== null && cell !== '';

function decode(line: Buffer): string {
  try {
    const text = decoder.decode(line);
    // UTF-16 without a byte-order mark is valid UTF-8, with a zero in every second place.
    if (!/^\0|\0[^\0]\0/.test(text)) return text;
  } catch {}
  throw new Error(notUtf8);
}

function describeSeparators(header: string): string {
  const shown = separatorsIn(header).map((separator) => JSON.stringify(separator));
  return `has ${shown.join(' and ')}; name the separator with --separator, or ${skipTitle}`;
}

function toHeader(text: string, separator: string | undefined, cells: readonly Cell[]): Header {
  const all = cells.map((cell) => cell?.trim() ?? '');
  const names = all.slice(0, all.findLastIndex(isFilled) + 1);
  if (names.length === 0) throw new Error('is the header, and names no column');
  const twice = names.find((name, index) => name !== '' && names.indexOf(name) < index);
  if (twice !== undefined) throw new Error(`is the header, and has the column ${JSON.stringify(twice)} twice`);
  const isPadded = separator !== undefined && withoutQuotedCells(text).includes(`${separator} `);
  return { text, separator, isPadded, names };
}

/** Later columns are often named after years, and pandas numbers unnamed columns from 0. */
function looksLikeData({ names }: Header): boolean {
  return /^-?\d[\d.:/ -]*$/.test(names[0] ?? '') && names.some((name, index) => name !== String(index));
}

function readRow(header: Header, text: string, doubt: Doubt): readonly Cell[] | undefined {
  const { separator, isPadded } = header;
  if (text.startsWith('\ufeff')) throw new Error(`begins another file; ${asFiles}`);
  // The row may belong to a table below a title, or be a list such as `a|b` in a single column.
  const [found] = separator === undefined ? separatorsIn(text) : [];
  if (found !== undefined)
    doubt(
      'SB_CSV_ONE_COLUMN',
      `has ${JSON.stringify(found)}, but the header has one column; ${skipTitle}, or name another separator with --separator`,
    );
  if (text.includes('\r')) checkCarriageReturns(header, text, doubt);
  return splitRow(text, separator ?? ',', isPadded);
}

/** A CR outside of quotes belongs to its cell, unless it separates complete rows. */
function checkCarriageReturns({ text: headerText, separator = ',' }: Header, text: string, doubt: Doubt): void {
  const rows = withoutQuotedCells(text).split('\r');
  if (rows.length === 1 || endsWithinQuotes(text)) return;
  if (rows.every((row) => countColumns(row, separator) === countColumns(headerText, separator)))
    throw new Error(mixedLineEnds);
  doubt('SB_MIXED_LINE_ENDS', mixedLineEnds);
}

/** Refuses a guessed separator that the first rows contradict. */
function checkSeparator(
  { text, separator = ',', names }: Header,
  rows: readonly string[],
  { padRows }: CsvOptions,
): void {
  if (rows.length === 1 && hasRival(text, separator, rows[0] ?? ''))
    throw new Error(`also fits another separator: the header ${describeSeparators(text)}`);
  const expectsSingleCells = countColumns(text, separator) > 1 && (padRows === true || names.length === 1);
  if (!expectsSingleCells && beginsOtherTable(rows, separator))
    throw new Error(`looks like a row of a table with another separator; ${skipTitle}, or use --separator`);
}

/** @returns undefined if the row ends within quotes */
function splitRow(text: string, separator: string | undefined, isPadded: boolean): readonly Cell[] | undefined {
  const cells: Cell[] = [];
  const skipSpaces = (from: number): number => {
    let at = from;
    while (text[at] === ' ' && separator !== ' ') at++;
    return at;
  };
  for (let at = 0; at <= text.length;) {
    const start = skipSpaces(at);
    if (text[start] !== '"') {
      const found = separator === undefined ? -1 : text.indexOf(separator, at);
      const end = found < 0 ? text.length : found;
      const cell = text.slice(at, end);
      cells.push((isPadded ? cell.trim() : cell) || null);
      at = end + 1;
      continue;
    }
    let end = text.indexOf('"', start + 1);
    while (end >= 0 && text[end + 1] === '"') end = text.indexOf('"', end + 2);
    if (end < 0) return undefined;
    const next = skipSpaces(end + 1);
    if (next < text.length && text[next] !== separator) {
      throw new Error(`has text after a quoted field: ${JSON.stringify(text.slice(end + 1, end + 21))}`);
    }
    cells.push(text.slice(start + 1, end).replaceAll('""', '"'));
    at = next + 1;
  }
  return cells;
}

function checkRow({ names }: Header, cells: readonly Cell[], { padRows }: CsvOptions, doubt: Doubt): void {
  if (cells.length < names.length && padRows !== true) {
    doubt(
      'SB_CSV_SHORT_ROW',
      `has ${cells.length} of the header's ${names.length} cells; complete or remove the row, ${skipTitle}, or accept it with --pad-rows`,
    );
    if (isShorterHeader(names, cells)) throw new Error(`repeats the header; ${asFiles}`);
  }
  const extra = cells.findIndex((cell, index) => isFilled(cell) && !names[index]);
  if (extra >= 0) {
    // R and pandas write row labels in a first column without a name.
    const advice = extra < names.length ? 'name or remove the column' : 'quote cells that contain the separator';
    throw new Error(
      `has ${JSON.stringify(cells[extra])} in column ${extra + 1}, which has no name in the header; ${advice}, or ${skipTitle}`,
    );
  }
  // pandas numbers the columns that have no names, and a row may well have the same numbers.
  const isHeader = names.length > 1 && names.every((name) => name === '' || cells.includes(name));
  if (isHeader && names.some((name) => /\D/.test(name))) throw new Error(`repeats the header; ${asFiles}`);
}

/** Whether a short row is the header of an appended file, which lacks some columns or has another separator. */
function isShorterHeader(names: readonly string[], cells: readonly Cell[]): boolean {
  const texts = cells.map((cell) => cell?.trim() ?? '');
  const parts = texts.length === 1 ? texts.flatMap((text) => text.split(commonestSeparator(text) ?? ',')) : texts;
  const areNames = parts.every((part) => /\D/.test(part) && names.includes(part));
  return areNames && parts.length > 1 && new Set(parts).size === parts.length;
}
