import { lowerBound } from '@streambus/runtime';
import type { ShareStateBatch } from '../../api/share-state.ts';

/**
 * Delivery states: sorted, without overlaps, and neighbours with the same state are one batch. Records in no batch are
 * available and were never delivered.
 */
export type BatchList = ShareStateBatch[];

/** Replaces the state of the batch's records. */
export function setBatch(list: BatchList, batch: ShareStateBatch): void {
  const { firstOffset, lastOffset } = batch;
  // The neighbours take part, because they may have the same state.
  const from = indexOf(list, firstOffset - 1);
  let to = from;
  const before: ShareStateBatch[] = [];
  const after: ShareStateBatch[] = [];
  for (let next = list[to]; next !== undefined && next.firstOffset <= lastOffset + 1; next = list[++to]) {
    if (next.firstOffset < firstOffset)
      before.push({ ...next, lastOffset: Math.min(next.lastOffset, firstOffset - 1) });
    if (next.lastOffset > lastOffset) after.push({ ...next, firstOffset: Math.max(next.firstOffset, lastOffset + 1) });
  }
  list.splice(from, to - from, ...joined([...before, withoutDefaults(batch), ...after]));
}

/** Forgets everything before an offset. */
export function dropBefore(list: BatchList, offset: number): void {
  list.splice(0, indexOf(list, offset));
  const [first] = list;
  if (first !== undefined && first.firstOffset < offset) list[0] = { ...first, firstOffset: offset };
}

/** The first batch that ends at or after an offset. */
function indexOf(list: BatchList, offset: number): number {
  return lowerBound(list, ({ lastOffset }) => lastOffset < offset);
}

/** Decoders set every field, but few batches need the optional ones. */
export function withoutDefaults(batch: ShareStateBatch): ShareStateBatch {
  const { firstOffset, lastOffset, deliveryState, deliveryCount, availableAtMs, isSuspect } = batch;
  const plain = { firstOffset, lastOffset, deliveryState, deliveryCount };
  if (!availableAtMs && !isSuspect) return plain;
  return { ...plain, ...(availableAtMs ? { availableAtMs } : {}), ...(isSuspect ? { isSuspect } : {}) };
}

function isSameState(one: ShareStateBatch, other: ShareStateBatch): boolean {
  return (
    one.deliveryState === other.deliveryState &&
    one.deliveryCount === other.deliveryCount &&
    one.availableAtMs === other.availableAtMs &&
    one.isSuspect === other.isSuspect
  );
}

/** Merges adjacent batches with the same state. */
function joined(batches: readonly ShareStateBatch[]): BatchList {
  const result: BatchList = [];
  for (const batch of batches) {
    const last = result.at(-1);
    if (last !== undefined && isSameState(last, batch))
      result[result.length - 1] = { ...last, lastOffset: batch.lastOffset };
    else result.push(batch);
  }
  return result;
}
