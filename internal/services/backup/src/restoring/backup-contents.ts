import { isInternalTopic, schemasTopicName } from '@streambus/kafka';
import { contentOf, emptySortedMap, idForOutside, type MetadataState, stateFromContent } from '@streambus/metadata';
import type { ListedObject, ObjectStore } from '@streambus/object-store';
import { getOrSet, partitionKey } from '@streambus/runtime';
import { BackupError, isDamage } from '../format/backup-error.ts';
import { readIdentity } from '../format/identity-object.ts';
import { recentPrefix, segmentsPrefix, timeOf } from '../format/keys.ts';
import { listSegments } from '../format/listing.ts';
import type { StoredSegment } from '../format/needed-segments.ts';
import {
  isBefore,
  mergePositions,
  parsePartitionKey,
  type SavedPosition,
  type SavedPositions,
} from '../format/positions.ts';
import { type RecentIndex, readRecentIndex } from '../format/recent-object.ts';
import { lastUploadMs, type NewestIndex, useLeadersTimes } from './clock-errors.ts';
import type { DamagedObject } from './damaged-object.ts';
import { describeDeletion } from './deleted-topics.ts';
import { isoTime, nameMany } from './describe-losses.ts';
import { withDroppedPositions } from './dropped-positions.ts';
import { findClusterMetadata } from './find-cluster.ts';
import type { FoundMetadata, MetadataObject } from './find-metadata.ts';
import { metadataCurrentMs } from './metadata-time.ts';

/** Selects a cluster and a point in time. */
export interface BackupSelection {
  /** Required if the location has backups of several clusters. */
  readonly clusterId?: string | undefined;
  /** The latest state that was saved until this wall time. Default: the newest. */
  readonly untilMs?: number | undefined;
  /** Selects only this topic, and the groups. Default: all topics. */
  readonly topic?: string | undefined;
  /** Omits what would change or throttle a copy: mirrors, schedules, delayed records and quotas. Default false. */
  readonly isAtRest?: boolean | undefined;
  /** The backup is being moved to this location, so an earlier move away from it is not an error. Default false. */
  readonly isMoveTarget?: boolean | undefined;
}

/** An object with recent records. */
export interface RecentObject extends ListedObject {
  readonly timeMs: number;
}

/** The state of a cluster at some time, as a backup has it. */
export interface BackupContents {
  readonly clusterId: string;
  /** When the latest object was saved. */
  readonly savedMs: number;
  readonly metadata: MetadataState;
  /** Including the topics that are not selected. */
  readonly allTopics: MetadataState['topics'];
  /** It has every change before this wall time, which is at most {@link savedMs}. */
  readonly metadataMs: number;
  readonly positions: SavedPositions;
  /** By partition. */
  readonly segments: ReadonlyMap<string, readonly StoredSegment[]>;
  /** Oldest first. */
  readonly recent: readonly RecentObject[];
  /** Newest first. */
  readonly metadataObjects: readonly MetadataObject[];
  /** The objects after the requested time, oldest first. */
  readonly later: { readonly recent: readonly RecentObject[]; readonly metadata: readonly MetadataObject[] };
  /** The newest intact index of each broker. */
  readonly brokers: readonly RecentIndex[];
  /** How much the wall times of different objects may disagree. */
  readonly clockSkewMs: number;
  /** The damaged objects that were found while looking for the state. */
  readonly damaged: readonly DamagedObject[];
  /** Losses whose extent is unknown, as sentences. */
  readonly problems: readonly string[];
}

/** The tolerated clock skew between brokers. */
export const maxClockSkewMs = 2_000;

/**
 * Finds the objects that belong to a state. Reads no records.
 * @throws BackupError `BACKUP_NOT_FOUND`; ObjectStoreError
 */
