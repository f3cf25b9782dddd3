import { createHash } from 'node:crypto';
import { type Disk, parentDirectory } from '@streambus/runtime';

/** Derives a journal's id from its secret. The id does not reveal the secret, because file names appear in logs. */
export function journalIdOf(secret: Uint8Array): string {
  return createHash('sha256').update(secret).digest('hex').slice(0, 16);
}

/** Whether the name of a log is a path that stays below the journal's root. */
export function isLogName(name: string): boolean {
  return name !== '' && !name.includes('\0') && !name.split(/[/\\]/).includes('..');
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
