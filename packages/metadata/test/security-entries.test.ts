import type { AccessRule, MetadataCommand, MetadataState, ScramMechanism } from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { atLevel, codeOf, run } from './cluster.ts';
import { additions, credential, fullState, quota, rule, token } from './full-state.ts';

const [sha256, sha512] = ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;

function change(set: readonly ScramMechanism[], remove: readonly ScramMechanism[], fields = {}): MetadataCommand {
  return {
    kind: 'changeScramCredentials',
    set: set.map((mechanism) => ({ ...credential, user: 'ann', mechanism, ...fields })),
    remove: remove.map((mechanism) => ({ user: 'ann', mechanism, ...fields })),
  };
}

it('ACLs that differ in any field are separate, and removals precede additions', () => {
  const other: AccessRule = {
    resourceType: 'group',
    pattern: 'prefixed',
    resourceName: 'T',
    principal: 'User:Ann',
    host: '::1',
    operation: 'write',
    permission: 'deny',
  };
  const variants = Object.entries(other).map(([field, value]) => ({ ...rule, [field]: value }));
  const state = run(fullState(), { kind: 'changeAccessRules', add: [rule, ...variants], remove: [rule] });
  expect(state.accessRules.size).toBe(8);
  expect([...run(state, { kind: 'changeAccessRules', add: [], remove: variants }).accessRules.values()]).toEqual([
    rule,
  ]);
});

it('each quota of each entity is separate, and an entity ends with its last quota', () => {
  const entities = [
    ...['user', 'clientId', 'ip'].flatMap((type) => [{ [type]: null }, { [type]: 'a' }]),
    { user: 'a', clientId: null },
  ];
  const set = (key: string, value: number | null): MetadataCommand => ({
    kind: 'configureClientQuotas',
    changes: entities.map((entity) => ({ entity, key, value })),
  });
  const valuesOf = ({ clientQuotas }: MetadataState) =>
    Array.from(clientQuotas.values(), ({ values }) => [...values].join(' '));
  const state = run(atLevel(16), set('b', 1), set('a', 0), set('c', 2));
  const fewer = run(state, set('b', null), set('c', null));
  expect(valuesOf(state)).toEqual(entities.map(() => 'a,0 b,1 c,2'));
  expect(valuesOf(fewer)).toEqual(entities.map(() => 'a,0'));
  expect(valuesOf(run(fewer, additions.clientQuotas, set('a', null)))).toEqual([`${quota.key},1`]);
});

describe('credentials', () => {
  it.each([
    [24, 0x1f, true],
    [24, 0x20, false],
    [24, 0x7e, false],
    [24, 0x7f, true],
    [23, 0, false],
    [25, 0, false],
  ])('with a salt of %i bytes that contains %i end together: %s', (length, byte, together) => {
    const salt = new Uint8Array(length).fill(0x61).with(5, byte);
    const state = run(atLevel(7), change([sha512], []), change([sha256], [], { salt }));
    expect(state.scramCredentials.get('ann')?.map(({ isOutdated }) => isOutdated)).toEqual([undefined, true]);
    for (const mechanism of [sha256, sha512])
      expect(run(state, change([], [mechanism])).scramCredentials.has('ann')).toBe(!together);
  });

  it.each([6, 7])('must exist to be removed at level %i', (level) => {
    const [one, both] = [run(atLevel(level), change([sha256], [])), run(atLevel(level), change([sha256, sha512], []))];
    expect(codeOf(one, change([], [sha512]))).toBe('UNKNOWN_CREDENTIAL');
    expect(codeOf(one, change([], [sha256], { user: 'bob' }))).toBe('UNKNOWN_CREDENTIAL');
    expect(codeOf(one, change([], [sha256, sha256]))).toBe(level === 6 ? 'UNKNOWN_CREDENTIAL' : 'applied');
    expect(run(both, change([], [sha256, sha512])).scramCredentials.size).toBe(0);
  });
});

describe('a delegation token', () => {
  it('ends with the last credential of its owner from level 7 on, and not with its requester', () => {
    const bob = { user: 'bob' };
    const tokens = [additions.delegationTokens, { ...additions.delegationTokens, tokenId: 'second' }];
    const left = (level: number, command: MetadataCommand): number =>
      run(atLevel(level), change([sha256], []), change([sha256], [], bob), ...tokens, command).delegationTokens.size;
    expect([6, 7].map((level) => left(level, change([], [sha256])))).toEqual([2, 0]);
    expect([left(7, change([sha512], [sha256])), left(7, change([], [sha256], bob))]).toEqual([2, 2]);
  });

  it('cannot be overwritten, and survives an expiry that was decided before its renewal', () => {
    const state = run(fullState(), { kind: 'renewDelegationToken', tokenId: 'k', expiresMs: 7 });
    expect(state.delegationTokens.get('k')).toEqual({ ...token, expiresMs: 7 });
    expect(codeOf(state, additions.delegationTokens)).toBe('INVALID_REQUEST');
    const left = (fields: object) =>
      run(state, { kind: 'expireDelegationToken', tokenId: 'k', ...fields }).delegationTokens.size;
    expect([0, 5, 7, 8].map((expiresMs) => left({ expiresMs }))).toEqual([1, 1, 0, 1]);
    expect(left({})).toBe(0);
  });
});
