import type { ObjectStore } from '@streambus/object-store';
import { type Disk, partitionKey } from '@streambus/runtime';
import { metadataPrefix, parseSegmentKey, recentPrefix, removedPrefix, timeOf } from '../src/format/keys.ts';
import { neededSegments, type StoredSegment } from '../src/format/needed-segments.ts';

/** Describes the objects that a cluster still needs. */
export interface NeededObjects {
  readonly clusterId: string;
  /** Everything that was saved before is old enough to be removed, unless the present state needs it. */
  readonly beforeMs: number;
  /** The first offset of each partition. */
  readonly startOffsets: ReadonlyMap<string, number>;
}

/** The objects that remain without being needed. */
export async function findLeftovers(store: ObjectStore, needed: NeededObjects): Promise<readonly string[]> {
  const { clusterId, beforeMs, startOffsets } = needed;
  const [byDirectory, segments] = [new Map<string, string[]>(), new Map<string, StoredSegment[]>()];
  for await (const { objects } of store.list()) {
    for (const { key, sizeBytes } of objects) {
      const name = parseSegmentKey(key);
      const isOld = (name?.savedMs ?? timeOf(key) ?? beforeMs) < beforeMs;
      if (name !== undefined)
        listIn(segments, partitionKey(name.topicId, name.partition)).push({ key, name, sizeBytes });
      else if (isOld) listIn(byDirectory, key.slice(0, key.lastIndexOf('/') + 1)).push(key);
    }
  }
  const leftovers: string[] = [];
  for (const [directory, keys] of byDirectory) {
    // The newest of them is the state at that time.
    const isState = directory === metadataPrefix(clusterId) || directory.startsWith(recentPrefix(clusterId));
    if (isState || directory === removedPrefix(clusterId)) leftovers.push(...keys.slice(isState ? 1 : 0));
  }
  for (const [partition, own] of segments) {
    const needed = neededSegments(own, startOffsets.get(partition) ?? Number.POSITIVE_INFINITY);
    const others = own.filter((segment) => segment.name.savedMs < beforeMs && !needed.includes(segment));
    leftovers.push(...others.map(({ key }) => key));
  }
  return leftovers;
}

/** Files of a directory store that are not objects, from writes that a loss of power has ended. */
export async function findUnfinished(disk: Disk, directory: string): Promise<readonly string[]> {
  const found: string[] = [];
  for (const { name, kind } of await disk.list(directory)) {
    const path = `${directory}/${name}`;
    if (kind === 'directory') found.push(...(await findUnfinished(disk, path)));
    else if (name.endsWith('~')) found.push(path);
  }
  return found;
}

function listIn<Item>(lists: Map<string, Item[]>, key: string): Item[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
