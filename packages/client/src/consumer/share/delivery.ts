import type { KafkaRecord } from '@streambus/kafka';
import type { Attempt } from '../../handlers/attempt.ts';
import { type AcknowledgeType, acknowledgeTypes, type ReleaseOptions } from './acknowledgements.ts';
import type { ShareError } from './share-error.ts';
import type { RetryOptions, ShareRecord, ShareRecordHeader } from './share-record.ts';

/** A topic partition. Instances are unique, so they can be compared by identity. */
export interface SharedPartition {
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
}

/** Called with the result of an acknowledgement: undefined when the broker has confirmed it. */
export type OnAcknowledged = (error: ShareError | undefined) => void;

export type IsolationReport = Pick<ReleaseOptions, 'runsAlone' | 'endsIsolation'>;

/** Sends acknowledgements to the broker that has locked the record. */
export interface Acknowledger {
  /** The highest delivery count with which a record may be prefetched; 0 if the broker counts every delivery. */
  readonly prefetchDeliveryLimit: number;
  acknowledge(
    delivery: Delivery,
    type: AcknowledgeType,
    onAcknowledged: OnAcknowledged,
    options?: ReleaseOptions,
  ): void;
  /** Whether the record's lock has certainly not expired yet. */
  isLocked(delivery: Delivery): boolean;
  /** Releases the record after a delay. */
  releaseLater(delivery: Delivery, delayMs: number, onAcknowledged: OnAcknowledged): void;
  /** Releases the record without counting its delivery. */
  handBack(delivery: Delivery, onAcknowledged: OnAcknowledged, delayMs: number): void;
  /** Tells the broker whether a crash counts against the record. */
  reportIsolation(delivery: Delivery, report: IsolationReport, onAcknowledged: OnAcknowledged): void;
}

export interface DeliveryOptions {
  readonly deliveryCount: number;
  readonly crashes?: number;
  readonly lockedAtMs: number;
  readonly acknowledger: Acknowledger;
}

/** A record that a broker has locked for this consumer. */
export class Delivery implements ShareRecord {
  readonly from: SharedPartition;
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly ShareRecordHeader[];
  /** Rises if the lock expires unnoticed, and this consumer acquires the record again. */
  deliveryCount: number;
  /** The broker's crash count, if it asks for the record to be isolated; otherwise 0. */
  readonly crashes: number;
  /** Whether the record must run alone. */
  isSuspect: boolean;
  /** When the broker locked the record, or renewed the lock, in monotonic milliseconds. */
  lockedAtMs: number;
  /** When the record began to wait for a worker, in monotonic milliseconds. */
  storedAtMs = 0;
  /** When a worker took the record, in monotonic milliseconds. */
  takenAtMs = 0;
  readonly #acknowledger: Acknowledger;
  #controller: AbortController | undefined;
  #isLost = false;
  #isWatched = false;
  #abortReason: Error | undefined;
  #settled: Promise<void> | undefined;
  #settledAs: AcknowledgeType | undefined;

  constructor(from: SharedPartition, record: KafkaRecord, options: DeliveryOptions) {
    this.from = from;
    this.offset = record.offset;
    this.timestamp = record.timestamp;
    this.key = toBuffer(record.key);
    this.value = toBuffer(record.value);
    this.headers =
      record.headers.length === 0
        ? noHeaders
        : record.headers.map(({ key, value }) => ({ key, value: toBuffer(value) }));
    this.deliveryCount = options.deliveryCount;
    this.crashes = options.crashes ?? 0;
    this.isSuspect = this.crashes > 0;
    this.lockedAtMs = options.lockedAtMs;
    this.#acknowledger = options.acknowledger;
  }

  get topic(): string {
    return this.from.topic;
  }

  get partition(): number {
    return this.from.partition;
  }

