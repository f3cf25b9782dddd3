import {
  applyCommand,
  type CommandOf,
  type MetadataCommand,
  type MetadataState,
  type QuotaEntity,
  sortedMapOf,
  supportedFeatures,
} from '@streambus/metadata';
import { describe, expect, it } from 'vitest';
import { atLevel, codeOf, createTopic, endpoints, identity, refusalOf, run, setting, topicId } from './cluster.ts';
import { additions, credential, fullState, quota, rule, securityKinds, smallState, token } from './full-state.ts';

// Replicas of all versions must accept the same commands, so each limit is tested from both sides.

const text = (length: number): string => 'x'.repeat(length);
const times = <Member>(count: number, member: Member): Member[] => new Array(count).fill(member);

const register = (fields: Partial<CommandOf<'registerBroker'>>): MetadataCommand => ({
  kind: 'registerBroker',
  ...identity(9),
  endpoints,
  supportedFeatures,
  ...fields,
});
const update = (fields: object): MetadataCommand => ({ kind: 'updateBroker', ...identity(1), ...fields });
const listeners = (names: readonly unknown[], fields = {}) => ({
  endpoints: names.map((name) => ({ listener: String(name), host: 'h', port: 1, ...fields })),
});
const features = (...all: object[]) => ({
  supportedFeatures: [
    ...supportedFeatures,
    ...all.map((fields) => ({ name: 'f', minLevel: 0, maxLevel: 32_767, ...fields })),
  ],
});
const withRule = (fields: object): MetadataCommand => ({
  ...additions.accessRules,
  add: [rule, { ...rule, ...fields }],
});
const withUser = (fields: object): MetadataCommand => ({
  ...additions.scramCredentials,
  set: [{ user: 'bob', ...credential, ...fields }],
});
const withQuota = (fields: object): MetadataCommand => ({
  kind: 'configureClientQuotas',
  changes: [{ ...quota, ...fields }],
});
const withToken = (fields: object): MetadataCommand => ({ ...additions.delegationTokens, tokenId: 'new', ...fields });
const group = (name: string, changes = [setting('a', '1')]): MetadataCommand => ({
  kind: 'configureResource',
  resource: 'group',
  name,
  changes,
});

type Range = readonly [what: string, min: number, max: number, make: (value: number) => MetadataCommand];

function expectRange(state: MetadataState, make: Range[3], valid: readonly number[], invalid: readonly number[]): void {
  for (const value of valid) expect(codeOf(state, make(value)), `${value}`).toBe('applied');
  for (const value of invalid) expect(codeOf(state, make(value)), `${value}`).toBe('INVALID_REQUEST');
}

it.each<Range>([
  ['a broker id', 0, 2 ** 31 - 1, (brokerId) => register({ brokerId })],
  ['a machine', 0, 2 ** 31 - 1, (machine) => register({ machine })],
  ['a port', 1, 65_535, (port) => update(listeners(['a'], { port }))],
  ['minLevel', 0, 32_767, (minLevel) => register(features({ minLevel }))],
  ['maxLevel', 0, 32_767, (maxLevel) => update(features({ maxLevel }))],
  ['a feature level', 0, 32_767, (level) => ({ kind: 'setFeatureLevel', name: 'f', level })],
  ['a count of producer ids', 1, 1_000_000, (count) => ({ kind: 'allocateProducerIds', ...identity(1), count })],
  ['iterations', 1, 2 ** 31 - 1, (iterations) => withUser({ iterations })],
  ['issuedMs', 0, 2 ** 53 - 1, (issuedMs) => withToken({ issuedMs })],
  ['maxMs', token.expiresMs, 2 ** 53 - 1, (maxMs) => withToken({ maxMs })],
  ['a renewal', 0, token.maxMs, (expiresMs) => ({ kind: 'renewDelegationToken', tokenId: 'k', expiresMs })],
])('%s is an integer from %i to %i', (_, min, max, make) => {
  const state = run(atLevel(16, 1), update(features({})), additions.delegationTokens);
  expectRange(state, make, [min, max], [min - 1, min + 0.5, max + 1]);
});

