import type { Clock, Timer } from '@streambus/runtime';
import type { Delivery } from './delivery.ts';
import type { Quarantine, QuarantineMember } from './quarantine.ts';

/** Records are fetched this long before they are needed. */
const leadMs = 100;
const maxRecords = 1000;
/** The weight of the latest record in the moving average. */
const newestShare = 0.2;

/** Records that wait for redelivery are held too. Fetching stops while there are this many. */
const maxPostponed = 1000;

/** Prefetched records are handed back after this time, so that they do not wait behind slow handlers. */
const maxWaitMs = 300;

/** The number of records to request from a broker. */
export interface Demand {
  readonly count: number;
  /** Whether brokers must take turns, because fewer records are wanted than there are brokers. */
  readonly isScarce: boolean;
}

/** The records that were fetched for the workers of a consumer, and the workers that wait for one. */
export class RecordStore implements QuarantineMember {
  readonly #clock: Clock;
  readonly #readAhead = new ReadAhead();
  #records: Delivery[] = [];
  /** Index of the first record. */
  #first = 0;
  #workers: ((delivery: Delivery | undefined) => void)[] = [];
  readonly #inProgress = new Set<Delivery>();
  readonly #quarantine: Quarantine;
  readonly #onWanted: () => void;
  #reserved = 0;
  #postponed = 0;
  #waitTimer: Timer | undefined;
  #isPaused = false;
  #isDraining = false;
  #isClosed = false;

  /** @param onWanted - called when records are wanted again after suspects */
  constructor(clock: Clock, quarantine: Quarantine, onWanted: () => void = () => {}) {
    this.#clock = clock;
    this.#onWanted = onWanted;
    this.#quarantine = quarantine;
  }

  /** Whether no further records are requested for now. */
  get isPaused(): boolean {
    return this.#isPaused;
  }

  set isPaused(isPaused: boolean) {
    this.#isPaused = isPaused;
    if (isPaused) this.#handBackAll();
  }

  /** Whether the consumer is paused or stopping. */
  get isSuspended(): boolean {
    return this.#isClosed || this.#isDraining || this.#isPaused;
  }

