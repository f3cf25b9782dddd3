import { type BrokerNearMiss, collectNearMisses, describeNearMiss } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { hasClusterPermission } from '../operations/cluster-permissions.ts';
import type { Findings } from './findings.ts';

export async function readNearMisses(
  cluster: ClusterClient,
  brokers: readonly number[],
): Promise<readonly BrokerNearMiss[]> {
  // Asking without the permission would add a denial to the audit log at every refresh.
  if (!(await hasClusterPermission(cluster, 'describeConfigs').catch(fallbackTo(false)))) return [];
  return collectNearMisses(brokers, (broker, request) =>
    cluster.call({ broker }, apis.describeConfigs, request).catch(fallbackTo(undefined)),
  );
}

export function assessNearMisses(findings: Findings, nearMisses: readonly BrokerNearMiss[] = []): void {
  for (const nearMiss of nearMisses) {
    findings.add('warning', {
      summary: `Misspelled setting: ${describeNearMiss(nearMiss)}`,
      remedy: 'Correct or remove the line, and restart the broker.',
    });
  }
}
