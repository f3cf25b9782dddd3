import type { AccessRule, DelegationToken, QuotaEntity, ScramCredential, ScramMechanism } from '../state/security.ts';

/** Adds and removes ACLs. Rules that exist already, or do not exist, are ignored. Requires metadata level 4. */
export interface ChangeAccessRulesCommand {
  readonly kind: 'changeAccessRules';
  /** At most 1,000 in both lists. */
  readonly add: readonly AccessRule[];
  readonly remove: readonly AccessRule[];
}

/** The credential of a user. */
export interface NamedScramCredential extends ScramCredential {
  /** 1 to 249 characters. */
  readonly user: string;
}

/** Names a credential. */
export interface ScramCredentialName {
  readonly user: string;
  readonly mechanism: ScramMechanism;
}

/**
 * Sets and removes credentials of users. It is refused with `UNKNOWN_CREDENTIAL` if one to remove does not exist.
 * Requires metadata level 4.
 */
export interface ChangeScramCredentialsCommand {
  readonly kind: 'changeScramCredentials';
  /** At most 1,000 in both lists. */
  readonly set: readonly NamedScramCredential[];
  readonly remove: readonly ScramCredentialName[];
}

/** A change of one quota. */
export interface ClientQuotaChange {
  readonly entity: QuotaEntity;
  /** Kafka's name, such as `producer_byte_rate`. */
  readonly key: string;
  /** `null` removes the quota. */
  readonly value: number | null;
}

/** Changes quotas of clients. Requires metadata level 4. */
export interface ConfigureClientQuotasCommand {
  readonly kind: 'configureClientQuotas';
  /** At most 1,000. */
  readonly changes: readonly ClientQuotaChange[];
}

/** Creates a delegation token. Requires metadata level 4. */
export interface CreateDelegationTokenCommand extends DelegationToken {
  readonly kind: 'createDelegationToken';
}

/** Changes when a delegation token expires. Requires metadata level 4. */
export interface RenewDelegationTokenCommand {
  readonly kind: 'renewDelegationToken';
  readonly tokenId: string;
  /** At most {@link DelegationToken.maxMs}. */
  readonly expiresMs: number;
}

/** Removes a delegation token. Requires metadata level 4. */
export interface ExpireDelegationTokenCommand {
  readonly kind: 'expireDelegationToken';
  readonly tokenId: string;
  /** If set, a token that was renewed, and so expires at another time, is not removed. */
  readonly expiresMs?: number;
}

/** The commands that change a {@link SecurityState}. */
export type SecurityCommand =
  | ChangeAccessRulesCommand
  | ChangeScramCredentialsCommand
  | ConfigureClientQuotasCommand
  | CreateDelegationTokenCommand
  | RenewDelegationTokenCommand
  | ExpireDelegationTokenCommand;
