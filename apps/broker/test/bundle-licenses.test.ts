import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');

it('the bundle contains the licenses of its libraries', () => {
  expect(read('../dist/bundle/THIRD-PARTY-NOTICES.txt')).toContain('MIT');
});
