import { parentDirectory, readWholeFile } from '@streambus/runtime';
import type { MemoryDisk } from '@streambus/runtime/testing';

/** A file or an empty directory below a path, as it is copied. */
export interface CopiedEntry {
  readonly path: string;
  /** Undefined for a directory. */
  readonly content: Uint8Array | undefined;
}

/** Names in a directory; none if it is missing, as after a power failure before the first sync. */
export async function namesIn(disk: MemoryDisk, directory: string): Promise<readonly string[]> {
  if ((await disk.stat(directory)) === undefined) return [];
  return (await disk.list(directory)).map(({ name }) => name);
}

/** Removes a file or a directory so that no crash brings it back. */
export async function removeForGood(disk: MemoryDisk, path: string): Promise<void> {
  await disk.remove(path);
  await disk.syncDirectory(parentDirectory(path));
}

/** Cuts a file off. */
export async function cutFile(disk: MemoryDisk, path: string, sizeBytes: number): Promise<void> {
  const file = await disk.open(path, 'write');
  await file.truncate(sizeBytes);
  await file.sync();
  await file.close();
}

/** Changes one byte. @returns what it is now */
export async function flipByte(disk: MemoryDisk, path: string, position: number, mask: number): Promise<number> {
  const file = await disk.open(path, 'write');
  const byte = new Uint8Array(1);
  await file.read(byte, position);
  const flipped = (byte[0] ?? 0) ^ mask;
  byte[0] = flipped;
  await file.write([byte], position);
  await file.sync();
  await file.close();
  return flipped;
}

/** The byte at a position; undefined where the file does not reach it. */
export async function byteAt(disk: MemoryDisk, path: string, position: number): Promise<number | undefined> {
  if ((await disk.stat(path)) === undefined) return undefined;
  const file = await disk.open(path, 'read');
  const byte = new Uint8Array(1);
  const count = await file.read(byte, position);
  await file.close();
  return count === 0 ? undefined : byte[0];
}

/** Everything below a directory, directories before what they contain. */
export async function copyOf(disk: MemoryDisk, directory: string): Promise<readonly CopiedEntry[]> {
  if ((await disk.stat(directory)) === undefined) return [];
  const entries: CopiedEntry[] = [];
  for (const { name, kind } of await disk.list(directory)) {
    const path = `${directory}/${name}`;
    if (kind === 'directory') entries.push({ path, content: undefined }, ...(await copyOf(disk, path)));
    else entries.push({ path, content: await readWholeFile(disk, path) });
  }
  return entries;
}

/** Puts a copy in the place of what is in a directory now. */
export async function restore(disk: MemoryDisk, directory: string, copy: readonly CopiedEntry[]): Promise<void> {
  for (const name of await namesIn(disk, directory)) await disk.remove(`${directory}/${name}`);
  await disk.syncDirectory(directory);
  for (const { path, content } of copy) {
    if (content === undefined) {
      await disk.makeDirectory(path);
    } else {
      const file = await disk.open(path, 'create');
      await file.write([content], 0);
      await file.sync();
      await file.close();
    }
    await disk.syncDirectory(parentDirectory(path));
  }
}
