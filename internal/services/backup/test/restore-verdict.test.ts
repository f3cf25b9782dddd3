import { encodeRecordBatch } from '@streambus/kafka';
import {
  contentOf,
  effectiveTopicConfig,
  emptySortedMap,
  metadataVersion,
  stateFromContent,
} from '@streambus/metadata';
import { type ListOptions, type ListPage, ObjectStoreError } from '@streambus/object-store';
import { isFull } from '@streambus/runtime/seeds';
import { describe, expect, it, vi } from 'vitest';
import { segmentBytes } from '../src/format/needed-segments.ts';
import { restoredMetadata } from '../src/restoring/restored-metadata.ts';
import { metadataOf, topicId } from './simulated-metadata.ts';
import { batchesOf, startMs, WrittenBackup } from './written-backup.ts';

function only<T>(values: Iterable<T>): T {
  const [first] = values;
  if (first === undefined) throw new Error('the metadata has no topic or no broker');
  return first;
}

const topic = only(metadataOf().topics.values());
const broker = only(metadataOf().brokers.values());
const otherId = '00000000-0000-4000-8000-000000000002';
const minute = 60_000;

const withConfigs = (configs: Record<string, string>) => ({
  topics: [{ ...topic, configs: new Map(Object.entries(configs)) }],
});

/** Partition 0 is in a segment, partition 1 in a recent object, and partition 2 is empty. */
async function backupWith(batches: readonly Uint8Array[], configs: Record<string, string> = {}) {
  const backup = new WrittenBackup();
  await backup.metadata(0, 5, withConfigs(configs));
  const segment = await backup.segment(0, batches);
  const endOffset = Number(/-0*(\d+)-0-/.exec(segment.slice(segment.lastIndexOf('/')))?.[1]);
  const recent = await backup.recent(minute, {
    0: { endOffset, segmentsEndOffset: endOffset },
    1: { batches: batchesOf('xy', 'z') },
    2: {},
  });
  return { backup, segment, recent, endOffset };
}

const sizeOf = (batches: readonly Uint8Array[]): number => Buffer.concat(batches).length;
const committedOf = ({ logs }: Awaited<ReturnType<WrittenBackup['restore']>>) => logs.map(({ committed }) => committed);

