import { createSeededRandom, type SeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { formatPrincipal, parsePrincipal } from '../principal/principal.ts';
import type { AccessRule, Operation } from './access-rule.ts';
import type { AccessClient } from './authorizer.ts';
import { type AccessRules, type AuthorizerOptions, createAuthorizer, type RuleChange } from './rule-authorizer.ts';

const operations: readonly Operation[] = [
  'all',
  'read',
  'write',
  'alter',
  'describe',
  'describeConfigs',
  'alterConfigs',
];
const resourceNames = ['*', 'a', 'ab', 'abc', 'b', '*a'];
/** With a longer one for each, for which only prefixes and `*` count. */
const names = [...resourceNames, ...resourceNames.map((name) => `${name}z`), 'z'];
const users = ['User:alice', 'User:bob', 'Team:alice'];
const hosts = ['10.1.2.3', '0:0:0:0:0:0:0:1'];
const included: Partial<Record<Operation, readonly Operation[]>> = {
  describe: ['read', 'write', 'delete', 'alter'],
  describeConfigs: ['alterConfigs'],
};

type Model = (client: AccessClient, operation: Operation, name: string) => boolean;

/** A search through all rules, written as Kafka describes them. */
function modelOf(rules: readonly AccessRule[], options: Omit<AuthorizerOptions, 'rules'>): Model {
  return ({ principal, remoteAddress }, operation, name) => {
    if (options.superUsers.has(formatPrincipal(principal))) return true;
    const ofResource = rules.filter(({ pattern, resourceName }) =>
      pattern === 'prefixed' ? name.startsWith(resourceName) : resourceName === name || resourceName === '*',
    );
    if (ofResource.length === 0) return options.allowsWithoutRule;
    const ofClient = ofResource.filter(
      (rule) =>
        [formatPrincipal(principal), 'User:*'].includes(rule.principal) &&
        ['*', remoteAddress.host].includes(rule.host),
    );
    const has = (permission: 'allow' | 'deny', wanted: readonly Operation[]): boolean =>
      ofClient.some((rule) => rule.permission === permission && ['all', ...wanted].includes(rule.operation));
    return !has('deny', [operation]) && has('allow', [operation, ...(included[operation] ?? [])]);
  };
}

function pick<Item>(random: SeededRandom, items: readonly Item[]): Item {
  return items[random.below(items.length)] as Item;
}

function randomRule(random: SeededRandom): AccessRule {
  return {
    resourceType: 'topic',
    pattern: pick(random, ['literal', 'prefixed']),
    resourceName: pick(random, resourceNames),
    principal: pick(random, [...users, 'User:*']),
    host: pick(random, ['*', ...hosts]),
    operation: pick(random, operations),
    permission: pick(random, ['allow', 'allow', 'deny']),
  };
}

function sorted(rules: Iterable<AccessRule>): (readonly [string, AccessRule])[] {
  return Array.from(rules, (rule) => [JSON.stringify(rule), rule] as const).sort(([one], [other]) =>
    one < other ? -1 : 1,
  );
}

function clientOf(user: string, host: string): AccessClient {
  return { principal: parsePrincipal(user) ?? { type: '', name: '' }, remoteAddress: { host } };
}

/** Rules that say of each rule of both versions that it was removed and added, as if they were copies. */
function copied(rules: readonly (readonly [string, AccessRule])[]): AccessRules {
  return {
    [Symbol.iterator]: () => rules[Symbol.iterator](),
    changesSince(before) {
      const [old, now] = [new Map(before), new Map(rules)];
      const changeOf = (kind: RuleChange['kind'], key: string, value: AccessRule | undefined): readonly RuleChange[] =>
        value === undefined ? [] : [{ kind, key, value }];
      const keys = [...new Set([...old.keys(), ...now.keys()])].sort();
      return keys.flatMap((key) => [
        ...changeOf('removed', key, old.get(key)),
        ...changeOf('added', key, now.get(key)),
      ]);
    },
  };
}

describe('the authorizer', () => {
  it.each([
    { kind: 'shared', allowsWithoutRule: false, rulesOf: sorted },
    { kind: 'shared', allowsWithoutRule: true, rulesOf: sorted },
    { kind: 'copied', allowsWithoutRule: false, rulesOf: (rules: Iterable<AccessRule>) => copied(sorted(rules)) },
  ])(
    'decides as a search through all rules while they change; $kind rules, open without a rule: $allowsWithoutRule',
    ({ allowsWithoutRule, rulesOf }) => {
      const random = createSeededRandom(16);
      const rules = new Map<string, AccessRule>();
      let current: AccessRules = rulesOf([]);
      const options = { superUsers: new Set(['User:bob']), allowsWithoutRule };
      const authorizer = createAuthorizer({ ...options, rules: () => current });
      const clients = users.flatMap((user) => hosts.map((host) => clientOf(user, host)));
      for (let step = 0; step < 300; step += 1) {
        const rule = randomRule(random);
        const key = JSON.stringify(rule);
        if (rules.size > 12 || rules.has(key)) rules.delete(pick(random, [...rules.keys()]));
        else rules.set(key, rule);
        current = rulesOf(rules.values());
        const model = modelOf([...rules.values()], options);
        const wrong = clients.flatMap((client) =>
          operations.flatMap((operation) => {
            const found = names.filter((name) => authorizer.allows(client, operation, 'topic', name));
            const any = authorizer.allowsAny(client, operation, 'topic');
            const expected = names.filter((name) => model(client, operation, name));
            const isRight = found.join() === expected.join() && any === expected.length > 0;
            return isRight ? [] : [{ client, operation, found, expected, any }];
          }),
        );
        expect({ step, rules: [...current], wrong }).toEqual({ step, rules: [...current], wrong: [] });
      }
    },
  );
});

it.each([
  ['10.1.0.0/17', ['10.1.0.0', '10.1.127.255', '::ffff:10.1.2.3'], ['10.1.128.0', '10.0.255.255', 'a01::']],
  ['10.1.2.3/8', ['10.200.0.1'], ['11.1.2.3']],
  ['10.1.2.3/32', ['10.1.2.3'], ['10.1.2.2']],
  ['0.0.0.0/0', ['255.255.255.255'], ['::1']],
  ['FE80:0::/10', ['fe80::1%eth0', 'febf:1:2:3:4:5:6:7'], ['fec0::', '254.128.0.0']],
  ['::1:0/112', ['0:0:0:0:0:0:1:ffff'], ['::2:0', '1::']],
  ['10.0.0.0/33', [], ['10.0.0.0']],
])('applies ACLs for the subnet %s to its addresses only', (host, inside, outside) => {
  const principal = { type: 'User', name: 'alice' };
  const base = { resourceType: 'topic', pattern: 'literal', resourceName: 'a', principal: 'User:*' } as const;
  const all: readonly (readonly [string, AccessRule])[] = [
    ['1', { ...base, host: '*', operation: 'write', permission: 'allow' }],
    ['2', { ...base, host, operation: 'write', permission: 'deny' }],
    ['3', { ...base, host, operation: 'read', permission: 'allow' }],
  ];
  let rules = all;
  const authorizer = createAuthorizer({ rules: () => rules, superUsers: new Set(), allowsWithoutRule: false });
  const allowed = (operation: Operation): readonly string[] =>
    [...inside, ...outside].filter((address) =>
      authorizer.allows({ principal, remoteAddress: { host: address } }, operation, 'topic', 'a'),
    );
  expect(allowed('read')).toEqual(inside);
  expect(allowed('write')).toEqual(outside);
  rules = all.slice(0, 2);
  expect(allowed('read')).toEqual([]);
  expect(allowed('write')).toEqual(outside);
});
