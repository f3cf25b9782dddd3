/** Marks the names of files that are not objects. In keys, this character is escaped. */
const ownMark = '~';

/** The lock that excludes other writers where the file system has no suitable atomic operation. */
export const lockName: string = `writes${ownMark}`;

const plain = /[^\w.=+@,() -]/gu;

/** The path for a key. Characters that some file systems forbid are percent-encoded. */
export function pathOf(folder: string, key: string): string {
  const names = key.split('/').map((name) => name.replace(plain, (character) => encode(character)));
  return [folder, ...names].join('/');
}

/** The temporary name of a file while it is written. @param unique - 8 random bytes */
export function unfinishedPath(path: string, nowMs: number, unique: Uint8Array): string {
  return `${path}.${nowMs}-${Buffer.from(unique).toString('hex')}${ownMark}`;
}

/** The creation time of a temporary file. Undefined for any other file, such as an editor's `dump.2026-03~`. */
export function beganMs(name: string): number | undefined {
  const time = /\.(\d+)-[0-9a-f]{16}~$/.exec(name)?.[1];
  return time === undefined ? undefined : Number(time);
}

/** Decodes a file name to a key segment. Undefined if the file is not an object. */
export function keyOf(name: string): string | undefined {
  if (name.includes(ownMark)) return undefined;
  try {
    return decodeURIComponent(name);
  } catch {
    return undefined;
  }
}

/** A key or prefix for messages. */
export function nameOf(key: string): string {
  return key === '' ? 'all objects' : JSON.stringify(key);
}

function encode(character: string): string {
  return Array.from(Buffer.from(character), (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');
}
