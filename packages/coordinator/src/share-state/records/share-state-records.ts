import { decodeMessage, encodeMessage, KafkaError } from '@streambus/kafka';
import type { OffsetsRecord, StoredOffsetsRecord } from '../../api/offsets-log.ts';
import type { SharePartitionKey, ShareStateBatch } from '../../api/share-state.ts';
import { int16At, invalidRecord } from '../../records/record-parts.ts';
import { withoutDefaults } from '../state/batches.ts';
import type { SharePartition } from '../state/share-partition.ts';
import { shareSnapshotKey, shareSnapshotValue, shareUpdateKey, shareUpdateValue } from './schemas.ts';

/** Values that only snapshots have. */
export interface SnapshotTimes {
  /** Numbers the snapshots of a state. Updates name the one that they belong to. */
  readonly snapshotEpoch: number;
  /** Wall time at which the state began. */
  readonly createdMs: number;
}

/** The record with a whole state. */
export function snapshotRecord(
  key: SharePartitionKey,
  state: SharePartition,
  { snapshotEpoch, createdMs }: SnapshotTimes,
  writtenMs: number,
): OffsetsRecord {
  const { batches: stateBatches, ...fields } = state;
  const value = { ...fields, snapshotEpoch, createTimestamp: createdMs, writeTimestamp: writtenMs, stateBatches };
  return {
    key: encodeMessage(shareSnapshotKey, 0, key),
    value: encodeMessage(shareSnapshotValue, 0, value, true),
  };
}

/**
 * The record with everything that has changed since the last snapshot. Compaction keeps the latest one, which therefore
 * has the earlier changes too.
 */
export function updateRecord(
  key: SharePartitionKey,
  state: SharePartition,
  snapshotEpoch: number,
  changed: readonly ShareStateBatch[],
): OffsetsRecord {
  const { leaderEpoch, startOffset, deliveryCompleteCount } = state;
  const value = { snapshotEpoch, leaderEpoch, startOffset, deliveryCompleteCount, stateBatches: changed };
  return { key: encodeMessage(shareUpdateKey, 0, key), value: encodeMessage(shareUpdateValue, 0, value, true) };
}

/** Deletes a state. */
export function stateTombstones(key: SharePartitionKey): OffsetsRecord[] {
  return [shareUpdateKey, shareSnapshotKey].map((schema) => ({ key: encodeMessage(schema, 0, key), value: null }));
}

export type DecodedShareState =
  | ({ readonly kind: 'snapshot'; readonly key: SharePartitionKey; readonly state: SharePartition } & SnapshotTimes)
  | {
      readonly kind: 'update';
      readonly key: SharePartitionKey;
      readonly snapshotEpoch: number;
      readonly leaderEpoch: number;
      readonly startOffset: number;
      readonly deliveryCompleteCount: number;
      readonly changed: readonly ShareStateBatch[];
    }
  | { readonly kind: 'deleted'; readonly key: SharePartitionKey }
  /** The tombstone of an update, which follows or precedes that of its snapshot. */
  | { readonly kind: 'nothing' };

/**
 * Decodes a record of `__share_group_state`.
 *
 * @returns undefined for a record of another type
 * @throws CoordinatorError `COORDINATOR_RECORD_INVALID`
 */
export function decodeShareState(record: StoredOffsetsRecord): DecodedShareState | undefined {
  try {
    switch (int16At(record, 'key')) {
      case shareSnapshotKey.fields.recordType.default:
        return decodeSnapshot(record);
      case shareUpdateKey.fields.recordType.default:
        return decodeUpdate(record);
      default:
        return undefined;
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error;
    throw invalidRecord(record, error.message, error);
  }
}

function decodeSnapshot(record: StoredOffsetsRecord): DecodedShareState {
  const { recordType: _type, ...key } = decodeMessage(shareSnapshotKey, 0, record.key);
  if (record.value === null) return { kind: 'deleted', key };
  const value = decodeMessage(shareSnapshotValue, int16At(record, 'value'), record.value, 2, false);
  const {
    snapshotEpoch,
    createTimestamp: createdMs,
    stateEpoch,
    leaderEpoch,
    startOffset,
    deliveryCompleteCount,
  } = value;
  const batches = batchesOf(record, value.stateBatches);
  const state = { stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount, batches };
  return { kind: 'snapshot', key, state, snapshotEpoch, createdMs };
}

function decodeUpdate(record: StoredOffsetsRecord): DecodedShareState {
  const { recordType: _type, ...key } = decodeMessage(shareUpdateKey, 0, record.key);
  if (record.value === null) return { kind: 'nothing' };
  const value = decodeMessage(shareUpdateValue, int16At(record, 'value'), record.value, 2, false);
  const { stateBatches, ...fields } = value;
  return { kind: 'update', key, ...fields, changed: batchesOf(record, stateBatches) };
}

type StoredBatch = Omit<ShareStateBatch, 'deliveryState'> & { readonly deliveryState: number };

function batchesOf(record: StoredOffsetsRecord, batches: readonly StoredBatch[]): ShareStateBatch[] {
  return batches.map((batch) => {
    const { deliveryState } = batch;
    if (deliveryState === 0 || deliveryState === 2 || deliveryState === 4)
      return withoutDefaults({ ...batch, deliveryState });
    throw invalidRecord(record, `deliveryState is ${deliveryState}; it must be 0, 2 or 4`);
  });
}
