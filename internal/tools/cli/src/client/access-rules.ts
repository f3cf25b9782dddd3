import { type Acl, aclCodes } from '@streambus/client/admin';
import type { AccessRule, Operation, ResourceType } from '@streambus/security';

/** The operations that brokers check for each type of resource. `all` is allowed for each. */
export const resourceOperations: Readonly<Record<ResourceType, readonly Operation[]>> = {
  topic: ['read', 'write', 'create', 'delete', 'alter', 'describe', 'describeConfigs', 'alterConfigs'],
  group: ['read', 'describe', 'delete', 'describeConfigs', 'alterConfigs'],
  cluster: ['create', 'clusterAction', 'describeConfigs', 'alterConfigs', 'idempotentWrite', 'alter', 'describe'],
  transactionalId: ['describe', 'write', 'twoPhaseCommit'],
  delegationToken: ['describe'],
  user: ['createTokens', 'describeTokens'],
  subject: ['read', 'write', 'delete', 'describe', 'describeConfigs', 'alterConfigs'],
  registry: ['describeConfigs', 'alterConfigs'],
};

/** The operations in the order of Kafka's codes. */
export const operationNames = Object.keys(aclCodes.operation) as readonly Operation[];

/** Sorts ACLs and removes duplicates, because an ACL may match several filters. */
export function inOrder(acls: readonly Acl[]): readonly Acl[] {
  const keyOf = ({ principal, resourceType, resourceName, permission, operation, host, pattern }: Acl): string =>
    JSON.stringify([principal, resourceType, resourceName, permission, operation, host, pattern]);
  const distinct = new Map(acls.map((acl) => [keyOf(acl), acl]));
  return [...distinct].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, acl]) => acl);
}

/** Only the literal name `*` is a wildcard. Unlike topics, other resources may have that character in their names. */
export function hasOrdinaryStar({ resourceName, pattern }: AccessRule): boolean {
  return resourceName.includes('*') && (resourceName !== '*' || pattern !== 'literal');
}

export function hasEffect(operation: Operation, { resourceType }: Pick<AccessRule, 'resourceType'>): boolean {
  return operation === 'all' || resourceOperations[resourceType].includes(operation);
}

/** Ignores case and underscores: Kafka's tools write DescribeConfigs, its logs DESCRIBE_CONFIGS. */
export function findName<Name extends string>(given: string, names: readonly Name[]): Name | undefined {
  const bare = given.trim().toLowerCase().replaceAll('_', '');
  return names.find((name) => name.toLowerCase() === bare);
}
