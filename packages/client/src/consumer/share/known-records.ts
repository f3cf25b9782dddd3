import type { Delivery, SharedPartition } from './delivery.ts';

/**
 * Tracks the records of a session from their arrival until no fetch can return them again. If a lock expires before the
 * broker receives the acknowledgement, a fetch that was sent meanwhile acquires the record again and returns a
 * duplicate.
 */
export class KnownRecords {
  readonly #records = new Map<SharedPartition, Map<number, Delivery>>();
  /** Acknowledged records, oldest first, each with the number of fetches sent before the acknowledgement's response. */
  #answered: { readonly record: Delivery; readonly fetches: number }[] = [];
  #fetches = 0;

  /** @returns the earlier delivery if the record is a duplicate; otherwise the record is remembered */
  add(record: Delivery): Delivery | undefined {
    const records = this.#records.get(record.from) ?? new Map<number, Delivery>();
    const known = records.get(record.offset);
    // After an unclean election, another record may have the offset.
    if (known?.timestamp === record.timestamp) return known;
    this.#records.set(record.from, records.set(record.offset, record));
    return undefined;
  }

  /** Forgets a record, so that it is processed if it is redelivered. */
  forget(record: Delivery): void {
    const records = this.#records.get(record.from);
    if (records?.get(record.offset) === record) records.delete(record.offset);
  }

  /** Called when the broker has responded to the acknowledgement of a processed record. */
  answer(record: Delivery): void {
    this.#answered.push({ record, fetches: this.#fetches });
  }

  /** Called when a fetch is sent. */
  beginFetch(): void {
    this.#fetches++;
  }

  /** Called after the records of a fetch were added. Records acknowledged before it was sent can no longer return. */
  endFetch(): void {
    const left = this.#answered.findIndex(({ fetches }) => fetches >= this.#fetches);
    for (const { record } of this.#answered.splice(0, left < 0 ? this.#answered.length : left)) this.forget(record);
  }
}
