import type { PartitionManager } from './partition-manager.ts';

/** Whether acknowledged records may be unsynced. */
interface UnsyncedRecords {
  readonly areWritten: boolean;
  markSynced(): Promise<void>;
}

/** Syncs and closes all partitions, so that a power failure after the shutdown costs no records. */
export async function flushAndClose(
  partitions: Pick<PartitionManager, 'areAllOpen' | 'open' | 'close'>,
  unsynced: UnsyncedRecords,
): Promise<void> {
  if (!unsynced.areWritten) return partitions.close();
  // A killed process may have left unsynced records in the others.
  const { areAllOpen } = partitions;
  const flushes = await Promise.allSettled(Array.from(partitions.open(), (partition) => partition.flush()));
  await partitions.close();
  if (areAllOpen && flushes.every(({ status }) => status === 'fulfilled')) await unsynced.markSynced();
}
