/**
 * The partitions of one broker: opened and closed as the metadata changes, replicated, compacted and repaired.
 *
 * @packageDocumentation
 */
export { type CleanerMeters, createCleanerMeters } from './cleaning/cleaner-metrics.ts';
export { type ConfirmSettings, createConfirmSettings } from './cleaning/confirm-settings.ts';
export { startLogCleaner } from './cleaning/log-cleaner.ts';
export { startMaintenance, startReplicaChecks } from './cleaning/maintenance.ts';
export { watchDiskSpace } from './disk/disk-space.ts';
export { HighWatermarks } from './disk/high-watermarks.ts';
export { reconcileTopicDirectories } from './disk/orphaned-files.ts';
export { openPartitionJournal, replicasWithKeptRecords } from './disk/partition-journal.ts';
export { ReadAheadDisk } from './disk/read-ahead.ts';
export { forgetUnsyncedReplicas } from './disk/unsynced-replicas.ts';
export { DiskWatchdog } from './failures/disk-watchdog.ts';
export { type FailingReplica, FailingReplicas } from './failures/failing-replicas.ts';
export { isrWithout, type PartitionsByTopic } from './failures/isr-without.ts';
export { LossReports } from './failures/loss-reports.ts';
export { leadRestoredReplicas } from './failures/restored-replicas.ts';
export { startScrubber } from './failures/scrubber.ts';
export { flushAndClose } from './manager/flush-and-close.ts';
export { leaderEpochError, lookupError } from './manager/lookup-error.ts';
export { partitionErrorName } from './manager/partition-error-name.ts';
export { PartitionManager } from './manager/partition-manager.ts';
export { PartitionHealth, type PartitionHealthCounts } from './monitoring/partition-health.ts';
export { ReplicaChangeLogger } from './monitoring/replica-change-logger.ts';
export { electionCauses } from './monitoring/replica-changes.ts';
export { type ReplicaWatch, watchReplicas } from './monitoring/replica-watch.ts';
export { createReplicationMeters, type ReplicationMeters } from './monitoring/replication-metrics.ts';
export { compactionProgress, createCompactionProgress } from './replicas/compaction-progress.ts';
export { followerFetches } from './replicas/leader-link.ts';
export type { ReplicaFetchers } from './replicas/replica-fetchers.ts';
export { createReplicaPositions, type ReplicaPositions, replicaPositions } from './replicas/replica-positions.ts';
export { ReplicaRebuilds } from './replicas/replica-rebuilds.ts';
export { createReplication, type Replication, rateLimit, servedPartitions } from './replicas/replication.ts';
export { createTopicConfigs, type TopicConfigs } from './settings/topic-configs.ts';
export { ClusterDisks } from './space/cluster-disks.ts';
export { usingReserve, withReserve } from './space/reserve-disk.ts';
export { measureOrphans, measureSetAside } from './space/set-aside.ts';
export { SpaceMonitor, type SpaceMonitorDependencies } from './space/space-monitor.ts';
export { SpaceReserve } from './space/space-reserve.ts';
export { startDiskRelief } from './space/start-relief.ts';