describe('every partition of the metadata', () => {
  it('is restored without a problem if all were saved', async () => {
    const { backup } = await backupWith(batchesOf('ab', 'c'));
    expect(await backup.verify()).toMatchObject({ problems: [], completeMs: startMs + minute });
    const report = await backup.restore();
    expect(report.problems).toEqual([]);
    expect(committedOf(report)).toEqual(['abc', 'xyz', '']);
  });

  it('is not found after its topic was deleted, and the error says how to get it', async () => {
    const { backup } = await backupWith(batchesOf('a'));
    await backup.metadata(2 * minute, 6, { topics: [] });
    await expect(backup.restore({ topic: 't' })).rejects.toThrow(
      `it was deleted, and --until ${new Date(startMs + 2 * minute - 1).toISOString()} restores`,
    );
    expect(committedOf(await backup.restore({ topic: 't', untilMs: startMs + minute }))[0]).toBe('a');
  });

  it('is named if it was never saved, and keeps the segments that it has', async () => {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    await backup.recent(1000, { 0: { batches: batchesOf('a') } });
    await backup.segment(2, batchesOf('bc'));
    const problems = ['never saved completely, so any records may be missing: t-1, t-2'];
    expect(await backup.verify()).toMatchObject({ problems, completeMs: 0 });
    const report = await backup.restore();
    expect(report.problems).toEqual(problems);
    expect(committedOf(report)).toEqual(['a', '', 'bc']);
  });

  it.each([
    { heartbeatMs: minute, laterMs: 2 * minute, isStale: false },
    { heartbeatMs: minute, laterMs: 3 * minute, isStale: true },
    { laterMs: 9 * minute, isStale: false },
    { laterMs: 11 * minute, isStale: true },
  ])('is named if its broker stopped saving: %o', async ({ laterMs, isStale, ...index }) => {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    await backup.recent(0, { 1: {} }, { brokerId: 2, ...index });
    await backup.recent(laterMs, { 0: {}, 2: {} }, index);
    for (const { unsaved, problems } of [await backup.verify(), await backup.restore()]) {
      expect(unsaved).toEqual(isStale ? [{ topic: 't', partition: 1, completeMs: startMs }] : []);
      expect(problems).toHaveLength(Number(isStale));
    }
  });

  it('begins at the start offset in the metadata, if that is later than the saved one', async () => {
    const { backup } = await backupWith(batchesOf('ab', 'c'));
    const partitions = topic.partitions.map((partition, index) =>
      index === 0 ? { ...partition, startOffset: 2 } : partition,
    );
    const supportedFeatures = [{ name: 'streambus.metadata', minLevel: 0, maxLevel: 12 }];
    const featureLevels = new Map([['streambus.metadata', 12]]);
    await backup.metadata(minute, 6, {
      topics: [{ ...topic, partitions }],
      featureLevels,
      brokers: [{ ...broker, supportedFeatures }],
    });
    expect(committedOf(await backup.restore())[0]).toBe('..c');
  });

  it('keeps its end offset if all its records have expired', async () => {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    await backup.recent(minute, { 0: { startOffset: 500, endOffset: 500 }, 1: {}, 2: {} });
    expect((await backup.restore()).logs.map(({ endOffset }) => endOffset)).toEqual([500, 0, 0]);
  });

  it('lacks records that a later leader has discarded, also if all of its own have expired', async () => {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    await backup.segment(0, batchesOf('ab', 'c', 'de'));
    const expired = { epoch: 1, startOffset: 3, endOffset: 3, segmentsEndOffset: 3 };
    // This leader has not reached the end of its log yet, which may have the records.
    await backup.recent(minute, { 0: { ...expired, completeMs: startMs }, 1: {}, 2: {} });
    expect((await backup.restore()).logs[0]?.endOffset).toBe(5);
    await backup.recent(2 * minute, { 0: expired, 1: {}, 2: {} });
    expect((await backup.restore()).logs[0]?.endOffset).toBe(3);
  });

  it('is not enough: metadata changes that the controller has failed to upload are reported', async () => {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    const idle = { 0: {}, 1: {}, 2: {} };
    const index = { heartbeatMs: minute, metadataVersion: 6 };
    await backup.recent(minute, idle, { ...index, metadataVersion: 5 });
    await backup.recent(4 * minute, idle, index);
    expect((await backup.verify()).problems).toEqual([]);
    await backup.recent(7 * minute, idle, index);
    const problems = [expect.stringContaining('the controller has not uploaded the metadata')];
    expect([await backup.verify(), await backup.restore()]).toMatchObject([{ problems }, { problems }]);
    await backup.metadata(7 * minute, 6);
    expect((await backup.verify()).problems).toEqual([]);
  });

  it('is complete only for as long as the saved metadata was current', async () => {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    const idle = { 0: {}, 1: {}, 2: {} };
    await backup.recent(10_000, idle, { metadataVersion: 5 });
    await backup.recent(40_000, idle, { metadataVersion: 6, idleUntilMs: startMs + 35_000 });
    await backup.recent(45_000, idle, { metadataVersion: 6, idleUntilMs: startMs + 42_000 });
    const completeMs = startMs + 35_000;
    const reports = [
      await backup.verify(),
      await backup.restore(),
      await backup.restore({ untilMs: startMs + 41_000 }),
    ];
    expect(reports.map((report) => report.completeMs)).toEqual([completeMs, completeMs, completeMs]);
    await backup.metadata(44_000, 6);
    expect((await backup.restore()).completeMs).toBe(startMs + 45_000);
  });

  it('is not all: saved partitions that the metadata lacks are named, unless their topic was deleted', async () => {
    const { backup } = await backupWith(batchesOf('a'));
    await backup.metadata(1000, 6, { topics: [] });
    expect((await backup.verify()).problems).toEqual([
      expect.stringContaining(`partition 1 of the topic with id ${topicId}`),
    ]);
    await backup.metadata(2 * minute, 7, { topics: [] });
    expect((await backup.verify()).problems).toEqual([]);
  });
});

