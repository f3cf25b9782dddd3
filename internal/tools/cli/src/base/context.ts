import type { Readable, Writable } from 'node:stream';
import type { Clock, Disk } from '@streambus/runtime';

/** An output stream, which may be a terminal. */
type TextOutput = Writable & { readonly isTTY?: boolean; readonly columns?: number; readonly rows?: number };

/** An input stream, which may be a terminal. */
type TextInput = Readable & { readonly isTTY?: boolean; setRawMode?(isRaw: boolean): unknown };

/** The parts of its process that a command uses. */
export interface CliContext {
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly stdin: TextInput;
  /** Whether stdin is redirected from a file, and is not a pipe or a terminal. */
  isStdinFile?(): boolean;
  readonly stdout: TextOutput;
  readonly stderr: TextOutput;
  readonly clock: Clock;
  readonly disk: Disk;
  /** Set for root: gives the files that a command has written into a data directory to the broker's user. */
  readonly handOverFiles?: ((dataDir: string) => Promise<void>) | undefined;
  /** Start time of the process, as Unix time in milliseconds. */
  readonly startedAtMs: number;
  /** The version in package.json. */
  version(): string;
  /**
   * Aborted by the first SIGINT, SIGTERM or SIGHUP, with the signal's name as its reason; the second ends the process
   * at once. Until this is first called, signals end the process as usual.
   */
  stopSignal(): AbortSignal;
  /** Calls back when no process reads stdout any more, as far as that can be known without writing; call the result to end the watch. */
  watchReader(onGone: () => void): () => void;
  /** Calls back for an uncaught error, before the process exits. */
  onUncaught(callback: (error: Error) => void): void;
  /** Calls back when the process exits. */
  onExit(callback: () => void): void;
  /** Writes the compile cache, so that the next start is fast even if this process is killed. */
  saveCompiledCode(): void;
  /** Tunes the compilers for a process that serves requests from now on. */
  optimizeEarly(): void;
}
