import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { testsConcernedBy } from '../../../../scripts/test/changed.ts';
import { isTest, readFileGraph, readTree } from '../../../../scripts/test/file-graph.ts';
import { workspaceDirectories } from '../../../../scripts/workspace.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

function output(program: string, args: readonly string[], variables: NodeJS.ProcessEnv = {}): string {
  const env = { ...process.env, TEST_FILES: undefined, TEST_PLAN: undefined, ...variables };
  return execFileSync(program, args, { cwd: root, env, encoding: 'utf8', maxBuffer: 1 << 28, stdio: 'pipe' });
}

const files = output('git', ['ls-files', '--cached', '--others', '--exclude-standard'])
  .trim()
  .split('\n')
  .filter((file) => existsSync(join(root, file)));
const isLong = (file: string): boolean => file.endsWith('.long.test.ts');

interface Task {
  readonly taskId: string;
  readonly package: string;
  readonly task: string;
  readonly directory: string;
  readonly command: string;
  readonly inputs: Readonly<Record<string, string>>;
  readonly dependencies: readonly string[];
}

const turbo = join(root, 'node_modules', 'turbo', 'bin', 'turbo');
const { tasks }: { tasks: readonly Task[] } = JSON.parse(
  output(process.execPath, [turbo, 'run', 'lint', 'types', 'test', '--dry=json']),
);
const runs = ({ command }: Task): boolean => command !== '<NONEXISTENT>';
const testTasks = tasks.filter((task) => task.task === 'test' && runs(task));

const ownInputs = new Map(
  tasks.map(({ taskId, directory, inputs }) => [
    taskId,
    Object.keys(inputs).map((file) => posix.join(directory, file)),
  ]),
);
const dependenciesById = new Map(tasks.map(({ taskId, dependencies }) => [taskId, dependencies]));

/** The files whose change makes turbo run a task again. */
function inputsOf({ taskId }: Task): ReadonlySet<string> {
  const reached = new Set([taskId]);
  for (const id of reached) for (const other of dependenciesById.get(id) ?? []) reached.add(other);
  return new Set([...reached].flatMap((id) => ownInputs.get(id) ?? []));
}

describe('every test file belongs to a job', () => {
  const tests = files.filter((file) => /\.test\.[cm]?[jt]sx?$/.test(file));

  it('vitest finds each', () => {
    const args = [join(root, 'node_modules', 'vitest', 'vitest.mjs'), 'list', '--filesOnly', '--json'];
    const listed: { file: string }[] = JSON.parse(output(process.execPath, args, { TEST_SET: 'all' }));
    const found = new Set(listed.map(({ file }) => relative(root, file)));
    const advice = 'a test is a file NAME.test.ts below src or test of a package';
    expect(
      tests.filter((file) => !found.has(file)),
      advice,
    ).toEqual([]);
  });

  it('npm test runs the package of each ordinary file', () => {
    const directories = testTasks
      .filter((task) => /^node [./]+scripts\/test-package\.mjs\b/.test(task.command))
      .map(({ directory }) => `${directory}/`);
    expect(tests.filter((file) => !isLong(file) && !directories.some((one) => file.startsWith(one)))).toEqual([]);
  });

  it('exactly one shard of .ci/nightly has each long file', () => {
    const paths = readFileSync(join(root, '.ci', 'shards'), 'utf8')
      .split('\n')
      .flatMap((line) => (line.startsWith('#') ? [] : line.split(/ +/).slice(1)));
    // Vitest takes a path as a part of a file's path.
    const shardsOf = (file: string): number => paths.filter((path) => file.includes(path)).length;
    expect(tests.filter((file) => isLong(file) && shardsOf(file) !== 1)).toEqual([]);
  });

  it('the long files that .ci/run names exist', () => {
    const named = readFileSync(join(root, '.ci', 'run'), 'utf8').match(/\S+\.test\.ts/g) ?? [];
    expect(named).not.toEqual([]);
    expect(named.filter((file) => !isLong(file) || !tests.includes(file))).toEqual([]);
  });
});

describe('turbo', () => {
  it('lints and type-checks every package', () => {
    const lacking = tasks.filter((task) => ['lint', 'types'].includes(task.task) && !runs(task));
    expect(lacking.map(({ taskId }) => taskId)).toEqual([]);
  });

  it('tests a package again when a file changes that its tests import, read or run', () => {
    const graph = readFileGraph(readTree(root, files, workspaceDirectories(root)));
    const unknown = testTasks.flatMap((task) => {
      const used = new Set(
        files.filter((file) => file.startsWith(`${task.directory}/`) && isTest(file) && !isLong(file)),
      );
      for (const file of used) for (const target of graph.get(file) ?? []) used.add(target);
      const inputs = inputsOf(task);
      const file = [...used].find((one) => !one.endsWith('/') && !inputs.has(one));
      return file === undefined ? [] : [`${task.directory}/turbo.jsonc must make "test" depend on ${file}`];
    });
    expect(unknown).toEqual([]);
  });

  it('tests only the transport and its dependents again when the transport changes', () => {
    const stale = testTasks.filter((task) => inputsOf(task).has('packages/transport/src/index.ts'));
    const directories = stale.map(({ directory }) => directory);
    expect(directories).toEqual(expect.arrayContaining(['packages/transport', 'packages/raft-node', 'apps/broker']));
    for (const other of ['runtime', 'raft', 'log', 'kafka', 'schemas', 'coordinator', 'replication'])
      expect(directories).not.toContain(`packages/${other}`);
  });

  it('does not test the transport or Raft again when the broker or the manual changes', () => {
    for (const task of testTasks.filter(({ directory }) => /^packages\/(transport|raft)/.test(directory))) {
      const above = [...inputsOf(task)].filter((file) => /^(apps\/|docs\/[^/]+$)/.test(file));
      expect(above, task.directory).toEqual([]);
    }
  });
});

it('npm test -- --changed reaches the brokers and their clients from the log, and not the coordinator', () => {
  const concerned = (file: string) =>
    new Set(testsConcernedBy(root, [file], files).map((test) => test.split(/\/(src|test)\//)[0]));
  const ofLog = concerned('packages/log/src/index.ts');
  expect([...ofLog]).toEqual(
    expect.arrayContaining(['packages/log', 'packages/raft-node', 'apps/broker', 'testing/checks/clients']),
  );
  expect(ofLog).not.toContain('packages/coordinator');
  expect(concerned('pnpm-lock.yaml').size).toBeGreaterThan(ofLog.size);
});

it.each([
  ['packages/log/test/support/test-log.ts', 'packages/log/test/rewrite.test.ts'],
  ['packages/log/README.md', 'packages/log/test/readme.test.ts'],
  ['packages/runtime/test/programming-errors.ts', 'packages/log/test/rewrite.test.ts'],
])('npm test -- --changed notices that %s is deleted', (deleted, test) => {
  const remaining = files.filter((file) => file.startsWith('packages/log/') && file !== deleted);
  expect(testsConcernedBy(root, [deleted], remaining)).toContain(test);
});
