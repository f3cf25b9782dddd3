import { lowerBound } from '@streambus/runtime';
import { type AbortedBlock, type AbortedTransaction, encodeAbortedBlock, transactionsIn } from './aborted-block.ts';

/** Number of transactions per block. A read decodes whole blocks. */
const blockLength = 256;

interface IndexedBlock {
  readonly block: AbortedBlock;
  /** The lowest first offset in this block and all later ones. It never decreases from one block to the next. */
  lowestFrom: number;
}

/**
 * The aborted transactions of a partition, in the order of their markers. They are needed as long as their records are
 * in the log, and there can be millions, so all but the latest are kept encoded, with 4 to 8 bytes each.
 */
export class AbortedTransactions {
  #blocks: IndexedBlock[];
  #latest: AbortedTransaction[] = [];
  #trimmedOffset = 0;

  constructor(blocks: readonly AbortedBlock[] = []) {
    this.#blocks = [];
    for (const block of blocks) this.#push(block);
  }

  /** The offset of the last marker, -1 without one. */
  get lastOffset(): number {
    return this.#latest.at(-1)?.lastOffset ?? this.#blocks.at(-1)?.block.lastOffset ?? -1;
  }

  /** Transactions before this offset may be missing. */
  get trimmedOffset(): number {
    return this.#trimmedOffset;
  }

  /** Adds the transaction with the latest marker. */
  add(transaction: AbortedTransaction): void {
    this.#latest.push(transaction);
    if (this.#latest.length >= blockLength) this.#seal();
  }

  /**
   * The transactions with a marker at or after `firstOffset` that begin before `toOffset`, in the order of the markers.
   */
  between(firstOffset: number, toOffset: number): readonly AbortedTransaction[] {
    const fromOffset = Math.max(firstOffset, this.#trimmedOffset);
    if (this.lastOffset < fromOffset) return [];
    const found: AbortedTransaction[] = [];
    const add = (transaction: AbortedTransaction): void => {
      if (transaction.lastOffset >= fromOffset && transaction.firstOffset < toOffset) found.push(transaction);
    };
    for (let at = this.#firstEndingFrom(fromOffset); at < this.#blocks.length; at++) {
      const { block, lowestFrom } = this.#blocks[at] as IndexedBlock;
      if (lowestFrom >= toOffset) break;
      if (block.firstOffset < toOffset) for (const transaction of transactionsIn(block)) add(transaction);
    }
    for (const transaction of this.#latest) add(transaction);
    return found;
  }

  /**
   * Forgets the transactions that ended before an offset, because the log starts there now, or is compacted up to
   * there. Compaction removes their records and later the markers. If a transaction stayed listed without its marker,
   * readers would treat the producer's later transactions as aborted.
   */
  trim(startOffset: number): void {
    this.#trimmedOffset = Math.max(this.#trimmedOffset, startOffset);
    const gone = this.#firstEndingFrom(startOffset);
    if (gone > 0) this.#blocks = this.#blocks.slice(gone);
    if (this.lastOffset < startOffset) this.#latest = [];
  }

  /** All transactions as blocks. Transactions added later go into new blocks. */
  blocks(): readonly AbortedBlock[] {
    if (this.#latest.length > 0) this.#seal();
    return this.#blocks.map(({ block }) => block);
  }

  #seal(): void {
    this.#push(encodeAbortedBlock(this.#latest));
    this.#latest = [];
  }

  #push(block: AbortedBlock): void {
    const lowest = block.firstOffset;
    for (let at = this.#blocks.length - 1; at >= 0; at--) {
      const earlier = this.#blocks[at] as IndexedBlock;
      if (earlier.lowestFrom <= lowest) break;
      earlier.lowestFrom = lowest;
    }
    this.#blocks.push({ block, lowestFrom: lowest });
  }

  /** The index of the first block with a marker at or after an offset. */
  #firstEndingFrom(offset: number): number {
    return lowerBound(this.#blocks, ({ block }) => block.lastOffset < offset);
  }
}