it.each<Range>([
  ['an incarnation', 1, 64, (length) => register({ incarnation: text(length) })],
  ['a previous incarnation', 1, 64, (length) => register({ previousIncarnation: text(length) })],
  ['a rack', 1, 249, (length) => update({ rack: text(length) })],
  ['a listener', 1, 249, (length) => register(listeners([text(length)]))],
  ['a host', 1, 255, (length) => register(listeners(['a'], { host: text(length) }))],
  ['endpoints', 1, 100, (length) => register(listeners([...times(length, 0).keys()]))],
  ['a supported feature', 1, 249, (length) => register(features({ name: text(length) }))],
  ['a feature', 1, 249, (length) => ({ kind: 'setFeatureLevel', name: text(length), level: 0 })],
  ['a group', 1, 32_767, (length) => group(text(length))],
  [
    'a batch',
    1,
    10_000,
    (length) => ({ kind: 'batch', commands: times(length, { kind: 'electUncleanLeaders', partitions: [] }) }),
  ],
  [
    'a report of losses',
    1,
    10_000,
    (length) => ({
      kind: 'reportLostReplicas',
      ...identity(1),
      partitions: times(length, { name: 't', partition: 9, lacks: 'tail' }),
    }),
  ],
  ...['resourceName', 'principal', 'host'].map(
    (field): Range => [field, 1, 1000, (length) => withRule({ [field]: text(length) })],
  ),
  ['a user', 1, 1000, (length) => withUser({ user: text(length) })],
  ...['salt', 'storedKey', 'serverKey'].map(
    (field): Range => [field, 0, 1000, (length) => withUser({ [field]: new Uint8Array(length) })],
  ),
  ...['user', 'clientId', 'ip'].map(
    (field): Range => [field, 1, 1000, (length) => withQuota({ entity: { [field]: text(length) } })],
  ),
  ['a quota key', 1, 1000, (length) => withQuota({ key: text(length) })],
  ...['tokenId', 'owner', 'requester'].map(
    (field): Range => [field, 1, 1000, (length) => withToken({ [field]: text(length) })],
  ),
  ['a renewer', 1, 1000, (length) => withToken({ renewers: ['a', text(length)] })],
  ['renewers', 0, 100, (length) => withToken({ renewers: times(length, 'a') })],
  ['quota changes', 0, 1000, (length) => ({ kind: 'configureClientQuotas', changes: times(length, quota) })],
  ['ACL removals beside an addition', 0, 999, (length) => ({ ...additions.accessRules, remove: times(length, rule) })],
  [
    'credential removals beside an addition',
    0,
    999,
    (length) => ({ ...additions.scramCredentials, remove: times(length, { user: 'ann', ...credential }) }),
  ],
])('the length of %s is %i to %i', (_, min, max, make) => {
  expectRange(fullState(), make, [min, max], min === 0 ? [max + 1] : [0, max + 1]);
});

it('listeners and features are sorted, and must have distinct names', () => {
  const named = (names: string) => features(...[...names].map((name) => ({ name })));
  const broker = run(atLevel(16), update({ ...listeners([...'bca']), ...named('bca') })).brokers.get(1);
  expect(broker?.endpoints.map(({ listener }) => listener)).toEqual([...'abc']);
  expect(broker?.supportedFeatures.slice(0, 3).map(({ name }) => name)).toEqual([...'abc']);
  for (const fields of [listeners([...'aba']), named('aba')])
    expect(codeOf(atLevel(16), update(fields))).toBe('INVALID_REQUEST');
});

it('a quota is finite, and for a user, a client id, both, or an IP address', () => {
  const state = atLevel(16);
  expectRange(state, (value) => withQuota({ value }), [0, 0.5], [Number.NaN, Number.POSITIVE_INFINITY]);
  for (const entity of [{}, { ip: null, user: null }, { ip: 'a', clientId: 'a' }] satisfies QuotaEntity[])
    expect(codeOf(state, withQuota({ entity }))).toBe('INVALID_REQUEST');
});

