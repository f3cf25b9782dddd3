import type { Batch, BatchIdentity } from './batch.ts';

export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

const maxSequence = 2 ** 31 - 1;
const maxEpoch = 2 ** 15 - 2;

/**
 * The batches of one partition, oldest first. Only one is in flight at a time, so no broker can reorder them, and the
 * next one collects records meanwhile.
 */
export class PartitionQueue<Receipt> {
  readonly topic: string;
  readonly partition: number;
  readonly waiting: Batch<Receipt>[] = [];
  inFlight: Batch<Receipt> | undefined;
  /** The number of consecutive failures. */
  failures = 0;
  /** The earliest time for the next attempt, unless the leader changes. */
  retryAtMs = 0;
  /** The leader epoch of the last attempt. */
  triedEpoch: number | undefined;
  /** The batch size limit learned from the broker's errors. */
  maxBatchBytes: number = Number.POSITIVE_INFINITY;
  /** The size of the last batch that was sent. */
  lastBatchBytes = 0;
  #producer: ProducerIdentity | undefined;
  #nextSequence = 0;
  #identity: BatchIdentity | undefined;

  constructor(topic: string, partition: number) {
    this.topic = topic;
    this.partition = partition;
  }

  get isIdle(): boolean {
    return this.inFlight === undefined && this.waiting.length === 0;
  }

  /** The number of records whose callers wait for a result. */
  get pendingRecords(): number {
    const count = (batch?: Batch<Receipt>): number => batch?.receipts.filter((each) => each !== undefined).length ?? 0;
    return this.waiting.reduce((sum, batch) => sum + count(batch), count(this.inFlight));
  }

  /** The batch that still accepts records. */
  get open(): Batch<Receipt> | undefined {
    return this.waiting.at(-1);
  }

  /** Undefined until a batch was taken for a request. */
  get producerId(): number | undefined {
    return this.#producer?.producerId;
  }

  /** The identity of the next batch. A retried batch keeps its identity. */
  identityFor(producer: ProducerIdentity): BatchIdentity {
    this.#producer ??= producer;
    this.#identity ??= { ...this.#producer, baseSequence: this.#nextSequence };
    return this.#identity;
  }

  /** Advances the sequence after a batch was written. */
  advance(count: number): void {
    // The sequence number wraps around to 0.
    const next = this.#nextSequence + count;
    this.#nextSequence = next > maxSequence ? next - maxSequence - 1 : next;
    this.#identity = undefined;
  }

  /**
   * Starts a new sequence in a new epoch. The broker accepts it regardless of the previous sequence, and it fences
   * attempts that are still in flight (KIP-360). Epochs are counted per partition, because each partition checks its
   * own.
   *
   * @returns false if the producer needs a new id
   */
  restart(): boolean {
    const producer = this.#producer;
    this.#nextSequence = 0;
    this.#identity = undefined;
    if (producer === undefined) return true;
    if (producer.producerEpoch >= maxEpoch) {
      this.renew();
      return false;
    }
    this.#producer = { producerId: producer.producerId, producerEpoch: producer.producerEpoch + 1 };
    return true;
  }

  /** Continues with the next producer id. */
  renew(): void {
    this.#producer = undefined;
    this.#identity = undefined;
    this.#nextSequence = 0;
  }
}
