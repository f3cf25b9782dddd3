import { configSources } from '@streambus/client/admin';
import { ClientError, ClusterLink, nodePorts, readOptions, type Target } from '@streambus/client/parts';
import { apis } from '@streambus/kafka';
import { emptyState, type Topic } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { findMissing } from '../comparison/find-missing.ts';
import { readSource } from '../comparison/read-source.ts';
import { readDefinition } from '../definition/mirror-definition.ts';
import { TopicCopier } from '../topics/topic-copier.ts';
import { topicMarks } from '../topics/topic-marks.ts';
import { SourceCluster } from './source-cluster.ts';

/** What one broker knows. The defaults agree with the copy: `orders` has one partition with two records. */
interface Knowledge {
  readonly clusterId?: string;
  readonly brokers?: readonly number[];
  readonly names?: readonly string[];
  readonly id?: string;
  readonly partitionCount?: number;
  readonly leaderId?: number;
  readonly leaderEpoch?: number;
  readonly endOffset?: number;
  readonly retentionMs?: string;
  readonly denied?: readonly string[];
}

type Brokers = readonly (Knowledge | 'down' | 'hanging')[];

function respond(api: unknown, request: { readonly topics?: unknown }, knowledge: Knowledge): object {
  const { brokers = [1, 2, 3], names = ['orders'], id = 'old', partitionCount = 1, leaderId = 1 } = knowledge;
  const { leaderEpoch = 0, endOffset: offset = 2, retentionMs = '-1', denied = [] } = knowledge;
  const partitions = Array.from({ length: partitionCount }, (_, partitionIndex) => ({
    partitionIndex,
    errorCode: 0,
    leaderId,
    leaderEpoch,
    offset,
    replicaNodes: [1, 2, 3],
    isrNodes: [1, 2, 3],
  }));
  const topics = names.map((name) => ({ name, errorCode: 0, topicId: `${name} ${id}`, partitions }));
  if (api === apis.listOffsets) return { topics };
  if (api === apis.metadata)
    return {
      clusterId: knowledge.clusterId ?? 'source',
      brokers: brokers.map((nodeId) => ({ nodeId, host: 'source', port: nodeId })),
      topics: request.topics === null ? topics : [],
    };
  const configs = [{ name: 'retention.ms', value: retentionMs, configSource: configSources.topic }];
  if (api === apis.describeConfigs)
    return { results: names.map((resourceName) => ({ resourceName, errorCode: 0, configs })) };
  const acls = denied.map((principal) => ({ principal, host: '*', operation: 3, permissionType: 2 }));
  return { errorCode: 0, resources: [{ resourceType: 2, resourceName: 'orders', patternType: 3, acls }] };
}

/** Broker 1 gets the requests for any broker, as it does when it is the bootstrap address. */
function sourceWith(brokers: Brokers) {
  const clock = createManualClock();
  const ports = { ...nodePorts(undefined, silentLogger), clock, random: createSeededRandom(1) };
  const link = new ClusterLink([], readOptions({}), ports);
  const call = async (target: Target, api: unknown, request: object) => {
    const knowledge = brokers[typeof target === 'object' && 'broker' in target ? target.broker - 1 : 0] ?? 'down';
    if (knowledge === 'down') throw new ClientError('CLIENT_UNREACHABLE', 'down', { retriable: true });
    return knowledge === 'hanging' ? new Promise(() => {}) : respond(api, request, knowledge);
  };
  return { source: new SourceCluster(Object.assign(link, { call })), clock };
}

const sourceOf = (...brokers: Brokers) => sourceWith(brokers);

const definition = readDefinition('old', new Map([['topics', '*']]));
const configs = new Map([
  [topicMarks.topicId, 'orders old'],
  ['retention.ms', '-1'],
]);
const copy = { name: 'orders', configs, partitions: [{ replicas: [1] }] } as unknown as Topic;

async function missingWith(...brokers: Brokers): Promise<readonly string[]> {
  const { source, clock } = sourceOf(...brokers);
  const state = await clock.until(readSource(source, definition, () => true));
  const partitions = new Map([['orders-0', { endOffset: 2, isCompared: true, problem: '' } as never]]);
  const target = {
    definition,
    metadata: emptyState(),
    topics: [copy],
    partitions,
    isLockoutSafe: true,
    hasAuthorizer: true,
    allowsWithoutRule: false,
    isSetting: () => true,
    allowsRemoteSettings: () => true,
    effectiveSetting: () => '-1',
  };
  return findMissing(state, target).map(({ message }) => message);
}

