import type { SortedMap } from '@streambus/runtime';
import type { PlainResult } from '../commands/results.ts';
import type {
  ChangeAccessRulesCommand,
  ChangeScramCredentialsCommand,
  ConfigureClientQuotasCommand,
  CreateDelegationTokenCommand,
  ExpireDelegationTokenCommand,
  RenewDelegationTokenCommand,
} from '../commands/security-commands.ts';
import { MetadataError, quoted } from '../errors/errors.ts';
import { metadataLevel, passwordsFromLevel } from '../features/metadata-level.ts';
import type { Draft } from '../state/draft.ts';
import {
  type AccessRule,
  accessRuleKey,
  type ClientQuota,
  type DelegationToken,
  quotaEntityKey,
  type ScramCredential,
  type ScramMechanism,
  type UserCredentials,
} from '../state/security.ts';
import { accessRuleProblem, credentialsProblem, quotaProblem, requireEntry, tokenProblem } from './security-entries.ts';
import { requireCapacity, requireChangeCount, requireSecurity } from './security-limits.ts';

export function changeAccessRules(draft: Draft, { add, remove }: ChangeAccessRulesCommand): PlainResult {
  requireSecurity(draft);
  requireChangeCount(add.length + remove.length);
  let rules = draft.security.accessRules;
  for (const rule of remove) rules = rules.delete(accessRuleKey(rule));
  const added = new Map<string, AccessRule>();
  for (const rule of add) {
    requireEntry(accessRuleProblem(rule));
    const key = accessRuleKey(rule);
    if (!rules.has(key)) added.set(key, rule);
  }
  if (added.size > 0) rules = rules.setAll(added);
  requireCapacity(draft, rules.size, added.size, 'access rules');
  draft.changeSecurity({ accessRules: rules });
  return { kind: 'changeAccessRules' };
}

export function changeScramCredentials(draft: Draft, { set, remove }: ChangeScramCredentialsCommand): PlainResult {
  requireSecurity(draft);
  requireChangeCount(set.length + remove.length);
  const before = draft.security.scramCredentials;
  const level = metadataLevel(draft);
  let users = before;
  for (const { user, mechanism } of remove) {
    // Removing one credential can also remove the next one.
    const known = level >= passwordsFromLevel ? before : users;
    if (known.get(user)?.some((credential) => credential.mechanism === mechanism) !== true) {
      throw new MetadataError('UNKNOWN_CREDENTIAL', `user ${quoted(user)} has no ${mechanism} credential`);
    }
    const left = withoutCredential(users.get(user) ?? [], mechanism, level);
    users = left.length === 0 ? users.delete(user) : users.set(user, left);
  }
  for (const { user, ...credential } of set) {
    const credentials = withCredential(users.get(user) ?? [], credential, level);
    requireEntry(credentialsProblem(user, credentials));
    users = users.set(user, credentials);
  }
  requireCapacity(draft, users.size, users.size - before.size, 'users');
  draft.changeSecurity({ scramCredentials: users });
  if (level >= passwordsFromLevel)
    removeTokensOf(draft, new Set(remove.flatMap(({ user }) => (users.has(user) ? [] : [`User:${user}`]))));
  return { kind: 'changeScramCredentials' };
}

/** A token authenticates as its owner, so it ends with that user, and not with its requester. */
function removeTokensOf(draft: Draft, owners: ReadonlySet<string>): void {
  if (owners.size === 0) return;
  const { delegationTokens } = draft.security;
  let left = delegationTokens;
  for (const [tokenId, { owner }] of delegationTokens) if (owners.has(owner)) left = left.delete(tokenId);
  if (left !== delegationTokens) draft.changeSecurity({ delegationTokens: left });
}

