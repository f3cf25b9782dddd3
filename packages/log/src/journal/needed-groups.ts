import { journalIdOf } from './journal-files.ts';
import { type FoundGroup, type JournalGroup, journalGroupsIn } from './journal-format.ts';
import { groupsWithoutSecret } from './legacy-groups.ts';

/**
 * The groups of a journal that are not released, oldest first.
 *
 * Files are reused and writes can be torn, so a block may begin with the bytes of a record. Only groups with the
 * journal's secret count.
 *
 * @param files - the contents of the files with this id
 * @param onDamage - called if a group that was durable is invalid
 */
export function neededGroups(id: string, files: readonly Uint8Array[], onDamage?: () => void): JournalGroup[] {
  const byFile = files.map((file) => [...journalGroupsIn(file, (bytes) => journalIdOf(bytes) === id)]);
  const authentic = byFile.flat();
  const lastSequence = authentic.reduce((latest, { sequence }) => Math.max(latest, sequence), 0);
  if (byFile.some((groups) => hasGapBefore(lastSequence, groups))) onDamage?.();
  // A journal with a secret begins with an empty group, so it has an authentic one before any record is written.
  const groups = authentic.length > 0 ? authentic : files.flatMap(groupsWithoutSecret);
  const releasedUpTo = groups.reduce((latest, group) => Math.max(latest, group.releasedUpTo), 0);
  return groups.filter(({ sequence }) => sequence > releasedUpTo).sort((one, other) => one.sequence - other.sequence);
}

/**
 * A group is written when those before it in its file are durable, so no crash leaves a gap before the last one. In the
 * other file, a gap can be a torn write that began its reuse.
 */
function hasGapBefore(lastSequence: number, groups: readonly FoundGroup[]): boolean {
  let validBytes = 0;
  for (const { sequence, position, paddedBytes } of groups) {
    if (sequence === lastSequence) return validBytes < position;
    validBytes += paddedBytes;
  }
  return false;
}
