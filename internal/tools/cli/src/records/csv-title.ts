// Finds a title above the header of a CSV file. The same lines could be a single column of lists such as `a;b`, so a
// title is skipped only if the header stands out from the rows below it, or the layout sets the title apart.
import { type CsvOptions, separatorLine, typeLine } from './csv-notation.ts';
import { commonestSeparator, countColumns, endsWithinQuotes, roughCells } from './csv-separators.ts';
import type { Line } from './lines.ts';

export interface Title {
  /** The number of lines above the header. */
  readonly lines: number;
  /** False if the title may as well be the header of a single column. */
  readonly isCertain: boolean;
  /** A separator that does not split the table. */
  readonly otherSeparator: string;
}

interface TitleOptions extends CsvOptions {
  readonly skipLines?: number;
}

/** A row that has text. */
interface Row {
  readonly text: string;
  /** The index of its first line. */
  readonly at: number;
}

/** A row that may be a header, with the rows around it. */
interface Table {
  readonly above: readonly Row[];
  readonly header: Row;
  readonly below: readonly Row[];
  readonly separator: string;
}

/** A title is looked for in this many lines, which are held back meanwhile. */
const maxHeadLines = 40;
const maxTitleRows = 10;
const maxAwaitedTitleRows = 3;

const columnName = /^[\p{L}_#](?!.*(?:@|:\/\/))/u;
const commonColumnName = /^(?:\w+[ _])?(?:id|name|date)$/i;
const numberOrDate = /^[-+\p{Sc}]?\d[\d.,:/ TZ+%-]*$/u;
const identifier = /^[\p{Ll}_]\S*$/u;
const lowercaseWords = /^[\p{Ll} _.-]*$/u;
/** It has several words, because some programs write a header as `# name`. */
const comment = /^# ?\S+ \S/;
/** A label with its value, or words with a year. */
const exportDetail = /: | \d{4}/;

/** Passes all lines on, and calls `onTitle` before those of a title. */
export async function* withTitleSearch(
  batches: AsyncIterable<readonly Line[]>,
  isFile: boolean,
  options: TitleOptions,
  onTitle: (title: Title) => void,
): AsyncGenerator<readonly Line[]> {
  const { skipLines = 0 } = options;
  let head: readonly Line[] | undefined = [];
  let passed = 0;
  const rowsOf = (lines: readonly Line[]): readonly Row[] => toRows(lines.slice(skipLines - passed), skipLines);
  const search = (lines: readonly Line[]): readonly Line[] => {
    const title = findTables(rowsOf(lines), options).flatMap((table) => toTitle(table) ?? [])[0];
    if (title !== undefined) onTitle(title);
    return lines;
  };
  for await (const lines of batches) {
    if (head === undefined || passed + head.length + lines.length <= skipLines) {
      passed += lines.length;
      yield lines;
      continue;
    }
    head = [...head, ...lines];
    if (passed + head.length < skipLines + maxHeadLines && (isFile || isUndecided(rowsOf(head), options))) continue;
    yield search(head);
    head = undefined;
  }
  if (head !== undefined) yield search(head);
}

/** The next row of a pipe may take long, so it is awaited only below what looks like a title. */
function isUndecided(rows: readonly Row[], options: CsvOptions): boolean {
  const needsRow = (table: Table): boolean => table.below.length < (classify(table) === 'ambiguous' ? 2 : 1);
  if (rows.length < 2 || findTables(rows, options).some(needsRow)) return true;
  const isTitleRow = ({ text }: Row): boolean =>
    text.includes(' ') && roughCells(text, commonestSeparator(text) ?? ',').length === 1;
  return rows.length <= maxAwaitedTitleRows && rows.every(isTitleRow);
}

function toRows(lines: readonly Line[], firstIndex: number): readonly Row[] {
  const rows: Row[] = [];
  let open: Row | undefined;
  for (const [index, line] of lines.slice(0, maxHeadLines).entries()) {
    const text = line.toString().replace(/\r\r?$/, '');
    const row: Row = open === undefined ? { text, at: firstIndex + index } : { ...open, text: `${open.text} ${text}` };
    open = endsWithinQuotes(row.text) ? row : undefined;
    if (open === undefined && /[^\s,;|]/.test(row.text) && !typeLine.test(row.text)) rows.push(row);
  }
  return rows;
}

/** The first row, under each separator, that has several cells and only the rows of a title above it. */
function findTables(rows: readonly Row[], options: CsvOptions): readonly Table[] {
  const [first, second] = rows;
  if (first === undefined || second === undefined || separatorLine.test(first.text)) return [];
  const own = options.separator ?? commonestSeparator(first.text) ?? ',';
  const width = roughCells(first.text, own).length;
  // A first row with several cells is the header, unless they are the parts of a sentence: `Sales, first quarter`.
  if (width > 1 && (options.padRows || !isProse(first.text, own) || countColumns(second.text, own) === width))
    return [];
  return rows.slice(1, maxTitleRows + 1).flatMap((header, index) => {
    const separator = options.separator ?? commonestSeparator(header.text);
    if (separator === undefined) return [];
    const columns = roughCells(header.text, separator).length;
    const isTitleRow = ({ text }: Row, at: number): boolean =>
      (at === 0 || /[ :]/.test(text)) &&
      (roughCells(text, separator).length === 1 || (isProse(text, separator) && !isProse(header.text, separator)));
    const above = rows.slice(0, index + 1);
    const fitsFirstRow = width > 1 && separator === own && columns <= width;
    return columns > 1 && !fitsFirstRow && above.every(isTitleRow)
      ? { above, header, below: rows.slice(index + 2), separator }
      : [];
  });
}

function isProse(text: string, separator: string): boolean {
  return text.includes(`${separator} `);
}

function toTitle(table: Table): Title | undefined {
  const kind = classify(table);
  if (kind === 'column') return undefined;
  return {
    lines: table.header.at,
    isCertain: kind === 'title',
    otherSeparator: table.separator === ',' ? ';' : ',',
  };
}

/** Whether the first row is a title, or the header of a single column. */
function classify(table: Table): 'title' | 'ambiguous' | 'column' {
  const { above, header, below, separator } = table;
  const [first = ''] = roughCells(above[0]?.text ?? '', separator);
  const names = roughCells(header.text, separator);
  const rows = below
    .filter(({ text }) => countColumns(text, separator) === countColumns(header.text, separator))
    .map(({ text }) => roughCells(text, separator));
  const signs = countHeaderSigns(names, rows);
  // Lists vary in length and repeat their items.
  const repeats = rows.some((cells) => cells.some((cell) => cell !== '' && names.includes(cell)));
  if (rows.length === 0 || rows.length * 2 < below.length || repeats)
    return signs > 0 && !identifier.test(first) && (above.length === 1 || isSetApart(table)) ? 'ambiguous' : 'column';
  const areNames = names.every((name) => columnName.test(name));
  if (areNames && !identifier.test(first) && signs >= requiredSigns(table)) return 'title';
  if (signs > 0 || separator === ',') return 'ambiguous';
  if (rows.length < below.length || !columnName.test(names[0] ?? '')) return 'column';
  if (first.includes(' ')) return areNames || isSetApart(table) || exportDetail.test(first) ? 'ambiguous' : 'column';
  // Below a single word, a bar separates the items of a list, and a separator before a space the parts of a sentence.
  const areLists = identifier.test(first) || separator === '|' || isProse(header.text, separator);
  return areNames && (!areLists || hasNumberColumn(names, rows)) ? 'ambiguous' : 'column';
}

type Cells = readonly string[];

/** The signs are a name above several numbers, and a name such as `id` above rows that are not such names too. */
function countHeaderSigns(names: Cells, rows: readonly Cells[]): number {
  const hasCommonName =
    names.some((name) => commonColumnName.test(name)) &&
    rows.every((cells) => !cells.every((cell) => lowercaseWords.test(cell)));
  return Number(hasCommonName) + Number(rows.length > 1 && hasNumberColumn(names, rows));
}

function hasNumberColumn(names: Cells, rows: readonly Cells[]): boolean {
  return names.some((name, at) => columnName.test(name) && rows.every((cells) => numberOrDate.test(cells[at] ?? '')));
}

/** The more the rows above a header look like data, the more signs of a header it takes to skip them. */
function requiredSigns(table: Table): number {
  const { above, separator } = table;
  if (above.every(({ text }) => comment.test(text))) return 0;
  if (!isSetApart(table)) return above.slice(1).every(({ text }) => exportDetail.test(text)) ? 1 : 2;
  // A blank line may also be a NULL in a column of lists, but those have no commas, tabs or padded header.
  const isTableLayout = ',\t'.includes(separator) || above[0]?.text.endsWith(separator);
  return above.length === 1 && isTableLayout && !isProse(table.header.text, separator) ? 0 : 1;
}

/** Whether there is an empty row above the header, and none below it. */
function isSetApart({ above, header, below }: Table): boolean {
  return header.at > (above.at(-1)?.at ?? 0) + 1 && (below[0] === undefined || below[0].at === header.at + 1);
}
