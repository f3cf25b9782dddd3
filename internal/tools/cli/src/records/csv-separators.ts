// Which character separates the cells of a CSV file that does not name one.

const separators: readonly string[] = [',', ';', '\t', '|'];

/** A quoted cell under any separator, with its closing quote if it has one. A quote elsewhere is text, as in `Width (")`. */
const quotedCell = /"(?<=(?:^|[,;\t|]) *")[^"]*(?:""[^"]*)*("?)/g;

/** Replaces each quoted cell by a letter. */
export function withoutQuotedCells(text: string): string {
  return text.replace(quotedCell, 'x');
}

export function endsWithinQuotes(text: string): boolean {
  return Array.from(text.matchAll(quotedCell)).at(-1)?.[1] === '';
}

export function countColumns(text: string, separator: string): number {
  return withoutQuotedCells(text).split(separator).length;
}

/** The trimmed cells up to the last one with text, without their quotes and quoted separators. It accepts any line. */
export function roughCells(text: string, separator: string): readonly string[] {
  const unquoted = text.replace(quotedCell, (cell) => cell.replaceAll('"', '').replaceAll(separator, ' '));
  const cells = unquoted.split(separator).map((cell) => cell.trim());
  return cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1);
}

/** Those of comma, semicolon, tab and bar that a line has outside of quotes, in this order. */
export function separatorsIn(text: string): readonly string[] {
  const unquoted = withoutQuotedCells(text);
  return separators.filter((separator) => unquoted.includes(separator));
}

/** The separator that a line has most often. */
export function commonestSeparator(text: string): string | undefined {
  return separatorsIn(text).toSorted((one, other) => countColumns(text, other) - countColumns(text, one))[0];
}

/**
 * Whether another separator of the header fits the first row too. Only the true separator needs quotes, so the names of
 * columns may have another one more often. Names have commas more often than semicolons, and tabs and bars rarely.
 */
export function hasRival(header: string, separator: string, firstRow: string): boolean {
  const rarer = separators.slice(separators.indexOf(separator) + 1);
  const rivals = countColumns(firstRow, separator) === 1 ? separators : rarer;
  return rivals.some(
    (each) => countColumns(header, each) > 1 && countColumns(header, each) === countColumns(firstRow, each),
  );
}

/**
 * Whether the last two rows begin a table with another separator, so that the header is its title. A column of lists
 * such as `a|b` looks the same, so only a row of names above a row with a number counts.
 */
export function beginsOtherTable(rows: readonly string[], headerSeparator: string): boolean {
  const [first = '', second = ''] = rows.slice(-2);
  const separator = commonestSeparator(first);
  if (separator === undefined || countColumns(first, headerSeparator) > 1) return false;
  const fits = (row: string): boolean => countColumns(row, separator) === countColumns(first, separator);
  const cellsOf = (row: string): readonly string[] => row.replaceAll('"', '').split(separator);
  return (
    fits(second) &&
    !rows.slice(0, -2).some(fits) &&
    cellsOf(first).every((cell) => /^ *\p{L}/u.test(cell)) &&
    cellsOf(second).some((cell) => /^ *-?\d[\d.,:/ -]*$/.test(cell))
  );
}
