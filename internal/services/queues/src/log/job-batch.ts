import {
  batchBaseOffset,
  batchBaseTimestamp,
  batchHeaderBytes,
  batchMaxTimestamp,
  batchRecordCount,
  batchTimestampType,
  createRecordCursor,
  encodeRecordBatch,
  headersOf,
  jobHeaders,
  jobRef,
  jobRefHeader,
  type KafkaRecord,
} from '@streambus/kafka';
import { decodeStateBatch, type StateBatch } from './state-batch.ts';

/** A batch of a queue's log, in memory of its own. */
export class JobBatch {
  readonly baseOffset: number;
  readonly #bytes: Uint8Array;
  readonly #section: Uint8Array;
  readonly #state: StateBatch | undefined;

  /** @param decompressed - the records of a compressed batch @throws KafkaError */
  constructor(batch: Uint8Array, decompressed: Uint8Array | undefined) {
    this.#bytes = Buffer.from(batch);
    this.#section = decompressed ?? this.#bytes.subarray(batchHeaderBytes);
    this.#state = decodeStateBatch(this.#bytes);
    this.baseOffset = batchBaseOffset(batch);
  }

  /** Includes an estimate for the objects. */
  get sizeBytes(): number {
    return 512 + Math.max(this.#bytes.length, this.#section.length);
  }

  /** @param offsets - of jobs in this batch, in ascending order */
  records(offsets: readonly number[]): KafkaRecord[] {
    if (this.#state !== undefined) {
      return offsets.flatMap((offset) => {
        const job = this.#state?.moved.get(offset);
        return job ? { offset, timestamp: job.addedMs, key: job.key, value: job.value, headers: job.headers } : [];
      });
    }
    const section = this.#section;
    const appendedMs = batchTimestampType(this.#bytes) === 'append' ? batchMaxTimestamp(this.#bytes) : undefined;
    const slice = (start: number, bytes: number): Uint8Array | null =>
      bytes < 0 ? null : section.subarray(start, start + bytes);
    const found: KafkaRecord[] = [];
    for (const cursor = createRecordCursor(section); found.length < offsets.length && cursor.next(); ) {
      const offset = this.baseOffset + cursor.offsetDelta;
      if (offset !== offsets[found.length]) continue;
      found.push({
        offset,
        timestamp: appendedMs ?? batchBaseTimestamp(this.#bytes) + cursor.timestampDelta,
        key: slice(cursor.keyStart, cursor.keyBytes),
        value: slice(cursor.valueStart, cursor.valueBytes),
        headers: headersOf(section, cursor),
      });
    }
    return found;
  }

  /** The error that this batch has stored for the job at an offset; empty if there is none. */
  failureOf(offset: number): string {
    const { checkpoint, moved } = this.#state ?? {};
    if (offset >= this.baseOffset) return moved?.get(offset)?.failure ?? '';
    const change = checkpoint?.changes.findLast(
      (each) => each.failure !== '' && offset >= each.offset && offset < each.offset + each.count,
    );
    return change?.failure ?? '';
  }

  /**
   * Batches for a worker that contain some jobs. Workers ignore the other records, so the batch is sent as it is unless
   * most of it would be wasted.
   *
   * @param offsets - in ascending order
   */
  toSend(offsets: readonly number[], partition: number): Uint8Array[] {
    if (this.#state === undefined && 2 * offsets.length >= batchRecordCount(this.#bytes)) return [this.#bytes];
    const runs: KafkaRecord[][] = [];
    for (const found of this.records(offsets)) {
      const record = this.#withRef(found, partition);
      const run = runs.at(-1);
      if (run?.at(-1)?.offset === record.offset - 1) run.push(record);
      else runs.push([record]);
    }
    return runs.map((run) => encodeRecordBatch(run, { baseOffset: run[0]?.offset ?? 0 }));
  }

  /** A worker derives the id of a job without one from its offset, which a move has changed. */
  #withRef(record: KafkaRecord, partition: number): KafkaRecord {
    const origin = this.#state?.moved.get(record.offset)?.origin;
    if (origin === undefined || record.headers.some(({ key }) => key === jobHeaders.id)) return record;
    const header = { key: jobRefHeader, value: Buffer.from(jobRef(partition, origin)) };
    return { ...record, headers: [...record.headers, header] };
  }
}
