import { assert } from '@streambus/runtime';
import type { Unit } from '../values/value-type.ts';

/** A table whose columns are aligned, as the formatter of this repository writes them. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cells = [head, ...rows].map((row) => row.map((cell) => cell.replaceAll('|', '\\|')));
  const widths = head.map((_, column) => Math.max(3, ...cells.map((row) => row[column]?.length ?? 0)));
  const line = (row: readonly string[], fill: string): string =>
    `| ${widths.map((width, column) => (row[column] ?? '').padEnd(width, fill)).join(' | ')} |`;
  const [first = [], ...others] = cells;
  return [line(first, ' '), line([], '-'), ...others.map((row) => line(row, ' '))].join('\n');
}

/**
 * A setting under a heading of its own, so that it can be linked to and found, and fits a narrow screen.
 *
 * @param description - plain text, as brokers send it to clients
 * @param explanation - Markdown that follows the description
 * @param facts - by their labels. An empty one is left out
 */
export function settingEntry(
  name: string,
  description: string,
  explanation: string | undefined,
  facts: Readonly<Record<string, string>>,
): string {
  const items = Object.entries(facts).flatMap(([label, fact]) => (fact === '' ? [] : [`- ${label}: ${fact}`]));
  return [`### \`${name}\``, markdownOf(description), explanation ?? [], items.join('\n')].flat().join('\n\n');
}

/** A link to the heading of a setting, on this page or another. */
export function settingLink(name: string, page = ''): string {
  return `[\`${name}\`](${page}#${name.replaceAll('.', '')})`;
}

/** Quoted text, a dotted name or one with an underscore, or `key=value`. */
const literal = /"([^"]+)"|(\b\w+(?:[._=]\w+)+|\b_\w+)/;

/** Plain text as Markdown. Literals become code, and a sentence that begins with `"value":` begins a paragraph. */
export function markdownOf(text: string): string {
  return text
    .replaceAll(/(?<=\.) (?="[^"]+": )/g, '\n\n')
    .split(literal)
    .map((part = '', index) => (index % 3 === 0 || part === '' ? escaped(part) : `\`${part}\``))
    .join('');
}

/** Escapes text so that Markdown does not treat it as emphasis or a link. */
function escaped(text: string): string {
  return text.replace(/[[\]_*]/g, '\\$&');
}

/** Texts that stand for "no limit" or "never" where -1 is not allowed. */
const largest = ['9223372036854775807', '9007199254740991'];

const steps: Readonly<Partial<Record<Unit, readonly (readonly [size: number, name: string])[]>>> = {
  ms: [
    [86_400_000, 'day'],
    [3_600_000, 'hour'],
    [60_000, 'minute'],
    [1000, 's'],
  ],
  minutes: [
    [1440, 'day'],
    [60, 'hour'],
  ],
  bytes: [
    [1024 ** 3, 'GiB'],
    [1024 ** 2, 'MiB'],
    [1024, 'KiB'],
  ],
};

/** A value as code, followed by a readable form if it is a large number: `604800000` (7 days). */
export function shownValue(text: string, unit: Unit | undefined): string {
  if (text === '') return 'empty';
  const code = `\`${text}\``;
  if (largest.includes(text)) return `${code} (no limit)`;
  const value = Number(text);
  const step = unit === undefined ? undefined : steps[unit]?.find(([size]) => value >= size && value % size === 0);
  if (step === undefined) return code;
  const [size, name] = step;
  const count = value / size;
  return `${code} (${count} ${name}${count > 1 && /^(day|hour|minute)$/.test(name) ? 's' : ''})`;
}

/** The allowed values of a setting, without upper bounds of 2^31-1 and more, and without what applies to every address. */
export function shownAllowed(allowed: string): string {
  return escaped(
    allowed
      .replace(/ from (-?\d+) to (?:9223372036854775807|9007199254740991|2147483647)\b/, ' of at least $1')
      .replace(/ with a port from \d .* or \[::1\]:9092/, ''),
  );
}

/** Returns the page with the first table below a heading replaced. */
export function withTable(page: string, heading: string, newTable: string): string {
  const start = page.indexOf(`\n## ${heading}\n`);
  const table = /(?:^\|.*\n)+/m.exec(page.slice(start));
  assert(start >= 0 && table !== null, () => `the page has a heading "${heading}" with a table`);
  const at = start + table.index;
  return `${page.slice(0, at)}${newTable}\n${page.slice(at + table[0].length)}`;
}
