import type { Disk } from '@streambus/runtime';
// An import() of the whole package would keep all of it in the part of the bundle that every start loads.
import { processDirectory } from '@streambus/supervisor';

/** The data directories of a machine's further processes. */
export async function findFurtherDirectories(disk: Disk, dataDir: string): Promise<readonly string[]> {
  const names = (await disk.list(dataDir)).map(({ name }) => name).filter((name) => processDirectory.test(name));
  return names.sort().map((name) => `${dataDir}/${name}`);
}
