import { CoordinatorError, type Deliveries, type RefusedRecords, type ShareState } from '@streambus/coordinator';
import {
  Backoff,
  type Clock,
  delay,
  fallbackTo,
  nextTurn,
  type Random,
  reportIfProgrammingError,
} from '@streambus/runtime';

/** How long acknowledgements wait for the dead-letter queue. Usually it takes the records at once. */
const maxRefusalMs = 1000;

/** The wait before a failed write is repeated. */
const retryWait = { minMs: 20, maxMs: 2000 };

/** Errors after which the state in memory must not be used any more: another leader or a reset has replaced it. */
const finalCodes: readonly string[] = ['FENCED_LEADER_EPOCH', 'FENCED_STATE_EPOCH'];

export interface DeliveryWriterDependencies {
  readonly clock: Clock;
  readonly random: Random;
  write(change: ShareState): Promise<void>;
  /**
   * Resolves when the dead-letter queue has the records, or will never have them.
   *
   * @param onLate - called when the queue cannot take them now, and it is tried again
   */
  refuse(refused: readonly RefusedRecords[], onLate: () => void): Promise<void>;
  /** The changes cannot be stored any more. */
  onFailure(): void;
  /** Aborted when the partition is not served any more. */
  readonly signal: AbortSignal;
}

/**
 * Stores the changes of one partition in one share group, one write at a time. Changes during a write share the next one.
 *
 * A failed write is repeated with the same contents, because it may have been stored: the state in memory is never behind
 * the stored one.
 */
export class DeliveryWriter {
  readonly #deliveries: Deliveries;
  readonly #dependencies: DeliveryWriterDependencies;
  #current: Promise<void> = Promise.resolve();
  #next: Promise<void> | undefined;
  #writes = 0;
  /**
   * Rejected records that wait for the current write to the dead-letter queue. Only their positions are kept in memory.
   */
  #refused: readonly RefusedRecords[] = [];
  #isRefusing = false;

  constructor(deliveries: Deliveries, dependencies: DeliveryWriterDependencies) {
    this.#deliveries = deliveries;
    this.#dependencies = dependencies;
  }

  get isWriting(): boolean {
    return this.#writes > 0;
  }

  /** Resolves when no write is in progress. */
  async settled(): Promise<void> {
    await (this.#next ?? this.#current).catch(() => undefined);
  }

  /** Resolves when all changes until now are stored. Rejects if they never will be. */
  whenStored(): Promise<void> {
    if (!this.#deliveries.hasChange) return this.#current;
    if (this.#next === undefined) {
      this.#next = this.#write(this.#current);
      // Changes are also stored when no request waits for them.
      this.#next.catch(() => this.#dependencies.onFailure());
    }
    return this.#next;
  }

  async #write(previous: Promise<void>): Promise<void> {
    this.#writes++;
    try {
      await previous;
      await this.#writeChanges();
    } finally {
      this.#writes--;
    }
  }

  async #writeChanges(): Promise<void> {
    // Requests that have arrived together share a write.
    await nextTurn(this.#dependencies.clock);
    this.#current = this.#next ?? this.#current;
    this.#next = undefined;
    const refused = this.#deliveries.takeRefused();
    // Write dead letters before the records count as finished, so that a failover loses none.
    if (refused.length > 0) await this.#refuse(refused);
    const change = this.#deliveries.takeChange();
    if (change !== undefined) await this.#writeUntilStored(change);
  }

  /** Resolves when the dead-letter queue has the records. If it is slow or failing, a later write finishes them. */
  async #refuse(refused: readonly RefusedRecords[]): Promise<void> {
    this.#refused = [...this.#refused, ...refused];
    if (this.#isRefusing) return;
    this.#isRefusing = true;
    const { clock, onFailure, signal } = this.#dependencies;
    const late = Promise.withResolvers<void>();
    let isLate = false;
    const onLate = (): void => {
      isLate = true;
      late.resolve();
    };
    const timer = clock.setTimer(maxRefusalMs, onLate);
    const finished = this.#refuseAll(onLate).then(
      () => {
        if (isLate) void this.whenStored().catch(fallbackTo(undefined));
      },
      (thrown: unknown) => {
        reportIfProgrammingError(thrown);
        // Otherwise the next leader finds them unfinished.
        if (!signal.aborted) onFailure();
      },
    );
    await Promise.race([finished, late.promise]);
    timer.cancel();
  }

  async #refuseAll(onLate: () => void): Promise<void> {
    try {
      while (this.#refused.length > 0) {
        const refused = this.#refused;
        this.#refused = [];
        await this.#dependencies.refuse(refused, onLate);
        this.#dependencies.signal.throwIfAborted();
        this.#deliveries.finishRefused(refused);
      }
    } finally {
      this.#isRefusing = false;
    }
  }

  async #writeUntilStored(change: ShareState): Promise<void> {
    const { clock, random, signal } = this.#dependencies;
    const backoff = new Backoff(retryWait, random);
    for (;;) {
      signal.throwIfAborted();
      try {
        await this.#dependencies.write(change);
        return;
      } catch (thrown) {
        if (!(thrown instanceof CoordinatorError) || finalCodes.includes(thrown.code)) throw thrown;
      }
      await delay(clock, backoff.next(), signal);
    }
  }
}