export function configureClientQuotas(draft: Draft, { changes }: ConfigureClientQuotasCommand): PlainResult {
  requireSecurity(draft);
  requireChangeCount(changes.length);
  let quotas = draft.security.clientQuotas;
  const before = quotas.size;
  for (const { entity, key, value } of changes) {
    const entityKey = quotaEntityKey(entity);
    const values = new Map(quotas.get(entityKey)?.values);
    if (value === null) values.delete(key);
    else values.set(key, value);
    if (values.size === 0) {
      quotas = quotas.delete(entityKey);
      continue;
    }
    const quota: ClientQuota = {
      entity,
      values: new Map([...values].sort(([one], [other]) => (one < other ? -1 : 1))),
    };
    requireEntry(quotaProblem(quota));
    quotas = quotas.set(entityKey, quota);
  }
  requireCapacity(draft, quotas.size, quotas.size - before, 'client quotas');
  draft.changeSecurity({ clientQuotas: quotas });
  return { kind: 'configureClientQuotas' };
}

export function createDelegationToken(draft: Draft, { kind, ...token }: CreateDelegationTokenCommand): PlainResult {
  requireSecurity(draft);
  requireEntry(tokenProblem(token));
  const tokens = draft.security.delegationTokens;
  if (tokens.has(token.tokenId)) {
    throw new MetadataError('INVALID_REQUEST', `delegation token ${quoted(token.tokenId)} exists already`);
  }
  requireCapacity(draft, tokens.size + 1, 1, 'delegation tokens');
  draft.changeSecurity({ delegationTokens: tokens.set(token.tokenId, token) });
  return { kind };
}

export function renewDelegationToken(
  draft: Draft,
  { kind, tokenId, expiresMs }: RenewDelegationTokenCommand,
): PlainResult {
  requireSecurity(draft);
  const renewed = { ...requireToken(draft.security.delegationTokens, tokenId), expiresMs };
  requireEntry(tokenProblem(renewed));
  draft.changeSecurity({ delegationTokens: draft.security.delegationTokens.set(tokenId, renewed) });
  return { kind };
}

export function expireDelegationToken(
  draft: Draft,
  { kind, tokenId, expiresMs }: ExpireDelegationTokenCommand,
): PlainResult {
  requireSecurity(draft);
  const tokens = draft.security.delegationTokens;
  const token = requireToken(tokens, tokenId);
  if (expiresMs === undefined || token.expiresMs === expiresMs) {
    draft.changeSecurity({ delegationTokens: tokens.delete(tokenId) });
  }
  return { kind };
}

function requireToken(tokens: SortedMap<string, DelegationToken>, tokenId: string): DelegationToken {
  const token = tokens.get(tokenId);
  if (token === undefined) throw new MetadataError('UNKNOWN_TOKEN', `there is no delegation token ${quoted(tokenId)}`);
  return token;
}

/** Removes a user's credential, and any other credential that was stored for the same password. */
function withoutCredential(present: UserCredentials, mechanism: ScramMechanism, level: number): UserCredentials {
  const removed = present.find((credential) => credential.mechanism === mechanism);
  const others = present.filter((credential) => credential !== removed);
  if (removed === undefined || level < passwordsFromLevel) return others;
  return others.filter((other) => !areOnePassword(removed, other));
}

/** Adds a credential, or replaces the one of its mechanism. */
function withCredential(present: UserCredentials, added: ScramCredential, level: number): UserCredentials {
  const left = withoutCredential(present, added.mechanism, level);
  const others = level < passwordsFromLevel ? left : left.map((other) => ({ ...other, isOutdated: true as const }));
  return [...others, added].sort((one, other) => (one.mechanism < other.mechanism ? -1 : 1));
}

/**
 * Whether two credentials of a user were stored for one password. `streambus users add`, the console and the first
 * start store one for each mechanism, so an operator who changes or deletes one with Kafka's tools may not know of the
 * other. Credentials that Kafka's tools store are independent.
 */
function areOnePassword(one: ScramCredential, other: ScramCredential): boolean {
  return hasOwnSalt(one) && hasOwnSalt(other);
}

const ownSaltBytes = 24;

/** Whether StreamBus made the salt: 24 random bytes. The salts of Kafka's tools are text. */
export function hasOwnSalt({ salt }: Pick<ScramCredential, 'salt'>): boolean {
  return salt.length === ownSaltBytes && salt.some((byte) => byte < 0x20 || byte > 0x7e);
}
