import { journalIdOf } from './journal-files.ts';
import { type JournalGroup, journalGroupsIn } from './journal-format.ts';
import { groupsWithoutSecret } from './legacy-groups.ts';

/**
 * The groups of a journal that are not released, oldest first.
 *
 * Files are reused and writes can be torn, so a block may begin with the bytes of a record. Only groups with the
 * journal's secret count.
 *
 * @param files - the contents of the files with this id
 */
export function neededGroups(id: string, files: readonly Uint8Array[]): JournalGroup[] {
  const authentic = files.flatMap((file) => [...journalGroupsIn(file, (bytes) => journalIdOf(bytes) === id)]);
  // A journal with a secret begins with an empty group, so it has an authentic one before any record is written.
  const groups = authentic.length > 0 ? authentic : files.flatMap(groupsWithoutSecret);
  const releasedUpTo = groups.reduce((latest, group) => Math.max(latest, group.releasedUpTo), 0);
  return groups.filter(({ sequence }) => sequence > releasedUpTo).sort((one, other) => one.sequence - other.sequence);
}
