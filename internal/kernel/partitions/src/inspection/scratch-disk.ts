import type { Disk, DiskFile } from '@streambus/runtime';

interface Write {
  readonly position: number;
  readonly bytes: Uint8Array;
}

const nothing = async (): Promise<void> => {};

const sizeAfter = (sizeBytes: number, writes: readonly Write[] = []): number =>
  writes.reduce((size, { position, bytes }) => Math.max(size, position + bytes.length), sizeBytes);

/**
 * A view of a disk that keeps writes to existing files in memory, and ignores all other changes. It shows the segments
 * as a replay of the journal would leave them, and takes at most the journal's size.
 */
export function scratchDisk(disk: Disk): Disk {
  const written = new Map<string, Write[]>();
  return {
    async open(path, mode) {
      const isNew = mode !== 'read' && (await disk.stat(path)) === undefined;
      const file = isNew ? undefined : await disk.open(path, 'read');
      if (mode !== 'read' && !isNew && !written.has(path)) written.set(path, []);
      return scratchFile(path, file, written.get(path) ?? []);
    },
    async stat(path) {
      const found = await disk.stat(path);
      return found && { ...found, sizeBytes: sizeAfter(found.sizeBytes, written.get(path)) };
    },
    list: (path) => disk.list(path),
    makeDirectory: nothing,
    rename: nothing,
    remove: nothing,
    syncDirectory: nothing,
    lock: async () => ({ release: nothing }),
    freeBytes: (path) => disk.freeBytes(path),
    bootId: () => disk.bootId(),
  };
}

function scratchFile(path: string, file: DiskFile | undefined, writes: Write[]): DiskFile {
  const size = async (): Promise<number> => sizeAfter((await file?.size()) ?? 0, writes);
  return {
    path,
    size,
    async read(target, start) {
      const filled = (await file?.read(target, start)) ?? 0;
      const end = Math.min(start + target.length, Math.max(start, await size()));
      target.fill(0, filled, end - start);
      for (const { position, bytes } of writes) {
        const [from, to] = [Math.max(start, position), Math.min(end, position + bytes.length)];
        if (from < to) target.set(bytes.subarray(from - position, to - position), from - start);
      }
      return end - start;
    },
    write: async (chunks, position) => void writes.push({ position, bytes: Buffer.concat(chunks) }),
    sync: nothing,
    truncate: nothing,
    close: async () => file?.close(),
  };
}
