import {
  batchBaseOffset,
  batchBaseTimestamp,
  batchHeaderBytes,
  batchIsControl,
  batchMaxTimestamp,
  batchTimestampType,
  createRecordCursor,
  headersOf,
  type KafkaRecord,
} from '@streambus/kafka';
import { type Change, changeTypes, decodeStateBatch, type StateBatch } from './state-batch.ts';

export interface JobOutput {
  /** The result of a completed job, or the progress of another one. */
  readonly output: Uint8Array | null;
  /** The client id of the worker that has completed the job; otherwise empty. */
  readonly worker: string;
}

/** A batch of a queue's log, in memory of its own. */
export class JobBatch {
  readonly baseOffset: number;
  readonly #bytes: Uint8Array;
  readonly #section: Uint8Array;
  readonly #state: StateBatch | undefined;

  /**
   * @param decompressed - the records of a compressed batch
   * @param offsets - the jobs that will be read, in ascending order. Of a producer's batch, only these are kept: each job
   * of a page can lie in another batch of a megabyte
   * @throws KafkaError
   */
  constructor(batch: Uint8Array, decompressed: Uint8Array | undefined, offsets: readonly number[] = []) {
    const isState = batchIsControl(batch);
    this.baseOffset = batchBaseOffset(batch);
    this.#bytes = Buffer.from(isState ? batch : batch.subarray(0, batchHeaderBytes));
    this.#section = this.#copyRecords(decompressed ?? batch.subarray(batchHeaderBytes), isState ? [] : offsets);
    this.#state = decodeStateBatch(this.#bytes);
  }

  #copyRecords(section: Uint8Array, offsets: readonly number[]): Uint8Array {
    const records: Uint8Array[] = [];
    for (const cursor = createRecordCursor(section); records.length < offsets.length && cursor.next();)
      if (this.baseOffset + cursor.offsetDelta === offsets[records.length])
        records.push(section.subarray(cursor.start, cursor.end));
    return Buffer.concat(records);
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
    for (const cursor = createRecordCursor(section); found.length < offsets.length && cursor.next();) {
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
    if (offset >= this.baseOffset) return this.#state?.moved.get(offset)?.failure ?? '';
    return this.#lastChange(offset, ({ failure }) => failure !== '')?.failure ?? '';
  }

  /** The completion or the progress that this batch has stored for the job at an offset. */
  outputOf(offset: number): JobOutput | undefined {
    if (offset >= this.baseOffset) return this.#state?.moved.get(offset);
    const change = this.#lastChange(
      offset,
      ({ type }) => type === changeTypes.completed || type === changeTypes.progress,
    );
    return change && { output: change.output, worker: change.clientId };
  }

  /** When the last lease began, if this batch has stored the end of the job at an offset; otherwise 0. */
  startedMsOf(offset: number): number {
    const stored = offset >= this.baseOffset ? this.#state?.moved.get(offset) : this.#lastChange(offset, () => true);
    return stored?.startedMs ?? 0;
  }

  #lastChange(offset: number, isWanted: (change: Change) => boolean): Change | undefined {
    return this.#state?.checkpoint?.changes.findLast(
      (each) => offset >= each.offset && offset < each.offset + each.count && isWanted(each),
    );
  }
}
