import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');

it('the bundle contains its license and those of its libraries', () => {
  expect(read('../dist/bundle/LICENSE.txt')).toBe(read('../../../LICENSE'));
  expect(read('../dist/bundle/THIRD-PARTY-NOTICES.txt')).toContain('MIT');
});
