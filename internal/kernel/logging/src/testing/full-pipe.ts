import { execFileSync } from 'node:child_process';
// biome-ignore lint/style/noRestrictedImports: the Disk port has no named pipes.
import { closeSync, constants, openSync, readSync, writeSync } from 'node:fs';

/** A named pipe that is full, so that no write completes until it is read. */
export interface FullPipe extends Disposable {
  readonly path: string;
  /** Non-blocking, like stderr in a Node process. */
  readonly descriptor: number;
  /** Drains the pipe. @returns all text that has been read so far */
  read(): string;
}

export function createFullPipe(path: string): FullPipe {
  execFileSync('mkfifo', [path]);
  // Open for reading and writing, so that opening does not block.
  const descriptor = openSync(path, constants.O_RDWR | constants.O_NONBLOCK);
  for (const length of [4096, 1]) {
    const filling = Buffer.alloc(length, ' ');
    while (attempt(() => writeSync(descriptor, filling)) !== undefined);
  }
  const chunk = Buffer.alloc(65_536);
  let text = '';
  const read = (): string => {
    const length = attempt(() => readSync(descriptor, chunk, 0, chunk.length, null)) ?? 0;
    text += chunk.toString('latin1', 0, length);
    return text;
  };
  return {
    path,
    descriptor,
    read,
    [Symbol.dispose]: () => closeSync(descriptor),
  };
}

/** @returns undefined where it would have to wait */
function attempt(call: () => number): number | undefined {
  try {
    return call();
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code === 'EAGAIN') return undefined;
    throw thrown;
  }
}
