import { closeSync, existsSync, fdatasyncSync, openSync, readFileSync, statSync, unlinkSync, writeSync } from 'node:fs';
import { chmod, mkdir, truncate, writeFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  hasProgram,
  MissingError,
  makeTemporaryDirectory,
  runOrThrow,
  startLineProcess,
} from '@streambus-testing/harness';
import { median } from '../statistics.ts';

/** The median time of a write of 4 KiB with its `fdatasync`. */
export interface DiskLatency {
  readonly overwriteMs: number;
  /** An append also commits the file system's journal. */
  readonly appendMs: number;
}

/** ext4 on a block device whose writes are delayed. Disposal discards its data. */
export interface CloudDisk extends AsyncDisposable {
  /** The mount point, which other users can reach too. */
  readonly path: string;
  /** The write requests that the device has completed. Linux counts a flush as one, so a synced overwrite is two. */
  countWrites(): number;
  /** Blocks the event loop for about 50 appends and 50 overwrites. */
  measureLatency(): DiskLatency;
  /** The device completes no request until `resume` is called. */
  suspend(): void;
  resume(): void;
}

export interface CloudDiskOptions {
  /** A cap on the device's writes. Default: as many as the CPU allows. */
  readonly writesPerSecond?: number;
  /** Keeps the blocks in a temporary file, for data that would not fit into memory. */
  readonly isLarge?: boolean;
}

const diskBytes = 24 * 2 ** 30;
const unlimitedThreads = 64;
const probeBlocks = 50;

/**
 * Creates a disk that ends with `stack`, even if that is disposed of meanwhile: a mount would outlive the process.
 * The layers are nbdkit, which delays each write, nbdfuse, which shows it as a file, and a loop device. Delaying
 * `fsync` would be no substitute, because it misses writes with `O_DSYNC`.
 *
 * @throws MissingError
 */
export function createCloudDisk(stack: AsyncDisposableStack, options: CloudDiskOptions = {}): Promise<CloudDisk> {
  let created: Promise<CloudDisk> | undefined;
  stack.defer(async () => (await created?.catch(() => undefined))?.[Symbol.asyncDispose]());
  created = mountDisk(options);
  return created;
}

async function mountDisk(options: CloudDiskOptions): Promise<CloudDisk> {
  const hasDevices = existsSync('/dev/fuse') && existsSync('/dev/loop-control');
  if (process.getuid?.() !== 0 || !hasDevices || !hasProgram('nbdkit') || !hasProgram('nbdfuse'))
    throw new MissingError('a cloud disk needs root, FUSE, loop devices, nbdkit and nbdfuse (Debian: libnbd-bin)');
  await using steps = new AsyncDisposableStack();
  const directory = steps.use(await makeTemporaryDirectory()).path;
  // PostgreSQL does not run as root.
  await chmod(directory, 0o711);
  const { image, pid } = await serveImage(steps, directory, options);
  const device = (await runOrThrow('losetup', '--find', '--show', '--direct-io=on', image)).trim();
  steps.defer(async () => void (await runOrThrow('losetup', '--detach', device)));
  // The image reads as zeros, so nothing needs to be initialized, now or in the background.
  await runOrThrow('mkfs.ext4', '-q', '-E', 'lazy_itable_init=1,lazy_journal_init=1,nodiscard', device);
  const path = `${directory}/disk`;
  await mkdir(path);
  await runOrThrow('mount', '-o', 'noinit_itable', device, path);
  steps.defer(() => unmount(path));
  const resume = (): void => void process.kill(pid, 'SIGCONT');
  steps.defer(resume);
  const owned = steps.move();
  const statistics = `/sys/block/${basename(device)}/stat`;
  return {
    path,
    countWrites: () => Number(readFileSync(statistics, 'utf8').trim().split(/\s+/)[4]),
    measureLatency: () => measureLatency(`${path}/probe`),
    suspend: () => void process.kill(pid, 'SIGSTOP'),
    resume,
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** Returns the path of a file whose writes are delayed, and the process that serves it. */
async function serveImage(steps: AsyncDisposableStack, directory: string, options: CloudDiskOptions) {
  const { writesPerSecond = 1000 * unlimitedThreads, isLarge = false } = options;
  // Each thread serves one write at a time, which caps their rate.
  const delayMs = Math.ceil(1000 / writesPerSecond);
  const threads = Math.min(unlimitedThreads, Math.floor((writesPerSecond * delayMs) / 1000));
  const [mountPoint, pidFile, blocks] = [`${directory}/fuse`, `${directory}/pid`, `${directory}/blocks`];
  await mkdir(mountPoint);
  if (isLarge) await writeFile(blocks, '').then(() => truncate(blocks, diskBytes));
  // Syncs do not reach the file, so that the machine's own disk adds no latency.
  const store = isLarge ? ['--filter=fua', 'file', blocks, 'fuamode=discard'] : ['memory', `${diskBytes}`];
  const nbdkit = ['nbdkit', '--single', '--exit-with-parent', `--threads=${threads}`, '--filter=delay', ...store];
  const image = `${mountPoint}/image`;
  const nbdfuse = ['nbdfuse', '--pidfile', pidFile, '--connections', '1', image, '--command'];
  // In its own session, it survives Ctrl-C until the file system is unmounted.
  const server = steps.use(startLineProcess('setsid', [...nbdfuse, ...nbdkit, `delay-write=${delayMs}ms`]));
  while (!existsSync(pidFile) || statSync(pidFile).size === 0)
    if ((await Promise.race([server.ended, sleep(20, 'running')])) !== 'running')
      throw new Error(`nbdfuse ended before it was ready: ${server.stderr}`);
  steps.defer(() => unmount(mountPoint));
  return { image, pid: Number(readFileSync(pidFile, 'utf8')) };
}

/** Succeeds even if a process that is about to end still has an open file. */
async function unmount(path: string): Promise<void> {
  await runOrThrow('umount', '--lazy', path);
}

/** @param file - is created and removed */
export function measureLatency(file: string): DiskLatency {
  const block = Buffer.alloc(4096, 'x');
  const descriptor = openSync(file, 'wx');
  const timeWrite = (_: unknown, index: number): number => {
    const startMs = performance.now();
    writeSync(descriptor, block, 0, block.length, index * block.length);
    fdatasyncSync(descriptor);
    return performance.now() - startMs;
  };
  try {
    const appendMs = median(Array.from({ length: probeBlocks }, timeWrite));
    const overwriteMs = median(Array.from({ length: probeBlocks }, timeWrite));
    return { overwriteMs, appendMs };
  } finally {
    closeSync(descriptor);
    unlinkSync(file);
  }
}
