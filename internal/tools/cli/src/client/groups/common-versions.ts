import type { CallCommonVersion } from '@streambus/broker-api';
import { apis, versionsOf } from '@streambus/kafka';
import { CliError } from '../../base/errors.ts';
import type { ClusterBrokers } from '../cluster-brokers.ts';

export type { CallCommonVersion };

/** Asks each broker once for its versions: APIs of groups have gained fields with nearly every release of Kafka. */
export function callCommonVersions(cluster: ClusterBrokers): CallCommonVersion {
  const highest = new Map<number, Promise<ReadonlyMap<number, number>>>();
  const versionsAt = (brokerId: number): Promise<ReadonlyMap<number, number>> => {
    const known = highest.get(brokerId) ?? readVersions(cluster, brokerId);
    highest.set(brokerId, known);
    return known;
  };
  return async (brokerId, api, request, { min = 0, max = Number.POSITIVE_INFINITY } = {}) => {
    const version = Math.min(versionsOf(api).maxServedVersion, max, (await versionsAt(brokerId)).get(api.key) ?? -1);
    if (version < min) {
      const reason = `broker ${brokerId} does not support ${api.name}${min > 0 ? ` ${min}` : ''}`;
      throw new CliError('CLI_FAILED', `${reason}; its version is too old, or the cluster is being upgraded`);
    }
    return cluster.callTo(brokerId)(api, request, version);
  };
}

async function readVersions(cluster: ClusterBrokers, brokerId: number): Promise<ReadonlyMap<number, number>> {
  const { apiKeys } = await cluster.callTo(brokerId)(apis.apiVersions, {}, 0);
  return new Map(apiKeys.map(({ apiKey, maxVersion }) => [apiKey, maxVersion]));
}