describe('a damaged segment', () => {
  const batches = batchesOf('abcd', 'ef', 'ghi');

  it('never gives a record another offset or hides a loss, wherever it has a wrong bit', async () => {
    const { backup, segment } = await backupWith(batches);
    for (
      let position = 0;
      position < sizeOf(batches);
      position += (position < sizeOf(batches.slice(0, 1)) ? 2 : 5) * (isFull() ? 1 : 3)
    ) {
      await backup.flip(segment, position, position % 8);
      const [verification, report] = [await backup.verify(), await backup.restore()];
      const expected = Array.from('abcdefghi', (value, offset) =>
        report.missing.some(({ fromOffset, toOffset }) => offset >= fromOffset && offset < toOffset) ? '.' : value,
      );
      expect(committedOf(report), `byte ${position}`).toEqual([expected.join(''), 'xyz', '']);
      expect(verification.damaged, `byte ${position}`).toMatchObject([{ key: segment }]);
      expect(verification.missing, `byte ${position}`).toEqual(report.missing);
      expect(report.problems, `byte ${position}`).toHaveLength(report.missing.length);
      await backup.flip(segment, position, position % 8);
    }
  });

  it.each([0, 1, 2])('loses nothing by a wrong base offset in batch %i', async (index) => {
    const { backup, segment } = await backupWith(batches);
    for (let bit = 0; bit < 8; bit++) {
      await backup.flip(segment, sizeOf(batches.slice(0, index)) + 7, bit);
      expect((await backup.verify()).problems).toEqual([expect.stringContaining('wrong base offset')]);
      expect(committedOf(await backup.restore())[0]).toBe('abcdefghi');
      await backup.flip(segment, sizeOf(batches.slice(0, index)) + 7, bit);
    }
  });

  it('is not read from inside a record after a wrong bit in a length', async () => {
    const forged = encodeRecordBatch([{ value: 'F' }], { baseOffset: 1, partitionLeaderEpoch: 0 });
    const value = new Uint8Array(256);
    // Without the bit for 256 in its length, the batch ends one byte after the start of the value.
    value.set(forged, 1);
    value.set(batchesOf('ab', 'c')[1] ?? [], 1 + forged.length);
    const carrier = encodeRecordBatch([{ value }], { partitionLeaderEpoch: 0 });
    const { backup, segment } = await backupWith([carrier, ...batchesOf('a', 'b', 'c').slice(1)]);
    await backup.flip(segment, 10);
    expect(committedOf(await backup.restore())[0]).toBe('...');
  });

  it('loses only the batch with a wrong checksum', async () => {
    const { backup, segment } = await backupWith(batches);
    await backup.flip(segment, sizeOf(batches.slice(0, 2)) - 2);
    const report = await backup.restore();
    expect(committedOf(report)).toEqual(['abcd..ghi', 'xyz', '']);
    expect(report.problems).toEqual(['t-0 lacks the offsets 4 to 5']);
  });

  it.each([0, 2])('is reported if it was truncated after %i batches', async (count) => {
    const { backup, segment } = await backupWith(batches);
    await backup.store.put(segment, Buffer.concat(batches.slice(0, count)));
    for (const { missing } of [await backup.verify(), await backup.restore()]) {
      expect(missing).toMatchObject([{ fromOffset: count * 3, toOffset: 9 }]);
    }
  });

  it('is not one that omits the empty batches of compaction', async () => {
    const all = batchesOf('ab', 'cd', 'ef', 'gh', 'ij');
    const { backup, segment } = await backupWith(all, { 'cleanup.policy': 'compact' });
    await backup.store.put(segment, Buffer.concat(all.filter((_, index) => index % 2 === 1)));
    expect((await backup.verify()).problems).toEqual([]);
    expect(await backup.restore()).toMatchObject({ problems: [], logs: [{ committed: '..cd..gh..' }, {}, {}] });
  });

  it.each([
    ['delete', 'abcdefghi'],
    ['compact', 'abcd..ghi'],
  ])('is completed from older recent objects, unless they may have deleted keys: %s', async (policy, expected) => {
    const { backup, segment } = await backupWith(batches, { 'cleanup.policy': policy });
    await backup.recent(-minute, { 0: { batches } });
    await backup.flip(segment, sizeOf(batches.slice(0, 2)) - 2);
    expect(committedOf(await backup.restore())[0]).toBe(expected);
  });

  it('that is gone is reported by verification although older recent objects have its records', async () => {
    const { backup, segment } = await backupWith(batches);
    await backup.recent(-minute, { 0: { batches } });
    await backup.store.remove([segment]);
    expect((await backup.verify()).problems).toEqual(['t-0 lacks the offsets 0 to 8']);
  });

  it.each([
    { entries: ['1:a', 'abort 1 0', '1:b', 'commit 1 0'], lost: 1, expected: '..b.', aborted: 1 },
    {
      entries: ['1:a', '2:b', 'abort 2 0', 'commit 1 0', '2:c', 'commit 2 0'],
      lost: 2,
      expected: '......',
      aborted: 2,
    },
    { entries: ['1:a', 'b', '1:c', 'commit 1 0'], lost: 1, expected: 'a.c.', aborted: 0 },
  ])('never exposes aborted records: $entries without batch $lost', async ({ entries, lost, expected, aborted }) => {
    const log = batchesOf(...entries);
    const { backup, segment } = await backupWith(log);
    await backup.flip(segment, sizeOf(log.slice(0, lost + 1)) - 2);
    const report = await backup.restore();
    expect(report.logs[0]).toMatchObject({ committed: expected, openTransactions: 0 });
    expect(report.abortedTransactions.map(({ reason }) => reason)).toEqual(Array(aborted).fill('damaged'));
  });

  it('is not assumed when the store fails', async () => {
    const { backup, segment } = await backupWith(batches);
    const get = backup.store.get.bind(backup.store);
    const busy = new ObjectStoreError('STORE_BUSY', 'slow down');
    vi.spyOn(backup.store, 'get').mockImplementation((key, range) =>
      key === segment ? Promise.reject(busy) : get(key, range),
    );
    await expect(backup.restore()).rejects.toBe(busy);
    await expect(backup.verify()).rejects.toBe(busy);
  });
});

