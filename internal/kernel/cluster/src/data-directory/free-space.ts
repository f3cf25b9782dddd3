import { type Clock, withDeadline } from '@streambus/runtime';

/** Health checks must end even when the disk hangs. */
const responseTimeoutMs = 1000;

/** The view of the data directory that is needed to read its free space. */
export interface SpaceSource {
  freeBytes(): Promise<number>;
  totalBytes(): Promise<number | undefined>;
}

/** Space of a file system. */
export interface FreeSpace {
  readonly freeBytes: number;
  /** Undefined where the operating system does not provide it. */
  readonly totalBytes: number | undefined;
}

/**
 * Reads the free space of the data directory's disk.
 *
 * @returns undefined where the disk does not respond within a second
 * @throws DiskError
 */
export async function readFreeSpace(dataDir: SpaceSource, clock: Clock): Promise<FreeSpace | undefined> {
  const reading = Promise.all([dataDir.freeBytes(), dataDir.totalBytes()]);
  const space = await withDeadline(reading, { clock, timeoutMs: responseTimeoutMs });
  return space && { freeBytes: space[0], totalBytes: space[1] };
}
