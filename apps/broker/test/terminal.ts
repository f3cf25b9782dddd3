import { spawn, spawnSync } from 'node:child_process';
import { vi } from 'vitest';
import { binary } from './cli-process.ts';
import { waitOptions } from './wait-options.ts';

/** A program in a terminal of its own. */
export interface Terminal extends AsyncDisposable {
  /** Everything that the program has written, with its control sequences. */
  output(): string;
  /** Waits until the output since the last call matches. */
  shows(pattern: RegExp): Promise<RegExpExecArray>;
  /** Presses keys. */
  type(keys: string): void;
  /** Resolves with the exit code. */
  readonly ended: Promise<number | null>;
}

export interface TerminalOptions {
  readonly environment?: Readonly<Record<string, string>>;
  readonly columns?: number;
  readonly rows?: number;
}

/** Other systems have a `script` with other options. */
export const hasTerminals: boolean = /util-linux/.test(spawnSync('script', ['--version'], { encoding: 'utf8' }).stdout);

/** For the title of a test that is skipped without it. */
export const needsTerminal = '(needs the program "script" of util-linux)';

/** The command line of the binary, for a shell. */
export const binaryCommand: string = `'${process.execPath}' '${binary}'`;

/** Runs a command of the shell in a terminal. */
export function startTerminal(command: string, options: TerminalOptions = {}): Terminal {
  const { environment = {}, columns = 80, rows = 24 } = options;
  const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('STREAMBUS_')));
  const child = spawn('script', ['-qefc', `stty cols ${columns} rows ${rows}; ${command}`, '/dev/null'], {
    env: { ...inherited, TERM: 'xterm-256color', SHELL: '/bin/sh', ...environment },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  let written = '';
  let seen = 0;
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    written += text;
  });
  child.stdin.on('error', () => {});
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
  return {
    output: () => written,
    shows: (pattern) =>
      vi.waitFor(() => {
        const match = pattern.exec(written.slice(seen));
        if (match === null) throw new Error(`no ${pattern} in ${JSON.stringify(written.slice(seen).slice(-2000))}`);
        seen += match.index + match[0].length;
        return match;
      }, waitOptions),
    type: (keys) => void child.stdin.write(keys),
    ended,
    async [Symbol.asyncDispose]() {
      if (child.exitCode === null && child.signalCode === null) child.kill('SIGTERM');
      await ended;
    },
  };
}