export async function readContents(store: ObjectStore, selection: BackupSelection): Promise<BackupContents> {
  const { untilMs = Number.MAX_SAFE_INTEGER } = selection;
  const { clusterId, found } = await findClusterMetadata(store, selection.clusterId, untilMs);
  const { topic } = selection;
  if (topic !== undefined && !found.state.topics.has(topic)) {
    const advice = await describeDeletion(store, found.objects, topic);
    throw new BackupError(
      'BACKUP_NOT_FOUND',
      `the cluster had no topic ${JSON.stringify(topic)} at that time; ${advice}`,
    );
  }
  const metadata = selectTopics(found.state, selection);
  const allRecent = await listRecent(store, clusterId);
  const recent = allRecent.filter(({ timeMs }) => timeMs <= untilMs);
  const isNewest = recent.length === allRecent.length;
  const moved = isNewest && selection.isMoveTarget !== true ? await describeMove(store, clusterId) : [];
  const { newest, damaged, problems } = await readNewestIndexes(store, recent, found.state);
  const brokers = newest.map(({ index }) => index);
  const positions = new Map<string, SavedPosition>();
  for (const index of brokers) mergePositions(positions, index.positions);
  useLeadersTimes(positions, found.state, brokers);
  const brokerIds = new Set([...found.state.brokers.keys(), ...brokers.map(({ brokerId }) => brokerId)]);
  const clockSkewMs = brokerIds.size > 1 ? maxClockSkewMs : 1;
  const unknown = findUnknownPartitions(found, positions, clockSkewMs, selection.topic);
  const segments = new Map<string, StoredSegment[]>();
  for (const segment of await listSegments(store, segmentsPrefix(clusterId))) {
    const { name } = segment;
    if (name.savedMs > untilMs || !metadata.topicNamesById.has(name.topicId)) continue;
    const partition = partitionKey(name.topicId, name.partition);
    getOrSet(segments, partition, () => []).push(segment);
  }
  const savedMs = lastUploadMs(found, newest);
  return {
    clusterId,
    savedMs,
    metadata,
    allTopics: found.state.topics,
    metadataMs: Math.min(savedMs, await metadataCurrentMs(store, found, brokers, recent)),
    positions,
    segments,
    recent,
    metadataObjects: found.objects,
    later: { recent: allRecent.slice(recent.length), metadata: found.later },
    brokers,
    clockSkewMs,
    damaged: [...found.damaged, ...damaged],
    problems: [
      ...moved,
      ...found.problems,
      ...problems,
      ...unknown,
      ...describeDiverged(metadata, brokers, positions),
      ...describeUnreplicated(metadata, brokers, positions),
    ],
  };
}

/**
 * The newest object of a broker has the positions of all partitions that it has led. If it is damaged, the previous one
 * is used.
 */
async function readNewestIndexes(store: ObjectStore, recent: readonly RecentObject[], metadata: MetadataState) {
  const [newest, damaged, problems]: [NewestIndex[], DamagedObject[], string[]] = [[], [], []];
  for (const [broker, objects] of Map.groupBy(recent, ({ key }) => key.split('/').at(-2))) {
    let intact: RecentObject | undefined;
    let wasUnreadable = false;
    for (const object of objects.toReversed()) {
      try {
        if (object.sizeBytes === 0) throw new BackupError('BACKUP_DAMAGED', `the object ${object.key} is empty`);
        const earlier = objects.slice(0, objects.lastIndexOf(object));
        const index = await withDroppedPositions(store, metadata, await readRecentIndex(store, object), earlier);
        newest.push({ objectMs: object.timeMs, index });
        intact = object;
        break;
      } catch (thrown) {
        if (!isDamage(thrown)) throw thrown;
        // One unknown format number may be a flipped bit. Two in a row were written by a newer version.
        if (wasUnreadable && thrown.code === 'BACKUP_UNREADABLE') throw thrown;
        wasUnreadable = thrown.code === 'BACKUP_UNREADABLE';
        damaged.push({ key: object.key, message: thrown.message });
      }
    }
    if (intact === objects.at(-1)) continue;
    const since = intact === undefined ? '' : ` after ${isoTime(intact.timeMs)}`;
    problems.push(
      `the newest object of broker ${idForOutside(Number(broker))} is damaged: records that it saved${since} may be missing`,
    );
  }
  return { newest, damaged, problems };
}

/**
 * A partition that is absent from the metadata was created later if it had a leader after the metadata was saved. A
 * deleted partition had its last leader before that.
 */
