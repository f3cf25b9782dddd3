import type { SecurityCommand } from '@streambus/metadata';
import type { CommandCodecs } from './command-codec.ts';
import { CodecError } from './errors.ts';
import { count } from './fields.ts';
import { given } from './metadata-fields.ts';
import {
  credentialFromWire,
  credentialToWire,
  entityFromWire,
  entityToWire,
  ruleFromWire,
  ruleToWire,
  scramMechanisms,
  tokenFromWire,
  tokenToWire,
} from './security-fields.ts';

/** Commands for ACLs, users, client quotas and delegation tokens. */
export const securityCommands: CommandCodecs<SecurityCommand['kind']> = {
  changeAccessRules: {
    toWire: ({ add, remove }) => ({ add: add.map(ruleToWire), remove: remove.map(ruleToWire) }),
    fromWire: ({ add, remove }) => ({
      kind: 'changeAccessRules',
      add: add?.map(ruleFromWire) ?? [],
      remove: remove?.map(ruleFromWire) ?? [],
    }),
  },
  changeScramCredentials: {
    toWire: ({ set, remove }) => ({
      set: set.map(({ user, ...credential }) => ({ user, ...credentialToWire(credential) })),
      remove: remove.map(({ user, mechanism }) => ({ user, mechanism: scramMechanisms.encode(mechanism) })),
    }),
    fromWire: ({ set, remove }) => ({
      kind: 'changeScramCredentials',
      set: set?.map((credential) => ({ user: credential.user ?? '', ...credentialFromWire(credential) })) ?? [],
      remove:
        remove?.map(({ user, mechanism }) => ({
          user: user ?? '',
          mechanism: scramMechanisms.decode(mechanism ?? 0),
        })) ?? [],
    }),
  },
  configureClientQuotas: {
    toWire: ({ changes }) => ({
      changes: changes.map(({ entity, key, value }) => ({
        entity: entityToWire(entity),
        key,
        value: quotaValue(key, value),
      })),
    }),
    fromWire: ({ changes }) => ({
      kind: 'configureClientQuotas',
      changes:
        changes?.map(({ entity, key, value }) => ({
          entity: entityFromWire(entity),
          key: key ?? '',
          value: value ?? null,
        })) ?? [],
    }),
  },
  createDelegationToken: {
    toWire: ({ kind, ...token }) => tokenToWire(token),
    fromWire: (token) => ({ kind: 'createDelegationToken', ...tokenFromWire(token) }),
  },
  renewDelegationToken: {
    toWire: ({ tokenId, expiresMs }) => ({ tokenId, expiresMs: count(expiresMs, 'expiry') }),
    fromWire: ({ tokenId, expiresMs }) => ({
      kind: 'renewDelegationToken',
      tokenId: tokenId ?? '',
      expiresMs: expiresMs ?? 0,
    }),
  },
  expireDelegationToken: {
    toWire: ({ tokenId, expiresMs }) => ({
      tokenId,
      expiresMs: expiresMs === undefined ? null : count(expiresMs, 'expiry'),
    }),
    fromWire: ({ tokenId, expiresMs }) => ({
      kind: 'expireDelegationToken',
      tokenId: tokenId ?? '',
      ...given('expiresMs', expiresMs),
    }),
  },
};

/** An absent value would delete the quota, as null does. */
function quotaValue(key: string, value: number | null | undefined): number | null {
  if (value !== undefined) return value;
  throw new CodecError(
    'CODEC_NOT_ENCODABLE',
    `the quota ${key} has no value; it must be a number, or null to delete it`,
  );
}
