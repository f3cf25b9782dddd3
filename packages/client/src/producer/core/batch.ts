import {
  type CompressionCodec,
  createRecordBatchBuilder,
  decodeRecords,
  type RecordBatchBuilder,
  type RecordInput,
  stampProducer,
} from '@streambus/kafka';
import { assert } from '@streambus/runtime';
import { isDeliveryHeader } from '../../records/delivery-options.ts';
import type { ClientError } from '../../support/errors/client-error.ts';

/** The memory that a record needs in addition to its bytes: its promise and the caller's callbacks. */
export const recordOverheadBytes = 256;

const maxDeltaBytes = 16;

/** The producer of a batch, and the batch's sequence number for this producer and partition. */
export interface BatchIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
}

/** The response for one batch. */
export type BatchResult =
  | { readonly baseOffset: number; readonly appendTimeMs: number; readonly duplicates?: readonly number[] }
  | {
      readonly kafkaCode: number;
      readonly message: string | null;
      /** The records that the broker refused, if it named them. */
      readonly refused?: ReadonlyMap<number, string | null>;
    }
  | { readonly lost: ClientError }
  /** The batch was not sent, because these records must not be written. */
  | { readonly invalid: ClientError; readonly indexes: ReadonlySet<number> };

/** Records of one partition that are sent together. */
export class Batch<Receipt> {
  readonly topic: string;
  readonly partition: number;
  /** When the oldest record with a receipt was taken. */
  createdMs: number;
  /** Overrides the client's compression codec. */
  readonly codec: CompressionCodec | undefined;
  /** One per record; undefined for one that was withdrawn or has timed out. Empty once all have their result. */
  receipts: (Receipt | undefined)[] = [];
  /** An attempt may have written the batch, although no broker has said so. */
  isMaybeWritten = false;
  /**
   * The batch was in flight with others when one failed, and one behind that may have been written. It keeps its
   * records and its {@link identity}, because under another sequence number it could be stored twice or out of order.
   */
  isPinned = false;
  /** The identity of the latest attempt. */
  identity: BatchIdentity | undefined;
  lastError: ClientError | undefined;
  /** Whether the records without a receipt must be removed before the batch is sent. */
  hasWithdrawn = false;
  /** The indexes of records that their topic must delay or deduplicate. */
  delayed: Set<number> | undefined;
  readonly #builder: RecordBatchBuilder;
  /** By index, when the records of other batches were taken. */
  #takenMs: number[] | undefined;
  #finished: Uint8Array | undefined;
  /** The identity that `#finished` has in its header. */
  #stamped: BatchIdentity | undefined;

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

  /** Appends the records of the next batch. They keep their own timeouts. @returns false if they do not fit */
  absorb(next: Batch<Receipt>, maxBytes: number): boolean {
    // Offsets and timestamps are deltas from the first record, which may need more bytes here.
    const fits = this.byteLength + next.byteLength + next.count * maxDeltaBytes <= maxBytes;
    if (!fits || this.isEncoded || this.isMaybeWritten || next.isMaybeWritten || next.codec !== this.codec)
      return false;
    next.#copyTo(() => this);
    return true;
  }

  /** Removes the receipts of the records that `isDue` selects by their time, oldest first. */
  takeReceipts(isDue: (takenMs: number) => boolean): Receipt[] {
    const { receipts } = this;
    const count = receipts.findIndex((receipt, index) => receipt !== undefined && !isDue(this.#timeOf(index)));
    const taken = (count < 0 ? receipts : receipts.slice(0, count)).filter((receipt) => receipt !== undefined);
    if (count < 0) this.receipts = [];
    else {
      receipts.fill(undefined, 0, count);
      this.createdMs = this.#timeOf(count);
    }
    return taken;
  }

  /** Returns the bytes to send. The first call seals the batch. */
  encode(isTransactional: boolean, codec: CompressionCodec | undefined): Uint8Array {
    const { identity } = this;
    assert(identity !== undefined, 'a batch is encoded after it was taken for a request');
    if (this.#finished === undefined) {
      this.#finished = this.#builder.finish({ ...identity, isTransactional, ...(codec && { codec }) });
    } else if (this.#stamped !== identity) {
      stampProducer(this.#finished, identity);
    }
    this.#stamped = identity;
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
    this.#copyTo((index) => parts[isInFirst(index) ? 0 : 1]);
    for (const part of parts) {
      part.isMaybeWritten = this.isMaybeWritten;
      part.lastError = this.lastError;
    }
    return parts;
  }

  /** Copies the records that have a receipt. */
  #copyTo(targetOf: (index: number) => Batch<Receipt>): void {
    let index = 0;
    for (const record of decodeRecords(this.#builder.finish())) {
      const [receipt, takenMs, target] = [this.receipts[index], this.#timeOf(index), targetOf(index++)];
      if (receipt === undefined) continue;
      if (target.count === 0) target.createdMs = takenMs;
      target.#takenMs ??= [];
      target.#takenMs[target.count] = takenMs;
      target.add(record, receipt, Number.POSITIVE_INFINITY);
    }
  }

  #timeOf(index: number): number {
    return this.#takenMs?.[index] ?? this.createdMs;
  }
}
