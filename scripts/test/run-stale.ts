// Runs the ordinary tests of the packages whose inputs have changed since they last passed. The arguments are turbo's.
// Turbo only hashes the inputs: a vitest for each package would load and compile the same modules dozens of times.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import { closingLine } from '../closing-line.mjs';
import { exitLike, repositoryRoot, run, turbo } from '../toolchain.mjs';
import { planTests, type TestedPackage } from './package-results.ts';
import { workerFlags } from './worker-flags.ts';

type Task = Readonly<Record<'task' | 'command' | 'directory' | 'hash', string>>;

const options = process.argv.slice(2);
const packages = hashPackages();
const plan = planTests(packages, options.includes('--force') || /^(1|true)$/.test(process.env['TURBO_FORCE'] ?? ''));
console.log(`Packages to test: ${plan.stale.length}. Unchanged: ${packages.length - plan.stale.length}.`);

if (plan.stale.length === 0) {
  console.log([...plan.cached.skips, closingLine({ ...plan.cached, failed: 0 }, true)].join('\n'));
} else {
  if (plan.stale.some(({ directory }) => directory === 'apps/broker')) await compileBroker();
  const directory = mkdtempSync(join(tmpdir(), 'streambus-test-'));
  const env = { ...process.env, TEST_PLAN: join(directory, 'plan.json') };
  writeFileSync(env.TEST_PLAN, JSON.stringify(plan));
  const vitest = join(repositoryRoot, 'node_modules', 'vitest', 'vitest.mjs');
  const ending = await run(process.execPath, [vitest, 'run'], { env });
  rmSync(directory, { recursive: true, force: true });
  // After an edit during the run, it is unknown which version of the inputs has passed.
  const current = new Set(hashPackages().map(({ resultFile }) => resultFile));
  for (const { resultFile } of plan.stale) if (!current.has(resultFile)) rmSync(resultFile, { force: true });
  exitLike(ending);
}

/** Fills the compile cache. Otherwise each worker would compile the broker, and within the timeout of its first test. */
async function compileBroker(): Promise<void> {
  const imports = ['internal', 'testing', 'broker/start'].map((name) => `--import=./apps/broker/src/${name}.ts`);
  const ending = await run(
    process.execPath,
    ['--conditions=@streambus/source', ...workerFlags, ...imports, '--eval=0'],
    {
      stdio: 'ignore',
    },
  );
  // The tests report a source that does not load.
  if (ending.signal !== null) exitLike(ending);
}

function hashPackages(): TestedPackage[] {
  const { tasks }: { tasks: readonly Task[] } = JSON.parse(
    execFileSync(process.execPath, [turbo, 'run', 'test', '--dry=json', ...options], {
      cwd: repositoryRoot,
      encoding: 'utf8',
      maxBuffer: 1 << 28,
      stdio: 'pipe',
    }),
  );
  return tasks
    .filter(({ task, command }) => task === 'test' && command !== '<NONEXISTENT>')
    .map(({ directory, hash }) => ({
      directory: directory.replaceAll(sep, '/'),
      resultFile: join(repositoryRoot, '.turbo', 'cache', `${hash}-tests.json`),
    }));
}
