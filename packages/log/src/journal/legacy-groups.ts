// Serves journal files of earlier versions, whose groups have no trailer with a secret.

import { type FoundGroup, journalGroupsIn } from './journal-format.ts';

/**
 * Only the first block of a file cannot be part of a record. `releasedUpTo` changes only when a file is begun, so a
 * group with another value than the first one is either released or forged.
 */
export function groupsWithoutSecret(file: Uint8Array): FoundGroup[] {
  const groups = [...journalGroupsIn(file)];
  const [first] = groups;
  if (first?.position !== 0) return groups.map((group) => ({ ...group, releasedUpTo: 0 }));
  return groups.filter(({ releasedUpTo }) => releasedUpTo === first.releasedUpTo);
}
