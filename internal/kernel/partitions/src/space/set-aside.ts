import type { DiskReport } from '@streambus/broker-api';
import { type Disk, fallbackTo } from '@streambus/runtime';

/** Sizes of the files that a broker has moved aside. No retention frees them. */
export type SetAsideSizes = Pick<DiskReport, 'damagedBytes' | 'orphanBytes'>;

/**
 * Measures `orphans/`, the `.lost` and `.damaged` directories of partitions, and the `.kept` files of the journal.
 * Unreadable files count as empty.
 */
export async function measureSetAside(disk: Disk, dataDir: string): Promise<SetAsideSizes> {
  const list = (path: string) => disk.list(path).catch(fallbackTo([]));
  const sizeOfFile = async (path: string) => (await disk.stat(path).catch(fallbackTo(undefined)))?.sizeBytes ?? 0;
  const sizeOf = async (directory: string): Promise<number> => {
    let bytes = 0;
    for (const { name, kind } of await list(directory)) {
      const path = `${directory}/${name}`;
      bytes += await (kind === 'directory' ? sizeOf(path) : sizeOfFile(path));
    }
    return bytes;
  };
  let damagedBytes = 0;
  for (const topic of await list(`${dataDir}/topics`)) {
    for (const topicId of await list(`${dataDir}/topics/${topic.name}`)) {
      const directory = `${dataDir}/topics/${topic.name}/${topicId.name}`;
      for (const { name } of await list(directory)) {
        if (/^\d+\.(damaged|lost)/.test(name)) damagedBytes += await sizeOf(`${directory}/${name}`);
      }
    }
  }
  for (const { name } of await list(`${dataDir}/journal`)) {
    if (name.endsWith('.kept')) damagedBytes += await sizeOfFile(`${dataDir}/journal/${name}`);
  }
  return { orphanBytes: await sizeOf(`${dataDir}/orphans`), damagedBytes };
}
