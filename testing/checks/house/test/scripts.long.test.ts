import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { closingLine } from '../../../../scripts/closing-line.mjs';
import { planTests, saveResults } from '../../../../scripts/test/package-results.ts';
import { makeTestDirectory } from './temporary-directory.ts';

const toolchain = new URL('../../../../scripts/toolchain.mjs', import.meta.url).href;

describe('the closing line of npm test', () => {
  it('counts skipped tests only if there are any', () => {
    expect(closingLine({ passed: 2, failed: 0, skipped: 0 }, true)).toBe('2 passed, 0 failed');
    expect(closingLine({ passed: 3, failed: 2, skipped: 1 }, false)).toBe('3 passed, 2 failed, 1 skipped');
  });

  it('shows a failure if the run failed outside of every test', () => {
    expect(closingLine({ passed: 2, failed: 0, skipped: 0 }, false)).toBe('2 passed, 1 failed');
  });
});

it('npm test skips a package only if all of its files have passed, and still counts its tests', () => {
  const cache = makeTestDirectory();
  const packages = ['raft', 'raft-node', 'log'].map((directory) => ({ directory, resultFile: join(cache, directory) }));
  expect(planTests(packages, false).stale).toEqual(packages);
  const passed = { passed: 2, skipped: 0, skips: [] };
  const files = {
    'raft/a': passed,
    'raft/b': { passed: 1, skipped: 3, skips: ['b'] },
    'raft-node/a': passed,
    'raft-node/b': undefined,
    'log/a': passed,
  };
  saveResults(packages, new Map(Object.entries(files)));
  expect(planTests(packages, false)).toEqual({ stale: [packages[1]], cached: { passed: 5, skipped: 3, skips: ['b'] } });
  expect(planTests(packages, true)).toEqual({ stale: packages, cached: { passed: 0, skipped: 0, skips: [] } });
  expect(planTests(packages, false).stale, 'after a forced run without a result').toEqual(packages);
});

describe('npm start and npm test run their command as if they were it', () => {
  /** A process that runs `node -e code` by the scripts' own means. */
  function wrapped(code: string): ChildProcess {
    const script = `
      import { exitLike, run } from ${JSON.stringify(toolchain)};
      exitLike(await run(process.execPath, ['-e', ${JSON.stringify(code)}]));`;
    return spawn(process.execPath, ['--input-type=module', '-e', script], { stdio: ['pipe', 'pipe', 'inherit'] });
  }

  it.each([0, 1, 42])('exit code %d', async (code) => {
    expect(await once(wrapped(`process.exitCode = ${code}`), 'exit')).toEqual([code, null]);
  });

  it('standard input and output', async () => {
    const child = wrapped('process.stdin.pipe(process.stdout)');
    child.stdin?.end('through and through');
    expect(child.stdout && (await text(child.stdout))).toBe('through and through');
  });

  it.each(['SIGTERM', 'SIGINT', 'SIGHUP'] as const)(
    '%s reaches the command, which may end in its own way',
    async (signal) => {
      const child = wrapped(`
      process.on('${signal}', () => process.exit(7));
      setInterval(() => {}, 1000);
      console.log('ready');`);
      if (child.stdout) await once(child.stdout, 'data');
      child.kill(signal);
      expect(await once(child, 'exit')).toEqual([7, null]);
    },
  );

  it('a command that a signal ended: the same signal', async () => {
    const child = wrapped("process.kill(process.pid, 'SIGTERM'); setInterval(() => {}, 1000);");
    expect(await once(child, 'exit')).toEqual([null, 'SIGTERM']);
  });
});

describe('the command line at the root', () => {
  it('runs on the pinned Node, whatever Node is on the PATH', async () => {
    const root = fileURLToPath(new URL('../../../..', import.meta.url));
    const shim = `${root}/node_modules/.bin/streambus`;
    // The shim runs the Node beside it; NODE_OPTIONS makes that one tell its version and leave.
    const child = spawn(shim, [], {
      env: {
        ...process.env,
        PATH: '/usr/bin:/bin',
        NODE_OPTIONS: '--import=data:text/javascript,console.log(process.version);process.exit()',
      },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const version = await text(child.stdout);
    const manifest = JSON.parse(await readFile(`${root}/scripts/package.json`, 'utf8')) as {
      devDependencies: { node: string };
    };
    expect(version.trim()).toBe(`v${manifest.devDependencies.node}`);
  });
});
