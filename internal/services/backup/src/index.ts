/**
 * Continuous backup of a cluster to a bucket or a directory, and restore.
 *
 * @packageDocumentation
 */
export { type BackupSummary, describeBackups } from './inspection/inspect-backup.ts';
export { readNewestMetadata } from './inspection/newest-metadata.ts';
export { type Verification, verifyBackup } from './inspection/verify-backup.ts';
export { type MoveReport, moveBackup } from './moving/move-backup.ts';
export { RemoteStorage, type RemoteStorageDependencies } from './reading/remote-storage.ts';
export { type BackupSelection, maxClockSkewMs } from './restoring/backup-contents.ts';
export { noBackupIn } from './restoring/find-cluster.ts';
export { findLastCommits, type LastCommit } from './restoring/last-commits.ts';
export { type RestoreReport, restoreCluster } from './restoring/restore-cluster.ts';
export type { RestoreProgress } from './restoring/restore-records.ts';
export { describeRule, type Rule } from './restoring/revoked-access.ts';
export type { SavedCluster } from './restoring/saved-cluster.ts';
export { BackupService } from './saving/backup-service.ts';
