import { type LogDamage, LogError } from '@streambus/log';
import { type Disk, isError, parentDirectory } from '@streambus/runtime';
import { unusedPath } from './unused-path.ts';

/** Directory for the damaged files of a replica, until the replica is in sync again. */
export function damagedDirectoryOf(directory: string): string {
  return `${directory}.damaged`;
}

/** Finds the damaged file and position in an error and its causes. */
export function damageIn(error: unknown): LogDamage {
  for (let cause = error; isError(cause); cause = cause.cause) {
    if (cause instanceof LogError && cause.file !== undefined)
      return { file: cause.file, position: cause.position ?? 0 };
  }
  return { file: undefined, position: 0 };
}

/** Preserves damaged files for an operator, because no replica has their records. */
export async function preserveDamagedFiles(disk: Disk, directory: string): Promise<void> {
  await disk.rename(damagedDirectoryOf(directory), await unusedPath(disk, `${directory}.lost`));
  await disk.syncDirectory(parentDirectory(directory));
}
