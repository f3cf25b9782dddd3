import { emptySortedMap, type SortedMap } from '@streambus/runtime';

/** An ACL. The fields are those of `AccessRule` in `@streambus/security`. */
export interface AccessRule {
  readonly resourceType:
    | 'topic'
    | 'group'
    | 'cluster'
    | 'transactionalId'
    | 'delegationToken'
    | 'user'
    /** Since level 9, like `registry`. */
    | 'subject'
    | 'registry';
  /** `prefixed`: for every resource whose name starts with {@link resourceName}. */
  readonly pattern: 'literal' | 'prefixed';
  /** `*` with the pattern `literal`: every resource of the type. `kafka-cluster` is the cluster. */
  readonly resourceName: string;
  /** Such as `User:alice`; `User:*` matches all users. */
  readonly principal: string;
  /** An IP address, or `*`. */
  readonly host: string;
  readonly operation:
    | 'all'
    | 'read'
    | 'write'
    | 'create'
    | 'delete'
    | 'alter'
    | 'describe'
    | 'clusterAction'
    | 'describeConfigs'
    | 'alterConfigs'
    | 'idempotentWrite'
    | 'createTokens'
    | 'describeTokens'
    | 'twoPhaseCommit';
  readonly permission: 'allow' | 'deny';
}

/** The SCRAM mechanisms that Kafka has. */
export type ScramMechanism = 'SCRAM-SHA-256' | 'SCRAM-SHA-512';

/** The data that a server stores to verify SCRAM authentication (RFC 5802). It does not reveal the password. */
export interface ScramCredential {
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
  readonly salt: Uint8Array;
  readonly storedKey: Uint8Array;
  readonly serverKey: Uint8Array;
  /**
   * Set if the user later got a credential for another mechanism. The password of this credential then works only
   * with its own mechanism. Since level 7; the order of older credentials is unknown.
   */
  readonly isOutdated?: true;
}

/** The credentials of one user, at most one for each mechanism, sorted by mechanism. */
export type UserCredentials = readonly ScramCredential[];

/**
 * The clients that a quota applies to, by user and client id, or by IP address. `null` is the default entity, for
 * clients without a quota of their own. An absent field matches any value.
 */
export interface QuotaEntity {
  readonly user?: string | null;
  readonly clientId?: string | null;
  /** Cannot be combined with a user or a client id. */
  readonly ip?: string | null;
}

/** The quotas of an entity. */
export interface ClientQuota {
  readonly entity: QuotaEntity;
  /** The quotas, at least one, sorted by their Kafka names such as `producer_byte_rate`. */
  readonly values: ReadonlyMap<string, number>;
}

/**
 * A delegation token. Its secret is not here: it is computed from the id with a key that only the brokers have.
 *
 * Times are Unix time in milliseconds.
 */
export interface DelegationToken {
  readonly tokenId: string;
  /** Such as `User:alice`. A client that authenticates with the token becomes this principal. */
  readonly owner: string;
  /** The principal that has created the token. */
  readonly requester: string;
  /** Principals that may renew and expire the token, besides its owner. */
  readonly renewers: readonly string[];
  readonly issuedMs: number;
  /** It cannot be renewed beyond this time. */
  readonly maxMs: number;
  readonly expiresMs: number;
}

/** ACLs, credentials, quotas and tokens. Empty below metadata level 4. */
export interface SecurityState {
  /** By {@link accessRuleKey}. */
  readonly accessRules: SortedMap<string, AccessRule>;
  /** By user. Users without credentials are absent. */
  readonly scramCredentials: SortedMap<string, UserCredentials>;
  /** By {@link quotaEntityKey}. Entities without quotas are absent. */
  readonly clientQuotas: SortedMap<string, ClientQuota>;
  /** By token id. */
  readonly delegationTokens: SortedMap<string, DelegationToken>;
}

/** Some entries of a {@link SecurityState}. */
export interface SecurityEntries {
  readonly accessRules: readonly AccessRule[];
  /** By user. */
  readonly scramCredentials: readonly (readonly [string, UserCredentials])[];
  readonly clientQuotas: readonly ClientQuota[];
  readonly delegationTokens: readonly DelegationToken[];
}

/** No rules, credentials, quotas and tokens. */
export const noSecurity: SecurityState = {
  accessRules: emptySortedMap(),
  scramCredentials: emptySortedMap(),
  clientQuotas: emptySortedMap(),
  delegationTokens: emptySortedMap(),
};

/**
 * The key of a rule in {@link SecurityState.accessRules}, made of all its fields. Rules of one resource are neighbours.
 */
export function accessRuleKey(rule: AccessRule): string {
  const { resourceType, pattern, resourceName, principal, host, operation, permission } = rule;
  // Kafka allows any character in names, so the parts are quoted.
  return JSON.stringify([resourceType, resourceName, pattern, principal, host, operation, permission]);
}

/** The key of an entity in {@link SecurityState.clientQuotas}. */
export function quotaEntityKey({ user, clientId, ip }: QuotaEntity): string {
  return JSON.stringify({ user, clientId, ip });
}

/** The parts of a {@link SecurityState}. */
export function securityOf(state: SecurityState): SecurityState {
  const { accessRules, scramCredentials, clientQuotas, delegationTokens } = state;
  return { accessRules, scramCredentials, clientQuotas, delegationTokens };
}
