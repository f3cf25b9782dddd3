import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { workspaceFolders } from '../../../../scripts/workspace.ts';
import { rooms } from '../src/layers.ts';

const root = join(import.meta.dirname, '../../../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

const product = workspaceFolders(root)
  .filter((path) => /^(apps|internal|packages)\//.test(path))
  .map((path) => ({ path, manifest: JSON.parse(read(`${path}/package.json`)) }));

it('ARCHITECTURE.md lists every package with its layer', () => {
  const listed = [...read('ARCHITECTURE.md').matchAll(/^\| (-?\d+) +\| `([^`]+)`/gm)];
  const expected = product.map(
    ({ manifest }) => `${manifest.name} ${rooms.find(({ name }) => name === manifest.name)?.layer}`,
  );
  expect(listed.map(([, layer, name]) => `${name} ${layer}`).sort()).toEqual(expected.sort());
});

it('internal/ has exactly the packages that are not published', () => {
  const misplaced = product.filter(
    ({ path, manifest }) => path.startsWith('internal/') !== (manifest.private === true),
  );
  expect(misplaced.map(({ path }) => path)).toEqual([]);
});

it('every row of docs/deletions.md names a test that exists', () => {
  const rows = read('docs/deletions.md')
    .split('\n')
    .filter((line) => /^\| (?!removed |---)/.test(line));
  const withoutTest = rows.filter((row) => {
    const [, name, path] = /\[([^\]]+)\]\(\.\.\/([^)]+\.test\.ts)\) *\|$/.exec(row) ?? [];
    return name === undefined || path === undefined || !read(path).includes(name);
  });
  expect(rows.length).toBeGreaterThan(0);
  expect(withoutTest).toEqual([]);
});
