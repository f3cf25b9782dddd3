import { type StoredTransaction, transactionRecord } from '@streambus/coordinator';
import {
  committedBatchOf,
  encodeEmptyBatch,
  encodeRecordBatch,
  encodeTransactionMarker,
  stampBatch,
  transactionsTopicName,
} from '@streambus/kafka';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { abortMarkers } from '../src/restoring/abort-markers.ts';
import { metadataOf } from './simulated-metadata.ts';
import { batchesOf, startMs, WrittenBackup, type WrittenPartition } from './written-backup.ts';

const coordinatorId = '00000000-0000-4000-8000-000000000002';

function stamped(...batches: readonly Uint8Array[]): readonly Uint8Array[] {
  for (const [offset, batch] of batches.entries()) stampBatch(batch, 0, offset, 0);
  return batches;
}

/** A state of producer 1, whose transaction has the partitions 0 and 1. */
function state(name: StoredTransaction['state'], atMs: number, changes: Partial<StoredTransaction> = {}): Uint8Array {
  const { key, value } = transactionRecord('payments', {
    state: name,
    producerId: 1,
    producerEpoch: 0,
    previousProducerId: -1,
    markerProducerId: 1,
    timeoutMs: 60_000,
    partitions: new Map(name.startsWith('Complete') ? [] : [['t', new Set([0, 1])]]),
    startedMs: startMs,
    updatedMs: startMs + atMs,
    transactionVersion: 0,
    ...changes,
  });
  return encodeRecordBatch([{ key, value }]);
}

interface Circumstances {
  /** The last position of the first partition. */
  readonly position?: WrittenPartition;
  readonly configs?: Readonly<Record<string, string>>;
  /** The positions at 1000. */
  readonly earlier?: Readonly<Record<string, WrittenPartition>>;
}

const gap = (): Uint8Array => encodeEmptyBatch({ firstOffset: 0, lastOffset: 0, partitionLeaderEpoch: 0 });

/** Restores a backup in which all partitions are saved until 3000, and all but the last one until 9500. */
async function restore(
  first: readonly Uint8Array[],
  states: readonly Uint8Array[],
  second: readonly Uint8Array[] = [],
  { position, configs, earlier }: Circumstances = {},
) {
  const backup = new WrittenBackup();
  const topics = [...metadataOf().topics.values()].flatMap((topic) => [
    { ...topic, name: transactionsTopicName, topicId: coordinatorId, partitions: topic.partitions.slice(0, 1) },
    { ...topic, configs: new Map([...topic.configs, ...Object.entries(configs ?? {})]) },
  ]);
  await backup.metadata(0, 5, { topics });
  for (const atMs of earlier ? [1000, 2000] : []) await backup.recent(atMs, earlier ?? {});
  await backup.recent(9500, {
    0: { batches: first, ...position },
    1: { batches: second },
    [`${coordinatorId}/0`]: { batches: stamped(...states) },
  });
  await backup.recent(5000, { 2: {} }, { brokerId: 2 });
  return backup.restore();
}

const version2 = (producerEpoch: number) => ({ transactionVersion: 2, producerEpoch });
const data = (producerEpoch: number): Uint8Array =>
  encodeRecordBatch([{ value: 'a' }], { producerId: 1, producerEpoch, isTransactional: true });
const commit = (producerEpoch: number, atMs: number, decidedMs = -1): Uint8Array =>
  encodeTransactionMarker(
    { producerId: 1, producerEpoch, coordinatorEpoch: 0, committed: true, decidedMs },
    startMs + atMs,
  );

