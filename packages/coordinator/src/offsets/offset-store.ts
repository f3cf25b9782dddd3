import type { TransactionMarker } from '@streambus/kafka';
import { getOrSet } from '@streambus/runtime';
import type { OffsetEntry, OffsetKey } from '../records/offset-records.ts';
import type { Group, GroupOffsets } from '../state/group.ts';
import type { PartitionState } from '../state/partition-state.ts';
import { isOfDeletedTopic } from './deleted-topics.ts';

type KeyInGroup = Omit<OffsetKey, 'groupId'>;

/** Approximate size of an offset's record without its strings: fixed fields, lengths and record header. */
const offsetRecordOverheadBytes = 48;

/** Approximate size of the offset's record in the log. */
export function offsetBytes(groupId: string, topic: string, entry: OffsetEntry | undefined): number {
  return entry === undefined ? 0 : offsetRecordOverheadBytes + groupId.length + topic.length + entry.metadata.length;
}

/** Makes a durable offset visible. */
export function setOffset(state: PartitionState, group: Group, key: KeyInGroup, entry: OffsetEntry): void {
  if (replaceIn(state, group, group.offsets, key, entry) === undefined) state.offsetCount++;
}

/** Keeps a durable offset until its transaction ends. */
export function setTransactionOffset(
  state: PartitionState,
  group: Group,
  producerId: number,
  key: KeyInGroup,
  entry: OffsetEntry,
): void {
  let offsets = group.transactionOffsets.get(producerId);
  if (offsets === undefined) {
    offsets = new Map();
    group.transactionOffsets.set(producerId, offsets);
    const groups = state.transactionGroups.get(producerId);
    if (groups === undefined) state.transactionGroups.set(producerId, new Set([group]));
    else groups.add(group);
  }
  if (replaceIn(state, group, offsets, key, entry) === undefined) state.transactionOffsetCount++;
}

/** Removes an offset, also from open transactions; returns false if none was committed. */
export function removeOffset(state: PartitionState, group: Group, key: KeyInGroup): boolean {
  for (const [producerId, offsets] of group.transactionOffsets) {
    if (removeFrom(state, group, offsets, key)) state.transactionOffsetCount--;
    if (offsets.size === 0) forgetTransaction(state, group, producerId);
  }
  const isRemoved = removeFrom(state, group, group.offsets, key);
  if (isRemoved) state.offsetCount--;
  return isRemoved;
}

/**
 * Commits or drops the offsets of a transaction. An offset committed after the transaction wrote its own takes
 * precedence, no matter when the transaction ends.
 */
export function endTransactionOffsets(state: PartitionState, { producerId, committed }: TransactionMarker): void {
  for (const group of state.transactionGroups.get(producerId) ?? []) {
    for (const [topic, partitions] of group.transactionOffsets.get(producerId) ?? []) {
      for (const [partitionIndex, entry] of partitions) {
        state.transactionOffsetCount--;
        state.liveBytes -= offsetBytes(group.groupId, topic, entry);
        const present = group.offsets.get(topic)?.get(partitionIndex);
        const isLatest = present === undefined || present.position < entry.position;
        if (committed && isLatest) setOffset(state, group, { topic, partitionIndex }, entry);
      }
    }
    group.transactionOffsets.delete(producerId);
  }
  state.transactionGroups.delete(producerId);
}

/** Whether an open transaction may change the offset. */
export function isUnstable(state: PartitionState, group: Group, topic: string, partitionIndex: number): boolean {
  for (const offsets of group.transactionOffsets.values()) {
    const pending = offsets.get(topic)?.get(partitionIndex);
    if (pending !== undefined && !isOfDeletedTopic(state, topic, pending)) return true;
  }
  return false;
}

function forgetTransaction(state: PartitionState, group: Group, producerId: number): void {
  group.transactionOffsets.delete(producerId);
  const groups = state.transactionGroups.get(producerId);
  groups?.delete(group);
  if (groups?.size === 0) state.transactionGroups.delete(producerId);
}

/** Returns the entry that was there before. */
function replaceIn(
  state: PartitionState,
  { groupId }: Group,
  offsets: GroupOffsets,
  { topic, partitionIndex }: KeyInGroup,
  entry: OffsetEntry,
): OffsetEntry | undefined {
  const partitions = getOrSet(offsets, topic, () => new Map());
  const old = partitions.get(partitionIndex);
  partitions.set(partitionIndex, entry);
  state.liveBytes += offsetBytes(groupId, topic, entry) - offsetBytes(groupId, topic, old);
  return old;
}

function removeFrom(
  state: PartitionState,
  { groupId }: Group,
  offsets: GroupOffsets,
  { topic, partitionIndex }: KeyInGroup,
): boolean {
  const partitions = offsets.get(topic);
  const old = partitions?.get(partitionIndex);
  if (partitions === undefined || old === undefined) return false;
  partitions.delete(partitionIndex);
  if (partitions.size === 0) offsets.delete(topic);
  state.liveBytes -= offsetBytes(groupId, topic, old);
  return true;
}
