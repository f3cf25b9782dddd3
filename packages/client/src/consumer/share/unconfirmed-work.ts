import { acknowledgeTypes } from './acknowledgements.ts';
import { type Delivery, keyOf } from './delivery.ts';

/** Above this limit, the oldest records are forgotten, and are processed again if they are redelivered. */
const maxRecords = 10_000;

interface Run {
  readonly record: Delivery;
  /** The redeliveries that wait for the outcome of the run. */
  redeliveries: readonly Delivery[];
}

/**
 * Tracks records that lost their lock in a broker failure while or after being processed. If one is redelivered to this
 * consumer, it is not processed again, unless its handler may have stopped early.
 */
export class UnconfirmedWork {
  readonly #processed = new Map<string, Delivery>();
  readonly #running = new Map<string, Run>();

  /** Notes a record that was processed. */
  add(record: Delivery): void {
    const key = keyOf(record);
    this.#processed.delete(key);
    this.#processed.set(key, record);
    if (this.#processed.size <= maxRecords) return;
    for (const oldest of this.#processed.keys()) {
      this.#processed.delete(oldest);
      return;
    }
  }

  /** Notes a record that is still in progress. Call {@link finish} after it. */
  addRunning(record: Delivery): void {
    const key = keyOf(record);
    this.#running.set(key, { record, redeliveries: this.#running.get(key)?.redeliveries ?? [] });
  }

  /** Keeps a redelivery if its earlier run is still in progress. @returns whether it does */
  hold(record: Delivery): boolean {
    const run = this.#runAt(record);
    if (run === undefined || !isSame(run.record, record)) return false;
    run.redeliveries = [...run.redeliveries.filter(({ isLost }) => !isLost), record];
    return true;
  }

  /** Called when any record is no longer in progress. @returns the redeliveries that were held for it */
  finish(record: Delivery, isProcessed: boolean): readonly Delivery[] | undefined {
    const run = this.#runAt(record);
    if (run?.record !== record) return undefined;
    this.#running.delete(keyOf(record));
    if (isProcessed) this.add(record);
    return run.redeliveries;
  }

  /** Returns whether a redelivered record was already processed, and forgets it. */
  take(record: Delivery): boolean {
    if (this.#processed.size === 0) return false;
    const key = keyOf(record);
    const earlier = this.#processed.get(key);
    this.#processed.delete(key);
    if (earlier === undefined || !isSame(earlier, record) || earlier.mayBeInterrupted) return false;
    // The caller accepts the record, which must not turn a rejection or a release into a success.
    return (earlier.settledAs ?? acknowledgeTypes.accept) === acknowledgeTypes.accept;
  }

  #runAt(record: Delivery): Run | undefined {
    return this.#running.size === 0 ? undefined : this.#running.get(keyOf(record));
  }
}

/** After an unclean election, another record may have the offset. */
function isSame(one: Delivery, other: Delivery): boolean {
  if (one.timestamp !== other.timestamp) return false;
  return one.value === null || other.value === null ? one.value === other.value : one.value.equals(other.value);
}
