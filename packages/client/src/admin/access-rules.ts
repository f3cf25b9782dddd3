import { apis } from '@streambus/kafka';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import { ClientError } from '../errors/client-error.ts';
import { protocolError } from '../errors/protocol-error.ts';

/** The numeric codes of the Kafka protocol (KIP-11, KIP-290). */
const resourceTypes = { topic: 2, group: 3, cluster: 4, transactionalId: 5, delegationToken: 6, user: 7 } as const;
const patterns = { literal: 3, prefixed: 4 } as const;
const permissions = { deny: 2, allow: 3 } as const;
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
} as const;
const any = 1;

/** An ACL: allows or denies a principal an operation on a resource. */
export interface AccessRule {
  /** Such as `User:alice`, or `User:*` for all users. */
  readonly principal: string;
  readonly permission: keyof typeof permissions;
  readonly operation: keyof typeof operations;
  readonly resource: keyof typeof resourceTypes;
  /** The name of the resource; `*` is any. The only name of `cluster` is `kafka-cluster`. */
  readonly name: string;
  /** `prefixed` selects all names that begin with `name`. Default `literal`. */
  readonly pattern?: keyof typeof patterns;
  /** The address that the user connects from. Default `*`, any. */
  readonly host?: string;
}

/** Matches the ACLs that have these field values. */
export type AccessRuleFilter = Partial<AccessRule>;

export async function listAccessRules(link: ClusterLink, filter: AccessRuleFilter): Promise<readonly AccessRule[]> {
  const what = 'list ACLs';
  return link.retry(what, async () => {
    const { errorCode, errorMessage, resources } = await link.call('any', apis.describeAcls, toFilter(filter));
    if (errorCode !== 0) throw protocolError(`cannot ${what}`, errorCode, errorMessage);
    return resources.flatMap(({ acls, ...resource }) => acls.map((acl) => fromAnswer({ ...resource, ...acl })));
  });
}

export async function addAccessRules(link: ClusterLink, rules: readonly AccessRule[]): Promise<void> {
  const creations = rules.map((rule) => ({
    resourceType: codeOf(resourceTypes, 'resource', rule.resource),
    resourceName: rule.name,
    resourcePatternType: codeOf(patterns, 'pattern', rule.pattern ?? 'literal'),
    principal: rule.principal,
    host: rule.host ?? '*',
    operation: codeOf(operations, 'operation', rule.operation),
    permissionType: codeOf(permissions, 'permission', rule.permission),
  }));
  const what = 'add ACLs';
  await link.retry(what, async () => {
    const { results } = await link.call('controller', apis.createAcls, { creations });
    for (const { errorCode, errorMessage } of results) {
      if (errorCode !== 0) throw protocolError(`cannot ${what}`, errorCode, errorMessage);
    }
  });
}

export async function deleteAccessRules(link: ClusterLink, filter: AccessRuleFilter): Promise<readonly AccessRule[]> {
  const what = 'delete ACLs';
  return link.retry(what, async () => {
    const { filterResults } = await link.call('controller', apis.deleteAcls, { filters: [toFilter(filter)] });
    return filterResults.flatMap(({ errorCode, errorMessage, matchingAcls }) => {
      if (errorCode !== 0) throw protocolError(`cannot ${what}`, errorCode, errorMessage);
      return matchingAcls.map(fromAnswer);
    });
  });
}

function toFilter(filter: AccessRuleFilter) {
  const { resource, name, pattern, principal, host, operation, permission } = filter;
  return {
    resourceTypeFilter: resource === undefined ? any : codeOf(resourceTypes, 'resource', resource),
    resourceNameFilter: name ?? null,
    patternTypeFilter: pattern === undefined ? any : codeOf(patterns, 'pattern', pattern),
    principalFilter: principal ?? null,
    hostFilter: host ?? null,
    operation: operation === undefined ? any : codeOf(operations, 'operation', operation),
    permissionType: permission === undefined ? any : codeOf(permissions, 'permission', permission),
  };
}

interface AnsweredRule {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly patternType: number;
  readonly principal: string;
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

function fromAnswer(answer: AnsweredRule): AccessRule {
  return {
    principal: answer.principal,
    permission: nameOf(permissions, answer.permissionType),
    operation: nameOf(operations, answer.operation),
    resource: nameOf(resourceTypes, answer.resourceType),
    name: answer.resourceName,
    pattern: nameOf(patterns, answer.patternType),
    host: answer.host,
  };
}

function codeOf<Table extends Readonly<Record<string, number>>>(table: Table, what: string, name: keyof Table): number {
  const code = table[name];
  if (code !== undefined) return code;
  const allowed = Object.keys(table).join(', ');
  throw new ClientError('CLIENT_INVALID', `${what} of an ACL is ${String(name)}; it must be one of ${allowed}`);
}

function nameOf<Table extends Readonly<Record<string, number>>>(table: Table, code: number): keyof Table & string {
  return Object.keys(table).find((name) => table[name] === code) ?? `unknown ${code}`;
}
