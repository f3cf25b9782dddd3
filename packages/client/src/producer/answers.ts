import type { ClientError } from '../errors/client-error.ts';
import type { SentRecord } from '../records/outgoing-record.ts';
import type { Settlement } from './core/producer-core.ts';

/**
 * Settles the promise of one `send`. It is a class because, under load, V8 would allocate an object literal in its old
 * generation.
 */
export class Receipt {
  readonly timestamp: number;
  readonly resolve: (record: SentRecord) => void;
  readonly reject: (error: ClientError) => void;

  constructor(timestamp: number, resolve: Receipt['resolve'], reject: Receipt['reject']) {
    this.timestamp = timestamp;
    this.resolve = resolve;
    this.reject = reject;
  }
}

/** After this many records, the remaining batches wait for the next event-loop turn. */
const recordsPerTurn = 500;

/**
 * Results that have not been delivered to callers yet, in order. Callers react by sending more records, which takes
 * long for a large request. Results are delivered in slices, so that the next request is written meanwhile and the
 * broker does not idle.
 */
export class Answers {
  readonly #waiting: Settlement<Receipt>[] = [];

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  add(settled: readonly Settlement<Receipt>[]): void {
    for (const settlement of settled) this.#waiting.push(settlement);
  }

  /** Delivers as many results as fit in one event-loop turn. */
  tellSome(): void {
    let records = 0;
    let batches = 0;
    for (const settlement of this.#waiting) {
      if (records >= recordsPerTurn) break;
      tell(settlement);
      records += settlement.receipts.length;
      batches++;
    }
    this.#waiting.splice(0, batches);
  }
}

function tell({ topic, partition, receipts, baseOffset, appendTimeMs, error }: Settlement<Receipt>): void {
  if (error !== undefined) {
    for (const receipt of receipts) receipt.reject(error);
    return;
  }
  // Copies of this object stay in V8's young generation, unlike object literals.
  const common = { topic, partition, offset: baseOffset, timestamp: appendTimeMs };
  let offset = baseOffset;
  for (const { resolve, timestamp } of receipts) {
    const sent = { ...common };
    sent.offset = offset;
    sent.timestamp = appendTimeMs < 0 ? timestamp : appendTimeMs;
    resolve(sent);
    if (baseOffset >= 0) offset++;
  }
}