describe('a transaction whose marker was not saved', () => {
  it.each([
    { what: 'a late decision', states: [state('PrepareCommit', 9000)] },
    { what: 'a late decision in version 2', states: [state('PrepareCommit', 9000, version2(1))] },
    { what: 'a completion whose decision was compacted', states: [state('CompleteCommit', 9000)] },
    { what: 'a marker in another partition', states: [], second: batchesOf('1:b', 'commit 1 9000') },
  ])('is aborted and named after $what', async ({ states, second }) => {
    const { abortedTransactions, logs, problems } = await restore(batchesOf('1:a'), states, second);
    expect(logs[0]).toMatchObject({ committed: '..', openTransactions: 0 });
    expect(abortedTransactions.filter(({ partition }) => partition === 0)).toEqual([
      { topic: 't', partition: 0, producerId: 1, fromOffset: 0, toOffset: 1, reason: 'late' },
    ]);
    expect(problems).toContainEqual(expect.stringContaining('t-0: aborted 1 transaction in the offsets 0 to 0'));
  });

  it.each([
    { what: 'still open', states: [state('Ongoing', 9000)] },
    { what: 'aborted', states: [state('PrepareAbort', 9000), state('CompleteAbort', 9001)] },
    { what: 'committed in time', states: [state('PrepareCommit', 2000), state('CompleteCommit', 9000)] },
    {
      what: 'aborted before the commit of the next one',
      states: [state('PrepareAbort', 8000, version2(1)), state('PrepareCommit', 9000, version2(2))],
    },
  ])('is not a loss if it was $what', async ({ states }) => {
    expect((await restore(batchesOf('1:a'), states)).problems).toEqual([]);
  });

  it.each([
    {
      what: 'its decision',
      first: stamped(data(0), commit(0, 500), data(0)),
      states: [state('PrepareCommit', 400), state('PrepareCommit', 2900), state('PrepareCommit', -60_000)],
    },
    {
      what: 'its decision, and the decision of the previous marker was compacted',
      first: stamped(data(0), commit(0, 500, startMs + 400), data(0)),
      states: [
        gap(),
        state('PrepareCommit', 2900),
        state('PrepareCommit', -60_000, { partitions: new Map([['t', new Set([1])]]) }),
      ],
    },
    {
      what: 'its compacted decision in version 2',
      first: stamped(data(0), commit(1, 500), data(1)),
      states: [gap(), state('PrepareCommit', -60_000, version2(3))],
    },
  ])("is named if the coordinator's clock has gone back after $what", async ({ first, states }) => {
    const { doubtfulTransactions } = await restore(first, states);
    expect(doubtfulTransactions).toContainEqual({ topic: 't', partition: 0, offset: 2, reason: 'marker-ambiguous' });
  });

  it.each([2000, 8000])('is not taken for its predecessor, which was committed at %i', async (atMs) => {
    const states = [state('PrepareCommit', atMs), state('CompleteCommit', 8500), state('Ongoing', 9000)];
    const { abortedTransactions } = await restore(batchesOf('1:a', `commit 1 ${atMs}`, '1:b'), states);
    expect(abortedTransactions.filter(({ fromOffset }) => fromOffset > 0)).toEqual([]);
  });
});

describe('an open transaction beside a commit marker of an earlier version', () => {
  const position = { completeMs: startMs + 5000 };
  const restoreWith = (circumstances: Circumstances) =>
    restore(
      stamped(data(0), commit(0, 500), data(0)),
      [state('PrepareCommit', 400), state('PrepareCommit', 2000), state('Ongoing', 2100)],
      stamped(data(0), commit(0, 2050)),
      circumstances,
    );

  it("is named if only the coordinator's clock shows that it began later", async () => {
    const { doubtfulTransactions } = await restoreWith({ position });
    expect(doubtfulTransactions).toEqual([{ topic: 't', partition: 0, offset: 2, reason: 'marker-ambiguous' }]);
  });

  it.each([
    { what: 'together with its partition' },
    { what: 'by an earlier upload', position, earlier: { [`${coordinatorId}/0`]: { endOffset: 3 } } },
  ])('is no loss if its start was saved $what', async (circumstances) => {
    expect((await restoreWith(circumstances)).problems).toEqual([]);
  });
});

describe('a transaction whose records were compacted before their upload', () => {
  const compacted = (): Uint8Array => committedBatchOf(data(0));
  const notAtomic = expect.stringMatching(/^t-0: a transaction may not be atomic/);

  it('is named if it is late, because its other partitions may lack it', async () => {
    const { problems, logs } = await restore(stamped(compacted(), commit(0, 9000)), [state('PrepareCommit', 9000)]);
    expect(logs.map(({ committed }) => committed)).toEqual(['a.', '', '']);
    expect(problems).toEqual([notAtomic]);
  });

  it('is named if only some of them were', async () => {
    expect((await restore(stamped(compacted(), data(0), commit(0, 9000)), [])).problems).toContainEqual(notAtomic);
  });

  it('is named in a partition that lacks its marker', async () => {
    const { abortedTransactions } = await restore(stamped(compacted(), commit(0, 9000)), [], batchesOf('1:b'));
    expect(abortedTransactions).toMatchObject([{ partition: 1, reason: 'late' }]);
  });

  const unmarked = expect.stringMatching(/^t-0: a transaction may not be atomic.* from the offsets 0$/);
  const position = { completeMs: startMs + 5000 };
  const earlier = { 0: { endOffset: 1 } };

  it.each([
    { what: 'the upload has stopped before its marker', states: [state('Empty', 0)], position, earlier },
    { what: 'neither its marker nor its producer was saved', states: [], position },
    { what: 'its marker has expired', states: [], configs: { 'delete.retention.ms': '100' } },
  ])('is named if $what', async ({ states, ...rest }) => {
    expect((await restore(stamped(compacted(), compacted(), gap()), states, [], rest)).problems).toEqual([unmarked]);
  });

  it.each([
    { what: 'a complete upload', states: [state('Empty', 0)] },
    { what: 'a producer without transactions', states: [], position, earlier },
  ])('is not suspected with $what', async ({ states, ...rest }) => {
    expect((await restore(stamped(compacted(), compacted(), gap()), states, [], rest)).problems).toEqual([]);
  });

  it('is not a loss if it was committed in time', async () => {
    expect((await restore(stamped(compacted(), commit(0, 2000), commit(0, 9000)), [])).problems).toEqual([]);
  });
});

