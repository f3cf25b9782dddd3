import { createHash } from 'node:crypto';
import { isAbsolute, relative, sep } from 'node:path';
import { type Disk, parentDirectory } from '@streambus/runtime';

/** Derives a journal's id from its secret. The id does not reveal the secret, because file names appear in logs. */
export function journalIdOf(secret: Uint8Array): string {
  return createHash('sha256').update(secret).digest('hex').slice(0, 16);
}

/** Whether the name of a log is a path that stays below the journal's root. */
export function isLogName(name: string): boolean {
  return name !== '' && !name.includes('\0') && !name.split(/[/\\]/).includes('..');
}

/** The directory of a log as `ROOT/NAME`, the only form that the journal knows; undefined if it is not below the root. */
export function pathBelowRoot(root: string, directory: string): string | undefined {
  const rest = directory.slice(root.length + 1);
  if (directory.startsWith(`${root}/`) && !rest.startsWith('/') && isLogName(rest)) return directory;
  const name = relative(root, directory).replaceAll(sep, '/');
  return isLogName(name) && !isAbsolute(name) ? `${root}/${name}` : undefined;
}

/** The name of one of the two files of a journal. */
export function journalFileName(id: string, file: number): string {
  return `${id}.${file}`;
}

/** @returns undefined if it is not a journal file */
export function parseJournalFileName(name: string): { readonly id: string } | undefined {
  const [, id] = /^([0-9a-f]{16})\.[01]$/.exec(name) ?? [];
  return id === undefined ? undefined : { id };
}

/** Removes the files of a journal, and its directory if nothing else is in it. */
export async function removeJournalFiles(disk: Disk, directory: string): Promise<void> {
  const names = (await disk.list(directory)).map(({ name }) => name);
  const isOwn = (name: string): boolean => parseJournalFileName(name) !== undefined;
  for (const name of names.filter(isOwn)) await disk.remove(`${directory}/${name}`);
  const isEmpty = names.every(isOwn);
  if (isEmpty) await disk.remove(directory);
  await disk.syncDirectory(isEmpty ? parentDirectory(directory) : directory);
}
