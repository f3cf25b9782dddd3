import { lowerBound } from '@streambus/runtime';
import type { AbortedTransaction } from '../state/aborted-block.ts';

/** Finds the aborted transaction of a batch. A producer has one transaction at a time, so its ranges do not overlap. */
export class AbortedRanges {
  /** The transactions of each producer, in the order of the log. */
  readonly #byProducer: ReadonlyMap<number, readonly AbortedTransaction[]>;

  /** @param transactions - in the order of their markers */
  constructor(transactions: readonly AbortedTransaction[]) {
    this.#byProducer = Map.groupBy(transactions, ({ producerId }) => producerId);
  }

  /** Whether the producer's batch at this offset belongs to an aborted transaction. */
  has(producerId: number, offset: number): boolean {
    const ranges = this.#byProducer.get(producerId);
    if (ranges === undefined) return false;
    const range = ranges[lowerBound(ranges, ({ lastOffset }) => lastOffset < offset)];
    return (range?.firstOffset ?? Number.POSITIVE_INFINITY) <= offset;
  }
}
