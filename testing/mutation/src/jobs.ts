// What the plugin and its worker exchange, as lines of JSON.
import type { MutantCoverage } from '@stryker-mutator/api/core';

export interface Settings {
  /** The package. The tests run there, and load Stryker's copies of its files. */
  readonly directory: string;
  readonly sourceFiles: readonly string[];
  readonly testFiles: readonly string[];
  /** How much CPU time the tests of one mutant may take. */
  readonly budgetMs: number | undefined;
  /** The time after which no further mutant is tried. */
  readonly deadline: number | undefined;
}

/** Runs tests of one file until one fails. */
export interface Job {
  readonly file: string;
  /** Undefined runs all, and measures their coverage. */
  readonly testIds: readonly string[] | undefined;
  /** For each test. One that waits idly for longer fails, which spares a new process. Default: none. */
  readonly timeoutMs?: number;
  readonly mutant?: { readonly id: string; readonly hitLimit: number | undefined };
}

export interface MeasuredTest {
  readonly id: string;
  readonly file: string;
  readonly name: string;
  readonly cpuMs: number;
  readonly elapsedMs: number;
}

export interface JobResult {
  readonly tests: readonly MeasuredTest[];
  /** Without a `testId`, a hook has failed or an error was not handled. */
  readonly failure?: { readonly testId?: string; readonly message: string } | undefined;
  readonly hasTimedOut?: boolean;
  readonly coverage?: MutantCoverage | undefined;
}
