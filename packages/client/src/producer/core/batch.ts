import {
  type CompressionCodec,
  createRecordBatchBuilder,
  decodeRecords,
  type RecordBatchBuilder,
  type RecordInput,
  stampProducer,
} from '@streambus/kafka';
import { isDeliveryHeader } from '../../records/delivery-options.ts';
import type { ClientError } from '../../support/errors/client-error.ts';

/** The memory that a record needs in addition to its bytes: its promise and the caller's callbacks. */
export const recordOverheadBytes = 256;

/** The producer of a batch, and the batch's sequence number for this producer and partition. */
export interface BatchIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
}

/** Records of one partition that are sent together. */
export class Batch<Receipt> {
  readonly topic: string;
  readonly partition: number;
  readonly createdMs: number;
  /** Overrides the client's compression codec. */
  readonly codec: CompressionCodec | undefined;
  /** One per record. Empty once the results have been delivered. */
  receipts: Receipt[] = [];
  /** An attempt may have written the batch, although no broker has said so. */
  isMaybeWritten = false;
  lastError: ClientError | undefined;
  /** The indexes of records that are removed before the batch is sent. */
  withdrawn: Set<number> | undefined;
  /** The indexes of records that their topic must delay or deduplicate. */
  delayed: Set<number> | undefined;
  readonly #builder: RecordBatchBuilder;
  #finished: Uint8Array | undefined;
  #identity: BatchIdentity | undefined;

  constructor(
    topic: string,
    partition: number,
    createdMs: number,
    codec: CompressionCodec | undefined,
    expectedBytes = 0,
  ) {
    this.topic = topic;
    this.partition = partition;
    this.createdMs = createdMs;
    this.codec = codec;
    this.#builder = createRecordBatchBuilder(-1, expectedBytes);
  }

  get count(): number {
    return this.#builder.count;
  }

  get byteLength(): number {
    return this.#builder.byteLength;
  }

  /** The size that counts toward `maxBufferedBytes`. */
  get bufferedBytes(): number {
    return this.#builder.byteLength + this.#builder.count * recordOverheadBytes;
  }

  /** Whether {@link encode} was called, which compresses the records. */
  get isEncoded(): boolean {
    return this.#finished !== undefined;
  }

  /** The uncompressed records. None can be added while the batch is in flight. */
  get records(): Uint8Array {
    return this.#builder.records;
  }

  /** @returns false when the batch is full @throws KafkaError for an invalid record */
  add(record: RecordInput, receipt: Receipt, maxBytes: number): boolean {
    if (this.#finished !== undefined || !this.#builder.add(record, maxBytes)) return false;
    if (record.headers?.some(isDeliveryHeader)) this.delayed = (this.delayed ?? new Set()).add(this.count - 1);
    this.receipts.push(receipt);
    return true;
  }

  /** Returns the bytes to send. The first call seals the batch. */
  encode(identity: BatchIdentity, isTransactional: boolean, codec: CompressionCodec | undefined): Uint8Array {
    if (this.#finished === undefined) {
      this.#finished = this.#builder.finish({ ...identity, isTransactional, ...(codec && { codec }) });
    } else if (this.#identity !== identity) {
      stampProducer(this.#finished, identity);
    }
    this.#identity = identity;
    return this.#finished;
  }

  /** Releases the memory of the written records for reuse. */
  release(): void {
    this.#builder.release();
  }

  /** Splits a batch that the broker rejected as a whole. An earlier attempt may have met other topic settings. */
  split(isInFirst: (index: number) => boolean): readonly [Batch<Receipt>, Batch<Receipt>] {
    const { topic, partition, createdMs, codec } = this;
    const parts = [
      new Batch<Receipt>(topic, partition, createdMs, codec),
      new Batch<Receipt>(topic, partition, createdMs, codec),
    ] as const;
    let index = 0;
    for (const record of decodeRecords(this.#builder.finish())) {
      const receipt = this.receipts[index];
      const part = parts[isInFirst(index) ? 0 : 1];
      if (receipt !== undefined) part.add(record, receipt, Number.POSITIVE_INFINITY);
      index++;
    }
    for (const part of parts) part.isMaybeWritten = this.isMaybeWritten;
    return parts;
  }
}
