import { isInternalTopic } from '@streambus/kafka';
import type { MetadataState } from '@streambus/metadata';
import { isStoreError, type ObjectStore } from '@streambus/object-store';
import { BackupError, isDamage } from '../format/backup-error.ts';
import { metadataPrefix, timeOf, versionOf } from '../format/keys.ts';
import { decodeMetadataObject } from '../format/metadata-object.ts';
import { isSameCluster } from '../location/same-cluster.ts';
import type { DamagedObject } from './damaged-object.ts';
import { isoTime, nameMany } from './describe-losses.ts';

export interface MetadataObject {
  readonly key: string;
  readonly timeMs: number;
  readonly version: number;
  readonly sizeBytes: number;
}

export interface FoundMetadata {
  readonly state: MetadataState;
  /** When the state was saved. */
  readonly timeMs: number;
  /** All objects until the requested time, newest first. */
  readonly objects: readonly MetadataObject[];
  /** The objects after the requested time, oldest first. */
  readonly later: readonly MetadataObject[];
  readonly damaged: readonly DamagedObject[];
  /** The reasons why this state may not be the requested one. */
  readonly problems: readonly string[];
}

type Read = (object: MetadataObject) => Promise<MetadataState | undefined>;

/**
 * Reads the newest intact metadata that was saved until a time.
 *
 * @throws BackupError `BACKUP_NOT_FOUND`, `BACKUP_DAMAGED` if no object is intact; ObjectStoreError
 */
export async function findMetadata(store: ObjectStore, clusterId: string, untilMs: number): Promise<FoundMetadata> {
  const all = await listMetadata(store, clusterId, untilMs);
  const objects = all.filter(({ timeMs }) => timeMs <= untilMs);
  const later = all.filter(({ timeMs }) => timeMs > untilMs).reverse();
  const damaged = new Map<string, DamagedObject>();
  const read: Read = async ({ key }) => {
    try {
      return await decodeMetadataObject(key, (await store.get(key)).bytes);
    } catch (thrown) {
      if (!isDamage(thrown)) throw thrown;
      damaged.set(key, { key, message: thrown.message });
      return undefined;
    }
  };
  for (const [at, object] of objects.entries()) {
    const found = await read(object);
    if (found === undefined) continue;
    const state = await latestVersion(clusterId, found, objects[at + 1], read);
    const problems = await findPredecessors(clusterId, objects.slice(at), read);
    // A new controller saves the same version again.
    if (objects.slice(0, at).some(({ version }) => version !== object.version)) {
      problems.push(
        `the newest metadata is damaged: topics, settings, users and ACLs are those of ${isoTime(object.timeMs)}, and later changes are missing`,
      );
    }
    return { state, timeMs: object.timeMs, objects, later, damaged: [...damaged.values()], problems };
  }
  const [newest] = damaged.values();
  throw new BackupError('BACKUP_DAMAGED', `the backup has no intact metadata of that time: ${newest?.message}`);
}

/** Undefined if the object is damaged, or has expired since it was listed. */
export async function readIntactMetadata(
  store: ObjectStore,
  object: MetadataObject | undefined,
): Promise<MetadataState | undefined> {
  try {
    return object && (await decodeMetadataObject(object.key, (await store.get(object.key)).bytes));
  } catch (thrown) {
    if (!isDamage(thrown) && !isStoreError(thrown, 'STORE_NOT_FOUND')) throw thrown;
    return undefined;
  }
}

/** @throws BackupError `BACKUP_NOT_FOUND` if all objects are later than a time */
async function listMetadata(store: ObjectStore, clusterId: string, untilMs: number): Promise<MetadataObject[]> {
  const found: MetadataObject[] = [];
  let oldestMs = 0;
  for await (const { objects } of store.list({ prefix: metadataPrefix(clusterId) })) {
    for (const { key, sizeBytes } of objects) {
      const timeMs = timeOf(key);
      if (timeMs === undefined) continue;
      oldestMs = timeMs;
      found.push({ key, timeMs, sizeBytes, version: versionOf(key) });
    }
  }
  if (found.some(({ timeMs }) => timeMs <= untilMs)) return found;
  const message =
    oldestMs === 0
      ? `${store.location} has no metadata of the cluster ${clusterId}`
      : `the backup in ${store.location} begins at ${isoTime(oldestMs)}, after ${isoTime(untilMs)}`;
  throw new BackupError('BACKUP_NOT_FOUND', message);
}

/** A deposed controller, or one whose clock is ahead, may save an older version under a later time. */
async function latestVersion(
  clusterId: string,
  state: MetadataState,
  previous: MetadataObject | undefined,
  read: Read,
): Promise<MetadataState> {
  const earlier = previous !== undefined && previous.version > state.version ? await read(previous) : undefined;
  return earlier !== undefined && isSameCluster(clusterId, earlier, state) ? earlier : state;
}

/**
 * Without an identity in the location, a cluster that started on empty disks with a fixed `cluster.id` saved over its
 * predecessor.
 */
async function findPredecessors(clusterId: string, objects: readonly MetadataObject[], read: Read): Promise<string[]> {
  const problems: string[] = [];
  for (const [at, newer] of objects.entries()) {
    const older = objects[at + 1];
    if (older === undefined || older.version <= newer.version) continue;
    const [before, after] = [await read(older), await read(newer)];
    if (before === undefined || after === undefined || isSameCluster(clusterId, before, after)) continue;
    const topics = [...before.topics.keys()].filter((name) => !isInternalTopic(name));
    if (topics.length === 0) continue;
    problems.push(
      `a new cluster with the same cluster id began to save at ${isoTime(newer.timeMs)}; the cluster before it had the topics ${nameMany(topics)}. Restore that one with --until ${isoTime(newer.timeMs - 1)}`,
    );
  }
  return problems;
}
