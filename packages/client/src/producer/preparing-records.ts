import type { Clock, Timer } from '@streambus/runtime';
import type { OutgoingRecord } from '../records/outgoing-record.ts';
import type { ChoosePartition } from '../records/topics/topic.ts';
import { type ClientError, toClientError } from '../support/errors/client-error.ts';
import type { Receipt } from './receipt.ts';

/** A record that waits for its codec, for a check of its topic, or for earlier records that do. */
export interface PreparingRecord {
  readonly receipt: Receipt;
  readonly choosePartition: ChoosePartition | undefined;
  /** The size that counts toward `maxBufferedBytes`. */
  readonly bytes: number;
}

interface Entry extends PreparingRecord {
  encoded: OutgoingRecord | undefined;
}

/** Keeps the records of each topic in call order while some of them are prepared asynchronously. */
export class PreparingRecords {
  readonly #clock: Clock;
  readonly #onReady: (topic: string, encoded: OutgoingRecord, record: PreparingRecord) => void;
  /** By topic, oldest first. A topic without such records has no entry. */
  readonly #queues = new Map<string, Set<Entry>>();
  readonly #emptyListeners = new Set<() => void>();
  #count = 0;
  #bytes = 0;

  constructor(clock: Clock, onReady: (topic: string, encoded: OutgoingRecord, record: PreparingRecord) => void) {
    this.#clock = clock;
    this.#onReady = onReady;
  }

  get count(): number {
    return this.#count;
  }

  get bytes(): number {
    return this.#bytes;
  }

  has(topic: string): boolean {
    return this.#count > 0 && this.#queues.has(topic);
  }

  /** @param preparing - its failure concerns only this record */
  add(topic: string, record: PreparingRecord, preparing: Promise<OutgoingRecord>): void {
    const entry: Entry = { ...record, encoded: undefined };
    this.#queues.set(topic, (this.#queues.get(topic) ?? new Set()).add(entry));
    this.#count++;
    this.#bytes += entry.bytes;
    preparing.then(
      (encoded) => {
        entry.encoded = encoded;
        this.#release(topic);
      },
      (thrown) => {
        if (this.#remove(topic, entry)) entry.receipt.failed(toClientError(thrown));
        this.#release(topic);
      },
    );
  }

  /** Removes a record without notifying its receipt. @returns whether it was queued */
  withdraw(topic: string, receipt: Receipt): boolean {
    for (const entry of this.#queues.get(topic) ?? []) {
      if (entry.receipt !== receipt) continue;
      this.#remove(topic, entry);
      this.#release(topic);
      return true;
    }
    return false;
  }

  /** @returns the number of records */
  failAll(error: ClientError): number {
    const count = this.#count;
    for (const [topic, queue] of this.#queues) {
      for (const entry of queue) if (this.#remove(topic, entry)) entry.receipt.failed(error);
    }
    return count;
  }

  /** Resolves when no record is left, or after `timeoutMs`. */
  async whenEmpty(timeoutMs: number): Promise<void> {
    if (this.#count === 0) return;
    let timer: Timer | undefined;
    await new Promise<void>((resolve) => {
      this.#emptyListeners.add(resolve);
      if (timeoutMs < Number.POSITIVE_INFINITY) timer = this.#clock.setTimer(timeoutMs, resolve);
    });
    timer?.cancel();
  }

  #release(topic: string): void {
    for (const entry of this.#queues.get(topic) ?? []) {
      if (entry.encoded === undefined) return;
      this.#remove(topic, entry);
      this.#onReady(topic, entry.encoded, entry);
    }
  }

  #remove(topic: string, entry: Entry): boolean {
    const queue = this.#queues.get(topic);
    if (queue?.delete(entry) !== true) return false;
    if (queue.size === 0) this.#queues.delete(topic);
    this.#bytes -= entry.bytes;
    if (--this.#count > 0) return true;
    for (const resolve of this.#emptyListeners) resolve();
    this.#emptyListeners.clear();
    return true;
  }
}
