import type {
  AccessRule,
  ClientQuota,
  DelegationToken,
  QuotaEntity,
  ScramCredential,
  ScramMechanism,
  UserCredentials,
} from '@streambus/metadata';
import { CodecError } from './errors.ts';
import { count, type EnumTable, enumTable, int32 } from './fields.ts';
import type { metadata as wire } from './generated/metadata.js';

const resourceTypes = enumTable<AccessRule['resourceType']>('type of a resource', [
  'topic',
  'group',
  'cluster',
  'transactionalId',
  'delegationToken',
  'user',
  'subject',
  'registry',
]);

const operations = enumTable<AccessRule['operation']>('operation of an ACL', [
  'all',
  'read',
  'write',
  'create',
  'delete',
  'alter',
  'describe',
  'clusterAction',
  'describeConfigs',
  'alterConfigs',
  'idempotentWrite',
  'createTokens',
  'describeTokens',
  'twoPhaseCommit',
]);

const patterns = enumTable<string>('pattern of an ACL', ['literal', 'prefixed']);
const permissions = enumTable<string>('permission of an ACL', ['allow', 'deny']);

/** The numbers of `ScramMechanism`. */
export const scramMechanisms: EnumTable<ScramMechanism> = enumTable('SCRAM mechanism', [
  'SCRAM-SHA-256',
  'SCRAM-SHA-512',
]);

export function ruleToWire(rule: AccessRule): wire.AccessRule.$Properties {
  const { resourceType, pattern, resourceName, principal, host, operation, permission } = rule;
  return {
    resourceType: resourceTypes.encode(resourceType),
    // JavaScript callers use Kafka's upper-case names too, and a denial must never become a grant.
    isPrefix: patterns.encode(`${pattern ?? 'literal'}`.toLowerCase()) === 1,
    resourceName,
    principal,
    host,
    operation: operations.encode(operation),
    isDenial: permissions.encode(`${permission}`.toLowerCase()) === 1,
  };
}

export function ruleFromWire(rule: wire.AccessRule.$Properties): AccessRule {
  return {
    resourceType: resourceTypes.decode(rule.resourceType ?? 0),
    pattern: rule.isPrefix === true ? 'prefixed' : 'literal',
    resourceName: rule.resourceName ?? '',
    principal: rule.principal ?? '',
    host: rule.host ?? '',
    operation: operations.decode(rule.operation ?? 0),
    permission: rule.isDenial === true ? 'deny' : 'allow',
  };
}

export function credentialToWire(credential: ScramCredential): wire.ScramCredential.$Properties {
  const { mechanism, iterations, salt, storedKey, serverKey, isOutdated } = credential;
  return {
    mechanism: scramMechanisms.encode(mechanism),
    iterations: int32(iterations, 'number of iterations'),
    salt,
    storedKey,
    serverKey,
    ...(isOutdated === true && { isOutdated }),
  };
}

export function credentialFromWire(credential: wire.ScramCredential.$Properties): ScramCredential {
  return {
    mechanism: scramMechanisms.decode(credential.mechanism ?? 0),
    iterations: credential.iterations ?? 0,
    salt: copied(credential.salt),
    storedKey: copied(credential.storedKey),
    serverKey: copied(credential.serverKey),
    ...(credential.isOutdated === true && { isOutdated: true }),
  };
}

/** A view would keep the whole entry or snapshot in memory. */
function copied(bytes: Uint8Array | null | undefined): Uint8Array {
  return new Uint8Array(bytes ?? []);
}

export function userToWire([user, credentials]: readonly [string, UserCredentials]): wire.UserCredentials.$Properties {
  return { user, credentials: credentials.map(credentialToWire) };
}

export function userFromWire({
  user,
  credentials,
}: wire.UserCredentials.$Properties): readonly [string, UserCredentials] {
  return [user ?? '', credentials?.map(credentialFromWire) ?? []];
}

export function entityToWire({ user, clientId, ip }: QuotaEntity): wire.QuotaEntity.$Properties {
  return { user: entityName(user), clientId: entityName(clientId), ip: entityName(ip) };
}

/** The default entity is an empty name. */
function entityName(name: string | null | undefined): string | null {
  if (name === '') throw new CodecError('CODEC_NOT_ENCODABLE', 'the name of a quota entity is empty');
  if (name === undefined) return null;
  // protobufjs would write a numeric id as the empty name.
  return name === null ? '' : String(name);
}

export function entityFromWire(entity: wire.QuotaEntity.$Properties | null | undefined): QuotaEntity {
  const { user, clientId, ip } = entity ?? {};
  return { ...namedEntity('user', user), ...namedEntity('clientId', clientId), ...namedEntity('ip', ip) };
}

function namedEntity(type: keyof QuotaEntity, name: string | null | undefined): QuotaEntity {
  return typeof name === 'string' ? { [type]: name === '' ? null : name } : {};
}

export function quotaToWire({ entity, values }: ClientQuota): wire.ClientQuota.$Properties {
  return { entity: entityToWire(entity), values: Array.from(values, ([key, value]) => ({ key, value })) };
}

export function quotaFromWire({ entity, values }: wire.ClientQuota.$Properties): ClientQuota {
  return {
    entity: entityFromWire(entity),
    values: new Map(values?.map(({ key, value }) => [key ?? '', value ?? 0])),
  };
}

export function tokenToWire(token: DelegationToken): wire.DelegationToken.$Properties {
  const { tokenId, owner, requester, renewers, issuedMs, maxMs, expiresMs } = token;
  return {
    tokenId,
    owner,
    requester,
    renewers: [...renewers],
    issuedMs: count(issuedMs, 'time of issue'),
    maxMs: count(maxMs, 'latest expiry'),
    expiresMs: count(expiresMs, 'expiry'),
  };
}

export function tokenFromWire(token: wire.DelegationToken.$Properties): DelegationToken {
  return {
    tokenId: token.tokenId ?? '',
    owner: token.owner ?? '',
    requester: token.requester ?? '',
    renewers: token.renewers ?? [],
    issuedMs: token.issuedMs ?? 0,
    maxMs: token.maxMs ?? 0,
    expiresMs: token.expiresMs ?? 0,
  };
}
