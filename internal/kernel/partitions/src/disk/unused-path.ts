import type { Disk } from '@streambus/runtime';

/** The path itself if nothing is there, otherwise the first free one of `PATH.2`, `PATH.3` and so on. */
export async function unusedPath(disk: Pick<Disk, 'stat'>, path: string): Promise<string> {
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? path : `${path}.${number}`;
    if ((await disk.stat(candidate)) === undefined) return candidate;
  }
}
