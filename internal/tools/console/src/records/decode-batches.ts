import type { Filterable } from '@streambus/filter';
import {
  batchBaseOffset,
  batchBaseSequence,
  batchBaseTimestamp,
  batchCompression,
  batchIsTransactional,
  batchLastOffset,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  batchProducerEpoch,
  batchProducerId,
  batchTimestampType,
  CommittedFilter,
  createRecordCursor,
  headersOf,
  nextBatch,
  type RecordCursor,
  type RecordProcessor,
} from '@streambus/kafka';
import { type Clock, createTurns } from '@streambus/runtime';
import type { FoundRecord } from '../schemas/records.ts';
import { contentOf } from './content.ts';
import type { DecodedContent, DecodedRecord } from './decoded-record.ts';
import type { Batches } from './read-batches.ts';
import { type DecodedRecords, mayHaveSchema, type SchemaDecoding } from './schema-decoding.ts';

/** A record in its batch, which is valid until the next one is read. */
export class LocatedRecord implements Filterable {
  readonly partition: number;
  readonly #batch: Uint8Array;
  readonly #section: Buffer;
  readonly #cursor: RecordCursor;
  /** Its key and value by their schemas. */
  decoded: DecodedRecord | undefined;

  constructor(partition: number, batch: Uint8Array, section: Buffer, cursor: RecordCursor) {
    this.partition = partition;
    this.#batch = batch;
    this.#section = section;
    this.#cursor = cursor;
  }

  get offset(): number {
    return batchBaseOffset(this.#batch) + this.#cursor.offsetDelta;
  }

  get timeMs(): number {
    const isAppended = batchTimestampType(this.#batch) === 'append';
    return isAppended ? batchMaxTimestamp(this.#batch) : batchBaseTimestamp(this.#batch) + this.#cursor.timestampDelta;
  }

  get size(): number {
    return this.#cursor.end - this.#cursor.start;
  }

  get key(): Buffer | null {
    return textOf(this.decoded?.key) ?? this.#part(this.#cursor.keyStart, this.#cursor.keyBytes);
  }

  get value(): Buffer | null {
    return textOf(this.decoded?.value) ?? this.#part(this.#cursor.valueStart, this.#cursor.valueBytes);
  }

  headers(name: string): readonly (Buffer | null)[] {
    return this.#headers()
      .filter(({ key }) => key === name)
      .map(({ value }) => value && Buffer.from(value.buffer, value.byteOffset, value.length));
  }

  *texts(): Iterable<Buffer> {
    const { key, value } = this;
    if (key !== null) yield key;
    if (value !== null) yield value;
    for (const { key: name, value: content } of this.#headers()) {
      yield Buffer.from(name);
      if (content !== null) yield Buffer.from(content.buffer, content.byteOffset, content.length);
    }
  }

  /** Copies what is returned to the user. */
  describe(previewBytes: number): FoundRecord {
    const batch = this.#batch;
    const producerId = batchProducerId(batch);
    const { keyStart, keyBytes, valueStart, valueBytes } = this.#cursor;
    return {
      partition: this.partition,
      offset: this.offset,
      timeMs: this.timeMs,
      timeType: batchTimestampType(batch),
      size: this.size,
      key: contentOf(this.#part(keyStart, keyBytes), previewBytes, this.decoded?.key),
      value: contentOf(this.#part(valueStart, valueBytes), previewBytes, this.decoded?.value),
      headers: this.#headers().map(({ key: name, value }) => ({ name, value: contentOf(value, previewBytes) })),
      compression: batchCompression(batch) ?? 'unknown',
      leaderEpoch: batchPartitionLeaderEpoch(batch),
      producer:
        producerId < 0
          ? null
          : {
              id: producerId,
              epoch: batchProducerEpoch(batch),
              sequence: batchBaseSequence(batch) + this.#cursor.offsetDelta,
              isTransactional: batchIsTransactional(batch),
            },
    };
  }

  #headers(): ReturnType<typeof headersOf> {
    return this.#cursor.headerCount === 0 ? [] : headersOf(this.#section, this.#cursor);
  }

  #part(start: number, length: number): Buffer | null {
    return length < 0 ? null : this.#section.subarray(start, start + length);
  }
}

/** Shorter than other turns, because a search runs for a long time and the broker reads batches for it in between. */
const maxTurnMs = 2;

export interface DecodeDependencies {
  readonly clock: Clock;
  readonly processor: RecordProcessor;
  /** Undefined: records are not decoded by their schemas. */
  readonly schemas?: SchemaDecoding | undefined;
}

/**
 * Calls `visit` with the committed records from an offset up to another one, in as many turns of the event loop as
 * necessary.
 *
 * @param visit - returns true to stop after a record
 * @returns the offset after the last visited record; `from` if there are no batches
 */
export async function visitRecords(
  { clock, processor, schemas }: DecodeDependencies,
  { bytes, abortedTransactions }: Batches,
  { partition, from, to }: { readonly partition: number; readonly from: number; readonly to: number },
  visit: (record: LocatedRecord) => boolean,
): Promise<number> {
  const turns = createTurns(clock, maxTurnMs);
  // The leader may have read the batches in this turn.
  await turns.next();
  const filter = new CommittedFilter(abortedTransactions);
  let position = from;
  for (let at = 0; at < bytes.length && position < to;) {
    const end = nextBatch(bytes, at);
    const batch = bytes.subarray(at, end);
    at = end;
    const lastOffset = batchLastOffset(batch);
    if (filter.classify(batch) === 'visible' && lastOffset >= from) {
      const section = await processor.decompress(batch);
      const cursor = createRecordCursor(section);
      const buffer = asBuffer(section);
      const record = new LocatedRecord(partition, batch, buffer, cursor);
      const baseOffset = batchBaseOffset(batch);
      let decoded: DecodedRecords | undefined;
      while (cursor.next()) {
        const offset = baseOffset + cursor.offsetDelta;
        if (offset >= to) return to;
        if (schemas !== undefined && offset >= from && mayHaveSchema(buffer, cursor)) {
          decoded ??= await schemas.decode(batch, section, offset, to);
          record.decoded = decoded.get(offset);
        } else record.decoded = undefined;
        if (offset >= from && visit(record)) return offset + 1;
        if (turns.isOver()) await turns.next();
      }
    }
    position = Math.max(position, lastOffset + 1);
  }
  return position;
}

function textOf(content: DecodedContent | undefined): Buffer | undefined {
  return content?.text === undefined ? undefined : Buffer.from(content.text);
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
