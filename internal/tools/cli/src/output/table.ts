import { toTerminalText } from './terminal-text.ts';

/** Rows under headings, columns two spaces apart, for people. Control characters in a cell are escaped. */
export function formatTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const all = [headings, ...rows.map((row) => row.map(toCell))];
  const widths = headings.map((_, column) => all.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0));
  return all
    .map(
      (row) =>
        `${row
          .map((cell, column) => cell.padEnd(widths[column] ?? 0))
          .join('  ')
          .trimEnd()}\n`,
    )
    .join('');
}

/** A name with a line feed would otherwise look like another row. */
export function toCell(text: string): string {
  return toTerminalText(text).replaceAll('\n', '\\n').replaceAll('\t', '\\t');
}

/** Cuts a long text, so that its column stays narrow. */
export function shorten(text: string, maxCharacters = 60): string {
  return text.length > maxCharacters ? `${text.slice(0, maxCharacters)}…` : text;
}
