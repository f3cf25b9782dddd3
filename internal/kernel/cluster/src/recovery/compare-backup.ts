import { isDeepStrictEqual } from 'node:util';
import { type MetadataState, metadataLevel } from '@streambus/metadata';
import type { SurvivingMetadata } from './recovered-metadata.ts';

/** The newest metadata in the cluster's backup. */
export interface SavedMetadata {
  readonly state: MetadataState;
  readonly timeMs: number;
}

/** A backup's metadata beside that of the survivors, without which the cluster may have continued. */
export interface BackupComparison {
  /** When its newest metadata was saved. */
  readonly savedMs: number;
  readonly isNewer: boolean;
  /** Whether the recovery takes its users, passwords, tokens and ACLs. */
  readonly providesAccess: boolean;
  /** Topics that the survivors have never heard of. */
  readonly unknownTopics: readonly string[];
}

function accessOf({ accessRules, scramCredentials, delegationTokens }: MetadataState) {
  return { accessRules, scramCredentials, delegationTokens };
}

function hasSameAccess(one: MetadataState, other: MetadataState): boolean {
  const entriesOf = (state: MetadataState) => Object.values(accessOf(state)).map((entries) => [...entries]);
  return isDeepStrictEqual(entriesOf(one), entriesOf(other));
}

/** Takes users, passwords, tokens and ACLs from a newer backup, so that a recovery undoes no revocation that it has. */
export function compareBackup(
  { committed, latest }: SurvivingMetadata,
  { state: saved, timeMs: savedMs }: SavedMetadata,
): SurvivingMetadata & { readonly backup: BackupComparison } {
  // The uncommitted entries of a deposed controller have versions that its successor has used for other changes.
  const isUntouched =
    latest.accessRules === committed.accessRules &&
    latest.scramCredentials === committed.scramCredentials &&
    latest.delegationTokens === committed.delegationTokens;
  const hasDiverged = saved.version > committed.version && isUntouched && !hasSameAccess(saved, latest);
  if (saved.version <= latest.version && !hasDiverged) {
    return { committed, latest, backup: { savedMs, isNewer: false, providesAccess: false, unknownTopics: [] } };
  }
  // The survivors' level may be unable to express the entries of a higher one.
  const providesAccess = metadataLevel(saved) <= metadataLevel(latest);
  const unknownTopics = [...saved.topics.values()]
    .filter(({ topicId }) => !latest.topicNamesById.has(topicId) && !committed.topicNamesById.has(topicId))
    .map(({ name }) => name);
  return {
    committed,
    latest: providesAccess ? { ...latest, ...accessOf(saved) } : latest,
    saved,
    backup: { savedMs, isNewer: true, providesAccess, unknownTopics },
  };
}
