import { spawn } from 'node:child_process';

/** A program in a process of its own, read line by line. */
export interface LineProcess extends AsyncDisposable {
  /** NaN where the program could not be started. */
  readonly pid: number;
  /** The lines of its stdout so far. */
  readonly lines: readonly string[];
  readonly stderr: string;
  /** Resolves when the lines so far satisfy the test; rejects when the process ends before, or after `timeoutMs` (default 60 s). */
  until(what: string, test: (lines: readonly string[]) => boolean, timeoutMs?: number): Promise<void>;
  /** Writes a line to its stdin. */
  write(line: string): void;
  /** Ends its stdin; resolves with its exit code, null after a signal. */
  end(): Promise<number | null>;
  /** Sends a signal, if it still runs; resolves with its exit code, null after a signal. */
  kill(signal: NodeJS.Signals): Promise<number | null>;
  /** Resolves with its exit code, null after a signal. */
  readonly ended: Promise<number | null>;
}

/** Starts a program. @param environment - variables beside those of this process */
export function startLineProcess(
  command: string,
  parameters: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): LineProcess {
  const child = spawn(command, parameters, { stdio: 'pipe', env: { ...process.env, ...environment } });
  const lines: string[] = [];
  const listeners = new Set<() => void>();
  const notify = (): void => {
    for (const listener of [...listeners]) listener();
  };
  let rest = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    const parts = (rest + text).split('\n');
    rest = parts.pop() ?? '';
    lines.push(...parts);
    notify();
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text;
  });
  // A program that ends before it has read its input is checked by its exit code.
  child.stdin.on('error', () => {});
  let isRunning = true;
  const ended = new Promise<number | null>((resolve) => {
    const end = (code: number | null): void => {
      isRunning = false;
      resolve(code);
      notify();
    };
    child.once('close', end).once('error', (error) => {
      stderr += error.message;
      end(null);
    });
  });
  const kill = async (signal: NodeJS.Signals): Promise<number | null> => {
    if (isRunning) child.kill(signal);
    return ended;
  };
  return {
    pid: child.pid ?? Number.NaN,
    lines,
    get stderr() {
      return stderr;
    },
    ended,
    kill,
    write: (line) => void child.stdin.write(`${line}\n`),
    end() {
      child.stdin.end();
      return ended;
    },
    until: (what, test, timeoutMs = 60_000) =>
      new Promise((resolve, reject) => {
        const done = (error?: Error): void => {
          clearTimeout(timer);
          listeners.delete(look);
          if (error === undefined) resolve();
          else reject(error);
        };
        const look = (): void => {
          if (test(lines)) done();
          else if (!isRunning) done(new Error(`the process ended before: ${what}; stderr: ${stderr}`));
        };
        const timer = setTimeout(
          () => done(new Error(`not within ${timeoutMs} ms: ${what}; last: ${lines.at(-1)}; stderr: ${stderr}`)),
          timeoutMs,
        );
        listeners.add(look);
        look();
      }),
    async [Symbol.asyncDispose]() {
      await kill('SIGKILL');
    },
  };
}
