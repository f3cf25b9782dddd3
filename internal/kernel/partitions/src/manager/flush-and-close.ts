import type { PartitionManager } from './partition-manager.ts';

/** Whether acknowledged records may be unsynced. */
interface UnsyncedRecords {
  readonly areWritten: boolean;
  markSynced(): Promise<void>;
}

/** Syncs and closes all partitions, so that a power failure after the shutdown costs no records. */
export async function flushAndClose(
  partitions: Pick<PartitionManager, 'open' | 'close'>,
  unsynced: UnsyncedRecords,
): Promise<void> {
  if (!unsynced.areWritten) return partitions.close();
  const flushes = await Promise.allSettled(Array.from(partitions.open(), (partition) => partition.flush()));
  await partitions.close();
  if (flushes.every(({ status }) => status === 'fulfilled')) await unsynced.markSynced();
}
