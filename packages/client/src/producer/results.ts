import type { Settlement } from './core/producer-core.ts';
import type { Receipt } from './receipt.ts';

/** After this many records, the remaining batches wait for the next event-loop turn. */
const recordsPerTurn = 500;

/**
 * Results that have not been delivered to callers yet, in order. Callers react by sending more records, which takes
 * long for a large request. Results are delivered in slices, so that the next request is written meanwhile and the
 * broker does not idle.
 */
export class Results {
  readonly #waiting: Settlement<Receipt>[] = [];

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  add(settled: readonly Settlement<Receipt>[]): void {
    for (const settlement of settled) {
      // The next request must know of a failure, even if its delivery has to wait.
      if (settlement.error !== undefined) for (const receipt of settlement.receipts) receipt?.place?.fail();
      this.#waiting.push(settlement);
    }
  }

  /** Delivers as many results as fit in one event-loop turn. */
  deliverSome(): void {
    let records = 0;
    let batches = 0;
    for (const settlement of this.#waiting) {
      if (records >= recordsPerTurn) break;
      deliver(settlement);
      records += settlement.receipts.length;
      batches++;
    }
    this.#waiting.splice(0, batches);
  }
}

function deliver({
  topic,
  partition,
  receipts,
  baseOffset,
  appendTimeMs,
  duplicates,
  error,
}: Settlement<Receipt>): void {
  if (error !== undefined) {
    for (const receipt of receipts) receipt?.failed(error);
    return;
  }
  const batch = { topic, partition, offset: baseOffset, timestamp: appendTimeMs };
  let offset = baseOffset;
  const dropped = duplicates?.length ? new Set(duplicates) : undefined;
  let index = 0;
  for (const receipt of receipts) {
    const isDuplicate = dropped?.has(index++);
    receipt?.written(isDuplicate ? { ...batch, isDuplicate } : batch, offset);
    if (baseOffset >= 0) offset++;
  }
}
