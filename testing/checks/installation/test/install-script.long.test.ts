import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { root, runIn } from '../src/index.ts';

const install = (directory: string, ...args: readonly string[]): Promise<string> =>
  runIn({ directory }, process.execPath, join(root, 'scripts/install.mjs'), ...args);

describe('scripts/install.mjs refuses, before it builds or writes anything', () => {
  it.each([
    ['client', 'did you mean @streambus/client?'],
    ['@streambus/clinet', '"@streambus/clinet" is not a package of StreamBus; it must be one of streambus, '],
    ['streambus@1.0.0', 'The version is that of the clone'],
    ['--global @streambus/client', '--global needs the package streambus'],
    ['--sudo streambus', '--sudo needs --global'],
    ['--global --save-dev streambus', 'give only one of'],
    ['--pack missing streambus', 'missing is not a directory'],
    ['--globl streambus', "Unknown option '--globl'"],
  ])('%s', async (args, message) => {
    await using directory = await makeTemporaryDirectory();
    await expect(install(directory.path, ...args.split(' '))).rejects.toThrow(message);
    expect(await readdir(directory.path)).toEqual([]);
  });

  it('a directory of the clone', async () => {
    await expect(install(join(root, 'docs'), 'streambus')).rejects.toThrow('in the directory of your project');
  });

  it.each([
    ['{', 'package.json is not valid JSON'],
    ['[]', 'package.json is not a JSON object'],
    ['{}', 'has none to update'],
  ])('an update below the package.json %s', async (manifest, message) => {
    await using project = await makeTemporaryDirectory();
    await writeFile(join(project.path, 'package.json'), manifest);
    await mkdir(join(project.path, 'src'));
    await expect(install(join(project.path, 'src'))).rejects.toThrow(message);
  });
});
