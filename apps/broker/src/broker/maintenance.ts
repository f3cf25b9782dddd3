import type { PeerRpc } from '@streambus/broker-api';
import type { DataFolder } from '@streambus/cluster';
import type { BrokerServices } from '@streambus/handlers';
import type { MetadataStore } from '@streambus/metadata';
import {
  type CleanerMeters,
  type ConfirmSettings,
  createCompactionProgress,
  createConfirmSettings,
  type PartitionManager,
  startLogCleaner,
  startMaintenance,
  startReplicaChecks,
  watchDiskSpace,
} from '@streambus/partitions';
import type { Clock, Closers, Disk } from '@streambus/runtime';
import type { BrokerConfig, BrokerLoggers } from '@streambus/settings';

/** Dependencies of the periodic tasks. */
export interface MaintenanceParts {
  /** The settings in force: they may change while the broker runs. */
  readonly config: BrokerConfig;
  readonly folder: DataFolder;
  readonly store: MetadataStore;
  readonly partitions: PartitionManager;
  readonly peers: PeerRpc;
  readonly cleanerMeters: CleanerMeters;
  readonly loggers: Pick<BrokerLoggers, 'logs' | 'cleaner'>;
  readonly clock: Clock;
  readonly disk: Disk;
}

/** Starts retention, compaction, checks of replicas and the watch over disk space. */
export function startMaintenanceTasks(parts: MaintenanceParts, closers: Closers): BrokerServices['dataDir'] {
  const { config, folder, store, partitions, clock, disk } = parts;
  const logger = parts.loggers.logs;
  closers.add(startReplicaChecks({ lagTimeMaxMs: config.replicaLagTimeMaxMs }, { clock, partitions, store }));
  const confirmSettings = createConfirmSettings({ store, partitions, logger });
  const intervalMs = config.logRetentionCheckIntervalMs;
  closers.add(startMaintenance({ intervalMs }, { clock, logger, partitions, confirmSettings }));
  closers.add(startCompaction(parts, confirmSettings));
  const dataDir = {
    path: config.dataDir,
    freeBytes: () => folder.freeBytes(),
    totalBytes: async () => disk.totalBytes?.(config.dataDir),
  };
  closers.add(watchDiskSpace({ warnBelowPercent: config.diskFreeWarningPercent }, { clock, logger, dataDir }));
  return dataDir;
}

function startCompaction(parts: MaintenanceParts, confirmSettings: ConfirmSettings): () => Promise<void> | void {
  const { config, store, partitions, peers, clock, loggers, cleanerMeters: meters } = parts;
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
      confirmSettings,
      othersCompactedOffset: createCompactionProgress({ nodeId, store, peers, clock }),
    },
  );
}