describe('a damaged recent object', () => {
  async function threeObjects() {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5);
    const keys: string[] = [];
    const [own, other] = [batchesOf('a', 'b', 'c'), batchesOf('x', 'y', 'z')];
    for (const at of [0, 1, 2]) {
      keys.push(
        await backup.recent(at, {
          0: { batches: own.slice(at, at + 1) },
          1: { batches: other.slice(at, at + 1) },
          2: {},
        }),
      );
    }
    return { backup, keys };
  }

  it.each([
    { what: 'a batch', object: 1, position: 65, expected: ['a.c', 'xyz', ''], problem: 't-0 lacks the offsets 1 to 1' },
    {
      what: 'its index',
      object: 1,
      position: -20,
      expected: ['a.c', 'x.z', ''],
      problem: 't-1 lacks the offsets 1 to 1',
    },
    {
      what: 'the newest index',
      object: 2,
      position: -20,
      expected: ['ab', 'xy', ''],
      problem: 'newest object of broker 1',
    },
    {
      what: 'its format number',
      object: 2,
      position: -6,
      expected: ['ab', 'xy', ''],
      problem: 'newest object of broker 1',
    },
  ])('costs only its own records: $what', async ({ object, position, expected, problem }) => {
    const { backup, keys } = await threeObjects();
    await backup.flip(keys[object] ?? '', position);
    const report = await backup.restore();
    expect(committedOf(report)).toEqual(expected);
    for (const { problems, damaged } of [report, await backup.verify()]) {
      expect(problems).toContainEqual(expect.stringContaining(problem));
      expect(damaged).toMatchObject([{ key: keys[object] }]);
    }
  });

  it('makes a restore read the later ones once more, not once for each partition', async () => {
    const { backup, keys } = await threeObjects();
    await backup.flip(keys[0] ?? '', -20);
    const get = vi.spyOn(backup.store, 'get');
    expect(committedOf(await backup.restore())).toEqual(['.bc', '.yz', '']);
    expect(get.mock.calls.filter(([key]) => key === keys[1])).toHaveLength(2);
  });

  it('is not assumed if several have a newer format', async () => {
    const { backup, keys } = await threeObjects();
    for (const key of keys) await backup.flip(key, -6);
    await expect(backup.restore()).rejects.toMatchObject({ code: 'BACKUP_UNREADABLE' });
  });
});

