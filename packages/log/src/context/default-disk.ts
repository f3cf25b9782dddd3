import type { Disk } from '@streambus/runtime';
import { createNodeDisk } from '@streambus/runtime/node';

let disk: Disk | undefined;

/** Node's disk, shared by all logs and journals that are not given one. */
export function defaultDisk(): Disk {
  disk ??= createNodeDisk();
  return disk;
}
