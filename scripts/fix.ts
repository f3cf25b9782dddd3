// `npm run fix -- FILTERS`: repairs format and imports, and generates files again. A filter is a package's name, or a part
// of its directory's path. Without one, the whole repository is fixed.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitLike, repositoryRoot, run, toolchainEnvironment } from './toolchain.mjs';
import { workspaceDirectories } from './workspace.ts';

function directoriesOf(argument: string): string[] {
  // Turbo's form, as for `npm run check`.
  const filter = argument.replace(/^--filter=/, '');
  const nameOf = (directory: string): string =>
    JSON.parse(readFileSync(join(repositoryRoot, directory, 'package.json'), 'utf8')).name;
  const all = workspaceDirectories(repositoryRoot);
  const exact = all.filter((directory) => nameOf(directory) === filter || `${filter}/`.startsWith(`${directory}/`));
  const found = exact.length > 0 ? exact : all.filter((directory) => directory.includes(filter));
  if (found.length > 0) return found;
  console.error(`no package matches ${argument}; give a name such as @streambus/log, or a path such as packages/log`);
  return process.exit(1);
}

const directories = process.argv.slice(2).flatMap(directoriesOf);
const options = { env: toolchainEnvironment(), shell: process.platform === 'win32' };
const formatted = await run('biome', ['check', '--write', ...directories], options);
if (formatted.code !== 0) exitLike(formatted);
const filters = directories.map((directory) => `--filter=./${directory}`);
exitLike(await run('pnpm', ['--recursive', ...filters, 'run', '--if-present', 'generate'], options));