describe('the metadata', () => {
  it('is taken from the object before a damaged one', async () => {
    const { backup } = await backupWith(batchesOf('ab'));
    await backup.flip(await backup.metadata(1000, 6), 30);
    const report = await backup.restore();
    expect(committedOf(report)).toEqual(['ab', 'xyz', '']);
    expect(report.problems).toEqual([expect.stringContaining('the newest metadata is damaged')]);
  });

  it('of an earlier state is verified too, and does not affect the newest state', async () => {
    const { backup } = await backupWith(batchesOf('ab'));
    const key = await backup.metadata(-1000, 4);
    await backup.flip(key, 30);
    expect((await backup.verify()).problems).toEqual([expect.stringContaining(key)]);
    expect((await backup.restore()).problems).toEqual([]);
    await expect(backup.restore({ untilMs: startMs - 1 })).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  });

  it('of a new cluster with the same id does not hide its predecessor', async () => {
    const { backup } = await backupWith(batchesOf('ab'));
    const successor = { topics: [], brokers: [{ ...broker, incarnation: 'two' }] };
    await backup.metadata(2 * minute, 2, successor);
    await backup.metadata(3 * minute, 9, successor);
    const untilMs = startMs + 2 * minute - 1;
    for (const { problems } of [await backup.verify(), await backup.restore()]) {
      expect(problems).toEqual([
        expect.stringContaining(`topics t. Restore that one with --until ${new Date(untilMs).toISOString()}`),
      ]);
    }
    expect(committedOf(await backup.restore({ untilMs }))).toEqual(['ab', 'xyz', '']);
  });

  it('of a deposed controller does not replace a later version', async () => {
    const { backup } = await backupWith(batchesOf('ab'));
    await backup.metadata(2 * minute, 4, { topics: [{ ...topic, name: 'deleted', topicId: otherId }] });
    expect(await backup.restore()).toMatchObject({ problems: [], replicas: { t: 1 } });
  });

  it('is found after empty pages of a listing', async () => {
    const { backup } = await backupWith(batchesOf('ab'));
    const list = backup.store.list.bind(backup.store);
    vi.spyOn(backup.store, 'list').mockImplementation(async function* (options?: ListOptions) {
      yield { objects: [], folders: [] } satisfies ListPage;
      yield* list(options);
    });
    expect((await backup.verify()).problems).toEqual([]);
  });
});

describe('transactions', () => {
  const entries = ['1:a', 'commit 1 1000', '1:b', 'commit 1 9000', 'commit 1 9001', '1:c'];

  async function savedAt(otherBrokerMs: number | undefined, changes = {}) {
    const backup = new WrittenBackup();
    await backup.metadata(0, 5, changes);
    await backup.recent(9500, {
      0: { batches: batchesOf(...entries) },
      1: {},
      ...(otherBrokerMs === undefined && { 2: {} }),
    });
    if (otherBrokerMs !== undefined) await backup.recent(otherBrokerMs, { 2: {} }, { brokerId: 2 });
    return backup;
  }

  it('that were committed after another broker last saved are aborted and named', async () => {
    const report = await (await savedAt(5000)).restore();
    expect(report.logs[0]).toMatchObject({ committed: 'a......', openTransactions: 0 });
    expect(report.abortedTransactions).toEqual([
      { topic: 't', partition: 0, producerId: 1, fromOffset: 2, toOffset: 3, reason: 'late' },
    ]);
    expect(report.problems).toEqual([
      expect.stringContaining('t-0: aborted 1 transaction in the offsets 2 to 2'),
      // These markers identify no decision, so the last kept one may belong to a transaction that is aborted elsewhere.
      expect.stringMatching(/^t-0: .* may not be atomic.* offsets 0$/),
    ]);
  });

  it('are promised by a verification only as far as a restore keeps them', async () => {
    const backup = await savedAt(5000);
    const { transactionsMs } = await backup.restore();
    expect(await backup.verify()).toMatchObject({ completeMs: transactionsMs + 2000, transactionsMs });
  });

  it('of a single broker need no margin for clocks', async () => {
    const report = await (await savedAt(undefined)).restore();
    expect(report).toMatchObject({ problems: [], logs: [{ committed: 'a.b....', openTransactions: 0 }, {}, {}] });
  });

  it('of a mirror stay as they are in the source cluster', async () => {
    const supportedFeatures = [{ name: 'streambus.metadata', minLevel: 0, maxLevel: 12 }];
    const backup = await savedAt(5000, {
      ...withConfigs({ 'mirror.name': 'spare' }),
      featureLevels: new Map([['streambus.metadata', 12]]),
      brokers: [{ ...broker, supportedFeatures }],
      resourceConfigs: {
        ...contentOf(metadataOf()).resourceConfigs,
        mirror: emptySortedMap<string, Map<string, string>>().set('spare', new Map([['topics', '*']])),
      },
    });
    expect(await backup.restore()).toMatchObject({
      problems: [],
      logs: [{ committed: 'a.b...', openTransactions: 1 }, {}, {}],
    });
    expect(await backup.restore({ isAtRest: true })).toMatchObject({
      problems: [expect.stringMatching(/^t-0: aborted 1 transaction .* the source cluster may have committed/)],
      abortedTransactions: [{ partition: 0, reason: 'mirrored' }],
      logs: [{ committed: 'a.b....', openTransactions: 0 }, {}, {}],
    });
  });

  it.each([
    { copiedEnd: 8, aborted: [{ producerId: 1, fromOffset: 5, toOffset: 6, reason: 'mirrored' }] },
    { copiedEnd: 5, aborted: [] },
  ])('of a stopped mirror are named if it copied them and their marker is not saved: %o', async (expected) => {
    const backup = await savedAt(undefined, {
      ...withConfigs({ 'streambus.mirror.copied': `${otherId} ${expected.copiedEnd},0,0` }),
      featureLevels: new Map([['streambus.metadata', 12]]),
      brokers: [{ ...broker, supportedFeatures: [{ name: 'streambus.metadata', minLevel: 0, maxLevel: 12 }] }],
    });
    expect((await backup.restore()).abortedTransactions).toMatchObject(expected.aborted);
  });
});

