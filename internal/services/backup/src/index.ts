/**
 * Continuous backup of a cluster to a bucket or a directory, and restore.
 *
 * @packageDocumentation
 */
export { BackupError, type BackupErrorCode } from './format/backup-error.ts';
export { type BackupSummary, describeBackups } from './inspection/inspect-backup.ts';
export { type Verification, verifyBackup } from './inspection/verify-backup.ts';
export type { MoveProgress } from './moving/copy-objects.ts';
export { type MoveDependencies, type MoveOptions, type MoveReport, moveBackup } from './moving/move-backup.ts';
export {
  RemoteStorage,
  type RemoteStorageDependencies,
  type RemoteStorageOptions,
  type RemoteStorageStatus,
} from './reading/remote-storage.ts';
export type { BackupSelection } from './restoring/backup-contents.ts';
export type { MissingRecords } from './restoring/describe-losses.ts';
export { type RestoreReport, type RestoreTarget, restoreCluster } from './restoring/restore-cluster.ts';
export type { RestoreProgress } from './restoring/restore-records.ts';
export {
  BackupService,
  type BackupServiceDependencies,
  type BackupServiceOptions,
  type BackupStatus,
} from './saving/backup-service.ts';
export type { LedPartition } from './saving/led-partition.ts';
