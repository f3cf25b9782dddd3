import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { readPlan } from './scripts/test/package-results.ts';
import { workerFlags } from './scripts/test/worker-flags.ts';
import { workspaceDirectories } from './scripts/workspace.ts';

const repositoryRoot = import.meta.dirname;
// Tests run from source; what is published is tested from packed tarballs by `npm run verify`.
// Node gets these too, so `import` is not among them: it would make `require` load the ESM entry of a package.
const conditions = ['@streambus/source', 'node', 'default'];

/** `npm test` runs the ordinary files, `npm run test:long` the long ones, and vitest without TEST_SET both. */
const sets = {
  ordinary: { suffix: '.test.ts', exclude: ['**/*.long.test.ts'] },
  long: { suffix: '.long.test.ts', exclude: [] },
  all: { suffix: '.test.ts', exclude: [] },
};
const set = sets[(process.env['TEST_SET'] ?? 'all') as keyof typeof sets];

/** These only end tests that hang. A poll ends before its test, so that the error shows the last value. */
const timeouts = set === sets.ordinary ? { testMs: 25_000, pollMs: 20_000 } : { testMs: 300_000, pollMs: 120_000 };

/** `npm test -- --changed` names the files that may run. */
const listFile = process.env['TEST_FILES'];
const only = listFile === undefined ? undefined : (JSON.parse(readFileSync(listFile, 'utf8')) as string[]);

/**
 * Node loads the sources with less CPU time than Vite's module runner. Before Node 24, Vite has to compile `using`, and the
 * planted bugs of Raft need its `vi.doMock`.
 */
function moduleLoader(name: string): TestProjectInlineConfiguration['test'] {
  const needsVite =
    Number.parseInt(process.versions.node, 10) < 24 || (name === '@streambus/raft' && set !== sets.ordinary);
  if (needsVite) return {};
  return {
    experimental: { viteModuleRunner: false, nodeLoader: false },
    execArgv: ['--conditions=@streambus/source', ...(set === sets.ordinary ? workerFlags : [])],
  };
}

function project(name: string, directories: readonly string[]): TestProjectInlineConfiguration {
  const include = directories.flatMap(
    (directory) =>
      only?.filter((file) => file.startsWith(`${directory}/`) && file.endsWith(set.suffix)) ??
      `${directory}/{src,test}/**/*${set.suffix}`,
  );
  return {
    resolve: { conditions },
    ssr: { resolve: { conditions } },
    test: {
      ...moduleLoader(name),
      name,
      root: repositoryRoot,
      include: include.length > 0 ? include : ['none'],
      exclude: set.exclude,
      // Ordinary files share workers, which load each module once. Loading takes longer than most of their tests.
      isolate: set !== sets.ordinary,
      setupFiles: [
        'scripts/test/compile-cache.ts',
        'scripts/test/equal-bytes.ts',
        'scripts/test/fixed-seed.ts',
        'packages/runtime/test/file-system.ts',
        'packages/runtime/test/fresh-memory.ts',
        'packages/runtime/test/programming-errors.ts',
        ...(set === sets.ordinary ? ['scripts/test/no-warnings.ts'] : []),
        ...(process.env['TEST_CPU_TIME'] === undefined ? [] : ['scripts/test/cpu-time.ts']),
      ].map((file) => join(repositoryRoot, file)),
      testTimeout: timeouts.testMs,
      hookTimeout: timeouts.testMs,
      expect: { poll: { timeout: timeouts.pollMs } },
      // The first line of an error should show the items of an array, and not only its length.
      chaiConfig: { truncateThreshold: 400 },
    },
  };
}

/** Each package is a project of the same name. Ordinary files of several packages form one project, to share its workers. */
function projects(): TestProjectInlineConfiguration[] {
  const directories = readPlan()?.stale.map(({ directory }) => directory) ?? workspaceDirectories(repositoryRoot);
  const named = parseArgs({ options: { project: { type: 'string', multiple: true } }, strict: false }).values.project;
  if (named === undefined && set === sets.ordinary) return [project('ordinary', directories)];
  if (named === undefined && process.argv.includes('--filesOnly')) return [project('all', directories)];
  const packages = directories.map((directory) => ({
    directory,
    name: JSON.parse(readFileSync(join(repositoryRoot, directory, 'package.json'), 'utf8')).name as string,
  }));
  const unknown = named?.find((name) => /^[^!*]+$/.test(`${name}`) && !packages.some((one) => one.name === name));
  if (unknown !== undefined) {
    console.error(`--project is ${unknown}; it must be the name in a package.json, such as @streambus/log`);
    process.exit(1);
  }
  // Each project takes time to set up. Patterns are left to vitest.
  const chosen = packages.filter(({ name }) => named?.includes(name));
  return (chosen.length === named?.length ? chosen : packages).map(({ name, directory }) => project(name, [directory]));
}

export default defineConfig({
  test: {
    projects: projects(),
    // Tests of real processes mostly wait, so more workers than cores keep the cores busy.
    maxWorkers: Math.ceil(1.5 * availableParallelism()),
    reporters: ['./scripts/test/summary-reporter.ts', './scripts/test/stuck-reporter.ts'].map((file) =>
      join(repositoryRoot, file),
    ),
    // A worker saves its compile cache when it ends, which takes long on a busy machine.
    teardownTimeout: 60_000,
    // Its hints are about the time that isolation takes.
    experimental: { diagnostics: false },
  },
});
