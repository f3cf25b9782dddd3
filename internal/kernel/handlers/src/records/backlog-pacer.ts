import type { Partition } from '@streambus/replication';
import { type Clock, delay } from '@streambus/runtime';
import type { ProduceLatency } from '../services/produce-latency.ts';

/** A paced consumer may read this many bytes for each byte that its partitions receive, so its lag always shrinks. */
const readBytesPerNewByte = 2;

/** The size of a paced response. Reading and encrypting it blocks the event loop for a few milliseconds. */
const portionBytes = 1024 * 1024;

/** A smaller response costs too little to pace its consumer. */
const minPacedBytes = portionBytes / 4;

/** A consumer that was slower than its share may make up for this much at once. */
const maxCreditBytes = 8 * portionBytes;

/** After this long, even a consumer of idle partitions gets a portion. */
const maxDelayMs = 100;
const checkEveryMs = 10;

/**
 * A consumer waits at most this many times as long as its last fetch took. If that was quick, the broker has capacity
 * left, and producers are slow for another reason.
 */
const maxDelayFactor = 8;

type ReadPartitions = readonly { readonly partition: Pick<Partition, 'sizeBytes'> }[];

/** A token bucket for one consumer, which the growth of its partitions fills. */
class ReadShare {
  /** When the consumer's last read began. */
  admittedMs = Number.NEGATIVE_INFINITY;
  readonly #seenBytes = new WeakMap<object, number>();
  #partitions: ReadPartitions = [];
  #creditBytes: number;

  constructor(creditBytes: number) {
    this.#creditBytes = creditBytes;
  }

  charge(partitions: ReadPartitions, sizeBytes: number): void {
    this.#partitions = partitions;
    this.#creditBytes = Math.max(this.refill() - sizeBytes, -portionBytes);
  }

  /** @returns the bytes that the consumer may read; negative if it is ahead of its share */
  refill(): number {
    for (const { partition } of this.#partitions) {
      const { sizeBytes } = partition;
      // Retention and compaction shrink a log.
      const newBytes = Math.max(0, sizeBytes - (this.#seenBytes.get(partition) ?? sizeBytes));
      this.#seenBytes.set(partition, sizeBytes);
      this.#creditBytes = Math.min(this.#creditBytes + readBytesPerNewByte * newBytes, maxCreditBytes);
    }
    return this.#creditBytes;
  }
}

/**
 * Slows down consumers that read a backlog, while producers wait longer than usual (docs/internals/decisions/0063).
 * A consumer at the end of its partitions reads each new byte once, and so stays within its share.
 */
export class BacklogPacer {
  readonly #clock: Clock;
  readonly #producers: Pick<ProduceLatency, 'isCongested'>;
  /** By connection. */
  readonly #shares = new WeakMap<AbortSignal, ReadShare>();

  constructor(clock: Clock, producers: Pick<ProduceLatency, 'isCongested'>) {
    this.#clock = clock;
    this.#producers = producers;
  }

  /**
   * Waits until the consumer may read, and resolves with the limit on its response in bytes.
   *
   * @returns undefined if the consumer is not paced
   */
  admit(connection: AbortSignal, maxWaitMs: number): Promise<number> | undefined {
    const share = this.#shares.get(connection);
    if (share === undefined) return undefined;
    const nowMs = this.#clock.monotonicMs();
    const delayMs = Math.min(maxWaitMs, maxDelayMs, maxDelayFactor * (nowMs - share.admittedMs));
    share.admittedMs = nowMs;
    return this.#producers.isCongested ? this.#waitForCredit(share, nowMs + delayMs) : undefined;
  }

  /** Counts a response. */
  charge(connection: AbortSignal, partitions: ReadPartitions, sizeBytes: number): void {
    if (sizeBytes < minPacedBytes) {
      this.#shares.delete(connection);
      return;
    }
    // The first large response is free, because it may be a burst of new records.
    const share = this.#shares.get(connection) ?? new ReadShare(sizeBytes);
    this.#shares.set(connection, share);
    share.charge(partitions, sizeBytes);
  }

  async #waitForCredit(share: ReadShare, deadlineMs: number): Promise<number> {
    for (;;) {
      const creditBytes = share.refill();
      const nowMs = this.#clock.monotonicMs();
      const remainingMs = deadlineMs - nowMs;
      if (creditBytes >= 0 || remainingMs < 1 || !this.#producers.isCongested) {
        share.admittedMs = nowMs;
        return portionBytes + Math.max(0, creditBytes);
      }
      await delay(this.#clock, Math.min(checkEveryMs, remainingMs));
    }
  }
}