  /** Resolves with the next record; undefined after {@link close}. */
  take(): Promise<Delivery | undefined> {
    // Handlers that never yield to the event loop keep the timer from firing.
    if (this.#isOverdue(this.#records[this.#first])) this.#handBackOverdue();
    this.#closeIfDrained();
    if (this.#isClosed) return Promise.resolve(undefined);
    const record = this.#next();
    if (record === undefined) return new Promise((resolve) => this.#workers.push(resolve));
    return Promise.resolve(record);
  }

  /**
   * Adds records. Those with the highest delivery count are taken first, because a record that waits here while the
   * process is killed loses another delivery attempt.
   */
  add(deliveries: readonly Delivery[]): void {
    const admitted = this.#admit(deliveries);
    if (this.#isClosed) return;
    const byCount = (one: Delivery, other: Delivery): number => other.deliveryCount - one.deliveryCount;
    const added = admitted.toSorted(byCount);
    for (const delivery of added.splice(0, this.#quarantine.isActive ? 0 : this.#workers.length)) {
      this.#give(delivery);
      this.#workers.shift()?.(delivery);
    }
    const [urgent] = added;
    if (urgent === undefined) return;
    const nowMs = this.#clock.monotonicMs();
    for (const delivery of added) delivery.storedAtMs = nowMs;
    if (urgent.canHandBack) this.#waitTimer ??= this.#clock.setTimer(maxWaitMs, () => this.#checkWaits());
    const last = this.#records.at(-1);
    if (last === undefined || last.deliveryCount >= urgent.deliveryCount) {
      for (const delivery of added) this.#records.push(delivery);
    } else {
      this.#records = [...this.#records.slice(this.#first), ...added].sort(byCount);
      this.#first = 0;
    }
  }

  /** Called when a worker has finished with the record. */
  finish(delivery: Delivery): void {
    if (!this.#inProgress.delete(delivery)) return;
    this.#readAhead.worked(this.#clock.monotonicMs() - delivery.takenAtMs);
    this.#quarantine.onFinished();
    // The caller acknowledges the record next.
    if (delivery.isSuspect) queueMicrotask(() => void this.#quarantine.finish(delivery));
  }

  /** Stops counting the records that workers still have, which would keep the client's other consumers from isolating. */
  finishAll(): void {
    for (const delivery of this.#inProgress) this.finish(delivery);
  }

  /** Serves the waiting workers after the quarantine has changed. */
  resume(): void {
    while (this.#workers.length > 0) {
      const record = this.#next();
      if (record === undefined) break;
      this.#workers.shift()?.(record);
    }
    this.#onWanted();
  }

  /** @returns the records that a worker had already taken */
  remove(deliveries: readonly Delivery[]): readonly Delivery[] {
    const removed = new Set(deliveries);
    const kept = this.#records.slice(this.#first).filter((delivery) => !removed.delete(delivery));
    this.#records = kept;
    this.#first = 0;
    this.#quarantine.remove(removed);
    this.resume();
    return [...removed];
  }

  /** Counts a record that is held for redelivery. @returns a function to call when it is released */
  postpone(): () => void {
    this.#postponed++;
    return () => {
      this.#postponed--;
    };
  }

  /** Reserves one broker's share of the wanted records. Returns undefined if none are wanted. */
  reserve(brokers: number, mayPrefetch: boolean): Demand | undefined {
    if (this.isSuspended || this.#postponed >= maxPostponed) return undefined;
    // During a quarantine it fetches until it gets an ordinary record, because its next ones may be suspects too.
    const { isActive } = this.#quarantine;
    if (isActive && this.#quarantine.isBlocked(this)) return undefined;
    const free = this.#workers.length - (isActive ? this.#quarantine.waitingOf(this) : 0);
    const readAhead = mayPrefetch && !isActive ? this.#readAhead.size(free + this.#inProgress.size) : 0;
    const stored = this.#records.length - this.#first;
    // Waits until the store is half empty, to keep the number of requests low.
    if (stored > readAhead / 2) return undefined;
    const wanted = free + readAhead - stored - this.#reserved;
    if (wanted <= 0) return undefined;
    const count = Math.ceil(wanted / brokers);
    this.#reserved += count;
    return { count, isScarce: this.#workers.length + readAhead < brokers };
  }

  /** Whether a broker is being asked for records. */
  get hasReserved(): boolean {
    return this.#reserved > 0;
  }

  unreserve(count: number): void {
    this.#reserved -= count;
    this.#closeIfDrained();
  }

  /**
   * Requests no more records, and closes when no requested record is left. Records that cannot be handed back still go
   * to workers, because releasing a record would use up one of its deliveries.
   */
  drain(): void {
    this.#isDraining = true;
    this.#handBackAll();
    this.#closeIfDrained();
  }

  /** Stops handing out records. */
  close(): void {
    this.#isClosed = true;
    this.#handBackAll();
    this.#records = [];
    this.#first = 0;
    for (const worker of this.#workers) worker(undefined);
    this.#workers = [];
  }

  /** Hands back the new records that must not wait here. @returns the others */
  #admit(deliveries: readonly Delivery[]): readonly Delivery[] {
    if (this.isSuspended) return handBack(deliveries, ({ canHandBack }) => canHandBack);
    const suspects = deliveries.filter(({ isSuspect }) => isSuspect);
    if (suspects.length === 0 || !this.#quarantine.isOpen) return this.#admitOrdinary(deliveries);
    const ordinary = deliveries.filter(({ isSuspect }) => !isSuspect);
    this.#handBackStored();
    this.#quarantine.add(this, suspects);
    return this.#admitOrdinary(ordinary);
  }

  #admitOrdinary(deliveries: readonly Delivery[]): readonly Delivery[] {
    if (this.#quarantine.isActive && deliveries.length > 0) {
      this.#quarantine.block(this);
      return handBack(deliveries, ({ canHandBack }) => canHandBack);
    }
    const needsFreeWorker = (delivery: Delivery): boolean => delivery.needsFreeWorker;
    if (deliveries.filter(needsFreeWorker).length <= this.#workers.length) return deliveries;
    // Hold off on all of these records: one could crash the process before the others are handed back.
    return handBack(deliveries, needsFreeWorker);
  }

  /** Removes the record that may start now, if there is one. */
  #next(): Delivery | undefined {
    if (this.#quarantine.isActive) return this.#nextSuspect();
    const record = this.#records[this.#first];
    if (record === undefined) return undefined;
    if (++this.#first === this.#records.length) {
      this.#records = [];
      this.#first = 0;
    }
    this.#give(record);
    return record;
  }

  #nextSuspect(): Delivery | undefined {
    if (this.#first < this.#records.length) this.#quarantine.block(this);
    const suspect = this.#quarantine.take(this);
    if (suspect !== undefined) this.#give(suspect);
    return suspect;
  }

  #handBackAll(): void {
    this.#handBackStored();
    this.#quarantine.handBack(this);
  }

  #isOverdue(delivery: Delivery | undefined): boolean {
    return delivery?.canHandBack === true && this.#clock.monotonicMs() - delivery.storedAtMs >= maxWaitMs;
  }

  #checkWaits(): void {
    this.#waitTimer = undefined;
    const waiting = this.#records.slice(this.#first).filter(({ canHandBack }) => canHandBack);
    if (waiting.length === 0) return;
    const oldestMs = waiting.reduce((ms, { storedAtMs }) => Math.min(ms, storedAtMs), Number.POSITIVE_INFINITY);
    const leftMs = oldestMs + maxWaitMs - this.#clock.monotonicMs();
    if (leftMs > 0) this.#waitTimer = this.#clock.setTimer(Math.ceil(leftMs), () => this.#checkWaits());
    else this.#handBackOverdue();
  }

  #handBackOverdue(): void {
    this.#readAhead.reset();
    this.#handBackStored();
  }

  #handBackStored(): void {
    this.#waitTimer?.cancel();
    this.#waitTimer = undefined;
    this.#records = handBack(this.#records.slice(this.#first), ({ canHandBack }) => canHandBack);
    this.#first = 0;
  }

  #closeIfDrained(): void {
    if (this.#isDraining && this.#reserved === 0 && this.#first === this.#records.length) this.close();
  }

  #give(delivery: Delivery): void {
    this.#inProgress.add(delivery);
    this.#quarantine.onStarted();
    delivery.takenAtMs = this.#clock.monotonicMs();
  }
}

/** Hands back the selected records. @returns the others */
function handBack(deliveries: readonly Delivery[], isSelected: (delivery: Delivery) => boolean): Delivery[] {
  const kept: Delivery[] = [];
  for (const delivery of deliveries) {
    if (isSelected(delivery)) delivery.handBack();
    else kept.push(delivery);
  }
  return kept;
}

/**
 * Decides how many records to prefetch: as many as the workers will process in the next 100 ms at their recent speed.
 * Fast handlers thus never wait for the broker, and slow ones leave records available to other consumers.
 */
class ReadAhead {
  /** Mean time that a worker needs for a record. Undefined until the first one is done. */
  #meanMs: number | undefined;

  /** Called when a worker has processed a record. */
  worked(durationMs: number): void {
    this.#meanMs = this.#meanMs === undefined ? durationMs : this.#meanMs + (durationMs - this.#meanMs) * newestShare;
  }

  /** Discards a wrong estimate. Nothing is prefetched until another record has been processed. */
  reset(): void {
    this.#meanMs = undefined;
  }

  /** Returns the number of records to keep prefetched. */
  size(workers: number): number {
    if (this.#meanMs === undefined) return 0;
    return Math.min(Math.floor((workers * leadMs) / Math.max(this.#meanMs, 0.001)), maxRecords);
  }
}
