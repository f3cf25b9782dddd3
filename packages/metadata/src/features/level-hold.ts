import type { Broker, MetadataState, SupportedFeature } from '../state/state.ts';
import { highestLevelOf, latestMetadataLevel, metadataLevel, supportsLevel } from './metadata-level.ts';

type State = Pick<MetadataState, 'brokers' | 'featureLevels'>;

/**
 * A pseudo-feature that a broker registers to hold back the metadata level. It is never enabled. Being part of the
 * registration, it reaches every controller, and older versions store it without interpreting it.
 */
const name = 'streambus.hold';

/** A new cluster also starts at level 0, but has nothing to roll back to, so its first raise must not be held back. */
const holds = { fromLevel1: 1, alsoLevel0: 2 };

/** The feature with which a broker that holds the level registers in this cluster. */
export function holdFeature(state: State): SupportedFeature {
  const sawOlderVersion = [...state.brokers.values()].some(
    (broker) =>
      highestLevelOf(broker) < latestMetadataLevel || supportsLevel(broker.supportedFeatures, name, holds.alsoLevel0),
  );
  return { name, minLevel: 0, maxLevel: sawOlderVersion ? holds.alsoLevel0 : holds.fromLevel1 };
}

/** Whether a broker is configured to hold the metadata level. */
export function holdsLevel({ supportedFeatures }: Pick<Broker, 'supportedFeatures'>): boolean {
  return supportsLevel(supportedFeatures, name, holds.fromLevel1);
}

/** Whether the metadata level must not rise automatically. A single broker can hold it, even while it is down. */
export function isLevelHeld(state: State): boolean {
  const needed = metadataLevel(state) === 0 ? holds.alsoLevel0 : holds.fromLevel1;
  return [...state.brokers.values()].some(({ supportedFeatures }) => supportsLevel(supportedFeatures, name, needed));
}
