import {
  batchAttributes,
  batchBaseOffset,
  batchHeaderBytes,
  batchLengthPrefixBytes,
  batchPlaces,
  computeBatchCrc,
  createRecordCursor,
  encodeRecordBatch,
  jobHeaders,
  jobRef,
  jobRefHeader,
} from '@streambus/kafka';
import { assert, returnMemory, takeMemory } from '@streambus/runtime';
import { decodeStateBatch, type MovedJob } from '../log/state-batch.ts';
import { countBelow } from '../table/job-rows.ts';

/** The memory for a job's entries in the index. */
export const indexBytes = 16;
const objectBytes = 512;
/** Larger buffers are reused: they outlive young garbage collections, and hundreds of megabytes would await a full one. */
const minReusedBytes = 128 * 1024;

/** Some jobs of one batch of the log, as encoded records in memory of their own. */
export class CachedBatch {
  /** In ascending order. */
  readonly offsets: readonly number[];
  /** The header of the batch, and the records. */
  readonly #bytes: Buffer;
  /** Where each record starts, and where the last one ends. */
  readonly #bounds: number[] = [batchHeaderBytes];

  /**
   * @param section - the records of the batch without compression
   * @param offsets - of jobs in the batch, in ascending order
   * @throws KafkaError
   */
  static of(batch: Uint8Array, section: Uint8Array, offsets: readonly number[], partition: number): CachedBatch {
    const moved = decodeStateBatch(batch)?.moved;
    if (moved === undefined) return new CachedBatch(batch, section, offsets);
    const records = Array.from(moved.values(), (job) => toRecord(job, partition));
    const plain = encodeRecordBatch(records, { baseOffset: moved.keys().next().value ?? 0 });
    return new CachedBatch(plain, plain.subarray(batchHeaderBytes), offsets);
  }

  private constructor(batch: Uint8Array, section: Uint8Array, offsets: readonly number[]) {
    const baseOffset = batchBaseOffset(batch);
    const ranges = new Ranges();
    let count = 0;
    for (const cursor = createRecordCursor(section); count < offsets.length && cursor.next();) {
      if (baseOffset + cursor.offsetDelta !== offsets[count]) continue;
      this.#bounds.push(batchHeaderBytes + ranges.add(cursor.start, cursor.end));
      count++;
    }
    assert(count === offsets.length, 'a batch has the jobs that the table places in it');
    this.offsets = offsets;
    this.#bytes = ranges.copy(batch, section);
    const attributes = this.#bytes.readInt16BE(batchPlaces.attributes);
    this.#bytes.writeInt16BE(attributes & ~batchAttributes.compression, batchPlaces.attributes);
  }

  get sizeBytes(): number {
    const { length, buffer } = this.#bytes;
    return objectBytes + (length < minReusedBytes ? length : buffer.byteLength) + indexBytes * this.offsets.length;
  }

  /** Ends the use of this object. */
  release(): void {
    returnMemory([this.#bytes]);
  }

  has(offset: number): boolean {
    return this.offsets[this.#indexOf(offset)] === offset;
  }

  /** A record batch with only these jobs. It has gaps, like a compacted one. It is a copy, for `returnMemory`. @param offsets - in ascending order */
  encode(offsets: readonly number[]): Uint8Array {
    const ranges = new Ranges();
    for (const offset of offsets) {
      const index = this.#indexOf(offset);
      ranges.add(this.#bounds[index] ?? 0, this.#bounds[index + 1] ?? 0);
    }
    const batch = ranges.copy(this.#bytes, this.#bytes);
    batch.writeInt32BE(batch.length - batchLengthPrefixBytes, batchPlaces.length);
    batch.writeInt32BE(offsets.length, batchPlaces.recordCount);
    batch.writeInt32BE(computeBatchCrc(batch) | 0, batchPlaces.crc);
    return batch;
  }

  #indexOf(offset: number): number {
    return countBelow(this.offsets, this.offsets.length, offset);
  }
}

/** Ranges of bytes. Adjacent ones are merged, so that jobs in order take one copy. */
class Ranges {
  readonly #ranges: { readonly start: number; end: number }[] = [];
  #bytes = 0;

  /** @returns the size of all ranges so far */
  add(start: number, end: number): number {
    const last = this.#ranges.at(-1);
    if (last?.end === start) last.end = end;
    else this.#ranges.push({ start, end });
    this.#bytes += end - start;
    return this.#bytes;
  }

  /** The header of a batch, followed by the ranges of `source`. */
  copy(batch: Uint8Array, source: Uint8Array): Buffer {
    const length = batchHeaderBytes + this.#bytes;
    const copy =
      length < minReusedBytes ? Buffer.allocUnsafe(length) : Buffer.from(takeMemory(length).buffer, 0, length);
    copy.set(batch.subarray(0, batchHeaderBytes));
    let at = batchHeaderBytes;
    for (const { start, end } of this.#ranges) {
      copy.set(source.subarray(start, end), at);
      at += end - start;
    }
    return copy;
  }
}

/** A worker derives the id of a job without one from its offset, which a move has changed. */
function toRecord({ origin, addedMs, key, value, headers }: MovedJob, partition: number) {
  const hasId = headers.some((header) => header.key === jobHeaders.id);
  const ref = hasId ? [] : [{ key: jobRefHeader, value: jobRef(partition, origin) }];
  return { timestamp: addedMs, key, value, headers: [...headers, ...ref] };
}
