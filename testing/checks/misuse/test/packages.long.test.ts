import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { publishedPackages } from '../src/inventory.ts';

it('every published package has a file of cases', () => {
  const files = publishedPackages().map(({ name }) => `${name.split('/').at(-1)}.long.test.ts`);
  expect(files.filter((file) => !existsSync(join(import.meta.dirname, file)))).toEqual([]);
});
