import { batchBaseOffset, batchCompression, batchHeaderBytes, nextBatch, type RecordProcessor } from '@streambus/kafka';
import { type Partition, PartitionError } from '@streambus/replication';
import { type Clock, createTurns, returnMemory } from '@streambus/runtime';
import { JobBatch } from './job-batch.ts';
import { type Checkpoint, decodeStateBatch } from './state-batch.ts';

const replayBytes = 1024 * 1024;
/** Batches at most this many offsets apart are fetched with one read of `nearBytes`. */
const nearOffsets = 1000;
const nearBytes = 128 * 1024;

/** Reads the committed batches of a queue's partition. Its methods throw PartitionError and KafkaError. */
export class LogReader {
  readonly #partition: Partition;
  readonly #processor: RecordProcessor;
  readonly #clock: Clock;

  constructor(partition: Partition, processor: RecordProcessor, clock: Clock) {
    this.#partition = partition;
    this.#processor = processor;
    this.#clock = clock;
  }

  /** Reads once, from the batch that contains an offset. The batches are valid until `release` is called. */
  async read(fromOffset: number, maxBytes: number = replayBytes): Promise<ReadBatches> {
    const { chunks, nextOffset } = await this.#partition.read({ fromOffset, maxBytes, minOneBatch: true });
    const batches: Uint8Array[] = [];
    for (const chunk of chunks)
      for (let at = 0, end = 0; at < chunk.length; at = end) {
        end = nextBatch(chunk, at);
        batches.push(chunk.subarray(at, end));
      }
    if (batches.length === 0) throw this.missing(fromOffset);
    return { batches, nextOffset, release: () => returnMemory(chunks) };
  }

  /** The records of a batch without compression. */
  sectionOf(batch: Uint8Array): Uint8Array | Promise<Uint8Array> {
    return isCompressed(batch) ? this.#processor.decompress(batch) : batch.subarray(batchHeaderBytes);
  }

  /** Searches backward, in growing ranges of offsets. */
  async lastCheckpoint(signal: AbortSignal): Promise<Checkpoint | undefined> {
    const turns = createTurns(this.#clock);
    for (let end = this.#partition.highWatermark, size = 64; end > this.#partition.earliestOffset; size *= 4) {
      const start = Math.max(this.#partition.earliestOffset, end - size);
      let found: Uint8Array | undefined;
      for (let offset = start; offset < end;) {
        signal.throwIfAborted();
        const { batches, nextOffset, release } = await this.read(offset);
        const last = batches.findLast((batch) => decodeStateBatch(batch)?.checkpoint !== undefined);
        if (last !== undefined) found = Buffer.from(last);
        release();
        offset = nextOffset;
        await turns.next();
      }
      if (found !== undefined) return decodeStateBatch(found)?.checkpoint;
      end = start;
    }
    return undefined;
  }

  /** The first checkpoint whose writer had applied the log below an offset. */
  async checkpointAfter(offset: number): Promise<Checkpoint | undefined> {
    const turns = createTurns(this.#clock);
    for (let next = Math.max(offset, this.#partition.earliestOffset); next < this.#partition.highWatermark;) {
      const { batches, nextOffset, release } = await this.read(next);
      const first = batches.find((batch) => (decodeStateBatch(batch)?.checkpoint?.appliedOffset ?? -1) >= offset);
      const found = first && Buffer.from(first);
      release();
      if (found !== undefined) return decodeStateBatch(found)?.checkpoint;
      next = nextOffset;
      await turns.next();
    }
    return undefined;
  }

  /**
   * Reads the batches with these base offsets, the first one first.
   *
   * @param onBatch - gets a batch that is valid only during the call, and returns whether to continue
   */
  async visit(
    baseOffsets: readonly number[],
    onBatch: (batch: Uint8Array, section: Uint8Array) => boolean,
  ): Promise<void> {
    const wanted = new Set(baseOffsets);
    let isWanted = true;
    for (const [index, baseOffset] of baseOffsets.entries()) {
      if (!isWanted) break;
      if (!wanted.has(baseOffset)) continue;
      const distance = (baseOffsets[index + 1] ?? -1) - baseOffset;
      // DeleteRecords may have removed the beginning of the batch.
      const fromOffset = Math.max(baseOffset, this.#partition.earliestOffset);
      const { batches, release } = await this.read(fromOffset, distance > 0 && distance < nearOffsets ? nearBytes : 1);
      for (const batch of batches)
        if (isWanted && wanted.delete(batchBaseOffset(batch))) isWanted = onBatch(batch, await this.sectionOf(batch));
      release();
      if (wanted.has(baseOffset)) throw this.missing(baseOffset);
    }
  }

  /** @param offsets - the jobs whose records are needed, in ascending order */
  async loadOne(baseOffset: number, offsets: readonly number[] = []): Promise<JobBatch> {
    let found: JobBatch | undefined;
    await this.visit([baseOffset], (batch, section) => {
      found = new JobBatch(batch, isCompressed(batch) ? section : undefined, offsets);
      return false;
    });
    if (found === undefined) throw this.missing(baseOffset);
    return found;
  }

  missing(offset: number): PartitionError {
    const { topic, partition } = this.#partition;
    return new PartitionError('PARTITION_OFFSET_OUT_OF_RANGE', `${topic}-${partition} has no job at offset ${offset}`);
  }
}

export interface ReadBatches {
  readonly batches: readonly Uint8Array[];
  readonly nextOffset: number;
  release(): void;
}

function isCompressed(batch: Uint8Array): boolean {
  return batchCompression(batch) !== 'none';
}
