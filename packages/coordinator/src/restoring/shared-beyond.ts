import type { OffsetsLogBatch, OffsetsRecord } from '../api/offsets-log.ts';
import { resolveShareStateOptions } from '../share-state/api/options.ts';
import { replayRecord } from '../share-state/core/replay.ts';
import { decodeShareState, snapshotRecord } from '../share-state/records/share-state-records.ts';
import { createPartitionState } from '../share-state/state/partition-state.ts';
import type { SharePartition } from '../share-state/state/share-partition.ts';
import type { Correction } from './correction.ts';

/**
 * Finds share groups whose finished records lie beyond the end of their partition, which happens when a partition is
 * restored with fewer records than it had. These groups would skip the next records.
 *
 * @param batches - the whole log
 * @param endOf - the end of a partition, by the id of its topic; undefined if there is none
 * @returns records to append to the log, with states that end there
 * @throws CoordinatorError `COORDINATOR_RECORD_INVALID`
 */
export async function sharedBeyond(
  batches: AsyncIterable<OffsetsLogBatch>,
  endOf: (topicId: string, partition: number) => number | undefined,
): Promise<readonly OffsetsRecord[]> {
  return (await correctShareStates(batches, endOf, Number.POSITIVE_INFINITY)).map(({ record }) => record);
}

/**
 * Like {@link sharedBeyond}.
 *
 * @param untilPosition - states with a record from this offset of the log on are newer than the ends, and stay
 */
export async function correctShareStates(
  batches: AsyncIterable<OffsetsLogBatch>,
  endOf: (topicId: string, partition: number) => number | undefined,
  untilPosition: number,
): Promise<readonly Correction[]> {
  const restored = createPartitionState(resolveShareStateOptions({}));
  for await (const { records } of batches) {
    for (const record of records) {
      if (record.offset < untilPosition) {
        replayRecord(restored, record);
        continue;
      }
      const newer = decodeShareState(record);
      if (newer !== undefined && newer.kind !== 'nothing') restored.entries.delete(newer.key);
    }
  }
  const changed: Correction[] = [];
  for (const topicId of restored.entries.topicIds()) {
    for (const { key, state, snapshotEpoch, createdMs } of restored.entries.ofTopic(topicId)) {
      const end = endOf(topicId, key.partition);
      if (state === undefined || end === undefined || endOfState(state) <= end) continue;
      const next = { snapshotEpoch: snapshotEpoch + 1, createdMs };
      const record = snapshotRecord(key, cutAt(state, end), next, createdMs);
      const { groupId: group, partition } = key;
      changed.push({ group, topic: topicId, partition, from: endOfState(state), to: end, record });
    }
  }
  return changed;
}

function endOfState({ startOffset, batches }: SharePartition): number {
  return Math.max(startOffset, (batches.at(-1)?.lastOffset ?? -1) + 1);
}

function cutAt(state: SharePartition, end: number): SharePartition {
  const batches = state.batches
    .filter(({ firstOffset }) => firstOffset < end)
    .map((batch) => ({ ...batch, lastOffset: Math.min(batch.lastOffset, end - 1) }));
  const finished = batches.filter(({ deliveryState }) => deliveryState !== 0);
  return {
    ...state,
    startOffset: Math.min(state.startOffset, end),
    batches,
    deliveryCompleteCount: finished.reduce((sum, { firstOffset, lastOffset }) => sum + lastOffset - firstOffset + 1, 0),
  };
}
