import { type Logger, reportIfProgrammingError, SerialQueue } from '@streambus/runtime';
import { waitingRecord } from '../records/stored-records.ts';
import type { Schedules } from '../schedules/schedules.ts';
import type { DueDeliveries } from './due-deliveries.ts';
import type { QueueLog } from './queue-log.ts';
import type { RecordIntake } from './record-intake.ts';
import type { SeenIds } from './seen-ids.ts';

export interface QueueCleanupDependencies {
  readonly log: QueueLog;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  readonly seen: SeenIds;
  readonly schedules: Schedules;
  readonly deliveries: DueDeliveries;
  readonly intake: RecordIntake;
  /** By topic id, the pass of a mirror that may write. */
  readonly passes: Map<string, string>;
  /** Whether a topic was deleted, as the newest metadata says. */
  isDeleted(topicId: string): Promise<boolean>;
}

/** Removes what a queue no longer needs: expired deduplication ids, and all that belongs to deleted topics. */
export class QueueCleanup {
  readonly #dependencies: QueueCleanupDependencies;
  /** Searches for records of topics that were deleted. */
  readonly #searches = new SerialQueue();
  readonly #sweeps = new SerialQueue();

  constructor(dependencies: QueueCleanupDependencies) {
    this.#dependencies = dependencies;
  }

  /**
   * Removes the records of deleted topics, so that they do not occupy the disk until they are due. One scan of all
   * records covers every topic that is deleted before it starts.
   */
  forgetDeleted(): Promise<void> {
    return this.#searches.runShared(() => this.#forgetDeleted());
  }

  async #forgetDeleted(): Promise<void> {
    const { log, logger, signal, seen, schedules, deliveries, intake, passes, isDeleted } = this.#dependencies;
    try {
      for (const topicId of passes.keys()) if (await isDeleted(topicId)) passes.delete(topicId);
      const gone = new Set<string>();
      const scheduled = schedules.list().map(({ schedule }) => schedule);
      const sources = [...intake.sources, ...seen.sources, ...scheduled, ...deliveries.targets];
      for (const topicId of new Set(sources.map((one) => one.topicId))) if (await isDeleted(topicId)) gone.add(topicId);
      if (gone.size === 0 || signal.aborted) return;
      await schedules.forget((topicId) => gone.has(topicId));
      for await (const records of log.all(log.endOffset)) {
        signal.throwIfAborted();
        const tombstones = records.flatMap((record) =>
          record.kind === 'waiting' && record.record !== null && gone.has(record.topicId)
            ? [waitingRecord(record, record.record, false)]
            : [],
        );
        if (tombstones.length > 0) await log.append(tombstones);
      }
      await intake.forget(gone);
      deliveries.forget(gone);
      await seen.sweep(
        (tombstones) => log.append(tombstones),
        ({ topicId }) => gone.has(topicId),
      );
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      // The remaining records are removed when they are due, or by the next leader.
      if (!signal.aborted) logger.warn({ err: thrown }, 'cannot remove delayed records of deleted topics');
    }
  }

  /** Removes expired deduplication ids, at most once in an interval. */
  sweepIds(intervalMs: number): Promise<void> {
    return this.#sweeps.runShared(() => this.#sweepIds(intervalMs));
  }

  async #sweepIds(intervalMs: number): Promise<void> {
    const { log, logger, signal, seen } = this.#dependencies;
    if (!seen.mustSweep(intervalMs) || signal.aborted) return;
    try {
      await seen.sweep((tombstones) => log.append(tombstones));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (!signal.aborted) logger.warn({ err: thrown }, 'cannot remove the ids of earlier records');
    }
  }
}
