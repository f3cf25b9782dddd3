import type { LoggedRecord } from './logged-records.ts';

const maxBytes = 2 * 1024 * 1024;
const keptBytes = maxBytes - 64 * 1024;
/** Records that are read before they are due. */
const maxAhead = 5000;

/** The records of a log that were read last: each is needed when it is due, when it is sent and when it is removed. */
export class RecentRecords {
  readonly #records = new Map<number, LoggedRecord>();
  #bytes = 0;

  /** How many of the usual size fit beside those that are being sent. */
  get roomAhead(): number {
    const { size } = this.#records;
    return size === 0 ? 0 : Math.min(maxAhead, Math.floor((maxBytes / 2 / this.#bytes) * size));
  }

  get(offset: number): LoggedRecord | undefined {
    return this.#records.get(offset);
  }

  /** @returns a copy that does not keep the memory with which the record was read */
  add(read: LoggedRecord): LoggedRecord {
    if (read.kind !== 'waiting' || read.record === null) return read;
    const record = { ...read, record: { ...read.record, batch: new Uint8Array(read.record.batch) } };
    this.#remove(record.loggedAt);
    this.#records.set(record.loggedAt, record);
    this.#bytes += bytesOf(record);
    if (this.#bytes > maxBytes) this.#removeOldest();
    return record;
  }

  /** Many at once: each new iterator steps over all entries that were removed since V8 has rebuilt the map. */
  #removeOldest(): void {
    for (const offset of this.#records.keys()) {
      if (this.#bytes <= keptBytes) return;
      this.#remove(offset);
    }
  }

  #remove(offset: number): void {
    const record = this.#records.get(offset);
    if (record === undefined) return;
    this.#records.delete(offset);
    this.#bytes -= bytesOf(record);
  }
}

function bytesOf(record: LoggedRecord): number {
  return record.kind === 'waiting' ? (record.record?.batch.length ?? 0) : 0;
}
