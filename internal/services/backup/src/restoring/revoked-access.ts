import type { AccessRule, MetadataState, ScramCredential } from '@streambus/metadata';
import type { ObjectStore } from '@streambus/object-store';
import { isSameCluster } from '../location/same-cluster.ts';
import type { BackupContents } from './backup-contents.ts';
import { readIntactMetadata } from './find-metadata.ts';

/** Compares a restored state with the newest intact metadata of its cluster; see {@link describeRevokedAccess}. */
export async function findRevokedAccess(
  store: ObjectStore,
  { clusterId, metadata, later }: BackupContents,
): Promise<readonly string[]> {
  // A deposed controller may save an older version under a later time.
  for (const object of later.metadata.toSorted((one, other) => other.version - one.version)) {
    if (object.version <= metadata.version) break;
    const newest = await readIntactMetadata(store, object);
    if (newest !== undefined && isSameCluster(clusterId, metadata, newest))
      return describeRevokedAccess(metadata, newest, object.timeMs);
  }
  return [];
}

/**
 * One sentence for each revocation that a return to the state `before` undoes. Credentials are salted, so a password
 * that was set to the same value counts as changed.
 *
 * @param afterMs - the wall time of the state `after`
 */
function describeRevokedAccess(before: MetadataState, after: MetadataState, afterMs: number): string[] {
  const lines: string[] = [];
  for (const [user, credentials] of before.scramCredentials) {
    const current = after.scramCredentials.get(user);
    const isKept = ({ storedKey }: ScramCredential) =>
      current?.some((each) => Buffer.compare(each.storedKey, storedKey) === 0);
    if (current === undefined) lines.push(`the removed user ${user} is back`);
    else if (!credentials.every(isKept)) lines.push(`an earlier password of ${user} is valid again`);
  }
  for (const [id, { owner, expiresMs }] of before.delegationTokens) {
    if (expiresMs > Math.max(afterMs, after.delegationTokens.get(id)?.expiresMs ?? 0))
      lines.push(`the revoked delegation token ${id} of ${owner} is back`);
  }
  for (const [key, rule] of before.accessRules)
    if (rule.permission === 'allow' && !after.accessRules.has(key))
      lines.push(`a removed ACL is back: ${describeRule(rule)}`);
  for (const [key, rule] of after.accessRules)
    if (rule.permission === 'deny' && !before.accessRules.has(key))
      lines.push(`a later ACL is missing: ${describeRule(rule)}`);
  return lines;
}

/** An ACL from the metadata or from the admin API. */
export type Rule = Pick<AccessRule, 'host' | 'pattern' | 'principal' | 'resourceName'> &
  Readonly<Record<'operation' | 'permission' | 'resourceType', string>>;

export function describeRule({
  permission,
  principal,
  host,
  operation,
  resourceType,
  pattern,
  resourceName,
}: Rule): string {
  const from = host === '*' ? '' : ` from ${host}`;
  return `${permission} ${principal}${from} ${operation} on ${resourceType}${pattern === 'prefixed' ? ' prefix' : ''} ${resourceName}`;
}