describe('a transaction whose decision was compacted', () => {
  const next = (changes = {}) => state('Ongoing', 9000, { startedMs: startMs + 9000, ...changes });

  it('is committed everywhere in version 2, if one marker was in time', async () => {
    const states = [state('CompleteCommit', 1000, version2(1)), gap(), next(version2(2))];
    expect(await restore(stamped(data(1), commit(2, 2000), data(2)), states, stamped(data(1)))).toMatchObject({
      doubtfulTransactions: [0, 1].map((partition) => ({ partition, reason: 'marker-absent' })),
      logs: [{ committed: 'a...' }, { committed: 'a.' }, {}],
    });
  });

  it('is named in earlier versions', async () => {
    const { doubtfulTransactions } = await restore(
      stamped(data(0), commit(0, 2000)),
      [gap(), next()],
      stamped(data(0)),
    );
    expect(doubtfulTransactions).toMatchObject([
      { partition: 0, reason: 'marker-ambiguous' },
      { partition: 1, reason: 'decision-compacted' },
    ]);
  });

  it('is not suspected because of an old compaction', async () => {
    const earlier = { [`${coordinatorId}/0`]: { endOffset: 2 } };
    const states = [state('CompleteCommit', 0), gap(), next()];
    expect((await restore(stamped(data(0)), states, [], { earlier })).problems).toEqual([]);
  });
});

it.each([
  { what: 'was compacted', decision: state('CompleteCommit', 1000) },
  {
    what: 'has other partitions',
    decision: state('PrepareCommit', 1000, { partitions: new Map([['t', new Set([1])]]) }),
  },
])('aborts a late transaction after one whose decision $what', async ({ decision }) => {
  const { abortedTransactions } = await restore(stamped(data(0), commit(0, 9000)), [decision]);
  expect(abortedTransactions).toMatchObject([{ partition: 0, reason: 'late' }]);
});

describe('the decision about one transaction', () => {
  const decisionAnd = (next: StoredTransaction['state']) => [state('PrepareCommit', 2000), state(next, 2010)];

  it.each([
    { what: 'its marker was deleted', first: ['1:b'], committed: '..' },
    { what: 'the clock of the leader is behind', first: ['1:a', 'commit 1 1990', '1:b'], committed: 'a...' },
  ])('does not commit the next one if $what', async ({ first, committed }) => {
    for (const end of [[], ['commit 1 9000']]) {
      for (const next of ['CompleteCommit', 'Ongoing'] as const) {
        const { logs } = await restore(batchesOf(...first, ...end), decisionAnd(next));
        expect(logs[0]).toMatchObject({ committed, openTransactions: 0 });
      }
    }
  });

  it.each([
    { what: 'has its time', decidedMs: startMs + 2998, startedMs: startMs, warnings: 0 },
    { what: 'lacks its time', decidedMs: -1, startedMs: startMs, warnings: 1 },
    { what: 'may be older by less than 1 ms', decidedMs: startMs + 2998, startedMs: startMs + 2998, warnings: 1 },
  ])('does not commit an open one at the end of the backup after a marker that $what', async (row) => {
    const states = [state('PrepareCommit', 2998, { startedMs: row.startedMs }), state('Ongoing', 3010)];
    const first = stamped(data(0), commit(0, 2950, row.decidedMs), data(0));
    const { logs, problems } = await restore(first, states, [], { position: { completeMs: startMs + 5000 } });
    expect(logs[0]).toMatchObject({ committed: 'a...', openTransactions: 0 });
    expect(problems).toHaveLength(row.warnings);
  });

  it('keeps its own marker if the clock of the leader is ahead', async () => {
    const { logs } = await restore(batchesOf('1:a', 'commit 1 3900'), decisionAnd('CompleteCommit'));
    expect(logs[0]).toMatchObject({ committed: 'a.' });
  });

  it.each([{}, version2(2)])(
    'does not commit an earlier one in a partition that is far behind: %o',
    async (changes) => {
      const position = { completeMs: startMs - 3_600_000 };
      const { logs } = await restore(stamped(data(0)), [state('PrepareCommit', 2000, changes)], [], { position });
      expect(logs[0]).toMatchObject({ committed: '..', openTransactions: 0 });
    },
  );
});

