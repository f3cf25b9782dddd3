import { readFileSync } from 'node:fs';
import { parse } from 'acorn';
import { expect, it } from 'vitest';

it('has a bundle without syntax that Node 22 lacks', () => {
  const directory = new URL('../dist/bundle/', import.meta.url);
  // Files of earlier builds stay for a while, so the test follows the references from the entry points.
  const names = new Set(['main.cjs', 'library.cjs', 'testing.cjs', 'tested-broker.cjs']);
  for (const name of names) {
    const code = readFileSync(new URL(name, directory), 'utf8');
    expect(() => parse(code, { ecmaVersion: 2024 }), name).not.toThrow();
    for (const [, required = ''] of code.matchAll(/require\(["`]\.\/([\w-]+\.cjs)["`]\)/g)) names.add(required);
  }
  expect(names.size).toBeGreaterThan(50);
});