describe.each([
  ['fenced', { brokers: [2, 3], leaderId: 2, leaderEpoch: 1 }],
  ['not fenced', {}],
])('with a lagging source broker that is %s', (_, membership) => {
  it.each([
    ['a recreated topic', { id: 'new' }, /orders.*created again/],
    ['a new topic', { names: ['orders', 'refunds'] }, /refunds: it is not created here yet/],
    ['a new partition', { partitionCount: 2 }, /orders: it has 2 partitions/],
    ['the records of a new leader', { leaderId: 2, leaderEpoch: 1, endOffset: 5 }, /offsets 2 to 4 are not copied/],
  ])('the comparison notices %s', async (_, change, message) => {
    const current = { ...membership, ...change };
    expect(await missingWith({}, current, current)).toContainEqual(expect.stringMatching(message));
  });

  it('the ACLs are those of the other brokers', async () => {
    const current = { ...membership, denied: ['User:guest'] };
    const { source, clock } = sourceOf({ denied: ['User:former'] }, current, current);
    await clock.until(source.refresh());
    expect(await clock.until(source.accessRules())).toMatchObject([{ principal: 'User:guest' }]);
  });

  it('an earlier, shorter retention is not copied', async () => {
    expect(await copiedSettings({ retentionMs: '1000' }, membership, membership)).toEqual([]);
  });

  it('a retention that all current brokers have is copied', async () => {
    const current = { ...membership, retentionMs: '1000' };
    expect(await copiedSettings({ retentionMs: '1000' }, current, current)).toMatchObject([
      { changes: [{ key: 'retention.ms', value: '1000' }] },
    ]);
  });
});

async function copiedSettings(...brokers: Brokers): Promise<readonly unknown[]> {
  const { source, clock } = sourceOf(...brokers);
  const commands: unknown[] = [];
  const submit = async (batch: { readonly commands: readonly unknown[] }) => {
    commands.push(...batch.commands);
    return { status: 'applied', result: { results: batch.commands.map(() => ({})) } };
  };
  const dependencies = { clock, store: { submit }, isSetting: () => true, effectiveSetting: () => undefined };
  await clock.until(source.refresh());
  await clock.until(new TopicCopier(definition, source, dependencies as never).copySettings([copy]));
  return commands;
}

it('ignores the old topic id of a fenced broker', async () => {
  const current = { brokers: [2, 3], leaderId: 2 };
  expect(await missingWith({ id: 'older', leaderEpoch: 7 }, current, current)).toEqual([]);
});

it('ignores another cluster at the address of a broker', async () => {
  expect(await missingWith({}, {}, { clusterId: 'other', names: ['unrelated'] })).toEqual([]);
});

it('needs responses from a majority of the brokers, and no more', async () => {
  expect(await missingWith({}, {}, 'down')).toEqual([]);
  expect(await missingWith({}, 'hanging', {})).toEqual([]);
  expect(await missingWith({}, 'down', 'down')).toEqual([expect.stringContaining('metadata may be out of date')]);
  expect(await copiedSettings({ retentionMs: '1000' }, 'down', 'down')).toEqual([]);
});

describe('with one current broker', () => {
  const stale = { denied: ['User:former'] };
  const current = { denied: ['User:guest'], leaderEpoch: 1 };

  it.each([
    [
      'of two',
      [
        { ...stale, brokers: [1, 2] },
        { ...current, brokers: [2], leaderId: 2 },
      ],
    ],
    ['and one that is down', [stale, { ...current, brokers: [2], leaderId: 2 }, 'down']],
    ['and two that are fenced', [stale, stale, { ...current, brokers: [3], leaderId: 3 }]],
  ] as const)('%s, the ACLs are its own', async (_, brokers) => {
    const { source, clock } = sourceOf(...brokers);
    await clock.until(source.refresh());
    expect(await clock.until(source.accessRules())).toMatchObject([{ principal: 'User:guest' }]);
  });

  it('that lists only itself, a fenced broker at the bootstrap address is not asked', async () => {
    const { source, clock } = sourceOf({ ...stale, brokers: [1, 2] }, { ...current, brokers: [2], leaderId: 2 });
    await clock.until(source.refresh());
    // The link has got its list of brokers from the current one.
    source.link.refresh = async () => {};
    await clock.until(source.refresh());
    expect(source.isUnconfirmed).toBe(false);
    expect(await clock.until(source.accessRules())).toMatchObject([{ principal: 'User:guest' }]);
  });
});

it('follows leader epochs back after a restore of the source, but only if all brokers respond', async () => {
  const before = { leaderId: 2, leaderEpoch: 5 };
  const brokers: Brokers[number][] = [before, before, before];
  const { source, clock } = sourceWith(brokers);
  const leaderWith = async (...now: Brokers) => {
    Object.assign(brokers, now);
    await clock.until(source.refresh());
    return source.leaderOf('orders', 0);
  };
  expect(await leaderWith()).toBe(2);
  expect(await leaderWith({}, 'down', {})).toBe(2);
  expect(await leaderWith({}, {}, {})).toBe(1);
});
