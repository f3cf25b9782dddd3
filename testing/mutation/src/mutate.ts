// npm run mutate: plants one small bug at a time in a package, and lists those that its ordinary tests miss.
import { hash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { MutantResult, PartialStrykerOptions } from '@stryker-mutator/api/core';
import { Stryker } from '@stryker-mutator/core';
import { Instrumenter } from '@stryker-mutator/instrumenter';
import { repositoryRoot } from '../../../scripts/toolchain.mjs';
import type { Settings } from './jobs.ts';
import { installMutators, type Mutant, placeOf } from './mutators.ts';
import { readOptions } from './options.ts';
import { isAlive, type Outcomes, outcomeOf, printReport } from './report.ts';
import { findSubject, sourceFiles, usageError } from './subject.ts';
import { readTarget } from './target.ts';

const options = readOptions();
const subject = findSubject(options.paths);
const { directory } = subject;
const target = readTarget(directory);
const files = subject.files ?? sourceFiles(directory, target.patterns);
const outcomesFile = join(repositoryRoot, 'coverage', 'mutants', `${basename(directory)}.json`);
const outcomes: Outcomes = existsSync(outcomesFile) ? JSON.parse(readFileSync(outcomesFile, 'utf8')) : {};

process.chdir(directory);
const all: Mutant[] = [];
const planted = await installMutators((mutant) => {
  all.push(mutant);
  return isInSample(mutant) && needsRun(mutant);
});
const results = options.report ? [] : await runStryker();
if (options.report) await listMutants();
else record(results);

const names = new Set(all.map(({ name }) => name));
const outdated = subject.files === undefined ? [...target.explained].filter((name) => !names.has(name)) : [];
for (const name of outdated) console.log(`explained, but no longer in the source: ${name}`);
const percent = printReport(all.filter(isInSample), outcomes, target.explained);
// Without a time limit, only a broken worker leaves a mutant untried.
const broken = options.minutes === undefined ? results.find((result) => outcomeOf(result) === 'untried') : undefined;
if (broken !== undefined) console.error(`Some mutants could not be tried: ${broken.statusReason}`);
process.exit(percent >= options.minPercent && broken === undefined ? 0 : 1);

function isInSample({ name }: Mutant): boolean {
  const { index, count } = options.part;
  return hash('sha256', name, 'buffer').readUInt32BE() % count === index && options.match.test(name);
}

function needsRun({ name }: Mutant): boolean {
  if (options.report || target.explained.has(name)) return false;
  if (options.only === 'untried') return (outcomes[name] ?? 'untried') === 'untried';
  return options.only === undefined || isAlive(outcomes[name]);
}

async function listMutants(): Promise<void> {
  const silent = { debug() {}, info() {}, isDebugEnabled: () => false };
  const sources = files.map((name) => ({ name, content: readFileSync(name, 'utf8'), mutate: true }));
  await new Instrumenter(silent as never).instrument(sources, { plugins: null, excludedMutations: [], ignorers: [] });
}

async function runStryker(): Promise<MutantResult[]> {
  const testFiles = globSync('{src,test}/**/*.test.ts', { exclude: ['**/*.long.test.ts'] })
    .filter((file) => options.tests?.test(file) ?? true)
    .map((file) => join(directory, file))
    .sort();
  if (testFiles.length === 0)
    usageError(`${subject.name} has no ordinary test file that matches ${options.tests ?? '*'}`);
  const settings: Settings = {
    directory,
    sourceFiles: files,
    testFiles,
    budgetMs: options.budgetSeconds && options.budgetSeconds * 1000,
    deadline: options.minutes && Date.now() + options.minutes * 60_000,
  };
  const temporary = mkdtempSync(join(tmpdir(), 'mutate-'));
  process.once('exit', () => rmSync(temporary, { recursive: true, force: true, maxRetries: 3 }));
  // Tests that a mutant has stopped do not remove their directories.
  Object.assign(process.env, { MUTATION_SETTINGS: JSON.stringify(settings), TMPDIR: temporary });
  const stryker = new Stryker({
    mutate: [...files],
    plugins: [import.meta.resolve('./plugin.ts')],
    testRunner: 'warm-vitest',
    concurrency: options.workers,
    ignoreStatic: true,
    ignorePatterns: ['**', '!src/**/*.ts', '!test/**/*.ts'],
    tempDirName: join(temporary, 'stryker'),
    symlinkNodeModules: false,
    disableTypeChecks: false,
    // The plugin has shorter timeouts.
    timeoutMS: 1_800_000,
    dryRunTimeoutMinutes: 30,
    reporters: process.stdout.isTTY ? ['progress'] : [],
    logLevel: 'error',
  } as PartialStrykerOptions);
  // Stryker has printed the error.
  return stryker.runMutationTest().catch(() => process.exit(1));
}

function record(results: readonly MutantResult[]): void {
  for (const result of results) {
    const place = placeOf(result.fileName, result.location.start, result.location.end, result.replacement);
    const mutant = planted.get(place);
    if (mutant === undefined) throw new Error(`Stryker reports a mutant that was not planted: ${place}`);
    const outcome = outcomeOf(result);
    if (options.only === 'survivors' && (outcome === 'untried' || outcome === 'static')) continue;
    // A part of the tests cannot show that a mutant survives all.
    if (options.tests === undefined || !isAlive(outcome)) outcomes[mutant.name] = outcome;
    else if (!isAlive(outcomes[mutant.name])) outcomes[mutant.name] = 'undecided';
  }
  mkdirSync(dirname(outcomesFile), { recursive: true });
  writeFileSync(outcomesFile, JSON.stringify(outcomes, undefined, 1));
}
