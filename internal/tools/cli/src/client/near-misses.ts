import { type BrokerNearMiss, collectNearMisses, describeNearMiss } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { formatStatusWarning } from '../output/status-warning.ts';
import type { BrokerDescription } from './described-cluster.ts';
import { ignoreRefusal } from './known-brokers.ts';
import type { CommandTransport } from './transport.ts';

const describeConfigsBit = 1 << 10;

/** The misspelled settings that the running brokers report; null if the user may not read settings. */
export async function readNearMisses(
  transport: CommandTransport,
  brokers: readonly Pick<BrokerDescription, 'id' | 'status'>[],
): Promise<readonly BrokerNearMiss[] | null> {
  // Asking without the permission would add a denial to the audit log at every check.
  const cluster = await transport
    .call('any', apis.describeCluster, { includeClusterAuthorizedOperations: true })
    .catch(ignoreRefusal);
  if (((cluster?.clusterAuthorizedOperations ?? 0) & describeConfigsBit) === 0) return null;
  const running = brokers.filter(({ status }) => status === 'active' || status === 'draining').map(({ id }) => id);
  return collectNearMisses(running, (broker, request) =>
    transport.call({ broker }, apis.describeConfigs, request).catch(ignoreRefusal),
  );
}

export function formatNearMisses(nearMisses: readonly BrokerNearMiss[]): string {
  return nearMisses.map((each) => formatStatusWarning(describeNearMiss(each), 'SB_MISSPELLED_SETTING')).join('');
}
