/** The operations of a disk. */
export const diskOperationKinds = [
  'open',
  'list',
  'stat',
  'makeDirectory',
  'rename',
  'remove',
  'syncDirectory',
  'lock',
  'freeBytes',
  'bootId',
  'read',
  'write',
  'sync',
  'truncate',
  'size',
] as const;

/** One of {@link diskOperationKinds}. */
export type DiskOperationKind = (typeof diskOperationKinds)[number];

/** One call to a {@link MemoryDisk} or one of its files. */
export interface DiskOperation {
  readonly kind: DiskOperationKind;
  /** As passed by the caller; for a rename the old path. */
  readonly path: string;
  /** Number of bytes read or written; 0 for other operations. */
  readonly lengthBytes: number;
}

/**
 * The kind of data loss in a crash.
 *
 * - `none`: only the process is killed (kill -9): all written data remains, synced or not.
 * - `unsynced`: power failure: exactly the synced contents and names remain.
 * - `torn`: power failure in which a part of the unsynced data remains: each write whole, in part, as zeros or not at
 *   all; of the name changes of each directory the first few.
 */
export type DiskLoss = 'none' | 'unsynced' | 'torn';
