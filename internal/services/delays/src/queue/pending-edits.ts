import { type Random, SerialQueue } from '@streambus/runtime';
import {
  detachedOffset,
  firstDetachedOffset,
  keyOfPartition,
  type TargetPartition,
  waitingRecord,
} from '../records/stored-records.ts';
import type { DueDeliveries } from './due-deliveries.ts';
import { type FindNextOptions, findNext, type WaitingInLog } from './find-next.ts';
import type { QueueLog } from './queue-log.ts';
import type { SeenIds } from './seen-ids.ts';
import type { WaitingRecords } from './waiting-records.ts';

export interface PendingEditsDependencies {
  readonly log: QueueLog;
  readonly random: Random;
  readonly signal: AbortSignal;
  readonly waiting: WaitingRecords;
  readonly seen: SeenIds;
  readonly deliveries: DueDeliveries;
  /** By topic id, the pass of a mirror that may write. */
  readonly passes: Map<string, string>;
}

/** Changes records that are not due yet, one change at a time. */
export class PendingEdits {
  readonly #dependencies: PendingEditsDependencies;
  readonly #edits = new SerialQueue();

  constructor(dependencies: PendingEditsDependencies) {
    this.#dependencies = dependencies;
  }

  /**
   * Delivers or deletes a record before it is due, and resolves when that is stored.
   *
   * @returns whether it was still waiting
   */
  async takeOut(topicId: string, offset: number, action: 'deliver' | 'delete'): Promise<boolean> {
    const { log, waiting, seen, deliveries, passes } = this.#dependencies;
    // An unavailable partition blocks its outbox, so a delivery is awaited outside of the serial queue.
    let delivery: Promise<void> | undefined;
    const isTaken = await this.#edits.run(async () => {
      const [found] = await this.#find(1, (source, loggedAt) => source.topicId === topicId && loggedAt === offset);
      await deliveries.advancing;
      if (!found?.record) return false;
      const source = { topicId, partition: found.partition };
      if (deliveries.takenOut.has(offset)) {
        if (action === 'deliver') delivery = deliveries.openOutbox(source).pendingEarly(offset);
        return delivery !== undefined;
      }
      const due = { offset, dueMs: found.record.dueMs };
      if (!waiting.remove(due)) return false;
      deliveries.takenOut.add(offset);
      // A mirror has to compare the topic again.
      passes.delete(topicId);
      const tombstone = waitingRecord(source, found.record, false);
      try {
        if (action === 'deliver') delivery = deliveries.openOutbox(source).addEarly(offset);
        else await seen.free(source, found.record, (ids) => log.append([tombstone, ...ids]));
      } catch (thrown) {
        // Without its tombstone the record still waits.
        deliveries.takenOut.delete(offset);
        waiting.putBack(due);
        deliveries.schedule();
        throw thrown;
      }
      return true;
    });
    await delivery;
    return isTaken;
  }

  /**
   * Re-keys the waiting records that came from truncated offsets. Later records reuse those offsets, and would
   * otherwise be removed by the tombstones of the earlier records.
   */
  detach(source: TargetPartition, fromOffset: number): Promise<void> {
    const { log, random, waiting, deliveries } = this.#dependencies;
    const key = keyOfPartition(source);
    const isTruncated: FindNextOptions['isWanted'] = (other, loggedAt, place) =>
      other.key === key && place >= fromOffset && place < firstDetachedOffset && !deliveries.takenOut.has(loggedAt);
    return this.#edits.run(async () => {
      for (const { record, loggedAt } of await this.#find(Number.POSITIVE_INFINITY, isTruncated)) {
        await deliveries.advancing;
        // A record that is being delivered gets its tombstone as soon as the partition accepts records.
        if (record === null || !waiting.remove({ offset: loggedAt, dueMs: record.dueMs })) continue;
        let offset = loggedAt;
        try {
          const detached = { ...record, offset: detachedOffset(random), index: 0 };
          offset = await log.append([waitingRecord(source, detached), waitingRecord(source, record, false)]);
        } finally {
          waiting.add({ offset, dueMs: record.dueMs });
        }
      }
    });
  }

  #find(limit: number, isWanted: FindNextOptions['isWanted']): Promise<readonly WaitingInLog[]> {
    return findNext(this.#dependencies.log, {
      signal: this.#dependencies.signal,
      limit,
      includesSent: false,
      isWanted,
    });
  }
}
