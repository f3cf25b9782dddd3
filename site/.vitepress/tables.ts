import type { MarkdownRenderer } from 'vitepress';

type Token = ReturnType<MarkdownRenderer['parse']>[number];

interface Cell {
  readonly token: Token;
  readonly text: string;
}

/** A cell with more characters than this is a sentence, which needs a wide column. */
const longCell = 80;

/** A row with more characters than this does not fit a phone. */
const longRow = 60;

/**
 * Prepares tables for style.css, which shows their rows as blocks where columns would be too narrow to read. The class `prose`
 * does that on a phone, and `many-columns` at any width.
 */
export function labelTables(tokens: readonly Token[]): void {
  for (const [start, token] of tokens.entries()) {
    if (token.type !== 'table_open') continue;
    const end = tokens.findIndex(({ type }, index) => index > start && type === 'table_close');
    labelTable(token, rowsOf(tokens.slice(start, end)));
  }
}

function labelTable(table: Token, [headings = [], ...rows]: readonly (readonly Cell[])[]): void {
  const hasSentences = rows.flat().some(({ text }) => text.length > longCell);
  const hasLongRows = rows.some((row) => row.map(({ text }) => text).join('').length > longRow);
  // Figures are compared down their column, so their table scrolls instead.
  const hasFigures = headings.some(({ token }) => token.attrGet('style') === 'text-align:right');
  if (!hasSentences && (!hasLongRows || hasFigures)) return;
  table.attrSet('class', hasSentences && headings.length >= 4 ? 'prose many-columns' : 'prose');
  // A block has no heading above it. With two columns, it reads as a term and its description even so.
  if (headings.length <= 2) return;
  for (const row of rows)
    for (const [column, { token }] of row.entries()) token.attrSet('data-label', headings[column]?.text ?? '');
}

function rowsOf(tokens: readonly Token[]): Cell[][] {
  const rows: Cell[][] = [];
  for (const [index, token] of tokens.entries()) {
    if (token.type === 'tr_open') rows.push([]);
    if (token.type !== 'th_open' && token.type !== 'td_open') continue;
    const text = (tokens[index + 1]?.children ?? []).map(({ content }) => content).join('');
    rows.at(-1)?.push({ token, text });
  }
  return rows;
}
