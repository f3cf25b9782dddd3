import { apis, errorCode, type UpdateFeaturesRequest } from '@streambus/kafka';
import { isLevelHeld } from '@streambus/metadata';
import type { Handler } from '@streambus/server';
import { clusterRefusal } from '../responses/cluster-refusal.ts';
import type { BrokerServices } from '../services/services.ts';
import { type ClusterFeature, clusterFeatures } from './features.ts';

type FeatureUpdate = UpdateFeaturesRequest['featureUpdates'][number];

/** Types of a change (KIP-584). */
const upgradeTypes = { upgrade: 1, safeDowngrade: 2, unsafeDowngrade: 3 } as const;

/**
 * Handles requests to change feature levels (KIP-584). All levels follow from the metadata level, which rises
 * automatically or when an upgrade is finalized, so only the current level is accepted.
 */
export function updateFeaturesHandler(
  services: Pick<BrokerServices, 'authorizer' | 'store'>,
): Handler<typeof apis.updateFeatures> {
  return {
    api: apis.updateFeatures,
    handle({ featureUpdates }, context) {
      const refusal = clusterRefusal(services, context, 'alter');
      if (refusal !== undefined) return { throttleTimeMs: 0, ...refusal, results: [] };
      const features = clusterFeatures(services.store.state);
      const isHeld = isLevelHeld(services.store.state);
      const problem = featureUpdates
        .map((update) => updateProblem(features, update, upgradeTypeOf(update, context.apiVersion), isHeld))
        .find((found) => found !== undefined);
      if (problem !== undefined) {
        return {
          throttleTimeMs: 0,
          errorCode: errorCode('INVALID_UPDATE_VERSION'),
          errorMessage: problem,
          results: [],
        };
      }
      return {
        throttleTimeMs: 0,
        errorCode: errorCode('NONE'),
        errorMessage: null,
        results: featureUpdates.map(({ feature }) => ({ feature, errorCode: errorCode('NONE'), errorMessage: '' })),
      };
    },
  };
}

function upgradeTypeOf({ allowDowngrade, upgradeType }: FeatureUpdate, apiVersion: number): number {
  if (apiVersion > 0) return upgradeType;
  return allowDowngrade ? upgradeTypes.safeDowngrade : upgradeTypes.upgrade;
}

function updateProblem(
  features: readonly ClusterFeature[],
  { feature: name, maxVersionLevel: wanted }: FeatureUpdate,
  upgradeType: number,
  isHeld: boolean,
): string | undefined {
  const feature = features.find((known) => known.name === name);
  if (feature === undefined) {
    return `there is no feature ${JSON.stringify(name)}; known: ${features.map((known) => known.name).join(', ')}`;
  }
  const { minLevel, maxLevel, level } = feature;
  if (!Object.values<number>(upgradeTypes).includes(upgradeType)) {
    return `the upgrade type of ${name} is ${upgradeType}; it must be 1 (upgrade), 2 (safe downgrade) or 3 (unsafe downgrade)`;
  }
  if (wanted < minLevel || wanted > maxLevel) {
    return `the level of ${name} cannot be ${wanted}; the brokers support ${minLevel} to ${maxLevel}`;
  }
  if (wanted === level) return undefined;
  if (wanted < level) return `the level of ${name} is ${level}; it is never lowered`;
  if (isHeld) {
    return `the level of ${name} is ${level}; the metadata level is held: run "streambus cluster upgrade finalize" once no rollback is needed`;
  }
  return `the level of ${name} is ${level}; it rises automatically as soon as every broker runs a version that supports the next one`;
}
