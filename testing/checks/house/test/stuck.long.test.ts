import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { makeTestDirectory } from './temporary-directory.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));

it.concurrent.each([
  [
    'runs for ever',
    "it('spins', function spin() { for (;;); });",
    /worker \d+: runs\n +spin \S+\/stuck\.test\.mjs:1\n/,
  ],
  [
    'waits while it is loaded',
    'await new Promise((resolve) => setTimeout(resolve, 1e9));',
    /worker \d+: waits for .*Timeout/,
  ],
  [
    'waits for a program',
    "import { spawnSync } from 'node:child_process'; spawnSync('sleep', ['60']);",
    /worker \d+: in a call of the system\n +child process: sleep 60\n/,
  ],
])('a run ends when a test file %s, and shows where', async (_, source, place) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'streambus-stuck-'));
  writeFileSync(join(directory.path, 'stuck.test.mjs'), source);
  writeFileSync(
    join(directory.path, 'vitest.config.mjs'),
    "export default { test: { include: ['*.test.mjs'], globals: true } };",
  );
  let limitMs = 4000;
  let run = await runStuck(directory.path, limitMs);
  // A busy machine may not have come to that place yet.
  for (; !place.test(run.output) && limitMs < 60_000; run = await runStuck(directory.path, limitMs)) limitMs *= 2;
  expect(run.output).toMatch(
    new RegExp(`^Nothing has happened for ${limitMs / 1000} s\\. Stuck: stuck\\.test\\.mjs$`, 'm'),
  );
  expect(run.output).toMatch(place);
  expect(run.code).toBe(1);
});

it('a stuck file ends only its own worker', async () => {
  const directory = makeTestDirectory();
  writeFileSync(join(directory, 'stuck.test.mjs'), "it('spins', () => { for (;;); });");
  const mark = "(await import('node:fs')).writeFileSync(new URL('./ran', import.meta.url), '')";
  writeFileSync(join(directory, 'later.test.mjs'), `it('runs', async () => ${mark});`);
  writeFileSync(
    join(directory, 'vitest.config.mjs'),
    'export default { test: { globals: true, isolate: false, maxWorkers: 2 } };',
  );
  const { code, output } = await runStuck(directory, 15_000);
  expect([code, output.match(/Stuck: .*/g), existsSync(join(directory, 'ran'))]).toEqual([
    1,
    ['Stuck: stuck.test.mjs'],
    true,
  ]);
});

it('a test may use a timeout of its own that exceeds the limit of its file', async () => {
  const directory = makeTestDirectory();
  // Without that timeout, the limit is 100 ms and a grace period of three seconds.
  const source = "it('is slow', () => new Promise((resolve) => setTimeout(resolve, 8000)), 60_000);";
  writeFileSync(join(directory, 'slow.test.mjs'), source);
  writeFileSync(
    join(directory, 'vitest.config.mjs'),
    'export default { test: { globals: true, testTimeout: 100, hookTimeout: 100 } };',
  );
  expect(await runStuck(directory, undefined)).toEqual({ code: 0, output: '' });
});

/** @param limitMs - without it, the limits of ordinary tests apply */
async function runStuck(
  directory: string,
  limitMs: number | undefined,
): Promise<{ readonly code: number; readonly output: string }> {
  const reporter = join(root, 'scripts', 'test', 'stuck-reporter.ts');
  const args = [
    join(root, 'node_modules', 'vitest', 'vitest.mjs'),
    'run',
    '--root',
    directory,
    `--reporter=${reporter}`,
  ];
  const env = {
    ...process.env,
    ...(limitMs === undefined ? { TEST_SET: 'ordinary' } : { TEST_STUCK_MS: `${limitMs}` }),
  };
  const run = spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const [[code], output] = await Promise.all([once(run, 'close'), text(run.stdout)]);
  return { code, output };
}