  get signal(): AbortSignal {
    this.#isWatched = true;
    this.#controller ??= new AbortController();
    if (this.#abortReason !== undefined) this.#controller.abort(this.#abortReason);
    return this.#controller.signal;
  }

  /** Whether the record is no longer locked for this consumer. */
  get isLost(): boolean {
    return this.#isLost;
  }

  /** Unlike {@link isLost}, this reads the clock, so it is correct even after the event loop was blocked. */
  get isLocked(): boolean {
    return !this.#isLost && this.#acknowledger.isLocked(this);
  }

  /** {@link isLost}, as the application reads it. */
  checkLost(): boolean {
    this.#isWatched = true;
    return this.#isLost;
  }

  /** Whether the application could see the loss of the lock, and so may have returned without finishing its work. */
  get mayBeInterrupted(): boolean {
    return this.#isLost && this.#isWatched;
  }

  /** Whether the application has acknowledged the record. */
  get isSettled(): boolean {
    return this.#settled !== undefined;
  }

  /** How the record was acknowledged. */
  get settledAs(): AcknowledgeType | undefined {
    return this.#settledAs;
  }

  /** Whether the broker supports {@link handBack}. */
  get canHandBack(): boolean {
    return this.#acknowledger.prefetchDeliveryLimit > 0;
  }

  /** Whether the record has too few delivery attempts left to be prefetched, because a crash would use one up. */
  get needsFreeWorker(): boolean {
    return this.canHandBack && this.deliveryCount > this.#acknowledger.prefetchDeliveryLimit;
  }

  text(): string {
    return this.value?.toString() ?? '';
  }

  json(): unknown {
    return JSON.parse(this.text());
  }

  header(name: string): string | undefined {
    return this.headers.find(({ key }) => key === name)?.value?.toString();
  }

  accept(): Promise<void> {
    return this.#settle(acknowledgeTypes.accept);
  }

  release(): Promise<void> {
    return this.#settle(acknowledgeTypes.release);
  }

  reject(): Promise<void> {
    return this.#settle(acknowledgeTypes.reject);
  }

  retryLater({ delayMs }: RetryOptions): Promise<void> {
    if (!(delayMs >= 0 && Number.isFinite(delayMs)))
      return Promise.reject(new RangeError(`delayMs is ${delayMs}; allowed: a number of milliseconds, 0 or more`));
    // An async method would return a new promise, whose rejection crashes a caller that does not await it.
    return this.#settle(acknowledgeTypes.release, { releaseDelayMs: Math.ceil(delayMs) });
  }

  /** Releases the record without counting its delivery. No consumer gets it before the delay is over. */
  handBack(delayMs = 0): void {
    void this.#settle(acknowledgeTypes.release, { isUnused: true, releaseDelayMs: delayMs });
  }

  /** Reports a failed attempt of a job. @param backoffMs - undefined if the job gets no further attempt */
  fail(failure: string, backoffMs: number | undefined): void {
    const type = backoffMs === undefined ? acknowledgeTypes.reject : acknowledgeTypes.release;
    void this.#settle(type, { failure, releaseDelayMs: backoffMs ?? 0 });
  }

  /** Makes a crash of this consumer count against the record. @returns whether the record is still locked */
  startAlone(): Promise<boolean> {
    return this.#reportIsolation({ runsAlone: true });
  }

  /** Makes a suspect an ordinary record. @returns whether the broker has confirmed that no crash counts against it */
  endIsolation(): Promise<boolean> {
    this.isSuspect = false;
    return this.#reportIsolation({ endsIsolation: true });
  }

  #reportIsolation(report: IsolationReport): Promise<boolean> {
    return new Promise((resolve) =>
      this.#acknowledger.reportIsolation(this, report, (error) => resolve(error === undefined)),
    );
  }

  /** Resolves when the broker has responded to the acknowledgement; at once if none was made. Never rejects. */
  get confirmation(): Promise<void> {
    return this.#settled?.catch(() => {}) ?? Promise.resolve();
  }

  /** Called when this consumer has lost the record's lock. */
  lose(error: ShareError): void {
    this.#isLost = true;
    this.#abortReason ??= error;
    this.#controller?.abort(error);
  }

  /** The first acknowledgement counts; further calls return its result. */
  #settle(type: AcknowledgeType, release?: ReleaseOptions): Promise<void> {
    if (this.#settled === undefined) {
      this.#settledAs = type;
      this.#settled = new Promise((resolve, reject) => {
        const onAcknowledged: OnAcknowledged = (error) => (error === undefined ? resolve() : reject(error));
        if (release?.isUnused) this.#acknowledger.handBack(this, onAcknowledged, release.releaseDelayMs ?? 0);
        else if (release?.releaseDelayMs && release.failure === undefined)
          this.#acknowledger.releaseLater(this, release.releaseDelayMs, onAcknowledged);
        else this.#acknowledger.acknowledge(this, type, onAcknowledged, release);
      });
      // The caller may not wait for the result.
      this.#settled.catch(() => {});
    }
    return this.#settled;
  }
}

/** Identifies a record across its deliveries. */
export function keyOf({ from, offset }: Delivery): string {
  return `${from.topicId} ${from.partition} ${offset}`;
}

const noHeaders: readonly ShareRecordHeader[] = [];

function toBuffer(bytes: Uint8Array | null): Buffer | null {
  if (bytes === null || Buffer.isBuffer(bytes)) return bytes;
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** The context that a handler receives with a delivery. */
export class DeliveryAttempt implements Attempt {
  readonly attempt: number;
  readonly #delivery: Delivery;
  #controller: AbortController | undefined;
  #signal: AbortSignal | undefined;

  constructor(delivery: Delivery, attempt: number = delivery.deliveryCount) {
    this.attempt = attempt;
    this.#delivery = delivery;
  }

  get isLost(): boolean {
    return this.#delivery.checkLost();
  }

  /** A delivery can have several attempts, so a timeout must not abort its own signal. */
  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    this.#signal ??= AbortSignal.any([this.#delivery.signal, this.#controller.signal]);
    return this.#signal;
  }

  timeOut(reason: Error): void {
    this.#controller ??= new AbortController();
    this.#controller.abort(reason);
  }
}
