import { endOfMirror } from '../records/end-of-mirror.ts';
import type { Marker } from '../records/read-marker.ts';
import type { AbortedBlock } from './aborted-block.ts';
import { AbortedTransactions } from './aborted-transactions.ts';
import { EndedTransactions } from './ended-transactions.ts';
import { ProducerStateTable, type SequencedBatch, type StoredBatch, toStored } from './producer-state.ts';
import type { StateSnapshot } from './state-snapshot.ts';

/** Maximum number of producers per partition. Each one needs about 500 bytes. */
const maxProducers = 20_000;

/** The producers of a partition and their transactions. */
export class TransactionState {
  readonly producers: ProducerStateTable = new ProducerStateTable({ maxProducers });
  readonly aborted: AbortedTransactions;
  readonly #ended = new EndedTransactions();

  constructor(aborted: readonly AbortedBlock[] = []) {
    this.aborted = new AbortedTransactions(aborted);
  }

  /** Adds the contents of a snapshot to an empty state. The high watermark may be a lower bound. */
  restore(saved: StateSnapshot | undefined, highWatermark: number, nowMs: number): void {
    this.producers.restore(saved?.producers ?? [], nowMs);
    this.#ended.forgetBelow(highWatermark);
    for (const ended of saved?.endedTransactions ?? []) this.#ended.add(ended);
  }

  /** The fields for a snapshot. The aborted transactions are saved apart. */
  stored(highWatermark: number): Pick<StateSnapshot, 'producers' | 'endedTransactions'> {
    this.#ended.forgetBelow(highWatermark);
    const endedTransactions = this.#ended.list();
    return {
      producers: Array.from(this.producers.entries(), toStored),
      ...(endedTransactions.length > 0 && { endedTransactions }),
    };
  }

  /** Applies a stored batch, in the order of the log. @param marker - if the batch is one */
  record(batch: SequencedBatch, marker: Marker | undefined, stored: StoredBatch, nowMs: number): void {
    if (marker === endOfMirror) {
      this.producers.forgetIdle();
      return;
    }
    if (batch.producerId < 0) return;
    if (marker === undefined) {
      this.producers.record(batch, stored, nowMs);
      return;
    }
    const { producerId, committed } = marker;
    const { lastOffset } = stored;
    const firstOffset = this.producers.end(marker, stored, nowMs);
    if (firstOffset === undefined) return;
    this.#ended.add({ firstOffset, markerOffset: lastOffset });
    if (!committed) this.aborted.add({ producerId, firstOffset, lastOffset });
  }

  /**
   * The offset below which no future leader can change a transaction's outcome; see {@link Partition.lastStableOffset}.
   *
   * Example with the transactions of producers A and B:
   *
   * ```text
   * offset   10    11    12         13      14
   * batch    A     B     commit A   plain   abort B
   *
   * log end   high watermark   result
   * 14        12               10       A's marker is not replicated: the next leader may lack it
   * 14        13               11       A is decided, and B is open
   * 15        14               11       B's marker is not replicated
   * 15        15               15
   * ```
   *
   * So a transaction holds readers back in two phases: while it is open (`producers`), and from its marker's append
   * until the high watermark passes that marker (`#ended`). The plain record at 13 waits too, because consumers read
   * in the order of offsets.
   */
  stableEndOffset(highWatermark: number): number {
    const open = this.producers.firstOpenOffset ?? highWatermark;
    this.#ended.forgetBelow(highWatermark);
    const ended = this.#ended.firstOffset ?? highWatermark;
    return Math.min(open, ended, highWatermark);
  }
}
