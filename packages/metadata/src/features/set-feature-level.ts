import type { SetFeatureLevelCommand } from '../commands/commands.ts';
import type { PlainResult } from '../commands/results.ts';
import { MetadataError, quoted } from '../errors/errors.ts';
import type { Draft } from '../state/draft.ts';
import { type Partition, partitionEpoch } from '../state/state.ts';
import { isLevel, metadataFeature, metadataLevel, supportsLevel } from './metadata-level.ts';

export function setFeatureLevel(draft: Draft, { name, level }: SetFeatureLevelCommand): PlainResult {
  if (name.length < 1 || name.length > 249 || !isLevel(level)) {
    throw new MetadataError(
      'INVALID_REQUEST',
      `feature ${quoted(name)} is to be at level ${level}; allowed are names of 1 to 249 characters, levels 0 to 32767`,
    );
  }
  const present = metadataLevel(draft);
  if (name === metadataFeature && level < present) {
    throw new MetadataError(
      'INVALID_FEATURE',
      `feature ${name} is in force at level ${present} and cannot be lowered to ${level}: older versions cannot read what was written since`,
    );
  }
  const levels = new Map(draft.featureLevels);
  levels.delete(name);
  if (level > 0) {
    for (const { brokerId, supportedFeatures } of draft.brokers.values()) {
      if (supportsLevel(supportedFeatures, name, level)) continue;
      throw new MetadataError(
        'INVALID_FEATURE',
        `broker ${brokerId} does not support feature ${name} at level ${level}`,
      );
    }
    levels.set(name, level);
  }
  draft.featureLevels = new Map([...levels].sort(([one], [other]) => (one < other ? -1 : 1)));
  if (present < 1 && metadataLevel(draft) >= 1) noteEarlierElections(draft);
  return { kind: 'setFeatureLevel' };
}

/** Below level 1 unclean elections were not recorded, so any earlier election may have been unclean. */
function noteEarlierElections(draft: Draft): void {
  const noted = (partition: Partition): Partition => {
    // The first leader was not elected.
    if (partition.leaderEpoch === 0) return partition;
    const { leaderEpoch: uncleanEpoch } = partition;
    return { ...partition, uncleanEpoch, partitionEpoch: partitionEpoch(partition.partitionEpoch + 1) };
  };
  for (const topic of draft.topics.values()) draft.changePartitions(topic, noted);
}
