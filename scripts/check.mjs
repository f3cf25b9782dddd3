// node scripts/check.mjs TASKS [OPTIONS]: installs what is missing, and runs tasks with turbo, which skips those whose inputs
// have not changed. OPTIONS are turbo's. The last line counts the tests, or names the other tasks that have failed.
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { closingLine } from './closing-line.mjs';
import { exitLike, install, pinnedNode, prepare, run, selectTests, turbo } from './toolchain.mjs';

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

/** @param {readonly string[]} args */
async function runTasks(args) {
  const command = [turbo, 'run', '--continue=dependencies-successful', '--log-order=grouped', '--log-prefix=task'];
  const ending = await run(pinnedNode, [...command, ...args], { stdio: ['ignore', 'pipe', 'pipe'] }, print);
  if (lines.some((line) => /^Failed:.*#lint\b/.test(line))) console.log('npm run fix repairs format and imports.');
  return ending;
}

/** @param {readonly string[]} options */
async function runTests(options) {
  const notReady = await prepare(['bundle']);
  if (notReady !== undefined) console.log(closingLine({ passed: 0, failed: 0, skipped: 0 }, false));
  return notReady ?? run(pinnedNode, [join('scripts', 'test', 'run-stale.ts'), ...options]);
}

selectTests('ordinary');
const args = process.argv.slice(2);
const firstOption = args.findIndex((arg) => arg.startsWith('-'));
const tasks = firstOption < 0 ? args : args.slice(0, firstOption);
const options = args.slice(tasks.length);
const checks = tasks.filter((task) => task !== 'test');

// Turbo handles these signals, and then exits as if a task had failed.
let isInterrupted = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
  process.once(signal, () => {
    isInterrupted = true;
  });

const checked =
  checks.length === 0 ? { code: 0, signal: null } : ((await install()) ?? (await runTasks([...checks, ...options])));
if (!tasks.includes('test') || isInterrupted) {
  exitLike(checked);
} else {
  const tested = await runTests(options);
  if (checked.code !== 0) console.log(lines.findLast((line) => line.startsWith('Failed:')) ?? 'A check has failed.');
  exitLike(tested.code === 0 ? checked : tested);
}
