import { processDirectory } from '@streambus/broker-api';
import type { Disk } from '@streambus/runtime';

/** The data directories of a machine's further processes. */
export async function findFurtherDirectories(disk: Disk, dataDir: string): Promise<readonly string[]> {
  const names = (await disk.list(dataDir)).map(({ name }) => name).filter((name) => processDirectory.test(name));
  return names.sort().map((name) => `${dataDir}/${name}`);
}
