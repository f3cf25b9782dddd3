import type { ConfigChange, MetadataState, TopicPartition } from '@streambus/metadata';
import { isStoreError, type ObjectStore } from '@streambus/object-store';
import { type Clock, type Logger, nameSome, partitionKey, type Random } from '@streambus/runtime';
import { BackupError } from '../format/backup-error.ts';
import { encodeIdentity, readIdentity } from '../format/identity-object.ts';
import { identityKey } from '../format/keys.ts';
import { findLacking, isForeign } from '../location/adoption.ts';
import { recordedIdentity, recordIdentity } from '../location/recorded-identity.ts';
import type { LedPartition } from './led-partition.ts';
import { keyOf, SavedState, type SavedStateOptions } from './saved-state.ts';

export interface BackupLocationDependencies {
  /** Closed when the service stops. */
  readonly store: ObjectStore;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metadata: () => MetadataState;
  /** Returns up-to-date metadata. Rejects while the cluster has no controller. */
  readonly currentMetadata: () => Promise<MetadataState>;
  /** Commits a change of the cluster-wide settings. */
  readonly configureCluster: (change: ConfigChange) => Promise<unknown>;
  /** The partitions that this broker leads. */
  readonly led: () => Iterable<LedPartition>;
  /** The first offsets on the leaders' disks, by `topic-partition`. Omitted where no leader responds. */
  readonly logStartOffsets: (partitions: readonly TopicPartition[]) => Promise<ReadonlyMap<string, number>>;
}

/** Decides whether `backup.location` is the place that holds this cluster's backup. */
export class BackupLocation {
  readonly #options: SavedStateOptions;
  readonly #dependencies: BackupLocationDependencies;

  constructor(options: SavedStateOptions, dependencies: BackupLocationDependencies) {
    this.#options = options;
    this.#dependencies = dependencies;
  }

  /**
   * The identity in the metadata. If there is none, this location is claimed first.
   * @throws BackupError `BACKUP_WRONG_LOCATION`
   */
  async identity(): Promise<string> {
    const { clusterId } = this.#options;
    const { metadata, currentMetadata } = this.#dependencies;
    for (let state = metadata(), isCurrent = false; ; state = await currentMetadata(), isCurrent = true) {
      const recorded = recordedIdentity(state, clusterId);
      if (recorded !== undefined) return recorded;
      if (isCurrent) await this.#claim(state);
    }
  }

  /** @throws BackupError `BACKUP_WRONG_LOCATION` unless the location has this identity now */
  async require(id: string): Promise<void> {
    const { store, metadata } = this.#dependencies;
    const { clusterId } = this.#options;
    const found = await readIdentity(store, clusterId);
    if (found?.movedTo !== undefined) throw this.#moved(found.movedTo);
    if (found?.id === id && recordedIdentity(metadata(), clusterId) === id) return;
    // A listing fails with a more specific error if the bucket or directory is missing.
    if (found === undefined) await store.list({ prefix: identityKey(clusterId), pageSize: 1 }).next();
    const why = found === undefined ? 'is missing' : 'is not the one that the metadata records';
    throw this.#wrong(
      `is not the backup location of this cluster: the object ${identityKey(clusterId)} ${why}. Check the mount and backup.location. To change the location, use "streambus backup move" or "streambus backup reset"`,
    );
  }

  /** The object is written before the metadata, so that a broker that crashes in between finds it again. */
  async #claim(metadata: MetadataState): Promise<void> {
    const { clusterId } = this.#options;
    const { store, random, logger, configureCluster } = this.#dependencies;
    const found = await readIdentity(store, clusterId);
    if (found?.movedTo !== undefined) throw this.#moved(found.movedTo);
    await this.#requireAdoptable(metadata);
    const claim = Buffer.from(random.bytes(16)).toString('hex');
    const id = found?.id ?? claim;
    try {
      if (found === undefined) await store.put(identityKey(clusterId), encodeIdentity({ id }), { ifAbsent: true });
    } catch (thrown) {
      // Another broker claimed the location first.
      if (isStoreError(thrown, 'STORE_CONDITION_FAILED') && (await readIdentity(store, clusterId)) !== undefined)
        return;
      throw thrown;
    }
    await configureCluster(recordIdentity(clusterId, id, claim));
    logger.info({ location: store.location, identity: id }, 'claimed the backup location for this cluster');
  }

  async #requireAdoptable(metadata: MetadataState): Promise<void> {
    const { clusterId } = this.#options;
    const { store, clock } = this.#dependencies;
    if (await isForeign(store, clusterId, metadata)) {
      throw this.#wrong(
        `has the backup of another cluster with the id ${clusterId}. If this cluster has lost its disks, restore that backup; otherwise set another backup.location`,
      );
    }
    const saved = new SavedState(this.#options, store, clock);
    await saved.refresh();
    const starts = await this.#findLocalOffsets(metadata);
    const localOffset = (topicId: string, partition: number): number | undefined =>
      starts.get(partitionKey(topicId, partition));
    const lacking = await findLacking(store, { clusterId, metadata, positions: saved.positions, localOffset });
    if (lacking.length === 0) return;
    throw this.#wrong(
      `lacks records that are only in the remote storage: ${nameSome(lacking)}. Check the mount and backup.location`,
    );
  }

  /**
   * The first offsets on the leaders' disks, by partition key. A start offset in the metadata does not prove that records
   * have left the disks: empty partitions and DeleteRecords set one, too.
   */
  async #findLocalOffsets({ topics }: MetadataState): Promise<ReadonlyMap<string, number>> {
    const { led, logStartOffsets } = this.#dependencies;
    const starts = new Map(Array.from(led(), (partition) => [keyOf(partition), partition.log.logStartOffset]));
    const others = Array.from(topics.values()).flatMap(({ name, topicId, partitions }) =>
      partitions.flatMap(({ startOffset }, partition) => {
        const key = partitionKey(topicId, partition);
        return startOffset === undefined || starts.has(key) ? [] : { name, partition, key };
      }),
    );
    if (others.length === 0) return starts;
    const reported = await logStartOffsets(others);
    for (const { name, partition, key } of others) {
      const offset = reported.get(`${name}-${partition}`);
      if (offset !== undefined) starts.set(key, offset);
    }
    return starts;
  }

  #moved(movedTo: string): BackupError {
    return this.#wrong(
      `is read-only: the backup has moved to ${movedTo}. Restart this broker with that backup.location`,
    );
  }

  #wrong(why: string): BackupError {
    return new BackupError('BACKUP_WRONG_LOCATION', `${this.#dependencies.store.location} ${why}`);
  }
}
