import { type AccessRule, accessRuleKey, sortedMapOf } from '@streambus/metadata';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { operationCodes, patternCodes, permissionCodes, resourceTypeCodes } from '../responses/acl-codes.ts';
import { knowsRegistryAcls, matcherOf, selectRules } from './acl-filter.ts';

const names = ['a', 'ab', 'abc', '*'];

const rule: fc.Arbitrary<AccessRule> = fc.record({
  resourceType: fc.constantFrom('topic', 'group'),
  pattern: fc.constantFrom('literal', 'prefixed'),
  resourceName: fc.constantFrom(...names),
  principal: fc.constantFrom('User:alice', 'User:*'),
  host: fc.constantFrom('*', '::1'),
  operation: fc.constantFrom('all', 'read'),
  permission: fc.constantFrom('allow', 'deny'),
});

const filter = fc.record({
  resourceTypeFilter: fc.constantFrom(1, 2, 3),
  patternTypeFilter: fc.constantFrom(1, 2, 3, 4),
  resourceNameFilter: fc.constantFrom(null, ...names),
  principalFilter: fc.constantFrom(null, 'User:alice', 'User:*'),
  hostFilter: fc.constantFrom(null, '*', '::1'),
  operation: fc.constantFrom(1, 2, 3),
  permissionType: fc.constantFrom(1, 2, 3),
});

it('selects the rules that Kafka’s ACL filters select', async () => {
  await fc.assert(
    fc.property(fc.array(rule, { maxLength: 60 }), filter, (rules, wanted) => {
      const stored = sortedMapOf(rules.map((each) => [accessRuleKey(each), each]));
      const isWanted = ({ pattern, resourceName, ...each }: AccessRule): boolean => {
        const { resourceNameFilter: name, patternTypeFilter: type } = wanted;
        const isNamed = name === null || name === resourceName;
        const concerns = pattern === 'literal' ? resourceName === '*' : name?.startsWith(resourceName) === true;
        return (
          [1, resourceTypeCodes.codeOf(each.resourceType)].includes(wanted.resourceTypeFilter) &&
          (type === 2 ? isNamed || concerns : isNamed && [1, patternCodes.codeOf(pattern)].includes(type)) &&
          [null, each.principal].includes(wanted.principalFilter) &&
          [null, each.host].includes(wanted.hostFilter) &&
          [1, operationCodes.codeOf(each.operation)].includes(wanted.operation) &&
          [1, permissionCodes.codeOf(each.permission)].includes(wanted.permissionType)
        );
      };
      expect(selectRules(stored, wanted)).toEqual([...stored.values()].filter(isWanted));
    }),
    { numRuns: 500 },
  );
});

it('shows rules for the schema registry to StreamBus’s own tools, and to others that ask for them', () => {
  const base = {
    pattern: 'literal',
    principal: 'User:alice',
    host: '*',
    operation: 'read',
    permission: 'allow',
  } as const;
  const types = ['topic', 'subject', 'registry'] as const;
  const rules = types.map((resourceType): AccessRule => ({ ...base, resourceType, resourceName: resourceType }));
  const stored = sortedMapOf(rules.map((each) => [accessRuleKey(each), each]));
  const typesFor = (resourceTypeFilter: number, clientId: string, name = '') => {
    const texts = { resourceNameFilter: null, principalFilter: null, hostFilter: null };
    const found = selectRules(
      stored,
      { ...texts, resourceTypeFilter, patternTypeFilter: 1, operation: 1, permissionType: 1 },
      knowsRegistryAcls({ clientId, software: { name, version: '1' } }),
    );
    return Array.isArray(found) ? found.map(({ resourceType }: AccessRule) => resourceType).sort() : found;
  };
  expect(typesFor(1, 'adminclient-1')).toEqual(['topic']);
  expect(typesFor(1, 'streambus-cli-1')).toEqual(['registry', 'subject', 'topic']);
  expect(typesFor(1, 'billing', 'streambus-client')).toEqual(['registry', 'subject', 'topic']);
  expect(typesFor(resourceTypeCodes.codeOf('subject'), 'adminclient-1')).toEqual(['subject']);
});

it('names the part of a filter that does not exist', () => {
  const all = { resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1 };
  const texts = { resourceNameFilter: null, principalFilter: null, hostFilter: null };
  expect(matcherOf({ ...all, ...texts, operation: 0 })).toEqual({
    errorCode: 42,
    errorMessage: 'the operation of a filter is 0, which does not exist',
  });
});
