import { MetadataError, quoted } from '../errors/errors.ts';
import type { AccessRule, ClientQuota, DelegationToken, UserCredentials } from '../state/security.ts';

/** The maximum length of names, principals and addresses. */
const maxTextLength = 1_000;

/** The maximum size of salts and keys. */
const maxSecretBytes = 1_000;

/** @throws MetadataError if there is a problem */
export function requireEntry(problem: string | undefined): void {
  if (problem !== undefined) throw new MetadataError('INVALID_REQUEST', problem);
}

/** Why an ACL cannot be stored. */
export function accessRuleProblem({ resourceName, principal, host }: AccessRule): string | undefined {
  return (
    textProblem('the resource name of an access rule', resourceName) ??
    textProblem('the principal of an access rule', principal) ??
    textProblem('the host of an access rule', host)
  );
}

/** Why the credentials of a user cannot be stored. */
export function credentialsProblem(user: string, credentials: UserCredentials): string | undefined {
  const problem = textProblem('the name of a user', user);
  if (problem !== undefined) return problem;
  if (credentials.length === 0) return `user ${quoted(user)} has no credentials`;
  for (const [index, { mechanism, iterations, salt, storedKey, serverKey }] of credentials.entries()) {
    if ((credentials[index - 1]?.mechanism ?? '') >= mechanism)
      return `the credentials of user ${quoted(user)} are not in order`;
    if (!isCount(iterations) || iterations < 1 || iterations > 2 ** 31 - 1)
      return `a credential of user ${quoted(user)} has ${iterations} iterations`;
    const bytes = Math.max(salt.length, storedKey.length, serverKey.length);
    if (bytes > maxSecretBytes)
      return `a credential of user ${quoted(user)} has a part of ${bytes} bytes; at most ${maxSecretBytes} are allowed`;
  }
  return undefined;
}

/** Why the quotas of an entity cannot be stored. */
export function quotaProblem({ entity, values }: ClientQuota): string | undefined {
  const { user, clientId, ip } = entity;
  const names = [user, clientId, ip].filter((name) => name !== undefined);
  if (names.length === 0 || (ip !== undefined && names.length > 1)) {
    return `a quota is for ${JSON.stringify(entity)}; it must be for a user, a client id, both, or an IP address`;
  }
  for (const name of names) {
    const problem = name === null ? undefined : textProblem('the name of a quota entity', name);
    if (problem !== undefined) return problem;
  }
  if (values.size === 0) return `${JSON.stringify(entity)} has no quotas`;
  for (const [key, value] of values) {
    const problem = textProblem('the name of a quota', key);
    if (problem !== undefined) return problem;
    if (!Number.isFinite(value)) return `quota ${quoted(key)} is ${value}; it must be a finite number`;
  }
  return undefined;
}

/** Why a delegation token cannot be stored. */
export function tokenProblem({ tokenId, owner, requester, renewers, ...times }: DelegationToken): string | undefined {
  const problem = textProblem('the id of a delegation token', tokenId);
  if (problem !== undefined) return problem;
  if (renewers.length > maxRenewers)
    return `a delegation token has ${renewers.length} renewers; it can have ${maxRenewers}`;
  for (const principal of [owner, requester, ...renewers]) {
    const unnamed = textProblem('a principal of a delegation token', principal);
    if (unnamed !== undefined) return unnamed;
  }
  const { issuedMs, expiresMs, maxMs } = times;
  const isInOrder = [issuedMs, expiresMs, maxMs].every(isCount) && expiresMs <= maxMs;
  return isInOrder
    ? undefined
    : `a delegation token issued at ${issuedMs} expires at ${expiresMs} and at ${maxMs} at the latest`;
}

const maxRenewers = 100;

function textProblem(what: string, text: string): string | undefined {
  if (text.length >= 1 && text.length <= maxTextLength) return undefined;
  return `${what} has ${text.length} characters; it must have 1 to ${maxTextLength}`;
}

export function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
