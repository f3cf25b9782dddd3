import type { TransactionMarker } from '@streambus/kafka';
import { getOrSet } from '@streambus/runtime';
import type {
  OffsetsLog,
  OffsetsLogBatch,
  OffsetsRecord,
  OffsetsTransaction,
  StoredOffsetsRecord,
} from '../api/offsets-log.ts';

/** The approximate overhead of a record and of an append in Kafka's format. */
const recordOverheadBytes = 12;
const batchOverheadBytes = 61;

/** One append. */
export interface MemoryOffsetsBatch extends OffsetsLogBatch {
  readonly baseOffset: number;
}

/** Hooks for tests. */
export interface MemoryOffsetsLogOptions {
  /** Called before an append, which waits for it. A rejection prevents the append. */
  readonly beforeAppend?: (partition: number, records: readonly OffsetsRecord[]) => Promise<void> | void;
  /** Called after an append, before it is reported. A rejection does not undo the append. */
  readonly afterAppend?: (partition: number, records: readonly OffsetsRecord[]) => Promise<void> | void;
}

/** An {@link OffsetsLog} in memory, for tests and for brokers without storage. */
export interface MemoryOffsetsLog extends Required<Omit<OffsetsLog, 'partitionCount' | 'isLeader' | 'formerLeaseMs'>> {
  /** The content of a partition, oldest first. */
  batches(partition: number): readonly MemoryOffsetsBatch[];
  /** The size of a partition. */
  sizeBytes(partition: number): number;
  /** Deletes the content of a partition. */
  clear(partition: number): void;
  /** The number of appends to all partitions. */
  readonly appendCount: number;
  /** A log with the same content, as after a crash at this moment. */
  copy(options?: MemoryOffsetsLogOptions): MemoryOffsetsLog;
}

/** Makes a {@link MemoryOffsetsLog}. */
export function createMemoryOffsetsLog(options: MemoryOffsetsLogOptions = {}): MemoryOffsetsLog {
  return new BatchesInMemory(options, new Map());
}

interface PartitionInMemory {
  batches: MemoryOffsetsBatch[];
  endOffset: number;
}

class BatchesInMemory implements MemoryOffsetsLog {
  readonly #options: MemoryOffsetsLogOptions;
  readonly #partitions: Map<number, PartitionInMemory>;
  #appendCount = 0;

  constructor(options: MemoryOffsetsLogOptions, partitions: Map<number, PartitionInMemory>) {
    this.#options = options;
    this.#partitions = partitions;
  }

  get appendCount(): number {
    return this.#appendCount;
  }

  append(partition: number, records: readonly OffsetsRecord[], transaction?: OffsetsTransaction): Promise<void> {
    const { producerId } = transaction ?? {};
    return this.#append(partition, records, producerId === undefined ? {} : { transaction: { producerId } });
  }

  appendMarker(partition: number, marker: TransactionMarker): Promise<void> {
    return this.#append(partition, [], { marker });
  }

  async #append(
    partition: number,
    records: readonly OffsetsRecord[],
    part: Pick<OffsetsLogBatch, 'transaction' | 'marker'>,
  ): Promise<void> {
    await this.#options.beforeAppend?.(partition, records);
    const log = this.#partition(partition);
    const baseOffset = log.endOffset;
    const stored = records.map((record, index): StoredOffsetsRecord => ({ ...record, offset: baseOffset + index }));
    const sizeBytes = batchBytes(records);
    log.batches.push({ baseOffset, records: stored, sizeBytes, ...part });
    log.endOffset += Math.max(1, records.length);
    this.#appendCount++;
    await this.#options.afterAppend?.(partition, records);
  }

  async *load(partition: number): AsyncGenerator<OffsetsLogBatch, void, undefined> {
    yield* [...this.#partition(partition).batches];
  }

  clear(partition: number): void {
    this.#partition(partition).batches = [];
  }

  batches(partition: number): readonly MemoryOffsetsBatch[] {
    return this.#partition(partition).batches;
  }

  sizeBytes(partition: number): number {
    return this.batches(partition).reduce((sum, batch) => sum + batch.sizeBytes, 0);
  }

  copy(options: MemoryOffsetsLogOptions = {}): MemoryOffsetsLog {
    const copies = [...this.#partitions].map(([partition, { batches, endOffset }]): [number, PartitionInMemory] => [
      partition,
      { batches: [...batches], endOffset },
    ]);
    return new BatchesInMemory(options, new Map(copies));
  }

  #partition(partition: number): PartitionInMemory {
    return getOrSet(this.#partitions, partition, () => ({ batches: [], endOffset: 0 }));
  }
}

function batchBytes(records: readonly OffsetsRecord[]): number {
  let bytes = batchOverheadBytes;
  for (const { key, value } of records) bytes += recordOverheadBytes + key.length + (value?.length ?? 0);
  return bytes;
}
