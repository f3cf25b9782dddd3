import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../../../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

const sources = globSync('{apps/*,internal/*/*,packages/*}/src/**/*.ts', { cwd: root })
  .filter((path) => !path.endsWith('.test.ts'))
  .map((path) => ({ path, text: read(path) }));

/** The calls that emit a process warning, each up to the end of its statement, and name no code. An error that is passed on keeps its own. */
function callsWithoutCode(text: string): string[] {
  const calls = text.match(/\b(warnOnce|emitWarning)\(.*?\)[;,]$/gms) ?? [];
  return calls.filter((call) => !/'SB_\w+'|\bcodes?\b|^emitWarning\(thrown\)/.test(call));
}

it('the table of warnings has one row for each code of the sources', () => {
  const used = new Set(sources.flatMap(({ text }) => text.match(/(?<=')SB_\w+(?=')/g) ?? []));
  const listed = read('docs/reference/warnings.md').match(/(?<=^\| `)SB_\w+/gm) ?? [];
  expect(listed.toSorted()).toEqual([...used].toSorted());
});

it('every process warning has a code', () => {
  expect(callsWithoutCode("warnOnce(\n  'a',\n  'SB_A',\n);\nwarnOnce('b');\n")).toEqual(["warnOnce('b');"]);
  const emitting = sources.filter(({ text }) => /\bwarnOnce[, ].*from|^ +warnOnce,$|emitWarning\(/m.test(text));
  expect(emitting.flatMap(({ path, text }) => callsWithoutCode(text).map((call) => `${path}: ${call}`))).toEqual([]);
});
