// Runs vitest. The arguments are vitest's, except for `--changed [COMMIT]`.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exitLike, repositoryRoot, run } from '../toolchain.mjs';
import { changedTests } from './changed.ts';

const args = process.argv.slice(2);
const changed = takeChanged(args);
const directory = mkdtempSync(join(tmpdir(), 'streambus-test-'));
if (changed !== undefined) {
  process.env['TEST_FILES'] = join(directory, 'files.json');
  writeFileSync(process.env['TEST_FILES'], JSON.stringify(changedTests(repositoryRoot, changed.since)));
  args.push('--passWithNoTests');
}
const vitest = join(repositoryRoot, 'node_modules', 'vitest', 'vitest.mjs');
const ending = await run(process.execPath, [vitest, 'run', ...args], { env: process.env });
rmSync(directory, { recursive: true, force: true });
exitLike(ending);

/** Takes `--changed`, `--changed COMMIT` or `--changed=COMMIT` out of the arguments. */
function takeChanged(list: string[]): { readonly since: string | undefined } | undefined {
  const index = list.findIndex((arg) => /^--changed(=|$)/.test(arg));
  if (index < 0) return undefined;
  const [, given] = (list[index] ?? '').split('=');
  const next = list[index + 1];
  const since = given ?? (next !== undefined && isCommit(next) ? next : undefined);
  list.splice(index, given === undefined && since !== undefined ? 2 : 1);
  return { since };
}

function isCommit(name: string): boolean {
  const { status } = spawnSync('git', ['rev-parse', '--verify', '--quiet', `${name}^{commit}`], {
    cwd: repositoryRoot,
  });
  return status === 0;
}
