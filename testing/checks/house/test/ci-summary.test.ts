import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

const workflow = (name: string): string => readFileSync(`${root}/.github/workflows/${name}`, 'utf8');

/** Runs a script of CI whose only step reports a skipped test. */
function runWithSkip(tool: string, requireAll: string): { status: number | null; summary: string | undefined } {
  const script = `source .ci/common.sh; need ${tool}; step tests echo '3 passed, 0 failed, 1 skipped'; finish`;
  const env = { ...process.env, REQUIRE_ALL_TESTS: requireAll };
  const { status, stdout } = spawnSync('bash', ['-c', script], { cwd: root, env, encoding: 'utf8' });
  return { status, summary: stdout.trimEnd().split('\n').at(-1) };
}

it('fails at a skipped test if no tool is missing', () => {
  expect(runWithSkip('bash', '')).toEqual({ status: 1, summary: '3 passed, 1 failed' });
});

it('skips the tests of a tool that cannot be installed, unless all tests are required', () => {
  expect(runWithSkip('no-such-tool', '')).toEqual({ status: 0, summary: '3 passed, 0 failed, 1 skipped' });
  expect(runWithSkip('no-such-tool', 'true')).toEqual({ status: 1, summary: '3 passed, 2 failed' });
});

it('gives micromamba to every shard, so that no release fails for a missing tool', () => {
  const step = /- uses: mamba-org\/setup-micromamba.*\n(.*)/.exec(workflow('nightly.yml'));
  expect(step?.[1]).not.toContain('if:');
});

it('requires all tests for a release', () => {
  const calls = [...workflow('release.yml').matchAll(/uses: \.\/\.github\/workflows\/(\S+)\n(.*\n.*)/g)];
  expect(calls.map(([, name]) => name)).toEqual(['ci.yml', 'nightly.yml']);
  for (const [, name = '', inputs] of calls) {
    expect(inputs).toContain('require-all-tests: true');
    expect(workflow(name)).toMatch(/REQUIRE_ALL_TESTS: \$\{\{ inputs\.require-all-tests \}\}/);
  }
});
