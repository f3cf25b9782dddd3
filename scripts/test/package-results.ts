import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** A package whose ordinary tests run unless they have passed with the same inputs. */
export interface TestedPackage {
  readonly directory: string;
  /** Its name contains turbo's hash of the inputs. It exists once all tests have passed. */
  readonly resultFile: string;
}

/** The result of a file or a package in which nothing has failed. */
export interface Result {
  readonly passed: number;
  readonly skipped: number;
  /** The lines that name the skipped tests. */
  readonly skips: readonly string[];
}

/** What `npm test` without arguments tells vitest. */
export interface TestPlan {
  readonly stale: readonly TestedPackage[];
  /** The sum of the other packages' results. */
  readonly cached: Result;
}

export function planTests(packages: readonly TestedPackage[], isForced: boolean): TestPlan {
  const stale = packages.filter(({ resultFile }) => isForced || !existsSync(resultFile));
  // A forced run that fails must not leave an earlier pass behind.
  for (const { resultFile } of stale) rmSync(resultFile, { force: true });
  const others = packages.filter((one) => !stale.includes(one));
  return { stale, cached: sumResults(others.map(({ resultFile }) => JSON.parse(readFileSync(resultFile, 'utf8')))) };
}

export function readPlan(): TestPlan | undefined {
  const file = process.env['TEST_PLAN'];
  return file === undefined ? undefined : JSON.parse(readFileSync(file, 'utf8'));
}

/**
 * Saves the result of each package whose files have all passed.
 *
 * @param files - every file that was to run, with undefined if it has failed or did not finish
 */
export function saveResults(packages: readonly TestedPackage[], files: ReadonlyMap<string, Result | undefined>): void {
  for (const { directory, resultFile } of packages) {
    const results = [...files].filter(([file]) => file.startsWith(`${directory}/`)).map(([, result]) => result);
    if (!results.every((result) => result !== undefined)) continue;
    mkdirSync(dirname(resultFile), { recursive: true });
    writeFileSync(`${resultFile}.${process.pid}`, JSON.stringify(sumResults(results)));
    renameSync(`${resultFile}.${process.pid}`, resultFile);
  }
}

export function sumResults(results: readonly Result[]): Result {
  return {
    passed: results.reduce((sum, { passed }) => sum + passed, 0),
    skipped: results.reduce((sum, { skipped }) => sum + skipped, 0),
    skips: results.flatMap(({ skips }) => skips),
  };
}
