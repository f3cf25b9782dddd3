import type { DiskReport } from '@streambus/broker-api';
import { type Disk, fallbackTo } from '@streambus/runtime';

/** Sizes of the files that a broker has moved aside. No retention frees them. */
export type SetAsideSizes = Pick<DiskReport, 'damagedBytes' | 'orphanBytes'>;

/** Measures `orphans/`, and the `.lost` and `.damaged` directories of partitions. Unreadable files count as empty. */
export async function measureSetAside(disk: Disk, dataDir: string): Promise<SetAsideSizes> {
  const list = (path: string) => disk.list(path).catch(fallbackTo([]));
  const sizeOf = async (directory: string): Promise<number> => {
    let bytes = 0;
    for (const { name, kind } of await list(directory)) {
      const path = `${directory}/${name}`;
      if (kind === 'directory') bytes += await sizeOf(path);
      else bytes += (await disk.stat(path).catch(fallbackTo(undefined)))?.sizeBytes ?? 0;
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
  return { orphanBytes: await sizeOf(`${dataDir}/orphans`), damagedBytes };
}
