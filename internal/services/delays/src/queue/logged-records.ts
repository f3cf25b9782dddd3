import { batchBaseOffset, createRecordCursor, decodeMessage, recordSection } from '@streambus/kafka';
import { partitionKey, recordTypes } from '../records/schemas.ts';
import {
  decodeStoredRecord,
  keyOfPartition,
  type StoredRecord,
  type TargetPartition,
} from '../records/stored-records.ts';

/** A record of the internal topic with its offset. */
export type LoggedRecord = StoredRecord & { readonly loggedAt: number };

/** A partition with its key in maps. */
export type KeyedPartition = TargetPartition & { readonly key: string };

/** Visits the records of a log. A log may have a million waiting records, so no object is allocated for each. */
export interface LogVisitor {
  /**
   * @param place - identifies the record among those of its source
   * @param dueMs - undefined for a tombstone
   */
  onWaiting(source: KeyedPartition, place: number, loggedAt: number, dueMs: number | undefined): void;
  /** Other {@link recordTypes}. Default: none */
  readonly others?: readonly number[];
  onOther?(record: Exclude<LoggedRecord, { readonly kind: 'waiting' }>): void;
}

const places = { source: 2, offset: 22, index: 30, dueMs: 2 } as const;
/** The length of a source partition id, in 4-byte words. */
const sourceWords = 5;

/** Walks batches and calls a visitor for their records. */
export class LogWalk {
  readonly #visitor: LogVisitor;
  /** The source partition of the previous record, which the next record usually shares. */
  readonly #words = new Int32Array(sourceWords);
  #source: KeyedPartition | undefined;

  constructor(visitor: LogVisitor) {
    this.#visitor = visitor;
  }

  /** @throws KafkaError */
  show(batch: Uint8Array): void {
    const section = sectionOf(batch);
    const view = new DataView(section.buffer, section.byteOffset, section.length);
    const baseOffset = batchBaseOffset(batch);
    const cursor = createRecordCursor(section);
    while (cursor.next()) {
      const { keyStart, valueStart, valueBytes } = cursor;
      const loggedAt = baseOffset + cursor.offsetDelta;
      const type = view.getInt16(keyStart);
      if (type === recordTypes.waiting) {
        const place = int64At(view, keyStart + places.offset) + view.getInt32(keyStart + places.index);
        const dueMs = valueBytes < 0 ? undefined : int64At(view, valueStart + places.dueMs);
        this.#visitor.onWaiting(this.#sourceAt(section, view, keyStart), place, loggedAt, dueMs);
      } else if (this.#visitor.others?.includes(type) === true) {
        const record = decodeAt(section, cursor);
        if (record !== undefined && record.kind !== 'waiting') this.#visitor.onOther?.({ ...record, loggedAt });
      }
    }
  }

  #sourceAt(section: Buffer, view: DataView, keyStart: number): KeyedPartition {
    let isSame = this.#source !== undefined;
    for (let word = 0; word < sourceWords; word++) {
      const found = view.getInt32(keyStart + places.source + 4 * word);
      isSame &&= this.#words[word] === found;
      this.#words[word] = found;
    }
    if (this.#source !== undefined && isSame) return this.#source;
    const { topicId, partition } = decodeMessage(partitionKey, 0, section, keyStart, false);
    this.#source = { topicId, partition, key: keyOfPartition({ topicId, partition }) };
    return this.#source;
  }
}

/** Selects the records to decode. */
export interface Selection {
  /** By offset. Default: all */
  readonly wanted?: ReadonlySet<number>;
  /** Later records are skipped. */
  readonly lastOffset?: number;
}

/** Decodes records of a batch. @throws KafkaError */
export function* recordsOf(
  batch: Uint8Array,
  { wanted, lastOffset = Number.POSITIVE_INFINITY }: Selection = {},
): Generator<LoggedRecord> {
  const section = sectionOf(batch);
  const baseOffset = batchBaseOffset(batch);
  const cursor = createRecordCursor(section);
  // Usually only one of several hundred records is wanted.
  while (cursor.next()) {
    const loggedAt = baseOffset + cursor.offsetDelta;
    if (loggedAt > lastOffset) return;
    if (wanted?.has(loggedAt) === false) continue;
    const record = decodeAt(section, cursor);
    if (record !== undefined) yield { ...record, loggedAt };
  }
}

function decodeAt(
  section: Buffer,
  { keyStart, keyBytes, valueStart, valueBytes }: ReturnType<typeof createRecordCursor>,
): StoredRecord | undefined {
  const key = section.subarray(keyStart, keyStart + Math.max(0, keyBytes));
  return decodeStoredRecord(key, valueBytes < 0 ? null : section.subarray(valueStart, valueStart + valueBytes));
}

function sectionOf(batch: Uint8Array): Buffer {
  const { buffer, byteOffset, length } = recordSection(batch);
  return Buffer.from(buffer, byteOffset, length);
}

function int64At(view: DataView, at: number): number {
  return view.getInt32(at) * 2 ** 32 + view.getUint32(at + 4);
}
