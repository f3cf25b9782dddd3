import type { Clock } from '@streambus/runtime';
import type { ImportResult } from './import-versions.ts';
import { listVersions, placeOf, type RegisteredVersion } from './registered-versions.ts';
import type { RegistryClient } from './registry-client.ts';

const byPlace = (versions: readonly RegisteredVersion[]): Map<string, RegisteredVersion> =>
  new Map(versions.map((one) => [placeOf(one.subject, one.version), one]));

/**
 * Compares the target with the source after an import without failures, and moves each version that differs to
 * `failed`. The target may have further versions, and may have deleted those of earlier imports.
 *
 * @param listed - the source's versions from before the import, because its clients may register more meanwhile
 * @param isDryRun - whether `result.imported` has not been written
 */
export async function verifyImport(
  target: RegistryClient,
  clock: Clock,
  listed: readonly RegisteredVersion[],
  result: ImportResult,
  isDryRun: boolean,
): Promise<ImportResult> {
  const expected = byPlace([...result.imported, ...result.present, ...listed]);
  const subjects = new Set([...expected.values()].map(({ subject }) => subject));
  const found = byPlace(await listVersions(target, clock, (subject) => subjects.has(subject)));
  const [imported, present] = [byPlace(result.imported), byPlace(result.present)];
  const failed = [...result.failed];
  for (const [place, version] of expected) {
    if (isDryRun && imported.has(place)) continue;
    const difference = findDifference(version, found.get(place), imported.has(place));
    if (difference === undefined) continue;
    failed.push({ ...version, reason: `${target.url} ${difference}` });
    imported.delete(place);
    present.delete(place);
  }
  return { imported: [...imported.values()], present: [...present.values()], failed };
}

function findDifference(
  version: RegisteredVersion,
  other: RegisteredVersion | undefined,
  isNew: boolean,
): string | undefined {
  if (other === undefined) return 'does not have this version';
  if (other.id !== version.id) return `has this version with the id ${other.id}`;
  if (version.isDeleted && !other.isDeleted)
    return 'has this version live, but the source has soft-deleted it; delete it in the target too';
  return isNew && other.isDeleted && !version.isDeleted
    ? 'has this version soft-deleted, unlike the source'
    : undefined;
}