describe('the startup settings of the saved brokers', () => {
  async function restoredWith(
    settings: readonly (Record<string, string> | undefined)[],
    cluster: Record<string, string> = {},
  ) {
    const backup = new WrittenBackup();
    const brokers = settings.map((_, brokerId) => ({ ...broker, brokerId, epoch: metadataVersion(brokerId) }));
    await backup.metadata(0, 5, { brokers, clusterConfigs: new Map(Object.entries(cluster)) });
    for (const [brokerId, own] of settings.entries())
      await backup.recent(0, {}, { brokerId, ...(own && { settings: own }) });
    return (await backup.restore()).settings;
  }

  it('become cluster-wide if they delete records, with the value that keeps the most', async () => {
    const one = { 'log.retention.ms': '1000', 'log.cleanup.policy': 'compact', 'message.max.bytes': '5000000' };
    expect(await restoredWith([one, { 'log.retention.ms': '-1' }])).toEqual({
      areKnown: true,
      clusterWide: { 'log.retention.ms': '-1', 'log.cleanup.policy': 'compact' },
      startup: { 'message.max.bytes': '5000000' },
    });
    expect((await restoredWith([{ 'log.retention.ms': '1000' }, {}])).clusterWide).toEqual({
      'log.retention.ms': '604800000',
    });
  });

  it('leave defaults and cluster-wide settings alone', async () => {
    expect((await restoredWith([{}, {}])).clusterWide).toEqual({});
    expect((await restoredWith([{ 'log.retention.ms': '-1' }, {}], { 'log.retention.ms': '5' })).clusterWide).toEqual(
      {},
    );
  });

  it('keep the retention of a single broker whose startup settings are unknown', async () => {
    const backup = new WrittenBackup();
    const other = { ...broker, brokerId: 2, epoch: metadataVersion(1), configs: new Map([['log.retention.ms', '-1']]) };
    await backup.metadata(0, 5, { brokers: [broker, other] });
    await backup.recent(0, {}, { brokerId: 1, settings: {} });
    expect((await backup.restore()).settings.clusterWide).toEqual({ 'log.retention.ms': '-1' });
  });

  it('are named if another broker had them as its dynamic ones', async () => {
    const backup = new WrittenBackup();
    const configs = new Map(
      Object.entries({ 'balance.share.given': 'true', 'log.retention.ms': '-1', 'message.max.bytes': '5000000' }),
    );
    const supportedFeatures = [{ name: 'streambus.metadata', minLevel: 0, maxLevel: 12 }];
    const first = { ...broker, supportedFeatures };
    const brokers = [first, { ...first, brokerId: 2, epoch: metadataVersion(1), configs }];
    await backup.metadata(0, 5, { brokers, featureLevels: new Map([['streambus.metadata', 12]]) });
    await backup.recent(0, {}, { brokerId: 1, settings: {} });
    expect((await backup.restore()).droppedSettings).toEqual({ 2: ['message.max.bytes'] });
  });

  it('are not overridden by a dynamic setting of the broker whose id is reused', () => {
    const configs = new Map(Object.entries({ 'log.retention.ms': '1000', 'message.max.bytes': '5000000' }));
    const saved = stateFromContent({ ...contentOf(metadataOf()), brokers: [{ ...broker, configs }] });
    const bounds = { epochOf: () => -1, nextProducerId: 0, losses: [], clusterConfigs: { 'log.retention.ms': '-1' } };
    const restored = restoredMetadata(
      saved,
      { clusterId: 'new', brokerId: 1, incarnation: 'new' },
      { ...bounds, endOf: () => 0 },
    );
    expect(effectiveTopicConfig(restored, new Map(), 'retention.ms', { brokerId: 1 })).toBe(-1);
    expect(effectiveTopicConfig(restored, new Map(), 'max.message.bytes', { brokerId: 1 })).toBe(5_000_000);
  });

  it('switch the default retention off if the backup lacks them', async () => {
    expect(await restoredWith([undefined, undefined])).toEqual({
      areKnown: false,
      clusterWide: { 'log.retention.ms': '-1' },
      startup: {},
    });
  });
});

