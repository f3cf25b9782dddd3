import type { Disk, DiskEntry } from '@streambus/runtime';

/** Marks the names of files that are not objects. In keys, this character is escaped. */
const ownMark = '~';

/** The lock that excludes other writers where the file system has no suitable atomic operation. */
export const lockName: string = `writes${ownMark}`;

/** Ends the name of a directory that holds the rest of a name. */
const continuedMark = `${ownMark}+`;

const escaped = /[^\w.=+@,() -]/gu;

/** The limit of common file systems. */
const maxNameLength = 255;

/** Leaves room for the suffix of a temporary file. */
const pieceLength = 200;

/** The path for a key. Characters that some file systems forbid are percent-encoded. */
export function pathOf(directory: string, key: string): string {
  return [directory, ...key.split('/').map((name) => split(name.replace(escaped, encode)))].join('/');
}

/** Spreads a long name over nested directories. It is cut from the end, so that the last piece cannot be `..`. */
function split(name: string): string {
  if (name.length <= maxNameLength) return name;
  let path = name.slice(-pieceLength);
  for (let end = name.length - pieceLength; end > 0; end -= pieceLength) {
    path = `${name.slice(Math.max(0, end - pieceLength), end)}${continuedMark}/${path}`;
  }
  return path;
}

export interface KeyEntry extends DiskEntry {
  /** The directory that contains it. */
  readonly parent: string;
  /** Its part of a key; undefined if it is not part of an object. */
  readonly segment: string | undefined;
}

/** Lists a directory, with long names joined again. */
export async function listKeyEntries(disk: Disk, parent: string, head = ''): Promise<KeyEntry[]> {
  const entries: KeyEntry[] = [];
  for (const { name, kind } of await disk.list(parent)) {
    if (kind === 'directory' && name.endsWith(continuedMark)) {
      const inner = await listKeyEntries(disk, `${parent}/${name}`, head + name.slice(0, -continuedMark.length));
      for (const entry of inner) entries.push(entry);
    } else entries.push({ name, kind, parent, segment: segmentOf(head + name) });
  }
  return entries;
}

/** The temporary name of a file while it is written. @param unique - 8 random bytes */
export function unfinishedPath(path: string, nowMs: number, unique: Uint8Array): string {
  const start = path.slice(0, path.lastIndexOf('/') + 1 + pieceLength);
  return `${start}.${nowMs}-${Buffer.from(unique).toString('hex')}${ownMark}`;
}

/** The creation time of a temporary file. Undefined for any other file, such as an editor's `dump.2026-03~`. */
export function beganMs(name: string): number | undefined {
  const time = /\.(\d+)-[0-9a-f]{16}~$/.exec(name)?.[1];
  return time === undefined ? undefined : Number(time);
}

function segmentOf(name: string): string | undefined {
  if (name.includes(ownMark)) return undefined;
  try {
    return decodeURIComponent(name);
  } catch {
    return undefined;
  }
}

function encode(character: string): string {
  return Array.from(Buffer.from(character), (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');
}
