// biome-ignore lint/style/noRestrictedImports: the Disk port has no pipes.
import { constants, createReadStream, openSync, statSync } from 'node:fs';
// biome-ignore lint/style/noRestrictedImports: the Disk port has no pipes.
import { Socket } from 'node:net';
import type { Readable } from 'node:stream';

/** Opens a pipe or a device, which the Disk port cannot read because they have no positions. */
export function openPipe(path: string): Readable {
  // A thread that waits for a writer would block the exit of the process. Only Linux can poll a named pipe reliably.
  if (process.platform !== 'linux' || !statSync(path).isFIFO()) return createReadStream(path);
  return new Socket({ fd: openSync(path, constants.O_RDONLY | constants.O_NONBLOCK), readable: true, writable: false });
}
