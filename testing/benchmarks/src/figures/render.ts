import { median } from '../statistics.ts';
import { findComparison, type Results } from './results.ts';
import { type Cell, cpuTimes, type Grid, type Row, rates, type Table } from './tables.ts';

const twoDigits = new Intl.NumberFormat('en', { minimumSignificantDigits: 2, maximumSignificantDigits: 2 });

/** The median with two significant digits, and the range if there are several rounds. */
export function formatRounds(values: readonly number[]): string {
  if (values.length === 0) return 'not measured';
  const [middle, lowest, highest] = [median(values), Math.min(...values), Math.max(...values)].map((value) =>
    twoDigits.format(value),
  );
  return values.length === 1 ? `${middle}` : `${middle} (${lowest}–${highest})`;
}

export function readCell(results: Results, { comparison, figure, system = 'streambus' }: Cell): number[] {
  return (findComparison(results, comparison)[system] ?? []).map(({ [figure]: value }) => {
    if (typeof value !== 'number') throw new Error(`a round of ${system} in ${comparison} has no ${figure}`);
    return value;
  });
}

export function readRow(results: Results, row: Row, table?: Table) {
  const ours = readCell(results, row);
  const peers = [row.peer ?? table?.peer?.system ?? ''].flat().map((system) => readCell(results, { ...row, system }));
  const sign = rates.has(row.figure) ? -1 : 1;
  const [best = []] = peers.toSorted((one, other) => sign * (median(one) - median(other)));
  // A setup that is missing might have been the best.
  const theirs = peers.some(({ length }) => length === 0) ? [] : best;
  const ratios = theirs.map((value, round) => (ours[round] ?? Number.NaN) / value);
  return { ours, theirs, ratios };
}

export function renderTable(results: Results, table: Table): string {
  const headings = ['', 'StreamBus', ...(table.peer === undefined ? [] : [table.peer.heading, 'ratio']), 'rounds'];
  const rows = table.rows.map((row) => {
    const { ours, theirs, ratios } = readRow(results, row, table);
    const columns = table.peer === undefined ? [ours] : [ours, theirs, ratios];
    return [row.label, ...columns.map(formatRounds), `${ours.length}`];
  });
  return formatTable(headings, rows);
}

export function renderGrid(results: Results, { headings, rows }: Grid): string {
  return formatTable(
    headings,
    rows.map(({ label, cells }) => [label, ...cells.map((cell) => formatRounds(readCell(results, cell)))]),
  );
}

/** Lists every row whose median ratio, as it is shown, favors another product. */
export function renderSlower(results: Results, tables: readonly Table[]): string {
  const products = tables.filter(({ isReference }) => !isReference);
  const lines = products.flatMap((table) =>
    table.rows.flatMap((row) => {
      const { ratios } = readRow(results, row, table);
      const isRate = rates.has(row.figure);
      const shown = Number(median(ratios).toPrecision(2));
      if (!(isRate ? shown < 1 : shown > 1)) return [];
      const withoutUnit = row.label.replace(/, [^,]+$/, '');
      const cost = cpuTimes.has(row.figure) ? 'the CPU time' : 'as long';
      return `- **${table.title}**, ${withoutUnit}: ${formatRounds(ratios)} times ${isRate ? 'the rate' : cost}.`;
    }),
  );
  return lines.join('\n') || 'No median above favors the other system.';
}

/** Pads a Markdown table as the formatter does. All columns but the first are aligned to the right. */
export function formatTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = headings.map((heading, column) =>
    Math.max(heading.length, ...rows.map((row) => row[column]?.length ?? 0)),
  );
  const rule = widths.map((width, column) => (column === 0 ? '' : ':').padStart(width, '-'));
  const pad = (cell: string, column: number): string =>
    column === 0 ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0);
  return [headings, rule, ...rows].map((cells) => `| ${cells.map(pad).join(' | ')} |`).join('\n');
}
