import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '..', '..', '..', '..');
const proposer = 'packages/codec/src/metadata-proposer.ts';

function node(...args: string[]): { status: number | null; output: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: root,
    encoding: 'utf8',
    env: { ...process.env, INIT_CWD: root, NO_COLOR: '1' },
  });
  return { status, output: stdout + stderr };
}

const mutate = (...args: string[]) => node('scripts/strength.mjs', 'mutate', '--workers=1', ...args);

it('reports a dropped barrier as alive, until a test notices it', () => {
  const barrier = [proposer, '--match=readBarrier', '--min=100'];
  const missed = mutate(...barrier, '--tests=readme');
  expect(missed.output).toContain('await log.readBarrier({ signal }); => not awaited');
  expect(missed).toEqual({ status: 1, output: expect.stringContaining('0 of 2 caught') });
  expect(mutate(...barrier, '--only=survivors')).toEqual({
    status: 0,
    output: expect.stringContaining('2 of 2 caught'),
  });
});

it('does not pass without a mutant', () => {
  expect(mutate(proposer, '--match=no such code', '--report')).toEqual({
    status: 1,
    output: expect.stringContaining('No mutant was tried'),
  });
});

it('reports the coverage of a file', () => {
  expect(node('scripts/strength.mjs', 'coverage', proposer)).toEqual({
    status: 0,
    output: expect.stringMatching(/Branches +: [1-9]|All files +\| +[1-9]/),
  });
});

it('has correct types', () => {
  // Any command installs the tools.
  expect(mutate('--help').status).toBe(0);
  expect(node('node_modules/typescript/bin/tsc', '-p', 'testing/mutation')).toEqual({ status: 0, output: '' });
});
