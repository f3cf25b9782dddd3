import { StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';

/**
 * Error codes of backups.
 *
 * - `BACKUP_NOT_FOUND`: the location has no backup, or none of that time or cluster.
 * - `BACKUP_DAMAGED`: an object is incomplete or was changed.
 * - `BACKUP_UNREADABLE`: an object was written by a newer version.
 * - `BACKUP_TARGET_FULL`: the disk to restore to has too little free space.
 * - `BACKUP_WRONG_LOCATION`: the location is not, or no longer, the one that holds the cluster's backup.
 */
export type BackupErrorCode =
  'BACKUP_NOT_FOUND' | 'BACKUP_DAMAGED' | 'BACKUP_UNREADABLE' | 'BACKUP_TARGET_FULL' | 'BACKUP_WRONG_LOCATION';

export class BackupError extends StreamBusError<BackupErrorCode> {
  static override readonly classId: string = '@streambus/backup/BackupError';
  override readonly name = 'BackupError';

  constructor(code: BackupErrorCode, message: string, options: StreamBusErrorOptions = {}) {
    super(code, message, options);
  }
}

/** Whether an error is about the content of one object. Failures of the store are not: a retry may succeed. */
export function isDamage(thrown: unknown): thrown is BackupError {
  return thrown instanceof BackupError && (thrown.code === 'BACKUP_DAMAGED' || thrown.code === 'BACKUP_UNREADABLE');
}
