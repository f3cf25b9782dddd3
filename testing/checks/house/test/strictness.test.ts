import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../../../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

/** Each code with the lowest value of `strict` that refuses it, or a part of its cases. */
const rows = Array.from(
  read('packages/runtime/src/base/strictness.ts').matchAll(/^ {2}'?(SB_\w+)[\w ']*: '?(true|[\d.]+)/gm),
  ([, code, lowest]) => `${code} ${lowest}`,
);

it('the manual says from which version each warning is refused', () => {
  const cells = read('docs/reference/warnings.md').matchAll(/^\| `(SB_\w+)` +\|([^|]*)\|/gm);
  const documented = [...cells].flatMap(([, code, strict = '']) =>
    (strict.match(/true|\d+\.\d+/g) ?? []).map((level) => `${code} ${level}`),
  );
  expect(rows).toContain('SB_JSON_NULL true');
  expect(documented.toSorted()).toEqual([...new Set(rows)].toSorted());
});

it('the README after its first program, the tutorials and the examples set a version', () => {
  const pages = globSync(['docs/tutorials/*.md', 'examples/*/src/*.ts'], { cwd: root }).map(read);
  const text = [read('README.md').replace(/^.*?^## /ms, ''), ...pages].join('\n');
  const calls = text.match(/(?<![.\w])(connect|startStore|startRaftNode|createTransport)\([^)].*?\);$/gms) ?? [];
  expect(calls.length).toBeGreaterThan(20);
  expect(calls.filter((call) => !/strict: '\d/.test(call))).toEqual([]);
});
