import { readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectory } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { CacheDirectory } from './cache-directory.ts';

it('removes old entries, and no other file', () => {
  using directory = makeDirectory();
  const cache = new CacheDirectory(directory.path, 'broker');
  const [source, stored] = [Buffer.from('source'), { code: Buffer.from('code'), processes: 1 }];
  cache.write('old.cjs', source, stored);
  writeFileSync(join(directory.path, 'broker.pem'), '');
  for (const name of readdirSync(directory.path)) utimesSync(join(directory.path, name), 0, 0);
  cache.write('new.cjs', source, stored);

  cache.removeOld();

  expect([cache.read('old.cjs', source), cache.read('new.cjs', source)]).toEqual([undefined, stored]);
  expect(readdirSync(directory.path)).toContain('broker.pem');
});
