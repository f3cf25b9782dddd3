import { waitForMetadataLevel } from '@streambus/cluster';
import type { BackupState, BrokerServices } from '@streambus/handlers';
import type { RaftNode } from '@streambus/raft-node';
import type { Closers, Disk, Logger } from '@streambus/runtime';
import type { BackupSample } from '../metrics/index.ts';
import type { RemoteSource } from './open-remote-storage.ts';

/** Dependencies of {@link startBackup}. */
export interface BackupParts
  extends Pick<BrokerServices, 'brokerConfigs' | 'clock' | 'clusterId' | 'config' | 'partitions' | 'random' | 'store'> {
  readonly node: Pick<RaftNode, 'status' | 'subscribe'>;
  /** The disk for files that settings refer to. */
  readonly files: Disk;
  readonly logger: Logger;
  /** Aborted when the broker stops. */
  readonly signal: AbortSignal;
  readonly onStarted: (service: RemoteSource) => void;
}

/** How the backup is doing, for metrics, health checks and clients. Undefined without a backup. */
export type BackupSource = () => (BackupSample & BackupState) | undefined;

/** A backup that was started. */
export interface StartedBackup {
  readonly source: BackupSource;
  /** The first step of a shutdown, before partitions go to other leaders. */
  readonly prepareStop: () => Promise<void>;
}

/** Records are saved after this time without a controller. A read takes two round trips between brokers. */
const metadataTimeoutMs = 5_000;
/** The share of `shutdown.timeout.ms` after which a shutdown no longer waits for the store. */
const stopShare = 5 / 8;

/**
 * Starts the backup if `backup.location` is set; otherwise its code is not loaded.
 *
 * @throws ObjectStoreError `STORE_INVALID`
 */
export async function startBackup(parts: BackupParts, closers: Closers): Promise<StartedBackup> {
  const { config, clock, clusterId, logger, node, partitions, random, store, files: disk } = parts;
  const { backupLocation: location } = config;
  if (location === undefined) return { source: () => undefined, prepareStop: async () => {} };
  const [{ BackupService }, { openObjectStore }] = await Promise.all([
    import('@streambus/backup'),
    import('@streambus/object-store'),
  ]);
  const target = openObjectStore(location, { clock, disk, random, environment: process.env });
  const service = new BackupService(
    {
      clusterId,
      brokerId: config.nodeId,
      settings: {
        ...Object.fromEntries(parts.brokerConfigs.topicDefaults),
        'offsets.retention.minutes': String(config.offsetsRetentionMinutes),
      },
      stopTimeoutMs: config.shutdownTimeoutMs * stopShare,
      maxDelayMs: config.backupMaxDelayMs,
      retentionMs: config.backupRetentionMs,
      maxBytesPerSecond: config.backupMaxBytesPerSecond,
    },
    {
      store: target,
      clock,
      random,
      logger,
      metadata: () => store.state,
      currentMetadata: () => store.read({ barrier: true, timeoutMs: metadataTimeoutMs }),
      async configureCluster(change) {
        // A new cluster starts at a level that stores no unknown settings.
        await waitForMetadataLevel({ node, store, clock }, parts.signal);
        await store.configureBroker({ changes: [change] }, { signal: parts.signal });
      },
      isController: () => node.status().role === 'leader',
      led: () => partitions.led(),
    },
  );
  closers.add(() => service.stop());
  service.start();
  parts.onStarted(service);
  logger.info({ location: target.location }, 'continuous backup started');
  return { source: () => ({ ...service.status, location: target.location }), prepareStop: () => service.prepareStop() };
}
