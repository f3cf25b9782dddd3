import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const directory = fileURLToPath(new URL('..', import.meta.url));
const run = promisify(execFile);

/** As in a shell: what this runner has set would change the other one. */
const environment = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(VITEST|TEST|NODE_ENV|NODE_OPTIONS)/.test(name)),
);

test('all examples run with Jest', async () => {
  const { stderr } = await run('npx', ['--no', 'jest', '--', '--config', 'jest/jest.config.json'], {
    cwd: directory,
    env: { ...environment, NODE_OPTIONS: '--experimental-vm-modules' },
  });
  expect(stderr).toMatch(/^Tests: +20 passed, 20 total$/m);
});

test('all examples run with node:test', async () => {
  const { stdout } = await run(
    process.execPath,
    ['--conditions=@streambus/source', '--test', '--test-reporter=tap', 'node-test/applications.spec.ts'],
    { cwd: directory, env: environment },
  );
  expect(stdout).toMatch(/^# pass 20$/m);
});
