import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { runOrThrow } from '@streambus-testing/harness';

/** A disk in a file: a loop device with ext4. */
export interface LoopDisk extends AsyncDisposable {
  /** A directory on it. */
  readonly path: string;
}

/** Needs Linux and root. */
export async function createDisk(directory: string, imageBytes: number): Promise<LoopDisk> {
  const image = join(directory, 'disk.img');
  const path = join(directory, 'disk');
  const { bavail, bsize } = await statfs(directory);
  await using steps = new AsyncDisposableStack();
  // Its blocks exist from the beginning, so that the file system around it has nothing to do.
  await runOrThrow('fallocate', '--length', `${Math.min(imageBytes, Math.floor((bavail * bsize) / 2))}`, image);
  const device = (await runOrThrow('losetup', '--find', '--show', image)).trim();
  steps.defer(async () => void (await runOrThrow('losetup', '--detach', device)));
  await runOrThrow('mkfs.ext4', '-q', '-E', 'lazy_itable_init=0,lazy_journal_init=0', device);
  await runOrThrow('mkdir', path);
  await runOrThrow('mount', device, path);
  steps.defer(async () => void (await runOrThrow('umount', path)));
  const owned = steps.move();
  return { path, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}
