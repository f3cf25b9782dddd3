import { journalIdOf } from './journal-files.ts';
import { type FoundGroup, type JournalGroup, journalGroupsIn } from './journal-format.ts';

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

/**
 * Reads a file of an earlier version. Only its first block cannot be part of a record. `releasedUpTo` changes only when
 * a file is begun, so a group with another value than the first one is either released or forged.
 */
function groupsWithoutSecret(file: Uint8Array): FoundGroup[] {
  const groups = [...journalGroupsIn(file)];
  const [first] = groups;
  if (first?.position !== 0) return groups.map((group) => ({ ...group, releasedUpTo: 0 }));
  return groups.filter(({ releasedUpTo }) => releasedUpTo === first.releasedUpTo);
}
