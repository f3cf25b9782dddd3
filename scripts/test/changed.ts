import { execFileSync } from 'node:child_process';
import { workspaceDirectories } from '../workspace.ts';
import { dependents, isTest, readFileGraph, readTree } from './file-graph.ts';

/** A change in one of these may concern any test. */
const common = new Set(['pnpm-lock.yaml', 'scripts/package.json', 'tsconfig.base.json', 'vitest.config.ts']);
/** The tests of these read the whole repository. */
const aboutEverything = 'testing/checks/house/';

/**
 * The tests that a change concerns: those that import what changed, through any number of packages, or run it as a process.
 *
 * @param since a commit or a branch; without it, what is not committed yet
 */
export function changedTests(root: string, since: string | undefined): string[] {
  const git = (...args: string[]): string[] =>
    execFileSync('git', [...args, '-z'], { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28 })
      .split('\0')
      .filter((file) => file !== '');
  const untracked = git('ls-files', '--others', '--exclude-standard');
  // With three dots: what this branch changed since it left the other one.
  const base = since === undefined ? 'HEAD' : mergeBase(root, since);
  const changed = [...git('diff', '--name-only', '--no-renames', base), ...untracked];
  const files = [...git('ls-files'), ...untracked];
  return testsConcernedBy(root, changed, files);
}

/** The setup files and reporters of vitest.config.ts, and what lies beside them. */
function isSetup(file: string): boolean {
  return /^(scripts|packages\/runtime)\/test\/[^/]+\.ts$/.test(file) && !isTest(file);
}

function mergeBase(root: string, since: string): string {
  return execFileSync('git', ['merge-base', since, 'HEAD'], { cwd: root, encoding: 'utf8' }).trim();
}

/** The tests among `files` that a change of `changed` concerns. */
export function testsConcernedBy(root: string, changed: readonly string[], files: readonly string[]): string[] {
  if (changed.length === 0) return [];
  if (changed.some((file) => common.has(file) || isSetup(file))) return files.filter(isTest);
  const directories = workspaceDirectories(root);
  const manifests = directories.filter((directory) => changed.includes(`${directory}/package.json`));
  const ofManifests = files.filter((file) => manifests.some((directory) => file.startsWith(`${directory}/`)));
  // The graph takes the path of a file that no longer exists for a directory.
  const asDeleted = changed.map((file) => `${file}/`);
  const concerned = dependents(readFileGraph(readTree(root, files, directories)), [
    ...changed,
    ...ofManifests,
    ...asDeleted,
  ]);
  // Tests compute the paths of recordings and READMEs, so such a file concerns its whole package.
  const data = changed.filter((file) => !/\.[cm]?[jt]s$/.test(file));
  const withData = directories.map((one) => `${one}/`).filter((one) => data.some((file) => file.startsWith(one)));
  const whole = [aboutEverything, ...withData];
  return files.filter((file) => isTest(file) && (concerned.has(file) || whole.some((one) => file.startsWith(one))));
}
