import { BackupError } from '../format/backup-error.ts';

/** An object that cannot be read, or only in part. */
export interface DamagedObject {
  readonly key: string;
  /** Names the object and the fault. */
  readonly message: string;
}

/** Whether an error is about the content of one object. Failures of the store are not: a retry may succeed. */
export function isDamage(thrown: unknown): thrown is BackupError {
  return thrown instanceof BackupError && (thrown.code === 'BACKUP_DAMAGED' || thrown.code === 'BACKUP_UNREADABLE');
}
