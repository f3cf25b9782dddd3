// Finds a title above the header of a CSV file. The same lines could be a single column of lists such as `a;b`, so a
// title is skipped only with evidence for it.
import { type CsvOptions, separatorLine, typeLine } from './csv-notation.ts';
import { commonestSeparator, countColumns, endsWithinQuotes, roughCells, separatorsIn } from './csv-separators.ts';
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
/** A comment, a label with its value, words with a year, or at least three words. */
const sentence = /^#|: | \d{4}|\S \S+ \S/;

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
  if (rows.length < 2 || findTables(rows, options).some(({ below }) => below.length === 0)) return true;
  const isTitleRow = ({ text }: Row, at: number): boolean =>
    separatorsIn(text).length === 0 && (at === 0 ? text.includes(' ') : sentence.test(text));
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
  const evidence = weighEvidence(table);
  if (evidence === 'none') return undefined;
  return {
    lines: table.header.at,
    isCertain: evidence === 'strong',
    otherSeparator: table.separator === ',' ? ';' : ',',
  };
}

function weighEvidence({ above, header, below, separator }: Table): 'strong' | 'weak' | 'none' {
  const names = roughCells(header.text, separator);
  const alike = below
    .filter(({ text }) => countColumns(text, separator) === countColumns(header.text, separator))
    .map(({ text }) => roughCells(text, separator));
  // Lists vary in length and repeat their items.
  const repeats = alike.some((cells) => cells.some((cell) => cell !== '' && names.includes(cell)));
  if (alike.length * 2 < below.length || repeats) return 'none';
  const areNames = names.every((name) => columnName.test(name));
  const hasNumbers = (column: number): boolean =>
    alike.length > 0 && alike.every((cells) => numberOrDate.test(cells[column] ?? ''));
  if (areNames && names.some((_, column) => hasNumbers(column))) return 'strong';
  const isPadded = isProse(header.text, separator);
  if (!isPadded && names.some((name) => commonColumnName.test(name))) return 'strong';
  if (alike.length === 0 || alike.length < below.length) return 'none';
  const isSetApart = header.at > (above.at(-1)?.at ?? 0) + 1 && below[0]?.at === header.at + 1;
  const looksLikeTitle = isSetApart || sentence.test(above[0]?.text ?? '');
  if (!areNames) return looksLikeTitle && columnName.test(names[0] ?? '') ? 'weak' : 'none';
  if (looksLikeTitle && !isPadded) return 'strong';
  // Below a single word, a bar separates the items of a list, and a separator before a space the parts of a sentence.
  return (separator === '|' || isPadded) && !above[0]?.text.includes(' ') ? 'none' : 'weak';
}