describe('new partitions', () => {
  const automatic = (replicationFactor: number, partitionCount = 1): MetadataCommand => ({
    ...createTopic('u', 2, []),
    placement: { kind: 'automatic', partitionCount, replicationFactor },
  });
  const fence = (brokerId: number) => ({ kind: 'fenceBroker', ...identity(brokerId) }) as const;

  it('need a lower-case UUID other than zero', () => {
    const id = topicId(2);
    for (const wrong of [
      `0${id}`,
      `${id}0`,
      id.slice(1),
      id.slice(0, -1),
      id.replace('4', 'A'),
      id.replace(/\d/g, '0'),
    ])
      expect(codeOf(atLevel(16), { ...createTopic('u', 2, [[1]]), topicId: wrong })).toBe('INVALID_REQUEST');
  });

  it('may be 10,000 at once', () => {
    expect(codeOf(atLevel(16, 1), automatic(1, 10_000))).toBe('applied');
  });

  it('are refused with the released messages, which sessions store', () => {
    expect(refusalOf(atLevel(16), createTopic('u', 2, [[1, 1]])).message).toBe(
      'replicas are [1,1]; they must be distinct brokers, at least one',
    );
    expect(refusalOf(atLevel(16), createTopic('', 2, [[1]])).message).toBe(
      'topic name "": it must have 1 to 249 characters',
    );
  });

  it('need whole counts, and one assignment each', () => {
    const add = (...replicas: number[][]): MetadataCommand => ({
      kind: 'addPartitions',
      name: 't',
      totalCount: 2,
      replicas,
    });
    expect(codeOf(smallState(), automatic(1.5))).toBe('INVALID_REPLICATION_FACTOR');
    for (const command of [automatic(1, 1.5), createTopic('u', 2, [])])
      expect(codeOf(smallState(), command)).toBe('INVALID_PARTITIONS');
    for (const command of [add(), add([1, 2]), add([1, 2, 3], [1, 2, 3])])
      expect(codeOf(smallState(), command)).toBe('INVALID_REPLICA_ASSIGNMENT');
  });

  it('may have followers on fenced brokers from level 1 on, but need an active leader', () => {
    expect(refusalOf(run(atLevel(0), fence(1)), automatic(3)).message).toContain(
      'number of active brokers, which is 2',
    );
    expect(codeOf(run(atLevel(1), fence(1)), automatic(3))).toBe('applied');
    expect(codeOf(run(atLevel(1, 1), fence(1)), automatic(1))).toBe('INVALID_REPLICATION_FACTOR');
  });
});

describe('a full cluster', () => {
  // Only the number of the entries matters.
  const filler = sortedMapOf(Array.from({ length: 19_999 }, (_, index) => [`${100_000 + index}`, {}]));

  it.each(securityKinds)('has 20,000 %s below level 12', (kind) => {
    const codeWith = (level: number, entries: unknown) =>
      codeOf({ ...atLevel(level), [kind]: entries }, additions[kind]);
    const full = filler.set('last', {});
    expect([codeWith(11, filler), codeWith(11, full), codeWith(12, full)]).toEqual([
      'applied',
      'LIMIT_REACHED',
      'applied',
    ]);
  });

  it.each(securityKinds.slice(0, 3))('replaces %s even beyond the limit', (kind) => {
    const { state } = applyCommand({ ...atLevel(12), [kind]: filler.set('last', {}) }, additions[kind]);
    expect(codeOf({ ...atLevel(11), [kind]: state[kind] }, additions[kind])).toBe('applied');
  });

  it('has 10,000 groups with settings, which can still be changed', () => {
    const [state, configs] = [atLevel(16), new Map([['a', '2']])];
    const groups = sortedMapOf(Array.from({ length: 9_999 }, (_, index) => [`${10_000 + index}`, configs]));
    const full = run({ ...state, resourceConfigs: { ...state.resourceConfigs, group: groups } }, group('last'));
    expect([group('more'), group('more', []), group('last')].map((each) => codeOf(full, each))).toEqual([
      'INVALID_REQUEST',
      'applied',
      'applied',
    ]);
  });
});
