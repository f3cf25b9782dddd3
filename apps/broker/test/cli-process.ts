import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { join } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { forwardProgrammingErrors } from '@streambus/runtime/testing';
import { type Ended, runCommand, watchChild } from '@streambus-testing/broker';

export { freePort } from '@streambus/runtime/node';
export { type Ended, makeDirectory } from '@streambus-testing/broker';

const packageDirectory = fileURLToPath(new URL('..', import.meta.url));
export const binary: string = join(packageDirectory, 'bin', 'streambus.js');

/** A running `streambus`. */
export interface Cli extends AsyncDisposable {
  readonly process: ChildProcessByStdio<Writable, Readable, Readable>;
  /** Everything written so far. */
  stdout(): string;
  stderr(): string;
  /** Resolves with the first stdout line that matches; rejects if it ends without one. */
  line(pattern: RegExp): Promise<RegExpExecArray>;
  readonly ended: Promise<Ended>;
}

export interface CliOptions {
  readonly environment?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** Written to stdin, which then ends; undefined keeps it open. */
  readonly input?: string | Buffer;
  /** Of what it writes; `latin1` keeps every byte. Default `utf8`. */
  readonly encoding?: BufferEncoding;
}

/** Starts the binary. */
export function startCli(args: readonly string[], options: CliOptions = {}): Cli {
  const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('STREAMBUS_')));
  const child = spawn(process.execPath, [binary, ...args], {
    env: { ...inherited, ...options.environment },
    ...(options.cwd === undefined ? {} : { cwd: options.cwd }),
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  const { kill } = watchChild(child);
  const written = { stdout: '', stderr: '' };
  const listeners = new Set<() => void>();
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].setEncoding(options.encoding ?? 'utf8').on('data', (text: string) => {
      written[name] += text;
      for (const listener of listeners) listener();
    });
  }
  child.stderr.on('data', forwardProgrammingErrors(`streambus ${args[0]}`));
  // A process that ends before it has read all of its input is for the test to check.
  child.stdin.on('error', () => {});
  if (options.input !== undefined) child.stdin.end(options.input);
  const ended = new Promise<Ended>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code) => resolve({ code, ...written }));
  });
  return {
    process: child,
    stdout: () => written.stdout,
    stderr: () => written.stderr,
    line: (pattern) =>
      new Promise((resolve, reject) => {
        const look = (): void => {
          const match = pattern.exec(written.stdout);
          if (match === null) return;
          listeners.delete(look);
          resolve(match);
        };
        listeners.add(look);
        look();
        void ended.then((end) => reject(new Error(`no line ${pattern} before the end: ${JSON.stringify(end)}`)));
      }),
    ended,
    async [Symbol.asyncDispose]() {
      await kill();
      await ended;
    },
  };
}

/** Commands that run a broker. */
const ownProcess = ['start', 'dev'];

/**
 * Runs a command to its end: in this process where it is a client of a broker, since a process of its own takes half a second. The
 * binary itself is tried by {@link runBinary}.
 */
export function runCli(args: readonly string[], options: CliOptions = {}): Promise<Ended> {
  const needsProcess = options.cwd !== undefined || ownProcess.includes(args[0] ?? '');
  return needsProcess ? runBinary(args, options) : runCommand(args, options);
}

/** Runs the binary to its end. */
export async function runBinary(args: readonly string[], options: CliOptions = {}): Promise<Ended> {
  await using cli = startCli(args, { input: '', ...options });
  return await cli.ended;
}
