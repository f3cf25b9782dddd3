import { acknowledgeTypes } from './acknowledgements.ts';
import type { Delivery } from './delivery.ts';

/** Above this limit, the oldest records are forgotten, and are processed again if they are redelivered. */
const maxRecords = 10_000;

interface Work {
  readonly record: Delivery;
  /** Resolves with whether the record was processed. */
  readonly isDone: Promise<boolean>;
}

/**
 * Tracks records that lost their lock in a broker failure while or after being processed. If one is redelivered to this
 * consumer, it is not processed again, unless its handler may have stopped early.
 */
export class UnconfirmedWork {
  readonly #work = new Map<string, Work>();

  add(record: Delivery, isDone: Promise<boolean>): void {
    const key = keyOf(record);
    this.#work.delete(key);
    this.#work.set(key, { record, isDone });
    if (this.#work.size <= maxRecords) return;
    for (const oldest of this.#work.keys()) {
      this.#work.delete(oldest);
      return;
    }
  }

  /** Resolves with whether the record was already processed, and waits if it is still in progress. */
  async take(record: Delivery): Promise<boolean> {
    if (this.#work.size === 0) return false;
    const key = keyOf(record);
    const work = this.#work.get(key);
    if (work === undefined) return false;
    // The entry stays during the wait, because another failover may deliver the record a third time.
    const isDone = isSame(work.record, record) && (await work.isDone);
    if (this.#work.get(key) === work) this.#work.delete(key);
    if (work.record.mayBeInterrupted) return false;
    // The caller accepts the record, which must not turn a rejection or a release into a success.
    return isDone && (work.record.settledAs ?? acknowledgeTypes.accept) === acknowledgeTypes.accept;
  }
}

function keyOf({ from, offset }: Delivery): string {
  return `${from.topicId} ${from.partition} ${offset}`;
}

/** After an unclean election, another record may have the offset. */
function isSame(one: Delivery, other: Delivery): boolean {
  if (one.timestamp !== other.timestamp) return false;
  return one.value === null || other.value === null ? one.value === other.value : one.value.equals(other.value);
}
