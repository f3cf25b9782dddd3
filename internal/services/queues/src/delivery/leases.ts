import {
  type Acknowledgement,
  type AcquiredRecords,
  acknowledgeTypes,
  countCrash,
  type DeliverySettings,
} from '@streambus/coordinator';
import { maxAttempts } from '../log/job-options.ts';
import type { JobChange } from '../log/queue-log.ts';
import { changeTypes } from '../log/state-batch.ts';

const maxNameLength = 200;
const maxMessageLength = 2000;
const maxStackLength = 6000;
/** The limit for a string in a checkpoint. */
const maxBytes = 32_767;

const finished: JobChange = { type: changeTypes.finished };
/** Keeps due times within safe integers. */
const maxBackoffMs = 100 * 365 * 24 * 60 * 60 * 1000;

const failures = {
  rejected: failureOf('JobRejected', 'the worker rejected the job'),
  released: failureOf('JobReleased', 'the worker released the job'),
  crashed: failureOf('WorkerLost', 'the worker crashed or lost its connection while it ran the job'),
  expired: failureOf('WorkerLost', 'the worker did not renew its lock while it ran the job'),
};

/** A job that a worker holds. */
export interface Lease {
  readonly memberId: string;
  /** Failed attempts before this one. */
  readonly attempts: number;
  /** The number of failed attempts at which the broker fails the job. */
  readonly attemptLimit: number;
  /** Whether the worker rejects the job itself after its last attempt. */
  readonly decidesFailure: boolean;
  /** The crash count of the job. */
  readonly crashes: number;
  /** On the wall clock. */
  readonly startedMs: number;
  /** On the monotonic clock. */
  lockedUntilMs: number;
  /** Whether the job is blamed for the loss of the worker: it runs alone, or the worker is one of Kafka's clients. */
  isBlamed: boolean;
  /** Whether the worker has stopped isolating the job. */
  hasIsolationEnded: boolean;
  /** Whether the job uses no attempt when it is blamed, because that is the first time. */
  readonly isForgiven: boolean;
}

export interface LeasesDependencies {
  settings(): Pick<DeliverySettings, 'recordLockDurationMs'>;
  wallTimeMs(): number;
  isPaused(): boolean;
  /** Stores how a lease has ended. @param crashes - the new crash count of the job */
  change(offset: number, change: JobChange, crashes: number): void;
  /** No handler has seen the job. */
  onUnused(lease: Lease): void;
  /** The connection of the job's worker has closed before the lock has expired. */
  onDisconnected(offset: number, lease: Lease): void;
}

/** The jobs that workers hold, by offset. It turns acknowledgements, crashes and timeouts into changes of jobs. */
export class Leases {
  readonly #dependencies: LeasesDependencies;
  readonly #leases = new Map<number, Lease>();
  #nextExpiryMs = Number.POSITIVE_INFINITY;

  constructor(dependencies: LeasesDependencies) {
    this.#dependencies = dependencies;
  }

  get size(): number {
    return this.#leases.size;
  }

  /** No lock ends earlier. */
  get nextExpiryMs(): number {
    return this.#nextExpiryMs;
  }

  add(offset: number, lease: Lease): void {
    this.#leases.set(offset, lease);
    this.#nextExpiryMs = Math.min(this.#nextExpiryMs, lease.lockedUntilMs);
  }

