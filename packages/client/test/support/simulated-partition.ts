import {
  type AbortedTransactionStart,
  batchBaseSequence,
  batchProducerEpoch,
  batchProducerId,
  batchRecordCount,
  decodeRecords,
  errorCodes,
  stampBatch,
  TransactionTracker,
} from '@streambus/kafka';

interface Stored {
  readonly bytes: Uint8Array;
  readonly offset: number;
  readonly end: number;
  readonly epoch: number;
}

/** Where a batch is, or the error of the protocol. */
export type Appended = { readonly offset: number; readonly end: number } | { readonly errorCode: number };

/** A partition with replicas: what not all of them have yet is lost when its leader dies. */
export class SimulatedPartition {
  leader: number;
  epoch = 0;
  /** Behind the last record that all replicas have. */
  safeEnd = 0;
  #batches: Stored[] = [];

  constructor(leader: number) {
    this.leader = leader;
  }

  get end(): number {
    return this.#batches.at(-1)?.end ?? 0;
  }

  get batchCount(): number {
    return this.#batches.length;
  }

  /** As leaders do it for idempotent producers. */
  append(records: Uint8Array): Appended {
    const [producer, epoch, sequence] = [
      batchProducerId(records),
      batchProducerEpoch(records),
      batchBaseSequence(records),
    ];
    const own = this.#batches.filter(({ bytes }) => batchProducerId(bytes) === producer);
    const last = own.at(-1)?.bytes;
    if (last !== undefined) {
      if (epoch < batchProducerEpoch(last)) return { errorCode: errorCodes.INVALID_PRODUCER_EPOCH };
      const isNew = epoch > batchProducerEpoch(last);
      const repeated = own
        .slice(-5)
        .find(({ bytes }) => batchProducerEpoch(bytes) === epoch && batchBaseSequence(bytes) === sequence);
      if (repeated !== undefined) return repeated;
      const expected = isNew ? 0 : batchBaseSequence(last) + batchRecordCount(last);
      if (sequence < expected) return { errorCode: errorCodes.DUPLICATE_SEQUENCE_NUMBER };
      if (sequence > expected) return { errorCode: errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER };
    }
    return this.store(records);
  }

  /** Appends any batch, such as a transaction marker, without checks. */
  store(records: Uint8Array): Stored {
    const offset = this.end;
    const bytes = Uint8Array.from(records);
    stampBatch(bytes, 0, offset, this.epoch);
    const stored = { bytes, offset, end: offset + batchRecordCount(records), epoch: this.epoch };
    this.#batches.push(stored);
    return stored;
  }

  /** Another replica leads, which may lack what was not safe. */
  move(leader: number, lacks: boolean): void {
    if (lacks) this.#batches = this.#batches.filter(({ end }) => end <= this.safeEnd);
    this.safeEnd = this.end;
    this.leader = leader;
    this.epoch++;
  }

  /** Drops the batches that begin at this offset or later. */
  truncate(offset: number): void {
    this.#batches = this.#batches.filter((batch) => batch.offset < offset);
    this.safeEnd = this.end;
  }

  /** Batches from the one with this offset on, of those that are safe. */
  read(offset: number): Uint8Array {
    const found = this.#batches.filter(({ end }) => end > offset && end <= this.safeEnd).slice(0, 3);
    return Buffer.concat(found.map(({ bytes }) => bytes));
  }

  /** The aborted transactions from an offset on, in the order of their markers, as Apache Kafka lists them. */
  abortedFrom(offset: number): AbortedTransactionStart[] {
    const tracker = new TransactionTracker();
    return this.#batches.flatMap(({ bytes }) => {
      const ended = tracker.add(bytes);
      if (ended?.firstOffset === undefined || ended.committed || ended.markerOffset < offset) return [];
      return [{ producerId: ended.producerId, firstOffset: ended.firstOffset }];
    });
  }

  /** The end of the last epoch up to this one. */
  endOf(epoch: number): { readonly leaderEpoch: number; readonly endOffset: number } {
    const last = this.#batches.findLast((batch) => batch.epoch <= epoch);
    return last === undefined ? { leaderEpoch: -1, endOffset: -1 } : { leaderEpoch: last.epoch, endOffset: last.end };
  }

  values(): number[] {
    return this.#batches.flatMap(({ bytes }) =>
      Array.from(decodeRecords(bytes), ({ value }) => Number.parseInt(`${value}`, 10)),
    );
  }
}
