import { relative, sep } from 'node:path';
import type {
  SerializedError,
  TestCase,
  TestModule,
  TestRunEndReason,
  TestSpecification,
  TestSuite,
} from 'vitest/node';
import { DefaultReporter } from 'vitest/node';
import { closingLine } from '../closing-line.mjs';
import { type Result, readPlan, saveResults, sumResults } from './package-results.ts';

/** A run of at most so many files lists each of them, with the output of its tests. */
const fewFiles = 12;

/** Vitest's report without the ordinary files that pass. It ends with the skipped tests and `N passed, N failed`. */
export default class SummaryReporter extends DefaultReporter {
  readonly #plan = readPlan();
  #specifications: readonly TestSpecification[] = [];
  #listsFiles = false;

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#specifications = specifications;
    this.#listsFiles = this.#plan === undefined && specifications.length <= fewFiles;
    if (!this.#listsFiles) this.silent ||= 'passed-only';
  }

  protected override printTestModule(module: TestModule): void {
    const isLong = module.moduleId.endsWith('.long.test.ts');
    if (this.#listsFiles || isLong || module.state() === 'failed') super.printTestModule(module);
  }

  override onTestRunEnd(
    modules: readonly TestModule[],
    errors: readonly SerializedError[],
    reason: TestRunEndReason,
  ): void {
    // Without files, vitest would list the patterns of all packages.
    if (modules.length > 0 || errors.length > 0) super.onTestRunEnd(modules, errors, reason);
    else this.log('No test file matches. npm test runs *.test.ts, and npm run test:long runs *.long.test.ts.');
    const total = sumResults([...modules.map(resultOf), ...(this.#plan === undefined ? [] : [this.#plan.cached])]);
    // With a filter by name, all other tests count as skipped.
    if (this.ctx.config.testNamePattern === undefined) for (const line of total.skips) this.log(line);
    const failed = modules.reduce((sum, module) => sum + count(module, 'failed'), 0);
    this.log(closingLine({ ...total, failed }, reason === 'passed' && errors.length === 0));
    // Workers are shared, so an uncaught error may come from any package.
    if (this.#plan !== undefined && errors.length === 0 && reason !== 'interrupted')
      saveResults(this.#plan.stale, this.#resultsByFile(modules));
  }

  #resultsByFile(modules: readonly TestModule[]): Map<string, Result | undefined> {
    const passed = modules.filter((module) => ['passed', 'skipped'].includes(module.state()));
    const results = new Map(passed.map((module) => [module.moduleId, resultOf(module)]));
    const nameOf = (path: string): string => relative(this.ctx.config.root, path).replaceAll(sep, '/');
    return new Map(this.#specifications.map(({ moduleId }) => [nameOf(moduleId), results.get(moduleId)]));
  }
}

function count(module: TestModule, state: 'passed' | 'failed' | 'skipped' | 'pending'): number {
  return [...module.children.allTests(state)].length;
}

function resultOf(module: TestModule): Result {
  return {
    passed: count(module, 'passed'),
    skipped: count(module, 'skipped') + count(module, 'pending'),
    skips: skippedIn(module).map((name) => `skipped: ${module.relativeModuleId}: ${name}`),
  };
}

/** The skipped tests with their reasons. A suite stands for its tests if all of them were skipped without a note. */
function skippedIn(parent: TestModule | TestSuite): string[] {
  return [...parent.children].flatMap((child: TestCase | TestSuite) => {
    if (child.type === 'suite') return child.options.mode === 'skip' ? [child.fullName] : skippedIn(child);
    const result = child.result();
    if (result.state !== 'skipped') return [];
    return [result.note === undefined ? child.fullName : `${child.fullName} (${result.note})`];
  });
}
