import type { MetadataState } from '@streambus/metadata';
import type { ObjectStore } from '@streambus/object-store';
import { createLimiter, partitionKey } from '@streambus/runtime';
import { metadataPrefix, partitionPrefix } from '../format/keys.ts';
import { gapsIn, listSegments, newestObject, type OffsetRange } from '../format/listing.ts';
import { decodeMetadataObject } from '../format/metadata-object.ts';
import type { SavedPositions } from '../format/positions.ts';
import { isSameCluster } from './same-cluster.ts';

/** The cluster state against which a location is checked. */
export interface Expected {
  readonly clusterId: string;
  readonly metadata: MetadataState;
  /** The positions that the location has. */
  readonly positions: SavedPositions;
  /** The first offset on the leader's disk; undefined if unknown. */
  readonly localOffset: (topicId: string, partition: number) => number | undefined;
}

const maxListings = 8;

/** Whether the location holds a backup of another cluster with the same id, such as this one before a disk loss. */
export async function isForeign(store: ObjectStore, clusterId: string, own: MetadataState): Promise<boolean> {
  const newest = await newestObject(store, metadataPrefix(clusterId));
  if (newest === undefined) return false;
  const saved = await decodeMetadataObject(newest.key, (await store.get(newest.key)).bytes);
  return !(isSameCluster(clusterId, saved, own) || (saved.topics.size === 0 && saved.version <= own.version));
}

/** Describes the records of topics with remote storage that are neither on local disks nor in the location. */
export async function findLacking(store: ObjectStore, expected: Expected): Promise<readonly string[]> {
  const { clusterId, metadata, positions, localOffset } = expected;
  const limited = createLimiter(maxListings);
  const checks = Array.from(metadata.topics.values()).flatMap(({ name, topicId, partitions }) =>
    partitions.map(async ({ startOffset: fromOffset }, partition): Promise<readonly string[]> => {
      if (fromOffset === undefined) return [];
      // Without a position or a log, at least the first offset is expected.
      const savedOffset = positions.get(partitionKey(topicId, partition))?.segmentsEndOffset ?? fromOffset + 1;
      const toOffset = localOffset(topicId, partition) ?? savedOffset;
      if (toOffset <= fromOffset) return [];
      const segments = await limited(() => listSegments(store, partitionPrefix(clusterId, topicId, partition)));
      const gaps = gapsIn(segments, { fromOffset, toOffset });
      return gaps.map((gap) => describeGap(`${name}-${partition}`, gap));
    }),
  );
  return (await Promise.all(checks)).flat();
}

export function describeGap(partition: string, { fromOffset, toOffset }: OffsetRange): string {
  return `offsets ${fromOffset} to ${toOffset - 1} of ${partition}`;
}
