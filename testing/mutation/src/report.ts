import type { MutantResult } from '@stryker-mutator/api/core';
import type { Mutant } from './mutators.ts';

/** `undecided` has survived some of the tests that reach it, and the others were not run. */
export type Outcome = 'killed' | 'hangs' | 'survived' | 'undecided' | 'unreached' | 'static' | 'untried';

/** By the names of the mutants. */
export type Outcomes = Record<string, Outcome>;

export function outcomeOf({ status, testsCompleted = 0, coveredBy = [] }: MutantResult): Outcome {
  switch (status) {
    case 'Killed':
      return 'killed';
    case 'Timeout':
      return 'hangs';
    case 'Survived':
      return testsCompleted < coveredBy.length ? 'undecided' : 'survived';
    case 'NoCoverage':
      return 'unreached';
    case 'Ignored':
      return 'static';
    default:
      return 'untried';
  }
}

export function isAlive(outcome: Outcome | undefined): boolean {
  return outcome === 'survived' || outcome === 'undecided' || outcome === 'unreached';
}

/** @returns the percentage of the tried mutants that are caught, without the explained survivors; NaN if there are none */
export function printReport(mutants: readonly Mutant[], outcomes: Outcomes, explained: ReadonlySet<string>): number {
  const groups = Object.groupBy(mutants, ({ name }) =>
    explained.has(name) && isAlive(outcomes[name] ?? 'survived') ? 'explained' : (outcomes[name] ?? 'untried'),
  );
  const alive = mutants.filter(({ name }) => isAlive(outcomes[name]) && !explained.has(name));
  for (const { name, line } of alive) console.log(`${outcomes[name]?.padEnd(9)} ${`${line}`.padStart(4)}  ${name}`);
  const caught = (groups.killed?.length ?? 0) + (groups.hangs?.length ?? 0);
  const percent = (100 * caught) / (caught + alive.length);
  const counts = Object.entries(groups).map(([outcome, { length }]) => `${length} ${outcome}`);
  const files = new Set(mutants.map(({ file }) => file));
  console.log(`\n${mutants.length} mutants in ${files.size} files: ${counts.join(', ')}`);
  if (Number.isNaN(percent)) console.log('No mutant was tried.');
  else console.log(`${caught} of ${caught + alive.length} caught: ${percent.toFixed(1)} %`);
  return percent;
}
