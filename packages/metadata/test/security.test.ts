import {
  emptyState,
  type MetadataCommand,
  type MetadataState,
  metadataFeature,
  refusedSettings,
  type ScramMechanism,
} from '@streambus/metadata';
import { expect, it } from 'vitest';
import { applied, credential, level4, numbers, refusalOf, rule } from './numbered-entries.ts';

it('a command has a thousand changes at most', () => {
  const add = numbers(0, 1_001).map(rule);
  expect(refusalOf(level4, { kind: 'changeAccessRules', add, remove: [] })).toMatchObject({
    message: 'a command has 1001 changes; it can have 1000',
  });
});

it('no command is proposed while a broker of an older version could not read it', () => {
  const level3 = applied(emptyState(), { kind: 'setFeatureLevel', name: metadataFeature, level: 3 });
  const token = {
    tokenId: 't',
    owner: 'User:a',
    requester: 'User:a',
    renewers: [],
    issuedMs: 0,
    expiresMs: 1,
    maxMs: 1,
  };
  const commands: readonly MetadataCommand[] = [
    { kind: 'changeAccessRules', add: [rule(1)], remove: [] },
    { kind: 'changeScramCredentials', set: [credential(1)], remove: [] },
    { kind: 'configureClientQuotas', changes: [{ entity: { user: null }, key: 'producer_byte_rate', value: 1 }] },
    { kind: 'createDelegationToken', ...token },
    { kind: 'renewDelegationToken', tokenId: 't', expiresMs: 1 },
    { kind: 'expireDelegationToken', tokenId: 't' },
  ];
  for (const command of commands) {
    for (const proposed of [command, { kind: 'batch', commands: [command] } as MetadataCommand]) {
      expect(refusedSettings(level3, proposed)?.message).toContain('every broker of the cluster runs this version');
    }
    expect(refusedSettings(level4, command)).toBeUndefined();
  }
});

/** Random, as StreamBus makes it, or text, as Kafka's tools do. */
const salts = { own: new Uint8Array(24).fill(200), kafka: new TextEncoder().encode('1x4q8r0t7k3m5n9p2w6z1x4q8r') };

it.for([
  ['of a password that StreamBus stored', ['own', 'own'], 'own', 'SCRAM-SHA-512'],
  ["of a password that StreamBus stored, by Kafka's tool,", ['own', 'own'], 'kafka', 'SCRAM-SHA-512'],
  ["that Kafka's tools stored", ['kafka', 'kafka'], 'kafka', 'SCRAM-SHA-256 outdated, SCRAM-SHA-512'],
] as const)(
  'a change of one credential %s leaves no other way in with the former password',
  ([, [first, second], changed, left]) => {
    const setting = (mechanism: ScramMechanism, salt: keyof typeof salts): MetadataCommand => ({
      kind: 'changeScramCredentials',
      remove: [],
      set: [{ ...credential(1), mechanism, salt: salts[salt] }],
    });
    const credentialsIn = (state: MetadataState): string =>
      (state.scramCredentials.get('user-1') ?? [])
        .map(({ mechanism, isOutdated }) => `${mechanism}${isOutdated === true ? ' outdated' : ''}`)
        .join(', ');
    const both = applied(applied(level4, setting('SCRAM-SHA-256', first)), setting('SCRAM-SHA-512', second));
    expect(credentialsIn(both)).toBe('SCRAM-SHA-256 outdated, SCRAM-SHA-512');
    expect(credentialsIn(applied(both, setting('SCRAM-SHA-512', changed)))).toBe(left);
    const removal: MetadataCommand = {
      kind: 'changeScramCredentials',
      set: [],
      remove: [{ user: 'user-1', mechanism: 'SCRAM-SHA-512' }],
    };
    expect(credentialsIn(applied(both, removal))).toBe(first === 'own' ? '' : 'SCRAM-SHA-256 outdated');
  },
);

it('brokers of an earlier version and later ones change credentials alike until all are upgraded', () => {
  const level6 = applied(emptyState(), { kind: 'setFeatureLevel', name: metadataFeature, level: 6 });
  const mechanisms = ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;
  const set = mechanisms.map((mechanism) => ({ ...credential(1), mechanism, salt: salts.own }));
  const both = applied(level6, { kind: 'changeScramCredentials', set, remove: [] });
  const changed = applied(both, { kind: 'changeScramCredentials', set: set.slice(1), remove: [] });
  const stored = set.map(({ user: _, ...each }) => each);
  expect(changed.scramCredentials.get('user-1')).toEqual(stored);
});

it('the delegation tokens of a user end with the user', () => {
  const set = [credential(1), credential(2)];
  let state = applied(level4, { kind: 'changeScramCredentials', set, remove: [] });
  for (const owner of ['User:user-1', 'User:user-2']) {
    const times = { issuedMs: 1, expiresMs: 2, maxMs: 3 };
    const token = { tokenId: `of ${owner}`, owner, requester: owner, renewers: [], ...times };
    state = applied(state, { kind: 'createDelegationToken', ...token });
  }
  const remove = [{ user: 'user-1', mechanism: 'SCRAM-SHA-256' }] as const;
  state = applied(state, { kind: 'changeScramCredentials', set: [], remove });
  expect([...state.delegationTokens.keys()]).toEqual(['of User:user-2']);
});
