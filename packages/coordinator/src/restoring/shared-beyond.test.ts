import { expect, it } from 'vitest';
import type { StoredOffsetsRecord } from '../api/offsets-log.ts';
import { decodeShareState, snapshotRecord, updateRecord } from '../share-state/records/share-state-records.ts';
import { correctShareStates, sharedBeyond } from './shared-beyond.ts';

const topicId = '00000000-0000-4000-8000-000000000001';
const times = { snapshotEpoch: 3, createdMs: 1000 };

it('ends the state of a share group where its partition ends', async () => {
  const keyOf = (partition: number) => ({ groupId: 'workers', topicId, partition });
  const state = { stateEpoch: 7, leaderEpoch: 2, startOffset: 4, deliveryCompleteCount: 0, batches: [] };
  const finished = (firstOffset: number, lastOffset: number) => {
    return { firstOffset, lastOffset, deliveryState: 2 as const, deliveryCount: 1 };
  };
  const written = [0, 1, 2].map((partition) => snapshotRecord(keyOf(partition), state, times, 1000));
  const changed = { ...state, deliveryCompleteCount: 4 };
  written.push(updateRecord(keyOf(1), changed, 3, [finished(6, 9)]));
  async function* log() {
    const records = written.map((record, offset) => ({ ...record, offset }) as StoredOffsetsRecord);
    yield { records, sizeBytes: 1 };
  }
  const ends = [4, 8, 2];
  const records = await sharedBeyond(log(), (id, partition) => (id === topicId ? ends[partition] : undefined));
  const decoded = records.map((record, offset) => decodeShareState({ ...record, offset } as StoredOffsetsRecord));
  expect(decoded).toEqual([
    {
      kind: 'snapshot',
      key: keyOf(1),
      snapshotEpoch: 4,
      createdMs: 1000,
      state: { ...state, deliveryCompleteCount: 2, batches: [finished(6, 7)] },
    },
    {
      kind: 'snapshot',
      key: keyOf(2),
      snapshotEpoch: 4,
      createdMs: 1000,
      state: { ...state, startOffset: 2 },
    },
  ]);
  // The update of partition 1 is newer than these ends.
  expect(await correctShareStates(log(), () => 2, 3)).toMatchObject([
    { group: 'workers', partition: 0, from: 4, to: 2 },
    { group: 'workers', partition: 2, from: 4, to: 2 },
  ]);
});
