import { readFile, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runProgram } from '@streambus-testing/harness';

/** A disk of this machine that allows few writes per second, as those of cloud machines. */
export interface SlowDisk extends AsyncDisposable {
  /** A directory on it. */
  readonly path: string;
}

const imageBytes = 24 * 2 ** 30;
/** The limit of the root group is the only one that holds for the file system's own thread too, which writes its journal. */
const limitFile = '/sys/fs/cgroup/blkio/blkio.throttle.write_iops_device';

/**
 * Makes a disk in a file: a loop device with ext4, whose writes the system limits. Each sync takes about two of them. Needs Linux, root and the `blkio`
 * controller of cgroups version 1.
 */
export async function createSlowDisk(directory: string, writesPerSecond: number): Promise<SlowDisk> {
  await readFile(limitFile).catch((cause: unknown) => {
    const message = `there is no ${limitFile}: set TMPDIR to a directory on a disk that is slow`;
    throw new Error(message, { cause });
  });
  const image = join(directory, 'disk.img');
  const path = join(directory, 'disk');
  const { bavail, bsize } = await statfs(directory);
  await using steps = new AsyncDisposableStack();
  // Its blocks exist from the beginning, so that the file system around it has nothing to do.
  await run('fallocate', '--length', `${Math.min(imageBytes, Math.floor((bavail * bsize) / 2))}`, image);
  const device = await run('losetup', '--find', '--show', image);
  steps.defer(async () => void (await run('losetup', '--detach', device)));
  await run('mkfs.ext4', '-q', '-E', 'lazy_itable_init=0,lazy_journal_init=0', device);
  await run('mkdir', path);
  await run('mount', device, path);
  steps.defer(async () => void (await run('umount', path)));
  const numbers = await run('lsblk', '--noheadings', '--nodeps', '--output', 'MAJ:MIN', device);
  await writeFile(limitFile, `${numbers} ${writesPerSecond}`);
  steps.defer(() => writeFile(limitFile, `${numbers} 0`));
  const owned = steps.move();
  return { path, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}

async function run(command: string, ...parameters: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runProgram(command, [...parameters]);
  if (code !== 0) throw new Error(`${command} failed: ${stderr.trim()}`);
  return stdout.toString().trim();
}
