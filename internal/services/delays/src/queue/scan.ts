import { recordTypes } from '../records/schemas.ts';
import {
  firstDetachedOffset,
  keyOfPartition,
  type SourcePosition,
  type StoredDelivery,
  type StoredSchedule,
  type TargetPartition,
} from '../records/stored-records.ts';
import { DueTimes } from './due-times.ts';
import type { KeyedPartition, LoggedRecord, LogVisitor } from './logged-records.ts';
import type { QueueLog } from './queue-log.ts';

/** A delivery that may not be complete. */
export interface OpenDelivery extends TargetPartition {
  readonly delivery: StoredDelivery;
}

/** The log of a queue. */
export type ScannedLog = Pick<QueueLog, 'endOffset' | 'visit'>;

/** The state recovered from the log of a queue. */
export interface QueueScan {
  /** Records that wait and are due in the wanted time. */
  readonly due: DueTimes;
  /** The earliest due time after the window; Infinity if there is none. */
  readonly laterMs: number;
  readonly laterCount: number;
  readonly sources: ReadonlyMap<string, TargetPartition & { readonly position: SourcePosition }>;
  readonly schedules: ReadonlyMap<string, StoredSchedule>;
  readonly open: readonly OpenDelivery[];
  /** Records from this offset on were not read. */
  readonly endOffset: number;
}

export interface ScanOptions {
  readonly signal: AbortSignal;
  /** Finds the records that are due from `fromMs` on and before `toMs`. */
  readonly fromMs: number;
  readonly toMs: number;
  /** Receives the deduplication ids. */
  onSeen?(record: Extract<LoggedRecord, { readonly kind: 'seen' }>): void;
}

/** Reads a log from its beginning to its end, twice. @throws PartitionError, KafkaError */
export async function scanQueue(log: ScannedLog, options: ScanOptions): Promise<QueueScan> {
  const { signal, fromMs, toMs } = options;
  const { endOffset } = log;
  const due = new DueTimes();
  const ended = await findEnded(log, endOffset, signal);
  const sources = new Map<string, TargetPartition & { readonly position: SourcePosition }>();
  const schedules = new Map<string, StoredSchedule>();
  const later = { laterMs: Number.POSITIVE_INFINITY, laterCount: 0 };
  const visitor: LogVisitor = {
    onWaiting(source, place, loggedAt, dueMs) {
      if (dueMs === undefined || dueMs < fromMs || ended.has(source, place, loggedAt)) return;
      if (dueMs < toMs) due.add(dueMs, loggedAt);
      else {
        later.laterMs = Math.min(later.laterMs, dueMs);
        later.laterCount++;
      }
    },
    others: [recordTypes.source, recordTypes.schedule, recordTypes.seen],
    onOther(record) {
      if (record.kind === 'schedule') {
        if (record.schedule === null) schedules.delete(record.name);
        else schedules.set(record.name, record.schedule);
      } else if (record.kind === 'seen') options.onSeen?.(record);
      else if (record.kind === 'source') {
        const { topicId, partition, position } = record;
        if (position === null) sources.delete(keyOfPartition(record));
        else sources.set(keyOfPartition(record), { topicId, partition, position });
      }
    },
  };
  await log.visit(endOffset, visitor, signal);
  return { due, sources, schedules, open: ended.open, endOffset, ...later };
}

/**
 * Finds the records of a log that are no longer waiting: those with a later tombstone, and those in deliveries that may
 * be incomplete. All others are waiting, even if an earlier delivery lists them: compaction, on this replica or the one
 * it was copied from, removes deliveries and leaves the tombstones.
 *
 * @throws PartitionError, KafkaError
 */
export async function findEnded(log: ScannedLog, endOffset: number, signal: AbortSignal): Promise<EndedRecords> {
  const ended = new EndedRecords();
  await log.visit(endOffset, ended, signal);
  return ended;
}

/** See {@link findEnded}. */
export class EndedRecords implements LogVisitor {
  /** By partition, the highest place of a record that is not detached. */
  readonly #lastPlaces = new Map<string, number>();
  /** By partition and place, the offset of the last tombstone. */
  readonly #tombstones = new Map<string, Map<number, number>>();
  /** The offsets at which records were returned to the queue. */
  readonly #returned = new Map<number, number>();
  readonly #open = new Map<string, OpenDelivery>();
  #sent: ReadonlySet<number> | undefined;
  readonly others: readonly number[] = [recordTypes.delivery];

  /** The last delivery to each partition, unless it is known to be complete. */
  get open(): readonly OpenDelivery[] {
    return [...this.#open.values()];
  }

  onWaiting({ key }: KeyedPartition, place: number, loggedAt: number, dueMs: number | undefined): void {
    const isNew = place < firstDetachedOffset && place > (this.#lastPlaces.get(key) ?? -1);
    if (isNew && dueMs !== undefined) this.#lastPlaces.set(key, place);
    // A mirror writes a tombstone before each record. One that follows no record ends nothing, and takes no memory.
    if (isNew || dueMs !== undefined) return;
    const ofPartition = this.#tombstones.get(key) ?? new Map<number, number>();
    this.#tombstones.set(key, ofPartition.set(place, loggedAt));
  }

  onOther(record: LoggedRecord): void {
    if (record.kind !== 'delivery') return;
    const { topicId, partition, delivery } = record;
    const key = keyOfPartition(record);
    if (delivery === null) this.#open.delete(key);
    else this.#open.set(key, { topicId, partition, delivery });
    for (const offset of delivery?.returned ?? []) this.#returned.set(offset, record.loggedAt);
  }

  hasTombstone(source: TargetPartition | KeyedPartition, place: number, loggedAt: number): boolean {
    const tombstoneAt = this.#tombstones.get('key' in source ? source.key : keyOfPartition(source))?.get(place) ?? -1;
    return tombstoneAt > Math.max(loggedAt, this.#returned.get(loggedAt) ?? -1);
  }

  has(source: KeyedPartition, place: number, loggedAt: number): boolean {
    if (this.hasTombstone(source, place, loggedAt)) return true;
    this.#sent ??= new Set(this.open.flatMap(({ delivery }) => delivery.offsets));
    return this.#sent.has(loggedAt);
  }
}
