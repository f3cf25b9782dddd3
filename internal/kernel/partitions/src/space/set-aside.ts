import type { DiskReport } from '@streambus/broker-api';
import { type Disk, type DiskEntry, fallbackTo } from '@streambus/runtime';

/** Sizes of the files that a broker has moved aside. No retention frees them. */
export type SetAsideSizes = Pick<DiskReport, 'damagedBytes' | 'orphanBytes'>;

/**
 * Measures `orphans/`, the `.lost` and `.damaged` directories of partitions, and the `.kept` files of the journal.
 * Unreadable files count as empty.
 */
export async function measureSetAside(disk: Disk, dataDir: string): Promise<SetAsideSizes> {
  let damagedBytes = 0;
  for (const topic of await list(disk, `${dataDir}/topics`)) {
    for (const topicId of await list(disk, `${dataDir}/topics/${topic.name}`)) {
      const directory = `${dataDir}/topics/${topic.name}/${topicId.name}`;
      for (const { name } of await list(disk, directory)) {
        if (/^\d+\.(damaged|lost)/.test(name)) damagedBytes += await sizeOfDirectory(disk, `${directory}/${name}`);
      }
    }
  }
  for (const { name } of await list(disk, `${dataDir}/journal`)) {
    if (name.endsWith('.kept')) damagedBytes += await sizeOfFile(disk, `${dataDir}/journal/${name}`);
  }
  return { orphanBytes: await measureOrphans(disk, dataDir), damagedBytes };
}

export function measureOrphans(disk: Disk, dataDir: string): Promise<number> {
  return sizeOfDirectory(disk, `${dataDir}/orphans`);
}

async function sizeOfDirectory(disk: Disk, directory: string): Promise<number> {
  let bytes = 0;
  for (const { name, kind } of await list(disk, directory)) {
    bytes += await (kind === 'directory' ? sizeOfDirectory : sizeOfFile)(disk, `${directory}/${name}`);
  }
  return bytes;
}

async function sizeOfFile(disk: Disk, path: string): Promise<number> {
  return (await disk.stat(path).catch(fallbackTo(undefined)))?.sizeBytes ?? 0;
}

function list(disk: Disk, path: string): Promise<readonly DiskEntry[]> {
  return disk.list(path).catch(fallbackTo([]));
}
