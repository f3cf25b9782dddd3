import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { collectNotices, noticesName } from '../../../../scripts/third-party-notices.ts';
import { manifestOf, root } from '../../../../scripts/verify/command.ts';
import { missingLicenses } from '../../../../scripts/verify/licenses.ts';
import { makeTestDirectory } from './temporary-directory.ts';

let directory: string;

beforeEach(() => {
  directory = makeTestDirectory();
});

function write(path: string, files: Readonly<Record<string, string>>): void {
  mkdirSync(join(directory, path), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, path, name), text);
}

it('verify finds a bundle without the licenses and credits of what it contains', () => {
  const client = join(root, 'packages/client');
  write('dist/bundle', { 'index.cjs': '//#region ../../node_modules/zod/core.js\n' });
  expect(missingLicenses(directory, manifestOf(client))).toEqual(
    expect.arrayContaining([
      '@streambus/client has no LICENSE',
      '@streambus/client lacks credits in its NOTICE: those of @streambus/kafka',
      `@streambus/client contains zod, whose license is not in dist/bundle/${noticesName}`,
    ]),
  );

  cpSync(join(root, 'LICENSE'), join(directory, 'LICENSE'));
  cpSync(join(client, 'NOTICE'), join(directory, 'NOTICE'));
  write('dist/bundle', { [noticesName]: 'zod 4.0.0\n' });
  expect(missingLicenses(directory, manifestOf(client))).toEqual([]);
});

it('verify finds a library without the license of a package that it embeds', () => {
  const manifest = manifestOf(join(root, 'packages/transport'));
  write('dist', { 'index.js': '// ../../node_modules/zod/core.js\n' });
  expect(missingLicenses(directory, manifest)).toContain(
    `@streambus/transport contains zod, whose license is not in dist/${noticesName}`,
  );
  write('dist', { [noticesName]: 'zod 4.0.0\n' });
  expect(missingLicenses(directory, manifest)).toEqual(['@streambus/transport has no LICENSE']);
});

it('a bundle gets the license files of a package, or else the terms in its modules', () => {
  const manifest = (name: string): string => JSON.stringify({ name, version: '1.0.0', license: 'MIT' });
  write('node_modules/a', { 'package.json': manifest('a'), LICENSE: 'Terms of a.', NOTICE: 'Credits of a.' });
  write('node_modules/b', { 'package.json': manifest('b'), 'index.js': '// Copyright b\n// Terms of b.\ncode();' });
  const paths = ['node_modules/a/index.js', 'node_modules/b/index.js', 'own.js'];
  const notices = collectNotices([{ modules: Object.fromEntries(paths.map((path) => [join(directory, path), {}])) }]);
  expect(notices.replaceAll(/^=+\n/gm, '')).toBe(
    'a 1.0.0\nTerms of a.\n\nCredits of a.\n\nb 1.0.0\nLicense: MIT\n\nCopyright b\nTerms of b.\n',
  );
});
