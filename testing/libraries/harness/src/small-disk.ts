import { mkdirSync, mkdtempSync, rmdirSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram } from '@streambus-testing/processes';

/** A file system of its own, in memory (tmpfs), that is soon full. */
export interface SmallDisk extends AsyncDisposable {
  readonly path: string;
}

/** Mounts one. @param path - made, if it is not there */
export async function mountSmallDisk(path: string, sizeBytes: number): Promise<SmallDisk> {
  mkdirSync(path, { recursive: true });
  const { code, stderr } = await runProgram('mount', ['-t', 'tmpfs', '-o', `size=${sizeBytes}`, 'tmpfs', path]);
  if (code !== 0) throw new Error(`${path} cannot be mounted: ${stderr}`);
  return {
    path,
    async [Symbol.asyncDispose]() {
      await runProgram('umount', ['-l', path]);
    },
  };
}

/** Whether this machine lets a test mount file systems. */
export const mayMount: boolean = await canMount();

async function canMount(): Promise<boolean> {
  const directory = mkdtempSync(join(tmpdir(), 'streambus-mount-'));
  try {
    await (await mountSmallDisk(directory, 64 * 1024))[Symbol.asyncDispose]();
    return true;
  } catch {
    return false;
  } finally {
    rmdirSync(directory);
  }
}

/** Takes all space that is left; gives it back when the file is removed. */
export async function takeAllSpace(path: string): Promise<void> {
  await using file = await open(path, 'w');
  for (let pieceBytes = 64 * 1024; pieceBytes >= 1; pieceBytes = Math.floor(pieceBytes / 2)) {
    try {
      for (;;) await file.write(Buffer.alloc(pieceBytes));
    } catch (thrown) {
      if ((thrown as NodeJS.ErrnoException).code !== 'ENOSPC') throw thrown;
    }
  }
}
