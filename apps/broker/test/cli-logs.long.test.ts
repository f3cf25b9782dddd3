import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createFullPipe } from '@streambus/logging/testing';
import { describe, expect, it } from 'vitest';
import { binary, makeDirectory } from './cli-process.ts';

interface LoggingBroker extends Disposable {
  kill(signal: NodeJS.Signals): void;
  /** Its exit code, or the signal that killed it. */
  readonly ended: Promise<unknown>;
}

/** Starts a broker whose log lines go to a file. Resolves when it is ready. */
async function startBroker(log: string): Promise<LoggingBroker> {
  const args = ['start', '--storage', 'memory', '--kafka-listen', '127.0.0.1:0', '--admin-listen', 'none'];
  const child = spawn('sh', ['-c', 'exec "$0" "$@" 2>"$LOG"', process.execPath, binary, ...args], {
    env: { ...process.env, LOG: log },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const ended = once(child, 'exit').then(([code, signal]) => code ?? signal);
  const [line] = await once(child.stdout, 'data');
  expect(String(line)).toMatch(/^streambus ready/);
  return { kill: (signal) => void child.kill(signal), ended, [Symbol.dispose]: () => void child.kill('SIGKILL') };
}

describe('a reader of the log output that has stopped reading', () => {
  it('does not keep the broker from ending on SIGTERM', async () => {
    using directory = makeDirectory();
    using pipe = createFullPipe(join(directory.path, 'log'));
    using broker = await startBroker(pipe.path);
    broker.kill('SIGTERM');
    expect(await broker.ended).toBe(0);
  });

  it('gets the lines when it reads again', async () => {
    using directory = makeDirectory();
    using pipe = createFullPipe(join(directory.path, 'log'));
    using broker = await startBroker(pipe.path);
    broker.kill('SIGTERM');
    await expect.poll(pipe.read).toContain('"msg":"shutdown complete"');
    expect(pipe.read()).toContain('"msg":"shutting down"');
    expect(await broker.ended).toBe(0);
  });
});
