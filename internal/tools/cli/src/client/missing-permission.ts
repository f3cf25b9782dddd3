import { X509Certificate } from 'node:crypto';
import { subjectOf } from '@streambus/certificates';
import { delaysTopicName, isInternalTopic } from '@streambus/kafka';
import type { Operation, ResourceType } from '@streambus/security';
import { shellWord } from '../output/shell-word.ts';
import type { ClientConnection } from './client-connection.ts';

/** A permission that a request needs. */
export interface RequiredPermission {
  readonly operation: Operation;
  readonly type: ResourceType;
  /** Undefined for the cluster. */
  readonly name?: string;
}

export const resourceFlags: Readonly<Record<ResourceType, string>> = {
  topic: '--topic',
  group: '--group',
  cluster: '--cluster',
  transactionalId: '--transactional-id',
  delegationToken: '--delegation-token',
  user: '--user-principal',
  subject: '--subject',
  registry: '--registry',
};

/** The user that brokers will see for this client, unless rules map its certificate. Undefined if only they know. */
export function userOf({ security = {} }: Pick<ClientConnection, 'security'>): string | undefined {
  const { credentials, tls } = security;
  if (credentials !== undefined) return 'user' in credentials ? credentials.user : undefined;
  if (tls?.cert === undefined) return 'ANONYMOUS';
  const [certificate] = [tls.cert].flat();
  try {
    return certificate === undefined ? undefined : subjectOf(new X509Certificate(certificate).raw);
  } catch {
    return undefined;
  }
}

/**
 * `TOPIC_AUTHORIZATION_FAILED: user billing has no "read" permission on topic orders; "streambus acls add …" grants
 * it, unless a deny ACL matches`.
 */
export function describeMissingPermission(
  error: string,
  user: string | undefined,
  { operation, type, name }: RequiredPermission,
): string {
  const isChange = operation === 'create' || operation === 'delete' || operation === 'alter';
  if (isChange && type === 'topic' && name !== undefined && isInternalTopic(name))
    return `${error}: ${name} is an internal topic, which only the brokers create and change`;
  const resource = name === undefined ? `the ${type}` : `${wordsOf(type)} ${name}`;
  const subject = user === undefined ? 'this user' : `user ${user}`;
  const target = name === undefined ? resourceFlags[type] : `${resourceFlags[type]} ${shellWord(name)}`;
  const command = `streambus acls add ${user === undefined ? 'USER' : shellWord(user)} --allow ${operation} ${target}`;
  const message = `${error}: ${subject} has no "${operation}" permission on ${resource}; "${command}" grants it`;
  const isDelays = operation === 'read' && type === 'topic' && name === delaysTopicName;
  return isDelays
    ? `${message} to users with ClusterAction on the cluster, as this topic holds records of all topics`
    : `${message}, unless a deny ACL matches`;
}

function wordsOf(type: ResourceType): string {
  return type.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}