if (isFull()) {
  it('names a compacted partition while a full segment has replaced values whose successors are not saved', async () => {
    const { backup } = await backupWith(batchesOf('a', 'b', 'c'), { 'cleanup.policy': 'compact' });
    const large = encodeRecordBatch([{ value: new Uint8Array(segmentBytes) }], {
      baseOffset: 1,
      partitionLeaderEpoch: 0,
    });
    await backup.segment(0, [large], { fromOffset: 0, toOffset: 2 }, 7 * minute);
    await backup.recent(8 * minute, { 0: { endOffset: 3, completeMs: startMs + minute }, 1: {}, 2: {} });
    const untilMs = startMs + 7 * minute - 1;
    const problem = `t-0 is compacted and its upload is unfinished, so recently changed keys may be outdated or missing, and aborted records visible; --until ${new Date(untilMs).toISOString()} restores their earlier values`;
    expect((await backup.verify()).problems).toEqual([problem]);
    expect((await backup.restore()).problems).toEqual([problem]);
    const earlier = await backup.restore({ untilMs });
    expect([earlier.problems, committedOf(earlier)[0]]).toEqual([[], 'abc']);
    await backup.segment(0, batchesOf('ab', 'cd').slice(1), undefined, 8 * minute);
    expect((await backup.verify()).problems).toEqual([]);
  });
}

it('names a compacted partition whose markers may have expired, until it is uploaded again from its start', async () => {
  const { backup } = await backupWith(batchesOf('a', 'b'), {
    'cleanup.policy': 'compact',
    'delete.retention.ms': '1000',
  });
  const batches = batchesOf('a', 'b', 'c');
  await backup.segment(0, batches.slice(2), undefined, minute + 2000);
  expect((await backup.restore()).problems).toEqual([expect.stringMatching(/^t-0 .* aborted records visible/)]);
  await backup.segment(0, batches, undefined, minute + 3000);
  expect((await backup.restore()).problems).toEqual([]);
});

it('names a compacted partition whose new leader has replaced a segment only in part', async () => {
  const backup = new WrittenBackup();
  await backup.metadata(0, 5, withConfigs({ 'cleanup.policy': 'compact' }));
  const batches = batchesOf('a', 'b', 'c');
  await backup.segment(0, batches);
  await backup.segment(0, batches.slice(1, 2), undefined, 1000, 1);
  const position = { epoch: 1, endOffset: 2, segmentsEndOffset: 2 };
  await backup.recent(minute, { 0: { ...position, completeMs: startMs }, 1: {}, 2: {} });
  const report = await backup.restore();
  expect([committedOf(report)[0], report.problems]).toEqual([
    'ab',
    [expect.stringMatching(/^t-0 .* from 2 on, so keys may be missing/)],
  ]);
  await backup.recent(2 * minute, { 0: position, 1: {}, 2: {} });
  expect((await backup.restore()).problems).toEqual([]);
});
