import { apis } from '@streambus/kafka';
import type { AccessRule as Acl, Operation, ResourceType } from '@streambus/security';
import { ClientError } from '../../support/errors/client-error.ts';
import { requireSuccess } from './results.ts';
import type { AdminTransport } from './transport.ts';

export type { Acl };

interface AclCodes {
  readonly resourceType: Readonly<Record<ResourceType, number>>;
  /** `matching` is only for filters: it selects the literal, prefixed and wildcard ACLs that apply to a name. */
  readonly pattern: Readonly<Record<Acl['pattern'] | 'matching', number>>;
  readonly permission: Readonly<Record<Acl['permission'], number>>;
  readonly operation: Readonly<Record<Operation, number>>;
}

/** The protocol's codes (KIP-11, KIP-290). Only StreamBus has `subject` and `registry`. */
export const aclCodes: AclCodes = {
  resourceType: {
    topic: 2,
    group: 3,
    cluster: 4,
    transactionalId: 5,
    delegationToken: 6,
    user: 7,
    subject: 100,
    registry: 101,
  },
  pattern: { matching: 2, literal: 3, prefixed: 4 },
  permission: { deny: 2, allow: 3 },
  operation: {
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
  },
};
const any = 1;

/** An ACL to create. Enumerated fields take a name or the protocol's code. */
export type NewAcl = {
  readonly [Field in keyof Acl]: Field extends keyof AclCodes ? keyof AclCodes[Field] | number : string;
};

/** Selects the ACLs that have these field values. */
export type AclFilter = { readonly [Field in keyof Acl]?: NewAcl[Field] | undefined };

/** @throws ClientError */
export async function describeAcls(transport: AdminTransport, filter: AclFilter): Promise<readonly Acl[]> {
  const response = await transport.call('any', apis.describeAcls, encodeFilter(filter));
  requireSuccess(response, 'cannot list ACLs');
  return response.resources.flatMap(({ acls, ...resource }) => acls.map((acl) => decode({ ...resource, ...acl })));
}

/** Existing ACLs are left as they are. @throws ClientError for the first that is refused; others may be created */
export async function createAcls(transport: AdminTransport, acls: readonly NewAcl[]): Promise<void> {
  const creations = acls.map((acl) => ({
    resourceType: codeOf('resourceType', acl.resourceType),
    resourceName: acl.resourceName,
    resourcePatternType: codeOf('pattern', acl.pattern),
    principal: acl.principal,
    host: acl.host,
    operation: codeOf('operation', acl.operation),
    permissionType: codeOf('permission', acl.permission),
  }));
  const { results } = await transport.call('controller', apis.createAcls, { creations });
  for (const index of acls.keys()) requireSuccess(results[index], 'cannot add ACLs');
}

/** @returns the deleted ACLs of each filter @throws ClientError for the first error; others may be deleted */
export async function deleteAcls(
  transport: AdminTransport,
  filters: readonly AclFilter[],
): Promise<readonly (readonly Acl[])[]> {
  const { filterResults } = await transport.call('controller', apis.deleteAcls, { filters: filters.map(encodeFilter) });
  return filters.map((_, index) => {
    const result = filterResults[index];
    requireSuccess(result, 'cannot delete ACLs');
    for (const match of result.matchingAcls) requireSuccess(match, 'cannot delete ACLs');
    return result.matchingAcls.map(decode);
  });
}

function encodeFilter({ resourceType = any, pattern = any, operation = any, permission = any, ...names }: AclFilter) {
  return {
    resourceTypeFilter: codeOf('resourceType', resourceType),
    resourceNameFilter: names.resourceName ?? null,
    patternTypeFilter: codeOf('pattern', pattern),
    principalFilter: names.principal ?? null,
    hostFilter: names.host ?? null,
    operation: codeOf('operation', operation),
    permissionType: codeOf('permission', permission),
  };
}

type AclEntry = Pick<Acl, 'host' | 'principal' | 'resourceName'> &
  Readonly<Record<'operation' | 'patternType' | 'permissionType' | 'resourceType', number>>;

function decode(entry: AclEntry): Acl {
  return {
    principal: entry.principal,
    permission: nameOf('permission', entry.permissionType),
    operation: nameOf('operation', entry.operation),
    resourceType: nameOf('resourceType', entry.resourceType),
    pattern: nameOf('pattern', entry.patternType),
    resourceName: entry.resourceName,
    host: entry.host,
  };
}

function codeOf(field: keyof AclCodes, name: string | number): number {
  const code = typeof name === 'number' ? name : Object.entries(aclCodes[field]).find(([key]) => key === name)?.[1];
  if (code !== undefined) return code;
  const allowed = Object.keys(aclCodes[field]).join(', ');
  const label = field === 'resourceType' ? 'resource' : field;
  throw new ClientError('CLIENT_INVALID', `${label} of an ACL is ${String(name)}; it must be one of ${allowed}`);
}

/** A newer broker may have codes that this client lacks. */
function nameOf<Field extends keyof AclCodes>(field: Field, code: number): Acl[Field] {
  return (Object.entries(aclCodes[field]).find(([, value]) => value === code)?.[0] ?? `unknown ${code}`) as Acl[Field];
}
