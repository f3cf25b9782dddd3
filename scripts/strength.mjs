// npm run coverage and npm run mutate: installs their tools, which nothing else needs, and runs one of them.
import { join } from 'node:path';
import { exitLike, install, pinnedNode, repositoryRoot, run, selectTests } from './toolchain.mjs';

const [command, ...args] = process.argv.slice(2);
const cwd = join(repositoryRoot, 'testing', 'mutation');
selectTests('ordinary');
const steps = [
  () => install(),
  () => run('pnpm', ['install', '--frozen-lockfile', '--loglevel=error'], { cwd, shell: process.platform === 'win32' }),
  () => run(pinnedNode, [join(cwd, 'src', `${command}.ts`), ...args]),
];
for (const step of steps) {
  const ending = await step();
  if (ending !== undefined && ending.code !== 0) exitLike(ending);
}
