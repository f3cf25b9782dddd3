import { createCompression } from '@streambus/kafka';
import { hasRemoteStorage, type MetadataStore } from '@streambus/metadata';
import { PartitionError, type RemoteRecords } from '@streambus/replication';
import type { Closers, Disk, Logger } from '@streambus/runtime';
import type { BrokerConfig, BrokerPorts } from '@streambus/settings';
import type { RemoteStorageStatus } from '../reading/remote-storage.ts';
import type { BackupService } from '../saving/backup-service.ts';

export interface RemoteStorageLinkDependencies
  extends Pick<BrokerPorts, 'clock' | 'compression' | 'disk' | 'logger' | 'random'> {
  readonly store: MetadataStore;
  readonly clusterId: string;
  /** The data directory. */
  readonly path: string;
  /** The disk for files that settings refer to. */
  readonly files: Disk;
}

/** The backup, which copies the records. */
type RemoteSource = Pick<BackupService, 'confirmCopied' | 'copiedRecords' | 'suspect'>;

/** The old records of topics with `remote.storage.enable`. */
export interface RemoteStorageLink {
  /** The records of a partition. */
  readonly open: (topicId: string, partition: number) => RemoteRecords;
  /** The backup has started. */
  follow(backup: RemoteSource): void;
  /** Undefined without a remote storage. */
  readonly status: RemoteStorageStatus | undefined;
}

/**
 * Opens the remote storage if `remote.log.storage.system.enable` is set; otherwise its code is not loaded. Partitions
 * need it when they open, which is before any service starts.
 */
export async function openRemoteStorage(
  config: BrokerConfig,
  { store, clusterId, path, files, ...ports }: RemoteStorageLinkDependencies,
  closers: Closers,
): Promise<RemoteStorageLink> {
  const { backupLocation: location } = config;
  if (!config.remoteLogStorageSystemEnable || location === undefined) {
    const warn = warnOncePerTopic(ports.logger);
    for (const { name, configs, partitions } of store.state.topics.values()) {
      if (hasRemoteStorage(configs) && partitions.some(({ startOffset }) => startOffset !== undefined)) warn(name);
    }
    return { open: (...partition) => closedRecords(store, warn, ...partition), follow: () => {}, status: undefined };
  }
  const [{ RemoteStorage }, { openObjectStore }] = await Promise.all([
    import('../reading/remote-storage.ts'),
    import('@streambus/object-store'),
  ]);
  const { clock, random, compression = createCompression() } = ports;
  let backup: RemoteSource | undefined;
  const storage = new RemoteStorage(
    {
      clusterId,
      directory: `${path}/remote-cache`,
      maxCacheBytes: config.remoteLogIndexFileCacheTotalSizeBytes,
      maxWaitMs: () => config.remoteFetchMaxWaitMs,
    },
    {
      ...ports,
      compression,
      metadata: store,
      store: openObjectStore(location, { clock, disk: files, random, environment: process.env }),
      copiedRecords: (...partition) => backup?.copiedRecords(...partition),
      confirmCopied: async (...range) => (await backup?.confirmCopied(...range)) ?? false,
      onMissing: (...partition) => backup?.suspect(...partition),
    },
  );
  closers.add(() => storage.close());
  return {
    open: (topicId, partition) => storage.open(topicId, partition),
    follow(service) {
      backup = service;
    },
    get status() {
      return storage.status;
    },
  };
}

function warnOncePerTopic(logger: Logger): (topic: string) => void {
  const warned = new Set<string>();
  return (topic) => {
    if (!warned.has(topic))
      logger.warn(
        { code: 'SB_REMOTE_STORAGE_OFF', topic },
        'consumers cannot read old records: the remote storage is turned off on this broker',
      );
    warned.add(topic);
  };
}

/** A partition whose old records this broker cannot read. */
function closedRecords(
  store: Pick<MetadataStore, 'state'>,
  warn: (topic: string) => void,
  topicId: string,
  partition: number,
): RemoteRecords {
  const nameOf = (): string => store.state.topicNamesById.get(topicId) ?? topicId;
  const refuse = async (): Promise<never> => {
    const message = `old records of ${nameOf()}-${partition} are in the remote storage, which is turned off on this broker; set backup.location and remote.log.storage.system.enable=true`;
    throw new PartitionError('PARTITION_STORAGE_FAILED', message, { retriable: true });
  };
  return {
    get startOffset() {
      const startOffset = store.state.topics.get(nameOf())?.partitions[partition]?.startOffset;
      if (startOffset !== undefined) warn(nameOf());
      return startOffset;
    },
    copiedEndOffset: undefined,
    read: refuse,
    findTimestamp: refuse,
    latestTimestamp: refuse,
    confirmCopied: async () => false,
    firstRetained: async () => 0,
    moveStart: refuse,
  };
}
