import { errorCode } from '@streambus/kafka';
import { type AccessClient, clusterResource, type Operation } from '@streambus/security';
import type { BrokerServices } from '../services/services.ts';

/** The fields of a refused request or item. */
export interface ClusterRefusal {
  readonly errorCode: number;
  readonly errorMessage: string;
}

/** Why a client may not do something with the cluster; undefined if it may. */
export function clusterRefusal(
  { authorizer }: Pick<BrokerServices, 'authorizer'>,
  client: AccessClient,
  operation: Operation,
): ClusterRefusal | undefined {
  if (authorizer.allows(client, operation, 'cluster', clusterResource)) return undefined;
  const errorMessage = `this user has no ${operation} permission on the cluster`;
  return { errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED'), errorMessage };
}
