import { readFileSync } from 'node:fs';

/** What `defineOptions` of `@streambus/runtime` returns. */
interface Described {
  describe(): readonly { name: string; allowed: string; isRequired: boolean; defaultValue: unknown }[];
}

/**
 * The text of a page in which the table after each `<!-- options: NAME -->` is derived from the schema of that name.
 * The last column, the meaning, is written in the page and kept. So is the default of an option whose schema has none,
 * or one that is an object or a function. Compare the result with `toMatchFileSnapshot(file)`: `-u` then updates the page.
 */
export function withOptionsTables(file: string, readers: Readonly<Record<string, Described>>): string {
  let page = readFileSync(file, 'utf8');
  for (const [name, reader] of Object.entries(readers)) {
    const table = new RegExp(`(<!-- options: ${name} -->\\n)\\n?((?:\\|.*\\n)*)`);
    if (!table.test(page)) throw new Error(`${file} has no <!-- options: ${name} -->`);
    page = page.replace(table, (_all, marker: string, old: string) => `${marker}\n${formatTable(reader, old)}`);
  }
  return page;
}

function formatTable(reader: Described, old: string): string {
  const written = old.split('\n').map((line) => line.split(/(?<!\\)\|/).map((cell) => cell.trim()));
  const rows = reader.describe().map(({ name, allowed, isRequired, defaultValue }) => {
    const cells = written.find(([, option]) => option === `\`${name}\``);
    const shown = isRequired ? 'required' : (formatDefault(name, defaultValue) ?? cells?.[2] ?? '');
    return [`\`${name}\``, shown, allowed, cells?.at(-2) ?? ''];
  });
  const header = ['option', 'default', 'allowed', 'meaning'];
  const widths = header.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]?.length ?? 0)));
  return [header, widths.map((width) => '-'.repeat(width)), ...rows]
    .map((cells) => `| ${cells.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |\n`)
    .join('');
}

function formatDefault(name: string, value: unknown): string | undefined {
  if (typeof value === 'string' || typeof value === 'boolean') return `\`${value}\``;
  if (typeof value !== 'number') return undefined;
  if (value === Number.POSITIVE_INFINITY) return '`Infinity`';
  const power = name.endsWith('Bytes') && value > 0 ? [3, 2, 1].find((each) => value % 1024 ** each === 0) : undefined;
  return power === undefined ? value.toLocaleString('en-US') : `${value / 1024 ** power} ${'KMG'[power - 1]}iB`;
}
