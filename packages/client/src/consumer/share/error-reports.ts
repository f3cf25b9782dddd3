import type { Clock } from '@streambus/runtime';
import { Outage } from '../../cluster/outage.ts';
import type { ClientPorts } from '../../connection/ports.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { messageOf } from '../../support/options/callbacks.ts';
import { acknowledgeTypes } from './acknowledgements.ts';
import type { Delivery, SharedPartition } from './delivery.ts';
import { ShareError, type ShareErrorCode } from './share-error.ts';
import type { ShareRecord } from './share-record.ts';

/** A failover takes less time than this, and is not worth reporting. */
const reportAfterMs = 5000;
/** A problem that recurs after this long is reported again. */
const forgetMs = 30_000;

/** A failure that persists recurs within this time. */
const longestBackoffMs = 6000;

interface Problem {
  readonly sinceMs: number;
  lastMs: number;
  isReported: boolean;
}

/** Decides which errors the application sees: each problem once, and none that is only transient. */
export class ErrorReports {
  readonly outage: Outage;
  readonly #clock: Clock;
  readonly #report: (error: ShareError) => void;
  readonly #problems = new Map<string, Problem>();
  #lost = new Map<ShareError, ShareRecord[]>();
  #wasReached = false;
  #failedAtMs = 0;
  /** The group archives a record after this many deliveries. Undefined if unknown. */
  maxDeliveries: number | undefined;

  constructor(ports: Pick<ClientPorts, 'clock' | 'logger'>, report: (error: ShareError) => void) {
    this.outage = new Outage(ports, 'read as a worker');
    this.#clock = ports.clock;
    this.#report = report;
  }

  /** Called when a broker was reached. Before that, failures are reported at once, as the addresses may be wrong. */
  reached(): void {
    this.#wasReached = true;
  }

  /** Called while the worker is connected to its coordinator and all leaders. A paused one sends no fetch that could tell. */
  connected(): void {
    if (this.#clock.monotonicMs() - this.#failedAtMs > longestBackoffMs) this.outage.note(undefined);
  }

  /** Called when an attempt failed and will be retried. */
  failed(error: ShareError): void {
    const nowMs = this.#clock.monotonicMs();
    this.#failedAtMs = nowMs;
    this.outage.note(error);
    for (const [message, { lastMs }] of this.#problems) {
      if (nowMs - lastMs > forgetMs) this.#problems.delete(message);
    }
    const problem = this.#problems.get(error.message) ?? { sinceMs: nowMs, lastMs: nowMs, isReported: false };
    this.#problems.set(error.message, problem);
    problem.lastMs = nowMs;
    const isCorrupt = error.cause instanceof ClientError && error.cause.code === 'CLIENT_CORRUPT';
    if (problem.isReported || (this.#wasReached && !isCorrupt && nowMs - problem.sinceMs < reportAfterMs)) return;
    problem.isReported = true;
    this.#report(error);
  }

  /** Reports a failed handler. An acknowledgement that the handler made before failing still counts. */
  handlerFailed(record: Delivery, cause: unknown): void {
    const { settledAs } = record;
    const reason = typeof cause === 'string' ? cause : messageOf(cause);
    const isAccepted = settledAs === acknowledgeTypes.accept;
    const isRejected = settledAs === acknowledgeTypes.reject;
    const isArchived = isRejected || (!isAccepted && this.#isLast(record));
    const after = isAccepted ? ', after accepting it' : isRejected ? ', after rejecting it' : '';
    const message = `the handler failed for ${nameOf(record)} in ${this.#describeDelivery(record)}${after}: ${reason}`;
    this.#report(
      new ShareError(isArchived ? 'SHARE_GIVEN_UP' : 'SHARE_HANDLER_FAILED', message, { cause, records: [record] }),
    );
  }

  /**
   * Called when a worker has finished a record without an error. Reports a release in the last delivery, which would
   * otherwise go unnoticed.
   */
  finished(record: Delivery): void {
    if (record.settledAs !== acknowledgeTypes.release || !this.#isLast(record)) return;
    const message = `${nameOf(record)} was released in ${this.#describeDelivery(record)}`;
    this.#report(new ShareError('SHARE_GIVEN_UP', message, { records: [record] }));
  }

  /** Reports records that were deleted before the group processed them. */
  removed({ topic, partition }: SharedPartition, count: number): void {
    const what = `${count} unprocessed ${count === 1 ? 'record' : 'records'} of ${topic}[${partition}]`;
    const message = `retention or an administrator has deleted ${what}; check retention.ms and retention.bytes of the topic`;
    this.#report(new ShareError('SHARE_RECORDS_MISSING', message));
  }

  /** Reports a failed acknowledgement. Records that failed for the same reason are reported together. */
  notAcknowledged(record: ShareRecord, error: ShareError): void {
    const records = this.#lost.get(error);
    if (records !== undefined) {
      records.push(record);
      return;
    }
    if (this.#lost.size === 0) this.#clock.nextTurn(() => this.#reportLost());
    this.#lost.set(error, [record]);
  }

  #isLast({ deliveryCount }: ShareRecord): boolean {
    return deliveryCount >= (this.maxDeliveries ?? Number.POSITIVE_INFINITY);
  }

  #describeDelivery(record: ShareRecord): string {
    return `delivery ${record.deliveryCount}${this.#isLast(record) ? ', the last one' : ''}`;
  }

  #reportLost(): void {
    const lost = this.#lost;
    this.#lost = new Map();
    const byReason = new Map<
      string,
      { readonly code: ShareErrorCode; readonly cause: unknown; records: ShareRecord[] }
    >();
    for (const [error, records] of lost) {
      const { code, message } = error;
      const same = byReason.get(`${code} ${message}`);
      if (same === undefined) byReason.set(`${code} ${message}`, { code, cause: error, records });
      else same.records = [...same.records, ...records];
    }
    for (const [reason, { code, cause, records }] of byReason) {
      const [first] = records;
      if (first === undefined) continue;
      const others = records.length === 1 ? '' : ` and ${records.length - 1} more`;
      const message = `${nameOf(first)}${others} may be delivered again: ${reason.slice(code.length + 1)}`;
      this.#report(new ShareError(code, message, { cause, records }));
    }
  }
}

function nameOf({ topic, partition, offset }: ShareRecord): string {
  return `${topic}[${partition}]@${offset}`;
}
