import { apis } from '@streambus/kafka';
import type { Operation, ResourceType } from '@streambus/security';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { requireSuccess } from '../http/console-error.ts';
import type { AccessRule } from '../schemas/access.ts';

/** Kafka's codes. */
const any = 1;
const permissions = { deny: 2, allow: 3 } as const;
const patterns = { literal: 3, prefixed: 4 } as const;
const resourceTypes = {
  topic: 2,
  group: 3,
  cluster: 4,
  transactionalId: 5,
  delegationToken: 6,
  user: 7,
  // Of StreamBus.
  subject: 100,
  registry: 101,
} as const satisfies Readonly<Record<ResourceType, number>>;
const operations = {
  all: 2,
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  clusterAction: 9,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
  createTokens: 13,
  describeTokens: 14,
  twoPhaseCommit: 15,
} as const satisfies Readonly<Record<Operation, number>>;

/** Lists the rules that have these fields, sorted by principal. @throws ConsoleError */
export async function listRules(
  cluster: ClusterClient,
  filter: { readonly [Field in keyof AccessRule]?: AccessRule[Field] | undefined },
): Promise<readonly AccessRule[]> {
  const { errorCode, errorMessage, resources } = await cluster.call(apis.describeAcls, toFilter(filter));
  requireSuccess(errorCode, 'ACLs', 'Describe on the cluster', errorMessage);
  const rules = resources.flatMap(({ resourceType, resourceName, patternType, acls }) =>
    acls.map(({ principal, host, operation, permissionType }) => ({
      principal,
      host,
      resourceName,
      permission: nameOf(permissions, permissionType),
      operation: nameOf(operations, operation),
      resourceType: nameOf(resourceTypes, resourceType),
      pattern: nameOf(patterns, patternType),
    })),
  );
  return rules.sort((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1));
}

/** @throws ConsoleError */
export async function addRule(cluster: ClusterClient, rule: AccessRule): Promise<void> {
  const { principal, host, resourceName } = rule;
  const creation = {
    principal,
    host,
    resourceName,
    resourceType: resourceTypes[rule.resourceType],
    resourcePatternType: patterns[rule.pattern],
    operation: operations[rule.operation],
    permissionType: permissions[rule.permission],
  };
  const { results } = await cluster.call(apis.createAcls, { creations: [creation] });
  for (const { errorCode, errorMessage } of results)
    requireSuccess(errorCode, 'ACL', 'Alter on the cluster', errorMessage);
}

/** Removes one rule. @returns whether it existed @throws ConsoleError */
export async function removeRule(cluster: ClusterClient, rule: AccessRule): Promise<boolean> {
  const { filterResults } = await cluster.call(apis.deleteAcls, { filters: [toFilter(rule)] });
  for (const { errorCode, errorMessage, matchingAcls } of filterResults) {
    requireSuccess(errorCode, 'ACL', 'Alter on the cluster', errorMessage);
    for (const each of matchingAcls) requireSuccess(each.errorCode, 'ACL', 'Alter on the cluster', each.errorMessage);
  }
  return filterResults.some(({ matchingAcls }) => matchingAcls.length > 0);
}

function toFilter(rule: { readonly [Field in keyof AccessRule]?: AccessRule[Field] | undefined }) {
  return {
    resourceTypeFilter: rule.resourceType === undefined ? any : resourceTypes[rule.resourceType],
    resourceNameFilter: rule.resourceName ?? null,
    patternTypeFilter: rule.pattern === undefined ? any : patterns[rule.pattern],
    principalFilter: rule.principal ?? null,
    hostFilter: rule.host ?? null,
    operation: rule.operation === undefined ? any : operations[rule.operation],
    permissionType: rule.permission === undefined ? any : permissions[rule.permission],
  };
}

function nameOf<Name extends string>(codes: Readonly<Record<Name, number>>, code: number): Name {
  const names = Object.keys(codes) as Name[];
  return names.find((name) => codes[name] === code) ?? (`code ${code}` as Name);
}