  /**
   * Applies all acknowledgements or, with an error, none, so that the worker can repeat them in smaller groups. If a
   * pause is the reason, the suspects that were to start are taken back: their worker treats the error as a lost lock, and
   * would not release them.
   */
  acknowledge(memberId: string, all: readonly Acknowledgement[], nowMs: number): 'INVALID_RECORD_STATE' | undefined {
    for (const { firstOffset, lastOffset } of all)
      for (let offset = firstOffset; offset <= lastOffset; offset++)
        if (this.#leases.get(offset)?.memberId !== memberId) return 'INVALID_RECORD_STATE';
    if (this.#dependencies.isPaused() && this.#takeBackStarting(all)) return 'INVALID_RECORD_STATE';
    for (const source of all) {
      const { firstOffset, lastOffset, acknowledgeTypes: types } = source;
      const failure = source.failure ? readFailure(source.failure) : undefined;
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        const lease = this.#leases.get(offset);
        const type = types[offset - firstOffset] ?? types[0];
        if (lease === undefined) continue;
        if (type !== acknowledgeTypes.renew)
          this.#end(offset, this.#outcome(lease, type, source, failure), lease.crashes);
        else {
          lease.lockedUntilMs = nowMs + this.#dependencies.settings().recordLockDurationMs;
          lease.hasIsolationEnded ||= source.endsIsolation === true;
          lease.isBlamed = !lease.hasIsolationEnded && (lease.isBlamed || source.runsAlone === true);
        }
      }
    }
    return undefined;
  }

  /**
   * Takes back the suspects that these acknowledgements would start. They may have waited in their worker since long
   * before a pause. @returns whether there were any
   */
  #takeBackStarting(all: readonly Acknowledgement[]): boolean {
    const sizeBefore = this.size;
    for (const { firstOffset, lastOffset, runsAlone, endsIsolation } of all) {
      if (!runsAlone && !endsIsolation) continue;
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        const lease = this.#leases.get(offset);
        if (lease === undefined || lease.isBlamed || lease.hasIsolationEnded) continue;
        this.#takeBack(offset, lease);
      }
    }
    return this.size < sizeBefore;
  }

  #takeBack(offset: number, lease: Lease): void {
    this.#dependencies.onUnused(lease);
    this.#end(offset, { type: changeTypes.waiting, isSuspect: lease.crashes > 0 }, lease.crashes);
  }

  /** Takes back jobs that their worker has not received. */
  takeBack(memberId: string, acquired: readonly AcquiredRecords[]): void {
    for (const { firstOffset, lastOffset } of acquired) {
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        const lease = this.#leases.get(offset);
        if (lease?.memberId === memberId) this.#takeBack(offset, lease);
      }
    }
  }

  releaseMember(memberId: string, cause: 'left' | 'crashed' = 'crashed'): void {
    for (const [offset, lease] of this.#leases) {
      if (lease.memberId !== memberId) continue;
      if (cause === 'crashed') {
        this.#dependencies.onDisconnected(offset, lease);
        this.#lose(offset, lease, failures.crashed);
      } else this.#end(offset, { type: changeTypes.waiting, isSuspect: lease.crashes > 0 }, lease.crashes);
    }
  }

  expireLocks(nowMs: number): void {
    if (nowMs < this.#nextExpiryMs) return;
    this.#nextExpiryMs = Number.POSITIVE_INFINITY;
    for (const [offset, lease] of this.#leases) {
      if (lease.lockedUntilMs <= nowMs) this.#lose(offset, lease, failures.expired);
      else this.#nextExpiryMs = Math.min(this.#nextExpiryMs, lease.lockedUntilMs);
    }
  }

  #outcome(lease: Lease, type: number | undefined, source: Acknowledgement, failure: string | undefined): JobChange {
    if (type === acknowledgeTypes.accept) return finished;
    const nowMs = this.#dependencies.wallTimeMs();
    const attempts = Math.min(lease.attempts + 1, maxAttempts);
    // Every acquired offset has a job, so a gap means that the worker could not read it.
    if (type !== acknowledgeTypes.release)
      return { type: changeTypes.failed, attempts, timeMs: nowMs, failure: failure ?? failures.rejected };
    const delayMs = Math.min(Math.max(source.releaseDelayMs ?? 0, source.longReleaseDelayMs ?? 0), maxBackoffMs);
    const later = delayMs > 0 ? { type: changeTypes.delayed, timeMs: nowMs + delayMs } : undefined;
    if (source.isUnused) {
      if (later === undefined) this.#dependencies.onUnused(lease);
      // A suspect is cleared once a handler has survived it. Without a delay, it may only have been prefetched.
      const hasRun = lease.isBlamed || (lease.hasIsolationEnded && later !== undefined);
      return { type: changeTypes.waiting, ...later, isSuspect: lease.crashes > 0 && !hasRun };
    }
    const isLast = !lease.decidesFailure && attempts >= lease.attemptLimit;
    const next = isLast ? { type: changeTypes.failed } : (later ?? { type: changeTypes.waiting });
    return { timeMs: nowMs, ...next, attempts, failure: failure ?? failures.released };
  }

  /**
   * Any job of a lost worker may be the cause, or may only have been prefetched, so only one that ran alone is blamed. Even
   * then one loss proves nothing: the worker may have been killed just before the handler started, or just after it returned.
   */
  #lose(offset: number, lease: Lease, failure: string): void {
    this.#end(offset, this.#outcomeOfLoss(lease, failure), countCrash(lease.crashes, lease.hasIsolationEnded));
  }

  #outcomeOfLoss(lease: Lease, failure: string): JobChange {
    if (!lease.isBlamed) return { type: changeTypes.waiting, isSuspect: true };
    if (lease.isForgiven) return { type: changeTypes.waiting, isSuspect: true, wasLostAlone: true };
    const attempts = Math.min(lease.attempts + 1, maxAttempts);
    if (attempts < lease.attemptLimit) return { type: changeTypes.waiting, attempts, failure, isSuspect: true };
    return { type: changeTypes.failed, attempts, failure, timeMs: this.#dependencies.wallTimeMs() };
  }

  #end(offset: number, change: JobChange, crashes: number): void {
    this.#leases.delete(offset);
    this.#dependencies.change(offset, change, change.isSuspect ? crashes : 0);
  }
}

/** The stored form of an error: JSON with exactly `name`, `message` and `stack`. */
function failureOf(name: string, message: string, stack = ''): string {
  const failure = JSON.stringify({
    name: name.slice(0, maxNameLength),
    message: message.slice(0, maxMessageLength),
    stack: stack.slice(0, maxStackLength),
  });
  // An escaped character takes up to six bytes, so half of the stack always fits.
  return Buffer.byteLength(failure) <= maxBytes
    ? failure
    : failureOf(name, message, stack.slice(0, maxStackLength / 2));
}

/** Converts what a worker has reported. Text that is not such JSON becomes the message. */
function readFailure(reported: string): string {
  const { name, message, stack } = parseObject(reported);
  if (typeof message !== 'string') return failureOf('Error', reported);
  return failureOf(typeof name === 'string' ? name : 'Error', message, typeof stack === 'string' ? stack : '');
}

function parseObject(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
