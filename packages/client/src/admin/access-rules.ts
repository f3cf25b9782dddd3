import type { ClusterLink } from '../cluster/cluster-link.ts';
import { type Acl, type AclFilter, createAcls, deleteAcls, describeAcls } from './operations/acls.ts';
import { withRetries } from './with-retries.ts';

/** An ACL: allows or denies a principal an operation on a resource. */
export interface AccessRule {
  /** Such as `User:alice`, or `User:*` for all users. */
  readonly principal: string;
  readonly permission: Acl['permission'];
  readonly operation: Acl['operation'];
  /** Only StreamBus has `subject` and `registry`. */
  readonly resource: Acl['resourceType'];
  /** The name of the resource; `*` is any. The only name of `cluster` is `kafka-cluster`. */
  readonly name: string;
  /** `prefixed` selects all names that begin with `name`. Default `literal`. */
  readonly pattern?: Acl['pattern'];
  /** The address that the user connects from. Default `*`, any. */
  readonly host?: string;
}

/** Matches the ACLs that have these field values. */
export type AccessRuleFilter = Partial<AccessRule>;

export async function listAccessRules(link: ClusterLink, filter: AccessRuleFilter): Promise<readonly AccessRule[]> {
  const own = toFilter(filter);
  return (await withRetries(link, 'list ACLs', (transport) => describeAcls(transport, own))).map(toRule);
}

export async function addAccessRules(link: ClusterLink, rules: readonly AccessRule[]): Promise<void> {
  const acls = rules.map(({ principal, permission, operation, resource, name, pattern, host }) => ({
    principal,
    permission,
    operation,
    resourceType: resource,
    resourceName: name,
    pattern: pattern ?? 'literal',
    host: host ?? '*',
  }));
  await withRetries(link, 'add ACLs', (transport) => createAcls(transport, acls));
}

export async function deleteAccessRules(link: ClusterLink, filter: AccessRuleFilter): Promise<readonly AccessRule[]> {
  const own = toFilter(filter);
  const deleted = await withRetries(link, 'delete ACLs', (transport) => deleteAcls(transport, [own]));
  return deleted.flat().map(toRule);
}

/** Reads each field by name: a spread would drop getters and inherited fields, and so match more ACLs. */
function toFilter({ principal, permission, operation, resource, name, pattern, host }: AccessRuleFilter): AclFilter {
  return { principal, permission, operation, resourceType: resource, resourceName: name, pattern, host };
}

function toRule({ principal, permission, operation, resourceType, resourceName, pattern, host }: Acl): AccessRule {
  return { principal, permission, operation, resource: resourceType, name: resourceName, pattern, host };
}
