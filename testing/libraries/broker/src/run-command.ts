import { PassThrough, Writable } from 'node:stream';
import type { Disk } from '@streambus/runtime';
import { createNodeDisk, nodeClock } from '@streambus/runtime/node';
import { brokerCommands, runProgram, version } from 'streambus/internal';

/** How a command ended, and what it wrote. */
export interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface CommandOptions {
  readonly environment?: Readonly<Record<string, string>>;
  /** The content of stdin. Without it, stdin of {@link startCommand} stays open. */
  readonly input?: string | Buffer;
  /** The encoding of the output; `latin1` keeps every byte. Default `utf8`. */
  readonly encoding?: BufferEncoding;
  /** Whether the standard streams claim to be a terminal. */
  readonly isTerminal?: boolean;
  readonly disk?: Disk;
  /** Runs at the first write to stdout, which is not complete before it resolves, as if the reader were slow. */
  readonly onFirstOutput?: () => Promise<unknown>;
}

export interface RunningCommand {
  readonly stdin: Writable;
  /** Everything written so far. */
  stdout(): string;
  stderr(): string;
  /** Has the effect of a signal. */
  stop(signal: NodeJS.Signals): void;
  readonly ended: Promise<Ended>;
}

/** Starts a `streambus` command in this process, from the sources. */
export function startCommand(args: readonly string[], options: CommandOptions = {}): RunningCommand {
  const terminal = { isTTY: options.isTerminal === true };
  const createOutput = (onFirst?: () => Promise<unknown>) => {
    const chunks: Buffer[] = [];
    const stream = new Writable({
      write(chunk: Buffer, _encoding, done) {
        // The writer may use its buffer again.
        chunks.push(Buffer.from(chunk));
        if (onFirst === undefined || chunks.length > 1) done();
        else onFirst().then(() => done(), done);
      },
    });
    return { stream: Object.assign(stream, terminal), text: () => Buffer.concat(chunks).toString(options.encoding) };
  };
  const stdin = Object.assign(new PassThrough(), terminal);
  const [stdout, stderr] = [createOutput(options.onFirstOutput), createOutput()];
  if (options.input !== undefined) stdin.end(options.input);
  const stop = new AbortController();
  const context = {
    // Libraries read this variable from the process, and so does a real command.
    environment: { STREAMBUS_UPGRADE_NOTICES: process.env['STREAMBUS_UPGRADE_NOTICES'], ...options.environment },
    clock: nodeClock,
    disk: options.disk ?? createNodeDisk(),
    startedAtMs: Date.now(),
    stdin,
    stdout: stdout.stream,
    stderr: stderr.stream,
    version: () => version,
    stopSignal: () => stop.signal,
    watchReader: () => () => {},
    onUncaught: () => {},
    onExit: () => {},
    saveCompiledCode: () => {},
    optimizeEarly: () => {},
  };
  const ended = runProgram(args, context, brokerCommands).then(async (code) => {
    await Promise.all([stdout, stderr].map(({ stream }) => new Promise<void>((resolve) => stream.end(resolve))));
    return { code, stdout: stdout.text(), stderr: stderr.text() };
  });
  return { stdin, stdout: stdout.text, stderr: stderr.text, stop: (signal) => stop.abort(signal), ended };
}

/** Runs a `streambus` command to its end in this process, from the sources. */
export function runCommand(args: readonly string[], options: CommandOptions = {}): Promise<Ended> {
  return startCommand(args, { input: '', ...options }).ended;
}

/** Runs a command against one cluster. A string is split at its spaces. */
export type RunAgainst = (args: string | readonly string[], input?: string | Buffer) => Promise<Ended>;

export function runAgainst(bootstrap: () => string): RunAgainst {
  return (args, input = '') =>
    runCommand(typeof args === 'string' ? args.split(' ') : args, {
      environment: { STREAMBUS_BOOTSTRAP: bootstrap() },
      input,
    });
}
