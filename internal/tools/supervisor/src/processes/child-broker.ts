import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process';
import { BrokerError } from '@streambus/broker-api';
import { type Clock, isWindows } from '@streambus/runtime';
import { createSignalSender } from '@streambus/runtime/node';
import { fileSummaryVariable, supervisedVariable } from '@streambus/settings';
import type { Reaper } from './reaper.ts';

/** Young-generation collections take an eighth of the CPU time of a start. A larger initial size makes them rarer. */
const testedNodeOptions = ['--min-semi-space-size=16'];

const readyPattern = /^streambus ready kafka=(\S+) admin=(\S+) data=.* in \d+ ms(?: console=(\S+))?$/;

/** Number of output lines in the error message if the process ends early. */
const keptLines = 20;

type Environment = Readonly<Record<string, string | undefined>>;

export interface ChildBrokerOptions {
  /** The script that Node runs: the `streambus` command, or a tested broker. */
  readonly script: string;
  /** Arguments of `streambus`, or the settings of a tested broker. */
  readonly args: readonly string[];
  /** Whether a test makes the broker fail, over its `ipc` channel. Default false. */
  readonly isTested?: boolean;
  /** StreamBus settings are removed from it, because they are meant for this process. */
  readonly environment: Environment;
  /** Settings that are secret, as environment variables: other users can read {@link args}. */
  readonly secrets?: Environment;
  readonly readyTimeoutMs: number;
  /** Ends the broker after this process has ended. */
  readonly reaper: Reaper;
  /** Whether it does not receive the signals of this process's terminal, and gets SIGTERM as a message. Default false. */
  readonly ownGroup?: boolean;
  /** Receives each line of its output. */
  readonly onLine?: (line: string) => void;
  /** Whether the child shares this process's stderr and admin listener, and can be handed connections. Default false. */
  readonly isOwn?: boolean;
}

/** How a process ended: its exit code, or the signal that killed it. */
export type ChildEnd = number | NodeJS.Signals;

/** A broker in a child process. */
export interface ChildBroker {
  readonly pid: number;
  /** The child process, exposed for its `ipc` channel, if any. */
  readonly process: ChildProcess;
  /** Host and port for Kafka clients; undefined until it is {@link ready}. */
  readonly bootstrap: string | undefined;
  /** Host and port of its admin listener, or `none`; undefined until it is {@link ready}. */
  readonly admin: string | undefined;
  /** The URL of its console; undefined if it has none. */
  readonly console: string | undefined;
  /** Resolves when clients can produce. @throws BrokerError `BROKER_PROCESS_ENDED`, `BROKER_PROCESS_SLOW` */
  readonly ready: Promise<void>;
  /** Resolves when the process has ended. */
  readonly ended: Promise<ChildEnd>;
  readonly isRunning: boolean;
  /** No effect after it has ended. */
  signal(signal: NodeJS.Signals): void;
}

/** Starts a broker as a child process, which ends with this one. */
export function startChildBroker(options: ChildBrokerOptions, clock: Clock): ChildBroker {
  const supervised = options.isOwn === true && { [supervisedVariable]: 'true' };
  const child = spawn(process.execPath, commandOf(options), {
    env: { ...withoutSettings(options.environment), ...options.secrets, ...supervised },
    stdio: stdioOf(options),
    // Advanced serialization passes requests as bytes.
    serialization: options.isTested === true ? 'advanced' : 'json',
    detached: options.ownGroup === true,
    windowsHide: true,
  });
  const pid = registerWithReaper(child, options.reaper);
  const killWithUs = (): boolean => child.kill('SIGKILL');
  process.once('exit', killWithUs);
  const end = Promise.withResolvers<ChildEnd>();
  const ready = Promise.withResolvers<void>();
  // A caller that only waits for the end does not handle this rejection.
  ready.promise.catch(() => {});
  const last: string[] = [];
  let addresses: readonly (string | undefined)[] = [];
  const onLine = (line: string): void => {
    last.push(line);
    if (last.length > keptLines) last.shift();
    const found = readyPattern.exec(line);
    if (found !== null) {
      addresses = found.slice(1);
      ready.resolve();
    }
    options.onLine?.(line);
  };
  const fail = (code: 'BROKER_PROCESS_ENDED' | 'BROKER_PROCESS_SLOW', what: string): void => {
    const lines = options.isOwn === true ? '' : `; its last lines: ${last.join('\n')}`;
    ready.reject(new BrokerError(code, `the broker's process ${what}${lines}`));
  };
  const timer = clock.setTimer(options.readyTimeoutMs, () => {
    fail('BROKER_PROCESS_SLOW', `was not ready within ${options.readyTimeoutMs} ms`);
  });
  ready.promise.finally(() => timer.cancel()).catch(() => {});
  forEachLine(child, onLine);
  // After its last line was read.
  child.once('close', (code, signal) => {
    process.off('exit', killWithUs);
    fail('BROKER_PROCESS_ENDED', `ended with ${signal ?? code}`);
    end.resolve(signal ?? code ?? 0);
  });
  child.on('error', (error) => {
    fail('BROKER_PROCESS_ENDED', `could not be started: ${error.message}`);
    end.resolve(1);
  });
  return {
    pid,
    process: child,
    get bootstrap() {
      return addresses[0];
    },
    get admin() {
      return addresses[1];
    },
    get console() {
      return addresses[2];
    },
    ready: ready.promise,
    ended: end.promise,
    get isRunning() {
      return child.exitCode === null && child.signalCode === null;
    },
    // A service manager may signal all processes, and a broker exits at once on a second SIGTERM.
    signal: createSignalSender(child, options.ownGroup === true),
  };
}

/** @returns the id of the process, -1 if it could not be started */
function registerWithReaper(child: ChildProcess, reaper: Reaper): number {
  const { pid = -1 } = child;
  if (pid > 0) {
    reaper.begun(pid);
    child.once('exit', () => reaper.ended(pid));
  }
  return pid;
}

function commandOf({ isTested = false, script, args }: ChildBrokerOptions): string[] {
  return isTested ? [...testedNodeOptions, script, ...args] : [script, ...args];
}

function stdioOf({ isOwn = false, isTested = false, ownGroup = false }: ChildBrokerOptions): StdioOptions {
  const errors = isOwn ? 'inherit' : 'pipe';
  // These two carry the signals that Windows lacks.
  if (isWindows) return ['pipe', 'pipe', errors, 'ipc'];
  return isOwn || isTested || ownGroup ? ['ignore', 'pipe', errors, 'ipc'] : ['ignore', 'pipe', errors];
}

function forEachLine(child: ChildProcess, onLine: (line: string) => void): void {
  for (const stream of [child.stdout, child.stderr]) {
    if (stream === null) continue;
    let rest = '';
    stream.setEncoding('utf8').on('data', (text: string) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) onLine(line);
    });
    stream.once('end', () => {
      if (rest !== '') onLine(rest);
    });
  }
}

function withoutSettings(environment: Environment): Environment {
  const inherited = [fileSummaryVariable, 'STREAMBUS_UPGRADE_NOTICES'];
  return Object.fromEntries(
    Object.entries(environment).filter(([name]) => !name.startsWith('STREAMBUS_') || inherited.includes(name)),
  );
}
