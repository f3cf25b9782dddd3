import { type AccessClient, type Authorizer, clusterResource, type Operation } from '@streambus/security';
import { operationCodes } from './acl-codes.ts';

type ResourceType = 'topic' | 'group' | 'cluster';

/** The operations that apply to each resource type. */
const operationsOf: Readonly<Record<ResourceType, readonly Operation[]>> = {
  topic: ['read', 'write', 'create', 'delete', 'alter', 'describe', 'describeConfigs', 'alterConfigs'],
  group: ['read', 'delete', 'describe', 'describeConfigs', 'alterConfigs'],
  cluster: ['create', 'alter', 'describe', 'clusterAction', 'idempotentWrite', 'describeConfigs', 'alterConfigs'],
};

const everything: Readonly<Record<ResourceType, number>> = {
  topic: sumOf(operationsOf.topic),
  group: sumOf(operationsOf.group),
  cluster: sumOf(operationsOf.cluster),
};

/** Each operation is the bit of its code (KIP-430). */
function sumOf(operations: readonly Operation[]): number {
  return operations.reduce((sum, operation) => sum | (1 << operationCodes.codeOf(operation)), 0);
}

/** Returns what a client may do with a topic or a group. */
export function authorizedOperations(
  authorizer: Authorizer,
  client: AccessClient,
  type: ResourceType,
  name: string,
): number {
  if (!authorizer.isEnabled) return everything[type];
  // A separate object is used, so that the audit log does not record these checks as denials of the request's client.
  const asked = { principal: client.principal, remoteAddress: client.remoteAddress };
  return sumOf(operationsOf[type].filter((operation) => authorizer.allows(asked, operation, type, name)));
}

/** Returns what a client may do with the cluster: nothing, if it may not describe it. */
export function clusterOperations(authorizer: Authorizer, client: AccessClient): number {
  const isVisible = authorizer.allows(client, 'describe', 'cluster', clusterResource);
  return isVisible ? authorizedOperations(authorizer, client, 'cluster', clusterResource) : 0;
}
