import { mkdirSync, mkdtempSync, rmdirSync } from 'node:fs';
import { mkdir, open, rm, statfs, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram } from '@streambus-testing/processes';

const mebibyte = 1024 * 1024;

/** The file systems of images, with the smallest image on which each has its usual layout. */
const formats = {
  ext4: { minBytes: 0, options: ['-b', '4096', '-m', '0', '-N', '1024'] },
  xfs: { minBytes: 300 * mebibyte, options: ['-i', 'maxpct=1'] },
  btrfs: { minBytes: 200 * mebibyte, options: [] },
};
/** Enough for the journal and the inodes of a small ext4. */
const overheadBytes = 8 * mebibyte;

export type FileSystem = 'tmpfs' | keyof typeof formats;

/** A file system of its own that is soon full. */
export interface SmallDisk extends AsyncDisposable {
  readonly path: string;
}

/** The file system of small disks, unless a test names one: `TEST_DISK`, or tmpfs. */
export const testedFileSystem: FileSystem = parseFileSystem(process.env['TEST_DISK'] ?? 'tmpfs');

function parseFileSystem(name: string): FileSystem {
  if (name === 'tmpfs' || name === 'ext4' || name === 'xfs' || name === 'btrfs') return name;
  throw new Error(`TEST_DISK is ${name}; it must be one of tmpfs, ext4, xfs, btrfs`);
}

async function run(program: string, ...parameters: string[]): Promise<void> {
  const { code, stderr } = await runProgram(program, parameters);
  if (code !== 0) throw new Error(`${program} ${parameters.join(' ')} failed: ${stderr}`);
}

/**
 * Mounts an empty disk with this much free space. An image is larger, and a hidden file takes the rest of it.
 *
 * @param path - created if it is missing
 */
export async function mountSmallDisk(
  path: string,
  sizeBytes: number,
  fileSystem: FileSystem = testedFileSystem,
): Promise<SmallDisk> {
  mkdirSync(path, { recursive: true });
  await using mounts = new AsyncDisposableStack();
  const mount = async (...parameters: string[]): Promise<void> => {
    await run('mount', ...parameters, path);
    mounts.defer(() => run('umount', '-l', path));
  };
  if (fileSystem === 'tmpfs') {
    await mount('-t', 'tmpfs', '-o', `size=${sizeBytes}`, 'tmpfs');
  } else {
    const { minBytes, options } = formats[fileSystem];
    const image = `${path}.image`;
    try {
      await run('truncate', '-s', `${Math.max(minBytes, sizeBytes + overheadBytes)}`, image);
      await run(`mkfs.${fileSystem}`, '-q', ...options, image);
      // The kernel detaches the loop device, and so frees the image, with the last unmount.
      await mount('-o', 'loop', image);
    } finally {
      await rm(image, { force: true });
    }
    await mkdir(join(path, 'visible'));
    const { bavail, bsize } = await statfs(path);
    if (bavail * bsize < sizeBytes) throw new Error(`the image of ${fileSystem} has only ${bavail * bsize} free bytes`);
    await run('fallocate', '-l', `${bavail * bsize - sizeBytes}`, join(path, 'hidden'));
    await mount('--bind', join(path, 'visible'));
  }
  const owned = mounts.move();
  return { path, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}

/** Whether this machine lets a test mount {@link testedFileSystem}. */
export const mayMount: boolean = await canMount(testedFileSystem);

/** Mounting needs root. An image also needs loop devices, its `mkfs`, and a kernel with that file system. */
export async function canMount(fileSystem: FileSystem): Promise<boolean> {
  const directory = mkdtempSync(join(tmpdir(), 'streambus-mount-'));
  try {
    await (await mountSmallDisk(directory, 8 * mebibyte, fileSystem))[Symbol.asyncDispose]();
    return true;
  } catch {
    return false;
  } finally {
    rmdirSync(directory);
  }
}

function ignoreFullDisk(thrown: unknown): undefined {
  if ((thrown as NodeJS.ErrnoException).code !== 'ENOSPC') throw thrown;
}

async function repeatUntilFull(take: (count: number) => Promise<unknown>): Promise<void> {
  try {
    for (let count = 0; ; count++) await take(count);
  } catch (thrown) {
    ignoreFullDisk(thrown);
  }
}

/** Takes all space that is left; gives it back when the file is removed. A full XFS refuses the file itself. */
export async function takeAllSpace(path: string): Promise<void> {
  await using file = await open(path, 'w').catch(ignoreFullDisk);
  if (file === undefined) return;
  for (const pieceBytes of [256 * 1024, 4096, 4096, 1]) {
    await repeatUntilFull(() => file.write(Buffer.alloc(pieceBytes)));
    // Delayed allocation holds more space than the data then takes.
    await file.sync();
  }
}

/** Takes all inodes of an image of ext4 or XFS; gives them back when the directory is removed. */
export async function takeAllInodes(directory: string): Promise<void> {
  await mkdir(directory, { recursive: true });
  await repeatUntilFull((count) => writeFile(join(directory, `${count}`), ''));
}
