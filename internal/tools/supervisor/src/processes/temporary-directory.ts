// biome-ignore lint/style/noRestrictedImports: the Disk port has no file modes.
import { mkdir, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { createNodeDisk } from '@streambus/runtime/node';
import { type Reaper, startReaper } from './reaper.ts';

/** A directory that is removed on request, and at the latest when this process exits. */
export interface TemporaryDirectory {
  readonly path: string;
  /** Kills the processes that use the directory if this process exits without doing so. */
  readonly reaper: Reaper;
  /** Removes it with all in it. */
  remove(): Promise<void>;
}

/** Creates an empty temporary directory that only this user can enter: it will hold records and password hashes. */
export async function createTemporaryDirectory(): Promise<TemporaryDirectory> {
  const disk = createNodeDisk();
  await mkdir(tmpdir(), { mode: 0o700, recursive: true });
  // The directory must exist first: every user can read its name in the arguments of the reaper.
  const path = await mkdtemp(`${tmpdir()}/streambus-`);
  const reaper = startReaper(path);
  return {
    path,
    reaper,
    async remove() {
      await disk.remove(path);
      reaper.dismiss();
    },
  };
}
