import type { MarkdownRenderer } from 'vitepress';

type Token = ReturnType<MarkdownRenderer['parse']>[number];

/** A cell with more characters than this is a sentence, which needs a wide column. */
const longCell = 80;

/**
 * Prepares tables of sentences for style.css, which shows their rows as blocks where columns would be too narrow to read: it
 * gives such a table the class `prose`, adds `many-columns` from four columns on, and labels each cell with its column's heading.
 */
export function labelTables(tokens: readonly Token[]): void {
  for (const [start, token] of tokens.entries()) {
    if (token.type !== 'table_open') continue;
    const end = tokens.findIndex(({ type }, index) => index > start && type === 'table_close');
    labelTable(token, tokens.slice(start, end));
  }
}

function labelTable(table: Token, tokens: readonly Token[]): void {
  const cellsOf = (type: string): { token: Token; text: string }[] =>
    tokens.flatMap((token, index) => (token.type === type ? [{ token, text: textOf(tokens[index + 1]) }] : []));
  const [headings, cells] = [cellsOf('th_open'), cellsOf('td_open')];
  if (!cells.some(({ text }) => text.length > longCell)) return;
  table.attrSet('class', headings.length >= 4 ? 'prose many-columns' : 'prose');
  for (const [index, { token }] of cells.entries())
    token.attrSet('data-label', headings[index % headings.length]?.text ?? '');
}

function textOf(inline: Token | undefined): string {
  return (inline?.children ?? []).map(({ content }) => content).join('');
}
