import type {
  RunnerTestFile,
  SerializedError,
  TestCase,
  TestModule,
  TestRunEndReason,
  TestSpecification,
  TestSuite,
  Vitest,
} from 'vitest/node';
import { DefaultReporter } from 'vitest/node';
import { closingLine } from '../closing-line.mjs';

/** A run of at most so many files lists each of them, with the output of its tests. */
const fewFiles = 12;

/** Under turbo, a package that passes prints only its counts. */
const isTask = process.env['TURBO_HASH'] !== undefined;

/** Vitest's report without the ordinary files that pass. It ends with the skipped tests and `N passed, N failed`. */
export default class SummaryReporter extends DefaultReporter {
  #listsFiles = false;

  override onInit(vitest: Vitest): void {
    if (isTask) vitest.logger.printBanner = () => {};
    super.onInit(vitest);
  }

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#listsFiles = !isTask && specifications.length <= fewFiles;
    if (!this.#listsFiles) this.silent ||= 'passed-only';
  }

  protected override printTestModule(module: TestModule): void {
    const isLong = module.moduleId.endsWith('.long.test.ts');
    if (this.#listsFiles || isLong || module.state() === 'failed') super.printTestModule(module);
  }

  override reportSummary(files: RunnerTestFile[], errors: unknown[]): void {
    if (!isTask || errors.length > 0 || files.some(({ result }) => result?.state === 'fail'))
      super.reportSummary(files, errors);
  }

  override onTestRunEnd(
    modules: readonly TestModule[],
    errors: readonly SerializedError[],
    reason: TestRunEndReason,
  ): void {
    // Without files, vitest would list the patterns of all packages.
    if (modules.length > 0 || errors.length > 0) super.onTestRunEnd(modules, errors, reason);
    else this.log('No test file matches. npm test runs *.test.ts, and npm run test:long runs *.long.test.ts.');
    // With a filter by name, all other tests count as skipped.
    if (this.ctx.config.testNamePattern === undefined) {
      for (const module of modules) {
        for (const name of skippedIn(module)) this.log(`skipped: ${module.relativeModuleId}: ${name}`);
      }
    }
    const count = (state: 'passed' | 'failed' | 'skipped' | 'pending'): number =>
      modules.reduce((sum, module) => sum + [...module.children.allTests(state)].length, 0);
    const counts = { passed: count('passed'), failed: count('failed'), skipped: count('skipped') + count('pending') };
    this.log(closingLine(counts, reason === 'passed' && errors.length === 0));
  }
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
