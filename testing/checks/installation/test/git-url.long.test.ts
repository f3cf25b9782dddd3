import { existsSync } from 'node:fs';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { beforeAll, describe, expect, it } from 'vitest';
import { root, runIn } from '../src/index.ts';

const flags = ['--prefer-offline', '--no-audit', '--no-fund', '--loglevel=http'];
/** Ends what hangs. An installation is a chain of a dozen programs, which takes ten times as long beside other long tests. */
const timeoutMs = 600_000;

// What is committed is what npm gets.
describe.skipIf(!existsSync(join(root, '.git')))(
  'npm builds the package from the URL of the Git repository (needs a Git clone)',
  () => {
    let url: readonly string[];
    // npm clones three times for each installation, and the whole history would take longer than the build.
    beforeAll(async () => {
      const clone = await makeTemporaryDirectory();
      await runIn({ directory: clone.path }, 'git', 'clone', '--bare', '--depth=1', pathToFileURL(root).href, '.');
      // npm 12 asks for the permission, and older ones do not know it.
      url = ['--allow-git=all', `git+${pathToFileURL(clone.path).href}`];
      return () => clone[Symbol.asyncDispose]();
    });

    it(
      'into a project',
      async () => {
        await using temporary = await makeTemporaryDirectory();
        const directory = temporary.path;
        await writeFile(join(directory, 'package.json'), '{}');
        await runIn({ directory, timeoutMs }, 'npm', 'install', ...flags, ...url);
        const program = `import { startBroker } from 'streambus/testing';
      const broker = await startBroker();
      const orders = await broker.topic();
      await orders.send('two coffees');
      console.log((await orders.records()).map(({ value }) => value).join());
      await broker.close();`;
        expect(await runIn({ directory }, process.execPath, '--input-type=module', '-e', program)).toBe(
          'two coffees\n',
        );
      },
      2 * timeoutMs,
    );

    it(
      'as a command, where npx has never run',
      async () => {
        await using temporary = await makeTemporaryDirectory();
        const directory = temporary.path;
        // The downloads of the machine's cache, without the programs that npx has installed there.
        const cache = join(directory, 'cache');
        const downloads = join((await runIn({ directory }, 'npm', 'config', 'get', 'cache')).trim(), '_cacache');
        await Promise.all([mkdir(cache), mkdir(downloads, { recursive: true })]);
        await symlink(downloads, join(cache, '_cacache'), 'junction');

        await runIn(
          { directory, timeoutMs },
          'npm',
          'install',
          '--global',
          '--prefix',
          directory,
          '--cache',
          cache,
          ...flags,
          ...url,
        );
        expect(await runIn({ directory }, join(directory, 'bin', 'streambus'), '--version')).toMatch(
          /^\d+\.\d+\.\d+\n$/,
        );
      },
      2 * timeoutMs,
    );
  },
);
