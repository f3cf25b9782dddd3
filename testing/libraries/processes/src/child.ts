import type { ChildProcess } from 'node:child_process';

export interface Child {
  readonly pid: number;
  /** Resolves with the exit code or the signal; with 1 if the program could not be started. */
  readonly ended: Promise<number | NodeJS.Signals>;
  readonly isRunning: boolean;
  /** Does nothing after the exit. */
  signal(signal: NodeJS.Signals): void;
  /** Sends SIGKILL, and waits for the exit. */
  kill(): Promise<void>;
}

const running = new Set<ChildProcess>();

function killAll(): void {
  for (const child of running) child.kill('SIGKILL');
}

/** Watches a process that was just spawned, and kills it when this process exits. */
export function watchChild(child: ChildProcess): Child {
  if (running.size === 0) process.on('exit', killAll);
  running.add(child);
  const ended = new Promise<number | NodeJS.Signals>((resolve) => {
    child.once('exit', (code, signal) => resolve(signal ?? code ?? 0)).once('error', () => resolve(1));
  }).finally(() => {
    running.delete(child);
    if (running.size === 0) process.off('exit', killAll);
  });
  return {
    pid: child.pid ?? -1,
    ended,
    get isRunning() {
      return child.exitCode === null && child.signalCode === null;
    },
    signal: (signal) => void child.kill(signal),
    async kill() {
      child.kill('SIGKILL');
      await ended;
    },
  };
}

/** Returns the command and arguments that run a program in a network namespace, or directly if there is none. */
export function inNamespace(
  namespace: string | undefined,
  program: string,
  args: readonly string[],
): [string, string[]] {
  return namespace === undefined ? [program, [...args]] : ['ip', ['netns', 'exec', namespace, program, ...args]];
}
