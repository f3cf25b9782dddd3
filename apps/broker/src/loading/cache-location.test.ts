import { chmodSync, chownSync, mkdirSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectory } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { prepareCacheLocation } from './cache-location.ts';

const name = `streambus-${process.getuid?.()}`;

it.each(['NODE_COMPILE_CACHE', 'XDG_CACHE_HOME'])('creates a private directory in %s', (variable) => {
  using parent = makeDirectory();
  expect(prepareCacheLocation({ [variable]: parent.path })).toBe(join(parent.path, name));
  expect(statSync(join(parent.path, name)).mode & 0o777).toBe(0o700);
});

it.each<[string, (path: string) => void]>([
  ['a link to a private directory', (path) => symlinkSync('.', path)],
  ['a file', (path) => writeFileSync(path, '', { mode: 0o600 })],
  [
    'open to other users',
    (path) => {
      mkdirSync(path);
      chmodSync(path, 0o777);
    },
  ],
])('uses no directory that is %s', (_, create) => {
  using parent = makeDirectory();
  create(join(parent.path, name));
  expect(prepareCacheLocation({ NODE_COMPILE_CACHE: parent.path })).toBeUndefined();
});

it.skipIf(process.getuid?.() !== 0)('uses no directory of another user (needs root)', () => {
  using parent = makeDirectory();
  const foreign = join(parent.path, name);
  mkdirSync(foreign, 0o700);
  chownSync(foreign, 65534, 65534);
  expect(prepareCacheLocation({ NODE_COMPILE_CACHE: parent.path })).toBeUndefined();
  expect(prepareCacheLocation({ XDG_CACHE_HOME: foreign })).toBeUndefined();
  expect(readdirSync(foreign)).toEqual([]);
});

it('creates nothing if the directory of the user is missing or shared', () => {
  using shared = makeDirectory();
  chmodSync(shared.path, 0o1777);
  expect(prepareCacheLocation({ XDG_CACHE_HOME: shared.path })).toBeUndefined();
  expect(prepareCacheLocation({ XDG_CACHE_HOME: join(shared.path, 'missing') })).toBeUndefined();
  expect(readdirSync(shared.path)).toEqual([]);
});
