import { copyLimitBytes } from '@streambus/broker-api';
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

interface Schedule {
  readonly intervalMs: number;
  readonly isNeeded: () => boolean;
  readonly until: AbortSignal;
}

/** Does what a broker must do while its disk is full, or nearly so. */
export class DiskRelief {
  readonly #dependencies: DiskReliefDependencies;
  readonly #replicas: FullReplicas;

  constructor(dependencies: DiskReliefDependencies) {
    this.#dependencies = dependencies;
    this.#replicas = new FullReplicas(dependencies);
  }

  /**
   * Tells the other brokers of the full disk, and hands over the partitions that they can continue. Resolves when the
   * disk has space again, or the signal is aborted.
   */
  async handOver(signal: AbortSignal): Promise<void> {
    const { disks } = this.#dependencies;
    const ended = new AbortController();
    const until = AbortSignal.any([signal, ended.signal]);
    const stopListening = disks.monitor.onChange(() => ended.abort());
    const schedule = { intervalMs: announceEveryMs, isNeeded: () => disks.monitor.isFull, until };
    // Separate loops, because the reports must go on while a step waits for a controller.
    await Promise.all([
      this.#repeat(schedule, 'cannot report the full disk to the other brokers', () => disks.exchange()),
      this.#repeat(schedule, 'cannot hand over the partitions of the full disk yet', async () =>
        this.#replicas.update(await disks.exchange(), until),
      ),
    ]);
    stopListening();
    if (signal.aborted) return;
    this.#replicas.resumeAll();
    await disks.exchange();
  }

  /**
   * Frees all space that retention and deletions allow, while the disk is near the floor. Equal disks stop filling when
   * the first is full, so the others need this although they are just above the floor.
   */
  freeSpace(signal: AbortSignal): Promise<void> {
    const { monitor } = this.#dependencies.disks;
    const schedule = { intervalMs: reclaimEveryMs, isNeeded: () => monitor.isNearFloor, until: signal };
    // A round is completed even if its first partitions free enough, or the disk would be full again at once.
    const round = () => reclaim(this.#dependencies, this.#replicas, signal);
    return this.#repeat(schedule, 'cannot free space', async () => {
      await round();
      // The copies that did not fit at the start of the round fit now.
      if (!monitor.isNearFloor && !signal.aborted) await round();
    });
  }

  async #repeat(
    { intervalMs, isNeeded, until }: Schedule,
    failure: string,
    step: () => Promise<unknown>,
  ): Promise<void> {
    const { clock, logger } = this.#dependencies;
    let isFailing = false;
    while (isNeeded() && !until.aborted) {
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
  }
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
      const report = disks.monitor.report();
      const maxCopyBytes = report === undefined ? 0 : copyLimitBytes(report);
      await replica.reclaim?.({ neededOffset: partitions.neededOffset(replica), maxCopyBytes });
      if (replica.sizeBytes < sizeBytes) await disks.monitor.measure();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      logger.debug({ err: thrown, topic, partition }, 'cannot free the space of a partition');
    }
  }
}
