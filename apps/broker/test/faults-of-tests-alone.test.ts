import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const bundle = fileURLToPath(new URL('../dist/bundle', import.meta.url));

/** All code that a program of the package can load. */
function codeOf(name: string, found = new Map<string, string>()): ReadonlyMap<string, string> {
  if (found.has(name)) return found;
  const code = readFileSync(join(bundle, name), 'utf8');
  found.set(name, code);
  for (const [, next = ''] of code.matchAll(/require\("\.\/([^"]+\.cjs)"\)/g)) codeOf(next, found);
  return found;
}

it.each([
  ['main.cjs', false],
  ['tested-broker.cjs', true],
])('%s has the code of faults: %s', (program, hasFaults) => {
  expect(codeOf(program).size).toBeGreaterThan(10);
  expect([...codeOf(program).values()].some((code) => /RequestFaults ?= ?class/.test(code))).toBe(hasFaults);
});
