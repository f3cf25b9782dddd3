import type { ListedObject, ListOptions, ObjectStore } from '@streambus/object-store';
import { parseSegmentKey } from './keys.ts';
import type { StoredSegment } from './needed-segments.ts';

/** Offsets from `fromOffset` up to, but not including, `toOffset`. */
export interface OffsetRange {
  readonly fromOffset: number;
  readonly toOffset: number;
}

/** The first object of a listing. A store may return empty pages before it. */
export async function firstObject(
  store: Pick<ObjectStore, 'list'>,
  options: Pick<ListOptions, 'after' | 'prefix'>,
): Promise<ListedObject | undefined> {
  for await (const { objects } of store.list({ ...options, pageSize: 1 })) if (objects.length > 0) return objects[0];
  return undefined;
}

/** The segments below a prefix, in the order of their keys. */
export async function listSegments(store: Pick<ObjectStore, 'list'>, prefix: string): Promise<StoredSegment[]> {
  const segments: StoredSegment[] = [];
  for await (const { objects } of store.list({ prefix })) {
    for (const { key, sizeBytes } of objects) {
      const name = parseSegmentKey(key);
      if (name !== undefined) segments.push({ key, name, sizeBytes });
    }
  }
  return segments;
}

/** The parts of a range that none of the segments of a partition covers, in ascending order. */
export function gapsIn(segments: readonly StoredSegment[], wanted: OffsetRange): readonly OffsetRange[] {
  const gaps: OffsetRange[] = [];
  let end = wanted.fromOffset;
  for (const { name } of segments.toSorted((one, other) => one.name.fromOffset - other.name.fromOffset)) {
    if (name.fromOffset >= wanted.toOffset) break;
    if (name.fromOffset > end) gaps.push({ fromOffset: end, toOffset: name.fromOffset });
    end = Math.max(end, name.toOffset);
  }
  return end < wanted.toOffset ? [...gaps, { fromOffset: end, toOffset: wanted.toOffset }] : gaps;
}
