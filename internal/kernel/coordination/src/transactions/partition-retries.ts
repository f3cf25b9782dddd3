import type { TransactionPartition } from '@streambus/coordinator';
import type { ErrorName, TransactionMarker } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import { type Clock, type Logger, withDeadline } from '@streambus/runtime';

/** Longer than a normal election or restart. */
const reportAfterMs = 30_000;
const reportEveryMs = 5 * 60_000;

/** A partition that has not accepted markers yet. */
interface Blocked {
  readonly sinceMs: number;
  /** Number of transactions that wait for it. */
  transactions: number;
  reportedMs: number | undefined;
  /** Callbacks that end the waits when the partition gets a new leader. */
  readonly wakers: Set<() => void>;
}

/** The attempts to write one marker into one partition. */
export interface MarkerRetries {
  /** Resolves when the next attempt is due: after `delayMs`, or earlier if the partition gets another leader. Rejects when the signal is aborted. */
  next(error: ErrorName, delayMs: number, signal: AbortSignal): Promise<void>;
  end(): void;
}

/** Retries markers for unavailable partitions with backoff, and logs the partitions that stay unavailable. */
export class PartitionRetries {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #blocked = new Map<string, Blocked>();
  readonly #unsubscribe: () => void;

  constructor({
    store,
    clock,
    logger,
  }: {
    readonly store: Pick<MetadataStore, 'subscribe'>;
    readonly clock: Clock;
    readonly logger: Logger;
  }) {
    this.#clock = clock;
    this.#logger = logger;
    this.#unsubscribe = store.subscribe(({ partitions }) => {
      if (this.#blocked.size === 0) return;
      for (const { name, partition } of partitions) {
        for (const wake of [...(this.#blocked.get(`${name}-${partition}`)?.wakers ?? [])]) wake();
      }
    });
  }

  begin(partition: TransactionPartition, marker: TransactionMarker): MarkerRetries {
    const key = `${partition.topic}-${partition.partitionIndex}`;
    const blocked = this.#blocked.get(key) ?? {
      sinceMs: this.#clock.monotonicMs(),
      transactions: 0,
      reportedMs: undefined,
      wakers: new Set<() => void>(),
    };
    this.#blocked.set(key, blocked);
    blocked.transactions++;
    return {
      next: (error, delayMs, signal) => {
        this.#report(partition, marker, blocked, error);
        return this.#wait(blocked, delayMs, signal);
      },
      end: () => {
        blocked.transactions--;
        if (blocked.transactions === 0) this.#blocked.delete(key);
      },
    };
  }

  stop(): void {
    this.#unsubscribe();
  }

  #report(
    partition: TransactionPartition,
    { producerId }: TransactionMarker,
    blocked: Blocked,
    error: ErrorName,
  ): void {
    const nowMs = this.#clock.monotonicMs();
    const { sinceMs, reportedMs, transactions } = blocked;
    if (nowMs - sinceMs < reportAfterMs || nowMs - (reportedMs ?? -reportEveryMs) < reportEveryMs) return;
    blocked.reportedMs = nowMs;
    this.#logger.warn(
      { topic: partition.topic, partition: partition.partitionIndex, error, transactions, producerId },
      'cannot end transactions in a partition: consumers with read_committed wait there until its leader is available',
    );
  }

  async #wait({ wakers }: Blocked, delayMs: number, signal: AbortSignal): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    wakers.add(resolve);
    await withDeadline(promise, { clock: this.#clock, timeoutMs: delayMs, signal }).finally(() =>
      wakers.delete(resolve),
    );
  }
}
