import type { PeerRpc } from '@streambus/broker-api';
import type { BrokerServices } from '@streambus/handlers';
import type { MetadataStore } from '@streambus/metadata';
import {
  type CleanerMeters,
  type ConfirmSettings,
  createCompactionProgress,
  createConfirmSettings,
  type PartitionManager,
  type ReplicaPositions,
  startDiskRelief,
  startLogCleaner,
  startMaintenance,
  startReplicaChecks,
  watchDiskSpace,
} from '@streambus/partitions';
import type { Clock, Closers } from '@streambus/runtime';
import type { BrokerConfig, BrokerLoggers } from '@streambus/settings';

export interface MaintenanceDependencies {
  /** The settings in force: they may change while the broker runs. */
  readonly config: BrokerConfig;
  readonly dataDir: BrokerServices['dataDir'];
  readonly disks?: BrokerServices['disks'];
  readonly replicaPositions: ReplicaPositions;
  readonly store: MetadataStore;
  readonly partitions: PartitionManager;
  readonly peers: PeerRpc;
  readonly produceLatency: BrokerServices['produceLatency'];
  readonly cleanerMeters: CleanerMeters;
  readonly loggers: Pick<BrokerLoggers, 'logs' | 'cleaner'>;
  readonly clock: Clock;
  /** See `RunBrokerOptions`. */
  readonly keepsAllRecords: boolean;
}

/** Starts retention, compaction, replica lag checks and disk space monitoring. */
export function startMaintenanceTasks(dependencies: MaintenanceDependencies, closers: Closers): void {
  const { config, dataDir, disks, store, partitions, clock } = dependencies;
  const logger = dependencies.loggers.logs;
  closers.add(startReplicaChecks({ lagTimeMaxMs: config.replicaLagTimeMaxMs }, { clock, partitions, store }));
  const confirmSettings = dependencies.keepsAllRecords
    ? undefined
    : createConfirmSettings({ store, partitions, logger });
  if (confirmSettings !== undefined) {
    startRetention(dependencies, confirmSettings, closers);
    closers.add(startCompaction(dependencies, confirmSettings));
  }
  closers.add(watchDiskSpace({ warnBelowPercent: config.diskFreeWarningPercent }, { clock, logger, dataDir }));
  if (disks === undefined) return;
  closers.add(startDiskRelief({ ...dependencies, nodeId: config.nodeId, disks, confirmSettings, logger }));
}

/**
 * Partitions with remote storage can wait for the object store indefinitely. They have their own rounds, so that they
 * delay neither the retention of other partitions nor a shutdown.
 */
function startRetention(
  { config, partitions, clock, loggers }: MaintenanceDependencies,
  confirmSettings: ConfirmSettings,
  closers: Closers,
): void {
  const start = (isRemote: boolean): (() => Promise<void>) => {
    const maintain = () => partitions.maintain(({ settings }) => (settings.local?.hasStorage === true) === isRemote);
    return startMaintenance(
      { intervalMs: config.logRetentionCheckIntervalMs },
      { clock, logger: loggers.logs, partitions: { maintain }, confirmSettings },
    );
  };
  closers.add(start(false));
  if (!config.remoteLogStorageSystemEnable) return;
  const stopRemote = start(true);
  closers.add(() => void stopRemote());
}

function startCompaction(
  dependencies: MaintenanceDependencies,
  confirmSettings: ConfirmSettings,
): () => Promise<void> | void {
  const { config, store, partitions, peers, clock, loggers, cleanerMeters: meters } = dependencies;
  const { nodeId } = config;
  return startLogCleaner(
    {
      get backoffMs() {
        return config.logCleanerBackoffMs;
      },
      get dedupeBufferBytes() {
        return config.logCleanerDedupeBufferSize;
      },
      get bytesPerSecond() {
        const bytesPerSecond = config.logCleanerIoMaxBytesPerSecond;
        return bytesPerSecond < 0 ? Number.POSITIVE_INFINITY : bytesPerSecond;
      },
    },
    {
      clock,
      logger: loggers.cleaner,
      partitions,
      meters,
      isCongested: () => dependencies.produceLatency.isCongested,
      confirmSettings,
      othersCompactedOffsets: createCompactionProgress({ nodeId, store, peers, clock }),
    },
  );
}
