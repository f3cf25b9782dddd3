import {
  emptyState,
  latestMetadataLevel,
  type MetadataCommand,
  maxSecurityChanges,
  metadataFeature,
} from '@streambus/metadata';
import { expect, it } from 'vitest';
import { applied, credential, level4, numbers, refusalOf, rule } from './numbered-entries.ts';

it('a cluster of earlier brokers takes 20,000 ACLs and users, and says at the next one what is full', () => {
  let state = applied(emptyState(), { kind: 'setFeatureLevel', name: metadataFeature, level: 11 });
  for (let from = 0; from < 20_000; from += maxSecurityChanges) {
    const some = numbers(from, maxSecurityChanges);
    state = applied(state, { kind: 'changeAccessRules', add: some.map(rule), remove: [] });
    state = applied(state, { kind: 'changeScramCredentials', set: some.map(credential), remove: [] });
  }
  const oneMore: MetadataCommand = { kind: 'changeAccessRules', add: [rule(20_000)], remove: [] };
  expect(refusalOf(state, oneMore)).toEqual({
    code: 'LIMIT_REACHED',
    message: 'the cluster would have 20001 access rules; it can have 20000. Delete others first',
  });
  expect(refusalOf(state, { kind: 'changeScramCredentials', set: [credential(20_000)], remove: [] })).toMatchObject({
    code: 'LIMIT_REACHED',
  });
  // What exists already takes no room, and neither does what replaces something.
  state = applied(state, { kind: 'changeAccessRules', add: [rule(7)], remove: [] });
  state = applied(state, { kind: 'changeAccessRules', add: [rule(20_000)], remove: [rule(7)] });
  state = applied(state, { kind: 'changeScramCredentials', set: [{ ...credential(1), iterations: 5000 }], remove: [] });
  expect(state.scramCredentials.get('user-1')?.map(({ iterations }) => iterations)).toEqual([5000]);
  state = applied(state, { kind: 'setFeatureLevel', name: metadataFeature, level: latestMetadataLevel });
  state = applied(state, { kind: 'changeAccessRules', add: [rule(7)], remove: [] });
  applied(state, { kind: 'changeScramCredentials', set: [credential(20_000)], remove: [] });
});

it('a cluster takes 200,000 ACLs', () => {
  let state = level4;
  for (let from = 0; from < 200_000; from += 1000)
    state = applied(state, { kind: 'changeAccessRules', add: numbers(from, 1000).map(rule), remove: [] });
  expect(refusalOf(state, { kind: 'changeAccessRules', add: [rule(200_000)], remove: [] })).toMatchObject({
    message: 'the cluster would have 200001 access rules; it can have 200000. Delete others first',
  });
});