function findUnknownPartitions(
  { state, timeMs }: FoundMetadata,
  positions: SavedPositions,
  clockSkewMs: number,
  wantedTopic: string | undefined,
): readonly string[] {
  const names: string[] = [];
  for (const [key, { startOffset, endOffset, completeMs }] of positions) {
    if (endOffset <= startOffset || completeMs <= timeMs + clockSkewMs) continue;
    const { topicId, partition } = parsePartitionKey(key);
    const topic = state.topics.get(state.topicNamesById.get(topicId) ?? '');
    if (topic?.partitions[partition] !== undefined) continue;
    if (wantedTopic !== undefined && topic?.name !== wantedTopic) continue;
    names.push(
      topic === undefined ? `partition ${partition} of the topic with id ${topicId}` : `${topic.name}-${partition}`,
    );
  }
  if (names.length === 0) return [];
  return [
    `the metadata of ${isoTime(timeMs)} lacks partitions that were created later, so their records cannot be restored: ${nameMany(names)}`,
  ];
}

/**
 * Describes brokers whose data directories were reverted, and which have acknowledged records that they cannot save.
 */
function describeDiverged(
  { topicNamesById }: MetadataState,
  brokers: readonly RecentIndex[],
  positions: SavedPositions,
): readonly string[] {
  const names = new Set<string>();
  for (const [key, epoch] of brokers.flatMap(({ diverged = {} }) => Object.entries(diverged))) {
    const { topicId, partition } = parsePartitionKey(key);
    const topic = topicNamesById.get(topicId);
    if (topic !== undefined && (positions.get(key)?.epoch ?? 0) <= epoch) names.add(`${topic}-${partition}`);
  }
  if (names.size === 0) return [];
  return [
    `the data directories were reverted to an earlier state, and the backup lacks what was written since then: ${nameMany([...names])}`,
  ];
}

/** Describes records that only a leader had, and that it may have acknowledged. */
function describeUnreplicated(
  { topicNamesById }: MetadataState,
  brokers: readonly RecentIndex[],
  positions: SavedPositions,
): readonly string[] {
  const names = new Set<string>();
  for (const [key, end] of brokers.flatMap(({ unreplicated = {} }) => Object.entries(unreplicated))) {
    const { topicId, partition } = parsePartitionKey(key);
    const [topic, saved] = [topicNamesById.get(topicId), positions.get(key)];
    if (topic !== undefined && isBefore(saved, end))
      names.add(`${topic}-${partition} from offset ${saved?.endOffset ?? 0}`);
  }
  if (names.size === 0) return [];
  return [
    `the backup lacks records that were not replicated, but may have been acknowledged with acks=1: ${nameMany([...names])}`,
  ];
}

/** The metadata with one topic, the internal ones and the schemas. */
function selectTopics(metadata: MetadataState, { topic, isAtRest = false }: BackupSelection): MetadataState {
  if (topic === undefined && !isAtRest) return metadata;
  const isWanted = (name: string): boolean =>
    topic === undefined || name === topic || name === schemasTopicName || isInternalTopic(name);
  const content = contentOf(metadata);
  const topics = [...metadata.topics.values()].filter(({ name }) => isWanted(name));
  const resourceConfigs = { ...content.resourceConfigs, ...(isAtRest && { mirror: emptySortedMap<string, never>() }) };
  return stateFromContent({ ...content, topics, resourceConfigs });
}

async function describeMove(store: ObjectStore, clusterId: string): Promise<readonly string[]> {
  const identity = await readIdentity(store, clusterId).catch((thrown: unknown) => {
    // A restore does not need the identity.
    if (!isDamage(thrown)) throw thrown;
  });
  if (identity?.movedTo === undefined) return [];
  return [`the backup has moved to ${identity.movedTo}: ${store.location} lacks everything that was saved since then`];
}

async function listRecent(store: ObjectStore, clusterId: string): Promise<readonly RecentObject[]> {
  const found: RecentObject[] = [];
  for await (const { objects } of store.list({ prefix: recentPrefix(clusterId) })) {
    for (const object of objects) {
      const timeMs = timeOf(object.key);
      if (timeMs !== undefined) found.push({ ...object, timeMs });
    }
  }
  return found.sort((one, other) => one.timeMs - other.timeMs);
}
