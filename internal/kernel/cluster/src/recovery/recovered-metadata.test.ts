import {
  createMetadataStateMachine,
  type MetadataCommand,
  type MetadataState,
  metadataFeature,
  metadataVersion,
  remoteStorageFromLevel,
  supportedFeatures,
} from '@streambus/metadata';
import { expect, it } from 'vitest';
import { compareBackup } from './compare-backup.ts';
import { assessPartition, recoveredMetadata, recoveredTopics, type Survivors } from './recovered-metadata.ts';

const topicId = '12345678-1234-4234-8234-123456789012';
const incarnationOf = (brokerId: number) => ({ brokerId, incarnation: `process-${brokerId}` });
const survivors: Survivors = [{ ...incarnationOf(1), mayLackTail: false }];

/** Three brokers and a topic, whose second partition has no replica on broker 1, after further commands. */
function stateAfter(commands: readonly MetadataCommand[] = [], configs: Record<string, string> = {}): MetadataState {
  const machine = createMetadataStateMachine();
  const endpoints = [{ listener: 'kafka', host: 'broker', port: 9092 }];
  const all: MetadataCommand[] = [
    ...[1, 2, 3].flatMap((id): MetadataCommand[] => [
      { kind: 'registerBroker', ...incarnationOf(id), endpoints, supportedFeatures },
      { kind: 'unfenceBroker', ...incarnationOf(id) },
    ]),
    { kind: 'setFeatureLevel', name: metadataFeature, level: remoteStorageFromLevel },
    {
      kind: 'createTopic',
      name: 'orders',
      topicId,
      configs,
      placement: {
        kind: 'explicit',
        replicas: [
          [1, 2],
          [2, 3],
        ],
      },
    },
    ...commands,
  ];
  for (const command of all) expect(machine.apply(command)).toMatchObject({ status: 'applied' });
  return machine.state;
}

function conditionsOf(committed: MetadataState, latest: MetadataState, who = survivors): readonly string[] {
  return [...latest.topics.values()].flatMap((topic) =>
    topic.partitions.map((_, index) => assessPartition({ committed, latest }, who, topic, index).condition),
  );
}

it('a replica counts as in sync only if it is so with and without the uncommitted entries', () => {
  const before = stateAfter();
  const after = stateAfter([
    { kind: 'reportLostReplicas', ...incarnationOf(1), partitions: [{ name: 'orders', partition: 0, lacks: 'tail' }] },
  ]);
  expect(conditionsOf(before, before)).toEqual(['in-sync', 'no-replica']);
  expect(conditionsOf(before, after)).toEqual(['out-of-sync', 'no-replica']);
  expect(conditionsOf(after, before)).toEqual(['out-of-sync', 'no-replica']);
});

it('a power failure with unflushed records puts an in-sync replica in doubt', () => {
  const state = stateAfter();
  expect(conditionsOf(state, state, [{ ...incarnationOf(1), mayLackTail: true }])).toEqual(['unsynced', 'no-replica']);
});

it.each(['files-missing', 'damaged', 'unverified'] as const)('an in-sync replica can be %s', (problem) => {
  const state = stateAfter();
  const first = { ...survivors[0], filesProblems: new Map([[`${topicId}/0`, problem]]) };
  expect(conditionsOf(state, state, [first])).toEqual([problem, 'no-replica']);
  const second = { ...incarnationOf(2), mayLackTail: false };
  expect(conditionsOf(state, state, [first, second])).toEqual(['in-sync', 'in-sync']);
});

it.each([
  ['false', [1, 1]],
  ['true', [1, undefined]],
])('with remote.storage.enable=%s the leaders after the start are %s', (isRemote, leaders) => {
  const state = stateAfter([], { 'remote.storage.enable': isRemote, 'min.insync.replicas': '2' });
  const machine = createMetadataStateMachine();
  machine.restore(recoveredMetadata({ committed: state, latest: state }, survivors));
  machine.apply({ kind: 'unfenceBroker', ...incarnationOf(1) });
  expect([...machine.state.brokers.keys()]).toEqual([1]);
  expect(machine.state.topics.get('orders')?.partitions.map(({ leader }) => leader)).toEqual(leaders);
});

it('a partition ends where the replica that continues it ends, or at 0 without one', () => {
  const state = stateAfter();
  const endingAt = (id: number, ...ends: readonly (number | null)[]) => ({
    ...incarnationOf(id),
    mayLackTail: false,
    endOffsets: new Map(ends.map((end, index) => [`${topicId}/${index}`, end])),
  });
  const topicsOf = (...who: Survivors) =>
    recoveredTopics(recoveredMetadata({ committed: state, latest: state }, who), who);
  expect(topicsOf(endingAt(1, 7))).toEqual([
    { name: 'orders', topicId, endOffsets: [7, 0], leaderEpochs: [1_000_000, 1_000_000] },
  ]);
  expect(topicsOf(endingAt(1, 7), endingAt(2, 9, 4))).toMatchObject([{ endOffsets: [7, 4] }]);
  expect(topicsOf(endingAt(1, null))).toMatchObject([{ endOffsets: [null, 0] }]);
});

/** A state at a version, in which the user `shop` has the password with this number. */
function withPassword(state: MetadataState, version: number, password: number): MetadataState {
  const key = new Uint8Array(32).fill(password);
  const credential = {
    mechanism: 'SCRAM-SHA-256',
    iterations: 4096,
    salt: key,
    storedKey: key,
    serverKey: key,
  } as const;
  return {
    ...state,
    version: metadataVersion(version),
    scramCredentials: state.scramCredentials.set('shop', [credential]),
  };
}

it.each([
  ['a newer backup', 111, false, 2],
  ['a backup from the successor of a deposed controller', 105, false, 2],
  ['the survivor, if the backup is older', 99, false, 1],
  ['the survivor, if it has changed it after the backup', 105, true, 3],
])('a recovery takes a password from %s', (_, savedVersion, isChanged, password) => {
  const committed = withPassword(stateAfter(), 100, 1);
  const latest = isChanged ? withPassword(committed, 110, 3) : { ...committed, version: metadataVersion(110) };
  const known = compareBackup({ committed, latest }, { state: withPassword(committed, savedVersion, 2), timeMs: 0 });
  expect(recoveredMetadata(known, survivors).scramCredentials.get('shop')?.[0]?.storedKey[0]).toBe(password);
});

it('a newer backup shows the replicas that fell behind, and the topics that the survivor has missed', () => {
  const own = stateAfter();
  const state = stateAfter([
    { kind: 'reportLostReplicas', ...incarnationOf(1), partitions: [{ name: 'orders', partition: 0, lacks: 'tail' }] },
    {
      kind: 'createTopic',
      name: 'late',
      topicId: topicId.replace('1', '2'),
      configs: {},
      placement: { kind: 'explicit', replicas: [[2]] },
    },
  ]);
  const known = compareBackup({ committed: own, latest: own }, { state, timeMs: 0 });
  expect(known.backup).toMatchObject({ isNewer: true, unknownTopics: ['late'] });
  expect(Array.from(own.topics.values(), (topic) => assessPartition(known, survivors, topic, 0).condition)).toEqual([
    'out-of-sync',
  ]);
});
