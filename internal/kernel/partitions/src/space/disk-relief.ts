import type { MetadataStore } from '@streambus/metadata';
import { type Clock, createTurns, delay, type Logger, reportIfProgrammingError } from '@streambus/runtime';
import type { ConfirmSettings } from '../cleaning/confirm-settings.ts';
import type { PartitionManager } from '../manager/partition-manager.ts';
import type { ReplicaPositions } from '../replicas/replica-positions.ts';
import type { ClusterDisks } from './cluster-disks.ts';
import { FullReplicas } from './full-replicas.ts';

const announceEveryMs = 1000;
const reclaimEveryMs = 2000;

export interface DiskReliefDependencies {
  readonly nodeId: number;
  readonly disks: Pick<ClusterDisks, 'exchange' | 'monitor'>;
  readonly store: Pick<MetadataStore, 'read' | 'state' | 'submit'>;
  readonly partitions: Pick<PartitionManager, 'failures' | 'neededOffset' | 'open'>;
  readonly replicaPositions: Pick<ReplicaPositions, 'logStartOffsets'>;
  /** Undefined if the broker must keep all records. */
  readonly confirmSettings: ConfirmSettings | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Does what a broker must do while its disk is full: it tells the other brokers, hands over the partitions that they
 * can continue, and frees all space that retention and deletions allow. Resolves when the disk has space again, or the
 * signal is aborted.
 */
export async function relieveFullDisk(dependencies: DiskReliefDependencies, signal: AbortSignal): Promise<void> {
  const { disks, clock, logger } = dependencies;
  const replicas = new FullReplicas(dependencies);
  const ended = new AbortController();
  const until = AbortSignal.any([signal, ended.signal]);
  const stopListening = disks.monitor.onChange(() => ended.abort());
  const repeat = async (intervalMs: number, failure: string, step: () => Promise<unknown>): Promise<void> => {
    let isFailing = false;
    while (disks.monitor.isFull && !until.aborted) {
      try {
        await step();
        isFailing = false;
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        if (!until.aborted && !isFailing) logger.warn({ err: thrown }, failure);
        isFailing = true;
      }
      await delay(clock, intervalMs, until).catch(() => {});
    }
  };
  // A round is completed even if its first partitions free enough, or the disk would be full again at once.
  const reclaiming = repeat(reclaimEveryMs, 'cannot free space', () => reclaim(dependencies, replicas, signal));
  // Separate loops, because the reports must go on while a step waits for a controller.
  await Promise.all([
    repeat(announceEveryMs, 'cannot report the full disk to the other brokers', () => disks.exchange()),
    repeat(announceEveryMs, 'cannot hand over the partitions of the full disk yet', async () =>
      replicas.update(await disks.exchange(), until),
    ),
  ]);
  stopListening();
  ended.abort();
  if (!signal.aborted) {
    replicas.resumeAll();
    await disks.exchange();
  }
  await reclaiming;
}

async function reclaim(dependencies: DiskReliefDependencies, { paused }: FullReplicas, signal: AbortSignal) {
  const { disks, partitions, replicaPositions, confirmSettings, clock, logger } = dependencies;
  if (confirmSettings === undefined || !(await confirmSettings(signal))) return;
  // A replica that does not fetch is not told which records its leader has deleted.
  const leaderStarts = await replicaPositions.logStartOffsets(paused.values());
  const turns = createTurns(clock);
  for (const replica of [...partitions.open()]) {
    if (turns.isOver()) await turns.next();
    if (signal.aborted) return;
    const { topic, partition, sizeBytes, settings } = replica;
    // Their retention may wait for the object store indefinitely.
    if (sizeBytes === 0 || settings.local?.hasStorage === true) continue;
    try {
      const start = Math.min(leaderStarts.get(`${topic}-${partition}`) ?? 0, replica.highWatermark);
      const isBehind = paused.has(replica) && replica.leaderEpoch < 0 && start > replica.logStartOffset;
      if (isBehind && settings.local === undefined) await replica.deleteRecordsBefore(start);
      // The other half of the free space is left for the metadata and the offsets.
      const maxCopyBytes = (disks.monitor.report()?.freeBytes ?? 0) / 2;
      await replica.reclaim?.({ neededOffset: partitions.neededOffset(replica), maxCopyBytes });
      if (replica.sizeBytes < sizeBytes) await disks.monitor.measure();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      logger.debug({ err: thrown, topic, partition }, 'cannot free the space of a partition');
    }
  }
}
