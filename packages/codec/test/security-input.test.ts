import { expect, it } from 'vitest';
import { decodeMetadataCommand, encodeMetadataCommand } from '../src/index.ts';

const rule = {
  resourceType: 'topic',
  pattern: 'literal',
  resourceName: 'orders',
  principal: 'User:app',
  host: '*',
  operation: 'read',
  permission: 'allow',
} as const;
const adding = (fields: object) => ({ kind: 'changeAccessRules', add: [{ ...rule, ...fields }], remove: [] }) as const;

it.each([
  [
    { permission: 'DENY', pattern: 'PREFIXED' },
    { permission: 'deny', pattern: 'prefixed' },
  ],
  [
    { permission: 'ALLOW', pattern: undefined },
    { permission: 'allow', pattern: 'literal' },
  ],
])('stores %o as it is meant', (given, meant) => {
  expect(decodeMetadataCommand(encodeMetadataCommand(adding(given)))).toMatchObject({ add: [meant] });
});

it.each([
  [{ permission: 'denied' }, 'permission of an ACL is "denied"; it must be one of allow, deny'],
  [{ permission: undefined }, 'permission of an ACL'],
  [{ permission: 'deny', pattern: 'prefix' }, 'pattern of an ACL is "prefix"'],
])('refuses %o, which could widen access', (given, message) => {
  expect(() => encodeMetadataCommand(adding(given))).toThrow(message);
});

it('does not turn the quota of a numeric user id into the default of all users', () => {
  const changes = [{ entity: { user: 42 as never }, key: 'producer_byte_rate', value: 5 }] as const;
  const bytes = encodeMetadataCommand({ kind: 'configureClientQuotas', changes });
  expect(decodeMetadataCommand(bytes)).toMatchObject({ changes: [{ entity: { user: '42' } }] });
});
