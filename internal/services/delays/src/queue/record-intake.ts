import type { ErrorName } from '@streambus/kafka';
import { PartitionError } from '@streambus/replication';
import {
  keyOfPartition,
  type SourcePosition,
  seenRecord,
  sourceRecord,
  type TargetPartition,
  type WaitingRecord,
  waitingRecord,
} from '../records/stored-records.ts';
import type { DueDeliveries } from './due-deliveries.ts';
import type { PendingEdits } from './pending-edits.ts';
import { type QueueLog, RefusedAppend } from './queue-log.ts';
import type { Duplicate, SeenIds } from './seen-ids.ts';
import type { WaitingRecords } from './waiting-records.ts';

/** Records of a partition that are being forwarded to the queue. */
export interface CollectedRecords extends TargetPartition {
  /** The leader epoch of the sender. */
  readonly leaderEpoch: number;
  /** The position that the sender knows; undefined to query it. */
  readonly from: Omit<SourcePosition, 'leaderEpoch'> | undefined;
  readonly to: Omit<SourcePosition, 'leaderEpoch'>;
  readonly records: readonly WaitingRecord[];
  /** In a query, the number of deduplication ids for which the sender needs room. */
  readonly idCount?: number;
}

export interface Collected {
  readonly error: ErrorName;
  /** The current position; undefined if there is none. */
  readonly position: SourcePosition | undefined;
  /** Records that were dropped, because an earlier one has the same id. */
  readonly duplicates?: readonly Duplicate[];
}

/** A source partition, and how far its records are stored. */
type Source = TargetPartition & { readonly position: SourcePosition };

export interface RecordIntakeDependencies {
  readonly log: QueueLog;
  readonly waiting: WaitingRecords;
  readonly seen: SeenIds;
  readonly deliveries: DueDeliveries;
  readonly edits: PendingEdits;
}

/** Stores the records that the leaders of source partitions forward, each once. */
export class RecordIntake {
  readonly #dependencies: RecordIntakeDependencies;
  readonly #sources = new Map<string, Source>();
  /** The collection in progress for each source partition. */
  readonly #collecting = new Map<string, Promise<unknown>>();

  constructor(dependencies: RecordIntakeDependencies) {
    this.#dependencies = dependencies;
  }

  get sources(): Iterable<TargetPartition> {
    return this.#sources.values();
  }

  /** Loads the positions from the log. */
  load(sources: Iterable<readonly [key: string, source: Source]>): void {
    for (const [key, source] of sources) this.#sources.set(key, source);
  }

  /** Removes the positions of deleted topics. */
  async forget(topicIds: ReadonlySet<string>): Promise<void> {
    for (const [key, source] of this.#sources) {
      if (!topicIds.has(source.topicId)) continue;
      await this.#dependencies.log.append([sourceRecord(source, null)]);
      this.#sources.delete(key);
    }
  }

  /** Stores records of a partition, if they directly follow the stored position. */
  async collect(collected: CollectedRecords): Promise<Collected> {
    const key = keyOfPartition(collected);
    // A retried request waits, so that it sees the position that the first attempt stored.
    while (this.#collecting.has(key)) await this.#collecting.get(key);
    const storing = this.#collect(key, collected).finally(() => this.#collecting.delete(key));
    this.#collecting.set(key, storing);
    return storing;
  }

  async #collect(key: string, { leaderEpoch, from, to, records, ...source }: CollectedRecords): Promise<Collected> {
    const { log, waiting, seen, deliveries, edits } = this.#dependencies;
    const position = this.#sources.get(key)?.position;
    if (from === undefined) return { error: 'NONE', position };
    if (position !== undefined) {
      if (leaderEpoch < position.leaderEpoch) return { error: 'FENCED_LEADER_EPOCH', position };
      // The previous leader may forward records until it learns of its successor, whose known position is then stale.
      const continues = from.offset === position.offset && from.count === position.count;
      if (!continues) return { error: 'OUT_OF_ORDER_SEQUENCE_NUMBER', position };
    }
    const { topicId, partition } = source;
    const next = { leaderEpoch, ...to };
    try {
      // The partition was truncated. A producer that sends a removed record again is not sending a duplicate.
      if (to.offset < from.offset) {
        await seen.sweep(
          (tombstones) => log.append(tombstones),
          (other, offset) => offset >= to.offset && keyOfPartition(other) === key,
        );
        await edits.detach({ topicId, partition }, to.offset);
      }
      const { kept, duplicates, added } = seen.check(source, records);
      const firstOffset = await log.append([
        ...kept.map((record) => waitingRecord({ topicId, partition }, record)),
        ...added.map((id) => seenRecord({ topicId, partition }, id)),
        sourceRecord(source, next),
      ]);
      this.#sources.set(key, { topicId, partition, position: next });
      seen.add(source, added);
      kept.forEach(({ dueMs }, index) => {
        waiting.add({ dueMs, offset: firstOffset + index });
      });
      deliveries.schedule();
      return { error: 'NONE', position: next, duplicates };
    } catch (thrown) {
      if (thrown instanceof RefusedAppend) return { error: thrown.code, position };
      if (thrown instanceof PartitionError) return { error: 'NOT_LEADER_OR_FOLLOWER', position };
      throw thrown;
    }
  }
}
