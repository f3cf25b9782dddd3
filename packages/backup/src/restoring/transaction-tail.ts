import {
  batchBaseSequence,
  batchMaxTimestamp,
  batchProducerId,
  type EndedTransaction,
  type OpenTransaction,
  TransactionTracker,
} from '@streambus/kafka';

/** The end of a transaction in one partition. */
export interface FoundMarker extends EndedTransaction {
  readonly timestampMs: number;
  /** An earlier marker of the transaction may be lost, so this one may belong to the next transaction. */
  readonly isDoubtful: boolean;
}

/** What producers have written to the end of a log: transactions, and the sequence numbers of their batches. */
export class TransactionTail {
  readonly #sinceMs: number;
  #tracker = new TransactionTracker();
  /** Producers whose open transaction may have lost its marker. */
  readonly doubtful: Set<number> = new Set();
  /** Those with a timestamp from `sinceMs` on, and doubtful ones. */
  markers: FoundMarker[] = [];
  /** The last sequence number of each producer that has written since `sinceMs`. */
  readonly sequences: Map<number, number> = new Map();

  constructor(sinceMs: number) {
    this.#sinceMs = sinceMs;
  }

  /** By producer id. */
  get open(): ReadonlyMap<number, OpenTransaction> {
    return this.#tracker.open;
  }

  add(batch: Uint8Array): void {
    const ended = this.#tracker.add(batch);
    const timestampMs = batchMaxTimestamp(batch);
    const isDoubtful = ended !== undefined && this.doubtful.delete(ended.producerId);
    if (timestampMs < this.#sinceMs && !isDoubtful) return;
    const sequence = batchBaseSequence(batch);
    if (sequence >= 0) this.sequences.set(batchProducerId(batch), sequence);
    if (ended !== undefined) this.markers.push({ ...ended, timestampMs, isDoubtful });
  }

  /** Records from an offset on were removed. */
  truncate(endOffset: number): void {
    const reopened = this.markers.flatMap(({ producerId, producerEpoch, firstOffset, markerOffset }) =>
      firstOffset === undefined || markerOffset < endOffset ? [] : { producerId, producerEpoch, firstOffset },
    );
    const open = [...this.open.values(), ...reopened].filter(({ firstOffset }) => firstOffset < endOffset);
    this.#tracker = new TransactionTracker(open);
    // Which sequence numbers remain is unknown.
    this.sequences.clear();
    this.markers = this.markers.filter(({ markerOffset }) => markerOffset < endOffset);
  }
}
