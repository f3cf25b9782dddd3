import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it, vi } from 'vitest';
import { makeDirectory } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

const program = fileURLToPath(new URL('./left-behind.ts', import.meta.url));

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

// Ctrl-C is SIGINT to a whole group of processes.
it.each<[string, (pid: number) => unknown]>([
  ['SIGTERM', (pid) => process.kill(pid, 'SIGTERM')],
  ['SIGKILL', (pid) => process.kill(pid, 'SIGKILL')],
  ['Ctrl-C', (pid) => process.kill(-pid, 'SIGINT')],
  ['its own exit', () => undefined],
])('no broker and no directory outlives a test process that is ended by %s', async (name, end) => {
  using temporary = makeDirectory();
  const args = ['--conditions=@streambus/source', program, ...(name === 'its own exit' ? ['--exit'] : [])];
  const child = spawn(process.execPath, args, {
    detached: true,
    env: { ...process.env, TMPDIR: temporary.path },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [line] = await once(child.stdout.setEncoding('utf8'), 'data');
  const pids: readonly number[] = JSON.parse(line);
  expect(pids).toHaveLength(2);
  // Node keeps compiled code there too.
  const directories = (): readonly string[] =>
    readdirSync(temporary.path).filter((name) => name.startsWith('streambus-'));
  end(child.pid ?? 0);
  await vi.waitFor(() => expect([pids.filter(isRunning), directories()]).toEqual([[], []]), waitOptions);
});

it('a closed broker leaves no socket, timer or file, so that the process ends', async () => {
  using directory = makeDirectory();
  const probe = fileURLToPath(new URL('life-probe.ts', import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [
    '--conditions=@streambus/source',
    probe,
    directory.path,
  ]);
  expect(JSON.parse(stdout)).toEqual({ resources: [], files: [] });
});
