import { encodeRecordBatch, encodeTransactionMarker, stampBatch } from '@streambus/kafka';
import type { ConfigureTopicCommand } from '@streambus/metadata';
import { expect, it, vi } from 'vitest';
import { PartitionNotes } from './partition-notes.ts';
import { planAppend } from './plan-append.ts';

/** A partition whose leader epoch is the offset divided by 1000, and the metadata of its topic. */
function setUp() {
  const members = new Set<string>();
  const topic = { configs: new Map<string, string>(), partitions: [{ uncleanEpoch: -1 }] };
  const store = {
    state: { topics: new Map([['t', topic]]) },
    async configureTopic({ changes }: ConfigureTopicCommand) {
      for (const change of changes) {
        for (const member of 'value' in change ? change.value.split(',') : [])
          if (change.operation === 'append') members.add(member);
          else members.delete(member);
        topic.configs = new Map([[change.key, [...members].join()]]);
      }
    },
  };
  const ends = { logEndOffset: 0, lastStableOffset: 0 };
  const epochOf = (offset: number): number => Math.floor(offset / 1000);
  const partition = { topic: 't', partition: 0, leaderEpoch: 0, producers: [], epochOf, ...ends };
  const notes = new PartitionNotes(store as never, partition as never);
  return { store, members, topic, partition, notes };
}

function batch(offset: number, producerId: number, committed?: boolean): Uint8Array {
  const producer = { producerId, producerEpoch: 0 };
  const bytes =
    committed === undefined
      ? encodeRecordBatch([{ value: 'a' }], { ...producer, baseSequence: 0, isTransactional: true })
      : encodeTransactionMarker({ ...producer, coordinatorEpoch: 0, committed }, 0);
  stampBatch(bytes, 0, offset, 0);
  return bytes;
}

it('holds back each aborted transaction until it is noted, even if its marker is in the same response', async () => {
  const { partition, notes } = setUp();
  const batches = [batch(0, 7), batch(1, 7, true), batch(2, 7), batch(3, 7), batch(4, 7, false), batch(5, 7)];
  const records = Buffer.concat(batches);
  const plan = () => planAppend(records, [{ producerId: 7, firstOffset: 2 }], partition as never, notes);
  expect(plan()).toEqual({ appendable: records.subarray(0, 0), missingNotes: ['0:0', '0:0:2'] });
  await notes.addTransactions(['0:0']);
  expect(plan()).toEqual({ appendable: Buffer.concat(batches.slice(0, 2)), missingNotes: ['0:0:2'] });
  await notes.addTransactions(['0:0:2']);
  expect(plan()).toEqual({ appendable: records, missingNotes: [] });
});

it('notes a limited number of transactions at once', () => {
  const { partition, notes } = setUp();
  const aborted = Array.from({ length: 500 }, (_, index) => ({ producerId: index, firstOffset: index }));
  const records = Buffer.concat(aborted.map(({ producerId }) => batch(producerId, producerId)));
  expect(planAppend(records, aborted, partition as never, notes).missingNotes).toHaveLength(200);
});

it('stores the notes of many partitions in few commands, and confirms none that is not stored', async () => {
  const { store, members, notes } = setUp();
  const configure = vi.spyOn(store, 'configureTopic').mockRejectedValueOnce(new Error('no controller'));
  const keys = Array.from({ length: 200 }, (_, partition) => `${partition}:0`);
  const writeAll = () =>
    Promise.all(keys.map((key) => notes.addTransactions([key]).then(() => members.has(key), String)));
  expect(await writeAll()).toEqual(keys.map(() => 'Error: no controller'));
  expect(await writeAll()).toEqual(keys.map(() => true));
  expect(configure).toHaveBeenCalledTimes(6);
});

it('keeps the outcome of open transactions for later leaders, and forgets the others', async () => {
  const { members, partition, notes } = setUp();
  await notes.addTransactions([...notes.missingFor(5, true), ...notes.missingFor(20, true)]);
  Object.assign(partition, { leaderEpoch: 1, lastStableOffset: 10, logEndOffset: 1000 });
  await notes.addTransactions(notes.missingFor(1000, false));
  expect([...members]).toEqual(['0:0', '0:0:20', '0:1']);
  expect([10, 20, 1000].map((offset) => notes.outcomeOf(offset))).toEqual(['committed', 'aborted', 'committed']);
  Object.assign(partition, { leaderEpoch: 2, lastStableOffset: 2000, logEndOffset: 2000 });
  await notes.addTransactions(notes.missingFor(2000, false));
  expect([...members]).toEqual(['0:2']);
});

it('knows no outcome from a leader that wrote no notes, or from before an unclean election', async () => {
  const { topic, notes } = setUp();
  expect(notes.outcomeOf(0)).toBe('unknown');
  await notes.addTransactions(notes.missingFor(0, false));
  topic.partitions = [{ uncleanEpoch: 1 }];
  expect(notes.outcomeOf(0)).toBe('unknown');
});
