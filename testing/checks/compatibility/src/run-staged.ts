import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runProgram } from '@streambus-testing/harness';
import type { StagedPlan } from './staged-setup.ts';
import type { UncaughtError } from './uncaught-reporter.ts';

/** How one test ended. A file that fails outside of its tests, at an import or in a hook, has the title `''`. */
export interface Outcome {
  readonly file: string;
  /** The titles of its suites and its own, joined by ` > `. */
  readonly title: string;
  readonly status: 'passed' | 'failed' | 'skipped';
  readonly failure: string;
}

/** The part of vitest's JSON report that is used. */
interface Report {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
    readonly assertionResults: readonly {
      readonly ancestorTitles: readonly string[];
      readonly title: string;
      readonly status: string;
      readonly failureMessages: readonly string[] | null;
    }[];
  }[];
}

const reportName = 'report.json';
const uncaughtName = 'uncaught.json';

/** Runs test files of a staged release with its own vitest. With `isolate`, each file has a process to itself. */
export async function runStaged(
  directory: string,
  files: readonly string[],
  plan: StagedPlan,
  isolate: boolean,
): Promise<Outcome[]> {
  if (files.length === 0) return [];
  const [planFile, reportFile] = [join(directory, 'plan.json'), join(directory, reportName)];
  rmSync(reportFile, { force: true });
  writeFileSync(planFile, JSON.stringify(plan));
  writeFileSync(join(directory, 'staged-setup.mjs'), setupFile(planFile));
  writeFileSync(
    join(directory, 'staged.config.mjs'),
    `export default ${JSON.stringify(configuration(directory, files, isolate))};`,
  );
  const vitest = [join(directory, 'node_modules/vitest/vitest.mjs'), 'run', '--root', directory];
  const options = ['--config', join(directory, 'staged.config.mjs')];
  const { stdout, stderr } = await runProgram(process.execPath, [...vitest, ...options], {
    cwd: directory,
    // With CI set, vitest writes no snapshot files.
    environment: {
      CI: 'true',
      TEST_SEED: '1',
      TEST_SET: 'ordinary',
      ...(plan.upgradeNotices && { STREAMBUS_UPGRADE_NOTICES: '1' }),
    },
    timeoutMs: 7_200_000,
  });
  if (!existsSync(reportFile)) throw new Error(`vitest wrote no report: ${`${stdout}${stderr}`.slice(-4000)}`);
  const outcomes = outcomesOf(JSON.parse(readFileSync(reportFile, 'utf8')), directory);
  // A worker that crashes leaves tests without a result.
  const unreported = files.filter((file) => !outcomes.some((outcome) => outcome.file === file));
  return [
    ...outcomes,
    ...uncaughtIn(directory),
    ...unreported.map((file): Outcome => ({ file, title: '', status: 'failed', failure: 'no result' })),
  ];
}

function uncaughtIn(directory: string): Outcome[] {
  const errors: readonly UncaughtError[] = JSON.parse(readFileSync(join(directory, uncaughtName), 'utf8'));
  return errors.map(({ message, VITEST_TEST_PATH: path }) => {
    if (path === undefined) throw new Error(`vitest failed outside of a test file: ${message}`);
    return { file: relative(directory, path), title: '', status: 'failed', failure: `uncaught: ${message}` };
  });
}

function setupFile(planFile: string): string {
  return `import * as vitest from 'vitest';
import { setUpStagedFile } from ${JSON.stringify(new URL('./staged-setup.ts', import.meta.url).href)};
setUpStagedFile(vitest, ${JSON.stringify(planFile)});
`;
}

function configuration(directory: string, files: readonly string[], isolate: boolean): object {
  const conditions = ['@streambus/source', 'node', 'default'];
  return {
    resolve: { conditions },
    ssr: { resolve: { conditions } },
    test: {
      include: files,
      reporters: [
        ['json', { outputFile: join(directory, reportName) }],
        [fileURLToPath(new URL('./uncaught-reporter.ts', import.meta.url)), { file: join(directory, uncaughtName) }],
      ],
      setupFiles: ['scripts/test/fixed-seed.ts', 'staged-setup.mjs'],
      experimental: { viteModuleRunner: false, nodeLoader: false, diagnostics: false },
      execArgv: ['--conditions=@streambus/source'],
      isolate,
      maxWorkers: Math.ceil(1.5 * availableParallelism()),
      // A break often shows as a wait that never ends. Only the isolated run, which decides, allows for a busy machine.
      testTimeout: isolate ? 150_000 : 40_000,
      hookTimeout: 300_000,
      teardownTimeout: 60_000,
      expect: { poll: { timeout: isolate ? 120_000 : 30_000 } },
      chaiConfig: { truncateThreshold: 400 },
    },
  };
}

function outcomesOf(report: Report, directory: string): Outcome[] {
  return report.testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = relative(directory, name);
    const tests = assertionResults.map((test): Outcome => {
      const title = [...test.ancestorTitles, test.title].join(' > ');
      if (test.status === 'passed' || test.status === 'skipped')
        return { file, title, status: test.status, failure: '' };
      return { file, title, status: 'failed', failure: test.failureMessages?.[0] ?? 'it did not finish' };
    });
    const failsOutside = status === 'failed' && (message !== '' || tests.every((test) => test.status !== 'failed'));
    return failsOutside ? [...tests, { file, title: '', status: 'failed', failure: message }] : tests;
  });
}
