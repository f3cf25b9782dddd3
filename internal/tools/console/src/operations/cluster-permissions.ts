import { apis } from '@streambus/kafka';
import type { ClusterClient } from '../cluster/cluster-client.ts';

/** Codes of operations in Kafka's protocol (KIP-430). */
const operations = { create: 5, describe: 8, describeConfigs: 10 } as const;

/** Whether a user has a permission on the cluster. */
export async function hasClusterPermission(
  cluster: ClusterClient,
  permission: keyof typeof operations,
): Promise<boolean> {
  const { clusterAuthorizedOperations: permissions } = await cluster.call('any', apis.describeCluster, {
    includeClusterAuthorizedOperations: true,
  });
  return ((permissions >> operations[permission]) & 1) === 1;
}