it('keeps the transactions of a producer whose epochs are exhausted', async () => {
  const last = 2 ** 15 - 1;
  const decision = state('PrepareCommit', 2000, { ...version2(0), producerId: 2 });
  const marked = stamped(data(last - 2), commit(last - 1, 1000), data(last - 1), commit(last, 2001));
  expect(
    await restore(marked, [state('PrepareCommit', 999, version2(last - 1)), decision], stamped(data(last - 1))),
  ).toMatchObject({
    problems: [],
    logs: [{ committed: 'a.a.' }, { committed: 'a.' }, {}],
  });
});

describe('rewriting a commit marker', () => {
  it('aborts its transaction whatever the size of the marker', async () => {
    const options = { producerId: 1, producerEpoch: 0, isTransactional: true, isControl: true };
    const record = { key: Uint8Array.of(0, 0, 0, 1), value: new Uint8Array(7) };
    const marker = encodeRecordBatch([record], { ...options, timestamp: startMs + 9000 });
    expect(await restore(stamped(data(0), marker), [])).toMatchObject({
      abortedTransactions: [{ partition: 0, reason: 'late' }],
      logs: [{ committed: '..', endOffset: 2, openTransactions: 0 }, {}, {}],
    });
  });

  it.each([
    { offset: 0, message: 'offset 0 is a transaction marker' },
    { offset: 2, message: 'has batches at the offsets 2' },
  ])('fails if offset $offset has none', async ({ offset, message }) => {
    const disk = createMemoryDisk({ directories: ['/log'] });
    const file = await disk.open(`/log/${'0'.repeat(20)}.log`, 'create');
    await file.write(batchesOf('1:a', 'commit 1 0'), 0);
    await file.close();
    await expect(abortMarkers(disk, '/log', [offset])).rejects.toThrow(message);
  });
});

describe("a late transaction that looks early because the coordinator's clock is behind", () => {
  const partitions = new Map([['t', new Set([0, 2])]]);

  it.each([
    { what: 'the time of its decision', changes: {}, marker: () => commit(0, 9000, startMs + 2000) },
    { what: 'a new epoch', changes: version2(1), marker: () => commit(1, 9000) },
  ])('is named if a partition lacks its marker with $what', async ({ changes, marker }) => {
    const states = [state('PrepareCommit', 2000, { ...changes, partitions })];
    const { problems } = await restore(stamped(data(0), marker()), states);
    expect(problems).toEqual([expect.stringMatching(/^t-0: .* may not be atomic.* offsets 0$/)]);
  });

  it('is named if its decision is not saved, although its leader has the same clock', async () => {
    const first = stamped(data(0), commit(0, 2001, startMs + 2000));
    const { doubtfulTransactions } = await restore(first, [state('Empty', 0)]);
    expect(doubtfulTransactions).toEqual([{ topic: 't', partition: 0, offset: 0, reason: 'decision-not-saved' }]);
  });
});

describe('a transaction that was committed in time', () => {
  it.each(['CompleteCommit', 'Ongoing'] as const)(
    'is kept if the next coordinator, whose clock is behind, ends with %s',
    async (last) => {
      const states = [state('PrepareCommit', 2000), state('Ongoing', 1400), state('PrepareCommit', 1500)];
      const first = stamped(data(0), commit(0, 2005, startMs + 2000), data(0), commit(0, 2505, startMs + 1500));
      const { logs, problems } = await restore(first, [...states, state(last, 1510)]);
      expect([logs[0]?.committed, problems]).toEqual(['a.a.', []]);
    },
  );

  it('is kept if compaction has left only its completion, from a clock that is behind', async () => {
    const first = stamped(data(0), commit(0, 2005, startMs + 2000));
    const { logs, problems } = await restore(first, [gap(), state('CompleteCommit', 1500)]);
    expect([logs[0]?.committed, problems]).toEqual(['a.', []]);
  });

  it.each([30_000, 3_600_000])('is kept whole if the coordinator and one leader were %i ms ahead', async (atMs) => {
    const log = (markedMs: number) => stamped(data(0), commit(0, markedMs, startMs + atMs));
    const states = stamped(state('PrepareCommit', atMs), state('CompleteCommit', atMs + 10));
    const earlier = {
      0: { batches: log(atMs) },
      1: { batches: log(500) },
      [`${coordinatorId}/0`]: { batches: states },
    };
    const { logs, problems } = await restore(log(atMs), states, log(500), { earlier });
    expect([logs[0]?.committed, logs[1]?.committed, problems]).toEqual(['a.', 'a.', []]);
  });
});
