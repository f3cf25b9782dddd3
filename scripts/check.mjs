// node scripts/check.mjs TASKS [OPTIONS]: installs what is missing, and runs tasks with turbo, which skips those whose inputs
// have not changed. OPTIONS are turbo's. The last line counts the tests.
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { closingLine, sumCounts } from './closing-line.mjs';
import { exitLike, install, pinnedNode, run, selectTests, turbo } from './toolchain.mjs';

/** Lines that turbo and pnpm print for every task. */
const noise = /^\S+: *(cache (miss|hit|bypass).*|\$ .*)?$|^\s*(• .*)?$/;

/** @type {string[]} */
const lines = [];

/** @param {import('node:child_process').ChildProcess} child */
function print(child) {
  for (const input of [child.stdout, child.stderr].filter((stream) => stream !== null)) {
    createInterface({ input }).on('line', (line) => {
      const text = stripVTControlCharacters(line);
      lines.push(text);
      if (!noise.test(text)) console.log(line);
    });
  }
}

selectTests('ordinary');
const args = [turbo, 'run', '--continue=dependencies-successful', '--log-order=grouped', '--log-prefix=task'];
const ending =
  (await install()) ??
  (await run(pinnedNode, [...args, ...process.argv.slice(2)], { stdio: ['ignore', 'pipe', 'pipe'] }, print));
if (lines.some((line) => /^Failed:.*#lint\b/.test(line))) console.log('npm run fix repairs format and imports.');
if (process.argv.includes('test')) console.log(closingLine(sumCounts(lines), ending.code === 0));
exitLike(ending);
